// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Each file in teacher/tests becomes a hidden test in the copy of the course that does the judging.
// The sandbox and the reports therefore keep it as secret as any other hidden test.
#include <grader/course/catalogue.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/teacher/readers.hpp>

#include <algorithm>

namespace grader {

namespace fs = std::filesystem;

namespace {

class PrivateFile {
 public:
  PrivateFile(const Course& course, const std::string& file, Syllabus& syllabus)
      : course_(course), file_(file), syllabus_(syllabus), text_(teacher_text(course, file)) {}

  void read() {
    const std::vector<SourceTest> sources = tests_in_text(text_);
    std::vector<SourceTest> compiled;  // excludes tests that are commented out
    Lexer lexer(text_);
    while (const Token token = lexer.next()) {
      if (token.kind == TokenKind::line_comment) read_comment(token.text.substr(2));
      if (token.kind == TokenKind::word &&
          (has(token.text, "TEST_CASE") || token.text == "SCENARIO")) {
        const auto source = std::ranges::find(sources, line_, &SourceTest::line);
        if (source == sources.end()) fail(say("teacher.test-form"));
        compiled.push_back(*source);
      }
      line_ += static_cast<int>(std::ranges::count(token.text, '\n'));
    }
    line_ = 1;
    if (compiled.empty()) fail(say("teacher.test-form"));
    if (like_ == nullptr) fail(say("teacher.test-like"));
    const std::string place = lay_out(compiled.front().id);
    for (const SourceTest& source : compiled) add(source, place);
  }

 private:
  [[noreturn]] void fail(const std::string& sentence) const {
    throw mistake_at(file_, static_cast<std::size_t>(line_), sentence);
  }

  void read_comment(std::string_view comment) {
    const std::size_t colon = comment.find_first_of(":=");
    const std::string key = in_lower_case(without_margins(comment.substr(0, colon)));
    const std::string value = without_margins(comment.substr(colon + 1));
    if (key == "weight") {
      if (weight_ != 0) fail(say("teacher.key-twice", key));
      weight_ = small_number_in(value);
      if (weight_ == 0) fail(say("teacher.test-weight"));
    } else if (key == "like") {
      if (like_ != nullptr) fail(say("teacher.key-twice", key));
      like_ = course_.test(value);
      if (like_ == nullptr || like_->is_hidden) fail(say("teacher.test-like"));
      if (!like_->modes.empty() && std::ranges::count(like_->modes, "none") == 0)
        fail(say("teacher.test-sanitized", value));
    }
  }

  // Adds the file to the hidden tests, and returns its path there. The helper files of the public
  // test `like_`, such as a plugin, are copied along.
  std::string lay_out(const std::string& id) {
    const std::string& lab = course_.lab_of(course_.task_of(*like_)).folder;
    std::string inside = like_->task + "/";
    if (like_->flavour != Flavour::plain) inside += std::string(to_string(like_->flavour)) + "/";
    const std::string hidden = "grader/hidden/" + lab + "/" + inside;
    for (const auto& entry :
         fs::directory_iterator(course_.root / "labs" / lab / "tests" / inside)) {
      const std::string place = hidden + entry.path().filename().string();
      if (!is_source(entry.path()) || fs::exists(course_.root / place)) continue;
      const std::string text = read_text(entry.path());
      if (!has(text, "TEST_CASE")) syllabus_.hidden_files[place] = text;
    }
    return syllabus_.hidden_files.emplace(hidden + id + "-private.cpp", text_).first->first;
  }

  void add(const SourceTest& source, const std::string& place) {
    line_ = source.line;
    const std::string& task = like_->task;
    if (!Pattern(task + R"(\.h[5-9]\d)").matches(source.id) || source.prefix != source.id ||
        course_.test(source.id) != nullptr || syllabus_.private_test(source.id) != nullptr)
      fail(say("teacher.test-id", task));
    if (!syllabus_.assignments.empty() && syllabus_.of_task(task) == nullptr)
      fail(say("teacher.test-unassigned", task));
    syllabus_.tests.push_back(
        {source.id, like_->id, weight_ != 0 ? weight_ : like_->weight, place, file_});
  }

  const Course& course_;
  const std::string& file_;
  Syllabus& syllabus_;
  const std::string text_;
  int line_ = 1;
  const Test* like_ = nullptr;
  // The weight from the file's comment. If it is 0, the weight of the public test `like_` is used.
  int weight_ = 0;
};

}  // namespace

void read_private_tests(const Course& course, const std::string& file, Syllabus& syllabus) {
  if (!file.ends_with(".cpp")) throw mistake_at(file, 1, say("teacher.test-misplaced"));
  PrivateFile(course, file, syllabus).read();
}

}  // namespace grader
