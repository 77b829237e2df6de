// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/own_tests.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <optional>

namespace grader {
namespace {

constexpr std::size_t own_file_bytes_max = 1 << 20;
constexpr std::size_t own_id_bytes_max = 40;
constexpr int own_search_timeout_s = 30;

// Returns the text of the string literals in each argument of a macro call. The lexer has just read
// the macro's name.
std::vector<std::string> literal_arguments(Lexer& lexer) {
  std::vector<std::string> arguments(1);
  for (Token token = lexer.next(); token && token.text != ")"; token = lexer.next()) {
    if (token.text == ",") arguments.emplace_back();
    if (token.text.starts_with('"'))
      arguments.back() += token.text.substr(1, token.text.size() - 2);
  }
  return arguments;
}

// Returns a Test with the task and flavour that tests in this subfolder of my_tests/ get. Returns
// nullopt if tests are not allowed in the folder.
std::optional<Test> kind_of_own_tests(const Lab& lab, const std::filesystem::path& folder) {
  for (const Task& task : lab.tasks) {
    for (const auto flavour : {Flavour::plain, Flavour::threads, Flavour::explore, Flavour::sim}) {
      const bool is_plain = flavour == Flavour::plain;
      if (folder != (is_plain ? task.id : task.id + "/" + std::string(to_string(flavour))))
        continue;
      Test test;
      test.task = task.id;
      test.flavour = flavour;
      test.weight = 0;
      if (!is_plain) test.timeout_s = own_search_timeout_s;
      if (flavour == Flavour::explore) test.modes = {"none", "asan"};
      return test;
    }
  }
  return std::nullopt;
}

class OwnTestReader {
 public:
  OwnTestReader(const Lab& lab, std::vector<OwnTestMistake>& mistakes)
      : lab_(lab), mistakes_(mistakes) {}

  std::vector<Test> read(const std::filesystem::path& root) {
    const std::filesystem::path folder = root / "labs" / lab_.folder / own_tests_folder;
    for (const std::filesystem::path& file : files_under(folder)) {
      const bool is_cpp = file.extension() == ".cpp";
      if (!is_cpp && file.extension() != ".cc" && file.extension() != ".cxx") continue;
      if (file.filename().string().starts_with('.')) continue;
      const std::string name = file.lexically_relative(root).generic_string();
      auto kind = kind_of_own_tests(lab_, file.parent_path().lexically_relative(folder));
      if (!kind || !is_cpp) {
        mistakes_.push_back({lab_.id, "", say("mine.misplaced", name, lab_.tasks.front().id)});
        continue;
      }
      kind->own.file = name;
      read_file(file, *kind);
    }
    std::erase_if(tests_, [&](const Test& test) {
      return std::ranges::count(mistakes_, test.task, &OwnTestMistake::task) > 0;
    });
    return tests_;
  }

 private:
  void read_file(const std::filesystem::path& file, Test test) {
    test.own.line = 1;
    if (std::filesystem::file_size(file) > own_file_bytes_max)
      return refuse(test, say("mine.not-text"));
    const std::string text = read_text(file);
    if (text.find('\0') != std::string::npos) return refuse(test, say("mine.not-text"));
    Lexer lexer(text);
    while (const Token token = lexer.next()) {
      if (token.text != "TEST_CASE") continue;
      const std::string_view before = std::string_view(text).substr(0, token.offset);
      test.own.line = 1 + static_cast<int>(std::ranges::count(before, '\n'));
      add(test, literal_arguments(lexer));
    }
  }

  void add(Test test, const std::vector<std::string>& arguments) {
    const std::string& tags = arguments.back();
    if (arguments.size() == 2 && tags.starts_with('[') && tags.ends_with(']'))
      test.id = tags.substr(1, tags.size() - 2);
    if (!is_own_id(test.id) || !test.id.starts_with(test.task + "."))
      return refuse(test, say("mine.no-tag", test.task));
    test.own.title = arguments.front();
    for (const Test& other : tests_)
      if (other.id == test.id || other.own.title == test.own.title)
        return refuse(test, say(other.id == test.id ? "mine.same-tag" : "mine.same-title",
                                other.own.file, other.own.line));
    tests_.push_back(std::move(test));
  }

  void refuse(const Test& test, const std::string& why) {
    mistakes_.push_back(
        {lab_.id, test.task, say("mine.mistake", test.own.file, test.own.line, why, test.task)});
  }

  const Lab& lab_;
  std::vector<OwnTestMistake>& mistakes_;
  std::vector<Test> tests_;
};

}  // namespace

bool is_own_id(std::string_view word) {
  static const Pattern shape(R"([0-9]+[a-z]\.my[a-z0-9_-]*)");
  return word.size() <= own_id_bytes_max && shape.matches(std::string(word));
}

std::vector<OwnTestMistake> add_own_tests(Course& course) {
  std::vector<OwnTestMistake> mistakes;
  for (Lab& lab : course.labs)
    for (Test& test : OwnTestReader(lab, mistakes).read(course.root))
      lab.tests.push_back(std::move(test));
  return mistakes;
}

}  // namespace grader
