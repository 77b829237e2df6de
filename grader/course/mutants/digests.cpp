// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/mutants/digests.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/text.hpp>

namespace grader {
namespace {

constexpr std::size_t short_digest_digits = 8;

// Comments do not affect a verdict, except `// EXPECT`, where a compile-fail test states the error
// that it expects.
bool decides_verdicts(const Token& token) {
  return token.is_code() || token.text.starts_with("// EXPECT");
}

// Returns the code with one token per line, without the titles of tests.
std::string digested_code(std::string_view text) {
  std::string code;
  Lexer lexer(text);
  while (const Token token = lexer.next()) {
    const bool is_title = token.kind == TokenKind::literal && code.ends_with("TEST_CASE\n(\n");
    if (decides_verdicts(token) && !is_title) code.append(token.text).push_back('\n');
  }
  return code;
}

std::string code_with_neighbours(const std::filesystem::path& file) {
  const std::string text = read_text(file);
  std::string code = digested_code(text);
  for (const std::string_view directive : directives_of(text)) {
    constexpr std::string_view start = "include \"";
    if (!directive.starts_with(start)) continue;
    const std::string_view name = directive.substr(start.size());
    const auto neighbour = file.parent_path() / name.substr(0, name.find('"'));
    if (is_regular_file(neighbour)) code += digested_code(read_text(neighbour));
  }
  return code;
}

std::string short_digest(const std::string& text) {
  Sha256 hash;
  hash.add(text);
  return hash.hex().substr(0, short_digest_digits);
}

}  // namespace

std::string mutant_digest(const Mutant& mutant) {
  std::string text = mutant.mode;
  for (const std::string& test : mutant.killed_by) text += test;
  for (const std::string& line : lines_of(read_text(mutant.patch))) {
    if (!line.starts_with('+') && !line.starts_with('-')) continue;
    const std::string code = digested_code(std::string_view(line).substr(1));
    if (!code.empty()) text += line.front() + code;
  }
  return short_digest(text);
}

DigestsByFile test_digests(const Course& course, const Task& task) {
  DigestsByFile digests;
  for (const SourceTest& test : scan_task_tests(course, task).tests) digests[test.file] = "";
  const std::string& lab = course.lab_of(task).folder;
  std::string helpers;
  for (const auto& folder : {course.root / "labs" / lab / "tests" / task.id,
                             course.root / "grader/hidden" / lab / task.id})
    for (const std::filesystem::path& file : files_under(folder))
      if (is_source(file) &&
          !digests.contains(file.lexically_relative(course.root).generic_string()))
        helpers += code_with_neighbours(file);
  for (auto& [file, digest] : digests)
    digest = short_digest(helpers + code_with_neighbours(course.root / file));
  return digests;
}

}  // namespace grader
