// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/drill/rejection.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/own_tests.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/diagnostics/compiler_output.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/told.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t rejection_line_bytes_max = 400;
// Limits for recognising a string literal of the reference in a message. A string shorter than the
// minimum is ignored, because it could occur in any sentence by chance. A string longer than the
// maximum is matched only by its start, because a reported value may be truncated.
constexpr std::size_t quoted_bytes_min = 12;
constexpr std::size_t quoted_bytes_max = 24;

// Collects the reference's string literals that have several words, from all labs up to and
// including `last`. Each is cut to its first quoted_bytes_max bytes.
std::vector<std::string> phrases_of_reference(const Course& course, const Lab& last) {
  std::vector<std::string> phrases;
  for (const Lab& lab : course.labs) {
    if (lab.id > last.id) break;
    for (const auto& file : files_under(course.root / "solutions" / lab.folder / "src")) {
      const std::string source = read_text(file);
      Lexer lexer(source);
      while (const Token token = lexer.next()) {
        if (!token.text.starts_with('"')) continue;
        const std::size_t length = token.text.find_first_of("\"\\", 1) - 1;
        const std::string phrase = without_margins(token.text.substr(1, length));
        if (phrase.size() >= quoted_bytes_min && has(phrase, " "))
          phrases.push_back(phrase.substr(0, quoted_bytes_max));
      }
    }
  }
  return phrases;
}

class RejectionText {
 public:
  RejectionText(const Course& course, const Test& test, const std::string& headline)
      : course_(course),
        lab_(course.lab_of(course.task_of(test))),
        phrases_(phrases_of_reference(course, lab_)),
        text_(one_line(headline) + "\n") {}

  // Adds the location and the source line if the file is in my_tests/. Returns whether it did.
  bool add_source(const std::string& path, std::size_t line) {
    const std::size_t start = path.rfind(fmt::format("labs/{}/{}/", lab_.folder, own_tests_folder));
    if (start == std::string::npos) return false;
    const std::string file = std::filesystem::path(path.substr(start)).lexically_normal().string();
    if (!has(file, own_tests_folder) || !has_content(course_.root / file)) return false;
    add_line(fmt::format("{}:{}", file, line));
    const std::vector<std::string> lines = lines_of(read_text(course_.root / file));
    if (line > 0 && line <= lines.size()) add_line("  " + without_margins(lines[line - 1]));
    return true;
  }

  // Cuts text from the program or the compiler at the first quotation of a string of the reference.
  [[nodiscard]] std::string censored(const std::string& words) const {
    std::size_t end = std::string::npos;
    for (const std::string& phrase : phrases_) end = std::min(end, words.find(phrase));
    return end == std::string::npos ? words : words.substr(0, end) + say("drill.withheld");
  }

  void add_line(const std::string& line) {
    text_ += "  " + cut_bytes(one_line(line), rejection_line_bytes_max) + "\n";
  }

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  const Course& course_;
  const Lab& lab_;
  std::vector<std::string> phrases_;
  std::string text_;
};

bool is_inside_reference(const Course& course, const Diagnostic& diagnostic) {
  const std::string path = diagnostic.place.value_or(SourcePlace{}).path;
  return std::ranges::any_of(
      course.labs, [&](const Lab& lab) { return has(path, "solutions/" + lab.folder + "/src/"); });
}

// For a program that hangs, the usual message names the function in which it was stopped. That
// could reveal the reference, so a generic sentence is used.
std::string sentence_without_stack(const Test& test, const TestResult& result) {
  const bool hangs = result.verdict == Verdict::timeout ||
                     (result.verdict == Verdict::deadlock && test.flavour != Flavour::explore);
  return hangs ? verdict_sentence(result.verdict) : result.message;
}

Rejection rejection_with(const Course& course, const Test& test, const TestResult& result,
                         const std::string& headline) {
  RejectionText text(course, test, headline);
  const Failure failure = result.failure.value_or(Failure{});
  if (!text.add_source(failure.file, failure.line))
    text.add_source(test.own.file, static_cast<std::size_t>(test.own.line));
  for (const Step& step : failure.steps)
    if (step.number == failure.failing_step && test.flavour != Flavour::sim)
      text.add_line(say("drill.step", text.censored(step.text)));
  text.add_line(translated(text.censored(sentence_without_stack(test, result))));
  if (!failure.expected.empty())
    text.add_line(say("drill.expected", text.censored(failure.expected)));
  if (!failure.actual.empty()) text.add_line(say("drill.actual", text.censored(failure.actual)));
  return {false, text.text()};
}

}  // namespace

Rejection rejection_of_build(const Course& course, const Test& test, const std::string& output) {
  RejectionText text(course, test, say("drill.does-not-compile", test.own.file));
  if (const auto report = parse_first_error(printable(output))) {
    std::vector<Diagnostic> way = {report->error};
    way.insert(way.end(), report->led_here.begin(), report->led_here.end());
    way.insert(way.end(), report->notes.begin(), report->notes.end());
    for (const Diagnostic& diagnostic : way)
      if (diagnostic.place && text.add_source(diagnostic.place->path, diagnostic.place->line))
        break;
    text.add_line(is_inside_reference(course, report->error)
                      ? say("drill.error-in-reference")
                      : text.censored(report->error.sentence));
  }
  text.add_line(say("drill.compile-yours", test.id));
  return {true, text.text()};
}

Rejection rejection_of_run(const Course& course, const Test& test, const TestResult& result) {
  return rejection_with(course, test, result,
                        say("drill.fails-on-reference", test.id, to_string(result.verdict)));
}

Rejection rejection_of_second_run(const Course& course, const Test& test,
                                  const TestResult& result) {
  return rejection_with(course, test, result,
                        say("drill.fails-again", test.id, to_string(result.verdict)));
}

}  // namespace grader
