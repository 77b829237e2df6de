// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/machine_trouble.hpp>
#include <grader/engine/build/name_clashes.hpp>
#include <grader/engine/judge/compile_fail.hpp>
#include <grader/engine/os/os.hpp>

#include <algorithm>
#include <fstream>
#include <iterator>

namespace grader {
namespace fs = std::filesystem;
namespace {

struct CompileOutcome {
  int status = 0;
  std::string output;
};

// The path of the twin's program names all that it is made of: with the same, the outcome holds.
class Memory {
 public:
  Memory(const fs::path& folder, const Program& program, const Test& test)
      : file_(folder / "compile-fail" / (program.target + "." + test.id)),
        key_(program.built.program.string()) {}

  bool recall(CompileOutcome& outcome) const {
    std::ifstream stream(file_);
    std::string key;
    if (!std::getline(stream, key) || key != key_) return false;
    stream >> outcome.status;
    stream.ignore(1);
    outcome.output.assign(std::istreambuf_iterator<char>(stream), {});
    return true;
  }
  void keep(const CompileOutcome& outcome) const {
    try {
      write_text(file_, key_ + '\n' + std::to_string(outcome.status) + '\n' + outcome.output);
    } catch (const MachineError&) {  // half an outcome would be a wrong one; it is asked for again
    }
  }

 private:
  fs::path file_;
  std::string key_;
};

CompileOutcome compile_without_twin(const Program& program, const fs::path& file) {
  CompileCommand command = program.built.command;
  if (command.arguments.empty() || file.empty()) return {-1, ""};
  std::erase(command.arguments, "-DPATINA_TWIN");
  // The copy goes through a pipe, so that no text of a hidden test lies in the build folder.
  std::vector<std::string> words = {"sh", "-c", R"(printf %s "$0" | "$@")",
                                    scoped_test(file.string(), read_text(file))};
  words.insert(words.end(), command.arguments.begin(), command.arguments.end());
  words.insert(words.end(), {"-fsyntax-only", "-iquote", file.parent_path(), "-x", "c++", "-"});
  os::Command compiler{words, command.folder, {"LC_ALL=C"}, {}, program.sandbox};
  compiler.stopped_with = os::Stop::outdated_work;
  const os::Completed done = os::run_process(compiler);
  return {done.status, without_test_namespaces(done.output)};
}

void set_wrong(TestResult& result, const fs::path& root, const fs::path& file, std::string sentence,
               std::string detail) {
  result.verdict = Verdict::wrong;
  result.message = std::move(sentence);
  Failure failure;
  failure.sentence = result.message;
  failure.file = fs::relative(file, root).string();
  failure.detail = std::move(detail);
  result.failure = std::move(failure);
}

}  // namespace

fs::path compile_test_file(const Course& course, const Test& test) {
  const Lab& lab = course.lab_of(course.task_of(test));
  const fs::path folder = (test.is_hidden ? course.root / "grader/hidden" / lab.folder
                                          : course.root / "labs" / lab.folder / "tests") /
                          test.task / "compile";
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored))
    if (entry.path().filename().string().starts_with(test.id + "-")) return entry.path();
  return {};
}

std::vector<std::string> expected_diagnostics(const fs::path& file) {
  static constexpr std::string_view mark = "// EXPECT: ";
  std::vector<std::string> found;
  std::ifstream stream(file);
  for (std::string line; std::getline(stream, line);)
    if (line.starts_with(mark)) found.push_back(line.substr(mark.size()));
  return found;
}

void judge_faulty_twin(const Course& course, Sanitize sanitize, const Program& program,
                       const Test& test, TestResult& result) {
  const fs::path file = compile_test_file(course, test);
  const Memory memory(build_folder(course.root, sanitize), program, test);
  CompileOutcome outcome;
  const bool is_variant = program.target.empty();  // built once, gone afterwards
  if (is_variant || !memory.recall(outcome)) {
    outcome = compile_without_twin(program, file);
    if (const std::string trouble = trouble_in(outcome.output); !trouble.empty()) {
      result.verdict = Verdict::grader_error;
      result.message = trouble;
      return;
    }
    if (outcome.status >= 0 && !is_variant) memory.keep(outcome);
  }
  const std::vector<std::string> expected = expected_diagnostics(file);
  if (outcome.status < 0 || file.empty() || expected.empty()) {
    result.verdict = Verdict::grader_error;
    result.message = say("compile-fail.no-file", test.id);
    return;
  }
  if (outcome.status == 0)
    return set_wrong(result, course.root, file, say("compile-fail.compiled"), "");
  for (const std::string& diagnostic : expected) {
    if (Pattern(diagnostic).occurs_in(outcome.output)) continue;
    return set_wrong(result, course.root, file, say("compile-fail.other-reason", diagnostic),
                     outcome.output);
  }
}

}  // namespace grader
