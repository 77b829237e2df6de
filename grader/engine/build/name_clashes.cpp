// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/name_clashes.hpp>

#include <algorithm>
#include <vector>

namespace grader {
namespace {

constexpr std::string_view test_namespace_prefix = "patina_unit_";
constexpr std::string_view testkit_scope = "testkit::";
constexpr std::string_view course_directive = "\nusing namespace patina";
constexpr std::size_t test_namespace_digits = 8;

// Does the file open a library's namespace? If the file were wrapped in a test namespace, it would
// create a new nested namespace of that name instead.
bool extends_a_library(const std::string& text) {
  return has(text, "\nnamespace patina") || has(text, "\nnamespace testkit") ||
         has(text, "\nnamespace Catch") || has(text, "\nnamespace std");
}

// Adds the name that follows `opening`, if the line reports it as ambiguous. The quotation marks
// depend on the locale. Inside a template, GCC ends the line with an option's name.
void add_ambiguous_name(const std::string& line, std::string_view opening,
                        std::set<std::string>& names) {
  static constexpr std::string_view letters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
  if (!line.ends_with(" is ambiguous") && !line.ends_with(" is ambiguous [-Wtemplate-body]"))
    return;
  const std::size_t at = line.find(opening);
  if (at == std::string::npos) return;
  const std::size_t begin = line.find_first_of(letters, at + opening.size());
  names.insert(line.substr(begin, line.find_first_not_of(letters, begin) - begin));
}

bool is_member_or_qualified(std::string_view before) {
  return before.ends_with('.') || before.ends_with("->") || before.ends_with("::");
}

// A test's `using namespace patina` makes the course's names look global. There they meet the
// learner's global names, and those of a directive such as `using namespace std::chrono`. This adds
// a using-declaration for each of `names` to the test's last such line, so that lookup ends there.
std::string with_declarations(std::string text, const std::set<std::string>& names) {
  std::string directives;
  std::size_t end = 0;
  for (std::size_t at = text.find(course_directive); at != std::string::npos;
       at = text.find(course_directive, end)) {
    end = std::min(text.find(';', at), text.size() - 1) + 1;
    directives.append(text, at, end - at);
  }
  std::erase(directives, '\n');
  if (directives.empty() || names.empty()) return text;
  std::string added = " namespace patina_names { " + directives + " }";
  for (const std::string& name : names) added += " using patina_names::" + name + ";";
  return text.insert(end, added);
}

}  // namespace

std::string test_namespace(const std::string& text) {
  Sha256 hash;
  hash.add(text);
  // If the file uses namespace testkit, nest its namespace inside testkit. Name lookup then finds
  // the testkit's names first, and never gets to the learner's global names. With only the file's
  // using-directive, a name that both declare would be ambiguous.
  std::string name(has(text, "\nusing namespace testkit") ? testkit_scope : "");
  return name.append(test_namespace_prefix).append(hash.hex(), 0, test_namespace_digits);
}

std::string line_directive(std::size_t line, const std::string& path) {
  std::string text = "#line " + std::to_string(line) + " \"";
  for (const char letter : path) {
    if (letter == '\\' || letter == '"') text += '\\';
    text += letter;
  }
  return text + "\"\n";
}

std::string scoped_test(const std::string& path, const std::string& text) {
  const std::vector<std::string> lines = lines_of(without_utf8_mark(text));
  // The test namespace opens after the last #include of a header. An #include of a .txt file is
  // ignored, because it inserts data in the middle of a test.
  std::size_t code_begins = 0;
  for (std::size_t at = 0; at < lines.size(); ++at)
    if (lines[at].starts_with("#include") && !has(lines[at], ".txt\"")) code_begins = at + 1;
  const bool is_scoped = code_begins < lines.size() && !extends_a_library(text);
  std::string copy = line_directive(1, path);
  for (std::size_t at = 0; at < lines.size(); ++at) {
    if (is_scoped && at == code_begins)
      copy += "namespace " + test_namespace(text) + " {\n" + line_directive(at + 1, path);
    copy += lines[at] + "\n";
  }
  return is_scoped ? copy + line_directive(lines.size(), path) + "}\n" : copy;
}

std::string without_test_namespaces(const std::string& output) {
  constexpr std::size_t size = test_namespace_prefix.size() + test_namespace_digits + 2;
  std::string rest;
  for (std::size_t from = 0; from < output.size();) {
    const std::size_t at = std::min(output.find(test_namespace_prefix, from), output.size());
    rest.append(output, from, at - from);
    if (rest.ends_with(testkit_scope)) rest.resize(rest.size() - testkit_scope.size());
    from = at + size;
    // `size` includes the "::" after the namespace's name. If no "::" follows here, step back, so
    // that the next two characters are not dropped.
    if (from <= output.size() && output[from - 1] != ':') from -= 2;
  }
  return rest;
}

Clashes with_clashes_of(const std::string& output, Clashes known) {
  for (const std::string& line : lines_of(output)) {
    add_ambiguous_name(line, "error: call of overloaded ", known.calls);  // GCC
    add_ambiguous_name(line, "error: call to ", known.calls);             // Clang
    add_ambiguous_name(line, "error: reference to ", known.references);
  }
  return known;
}

// There are two cases. Given code is in the same namespace as the learner's code, so the given
// code's clashing helper is renamed. A test is in another namespace, and finds the learner's
// function only by argument-dependent lookup. There the call f(x) is rewritten as (f)(x), which
// turns that lookup off.
std::string with_own_names(const std::string& text, const Clashes& clashes) {
  const bool shares_namespace = has(text, "\nnamespace patina");
  std::string copy;
  Lexer lexer(text);
  while (const Token token = lexer.next()) {
    const std::string word(token.text);
    const bool is_plain = !is_member_or_qualified(copy);
    const bool is_in_call = is_plain && clashes.calls.contains(word);
    if (shares_namespace && (is_in_call || (is_plain && clashes.references.contains(word))))
      copy += word + "_of_given_code";
    else if (is_in_call && text[token.offset + word.size()] == '(')
      copy += "(" + word + ")";
    else
      copy += word;
  }
  return shares_namespace ? copy : with_declarations(copy, clashes.references);
}

}  // namespace grader
