// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/error_advice.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/functions.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <array>
#include <string_view>

namespace grader {
namespace {

struct ErrorKind {
  const char* advice;
  const char* pattern;
  const char* unless = nullptr;
};

// The first entry that matches is used.
constexpr std::array error_kinds = {
    ErrorKind{"cause.move", R"(deleted function '.*\(const .*&\)|deleted (copy )?constructor of)",
              R"(\(const .*&&\))"},
    ErrorKind{"cause.move", "bind rvalue reference .* to lvalue"},
    ErrorKind{"cause.temporary", "bind non-const lvalue reference .* to an rvalue"},
    ErrorKind{"cause.const",
              "discards qualifiers|read-only|not marked const|const-qualified type|"
              "conversion from 'const [^']*\\*'|rvalue of type 'const [^']*\\*'"},
    ErrorKind{"cause.const-inside",
              R"('(patina::)?(\w+)<const [^']*'.* to .*'(patina::)?\2<(?!const))"},
    ErrorKind{"cause.braces-const", R"(from '<brace-enclosed initializer list>' to '.*\w<const )"},
    ErrorKind{"cause.braces",
              "from '<brace-enclosed initializer list>'|"
              "no matching constructor for initialization of '(std::)?(pair|tuple)<"},
    ErrorKind{"cause.redefined",
              "^redefinition of|^ambiguating new declaration|"
              "^functions that differ only in their return type"},
    ErrorKind{"cause.unwrap",
              R"((convert |from |expression of type |are |expression \(|' in |^))"
              R"('(const |class )*(std::optional|patina::Result)<)",
              R"(['})] to .*'(const )?(std::optional|patina::Result)<)"},
    ErrorKind{"cause.send", R"(^static.assert(ion)? failed.*\bSend\b)",
              "capture|opts in|vouch_send"},
    ErrorKind{"cause.arrow", "to use '->'"},
    ErrorKind{"cause.dot", "has non-pointer type|is not a pointer"},
    ErrorKind{"cause.strong",
              "Strong<.*'(long |unsigned )*(int|long)'|'(long |unsigned )*(int|long)'.*Strong<",
              "no matching|member"},
    ErrorKind{"cause.semicolon", "^expected (',' or )?';'|^expected initializer before"},
    ErrorKind{"cause.capture", "is not captured|cannot be implicitly captured"},
    ErrorKind{"cause.typename", "(need|missing) 'typename'"},
    ErrorKind{"cause.undeclared",
              "was not declared in this scope|undeclared identifier|"
              "so a declaration of .* must be available"},
    ErrorKind{"cause.member", "no member named"},
    ErrorKind{"cause.arguments", "too (few|many) arguments|no matching (member )?function"},
};

std::string with_plain_quotes(std::string text) {
  for (const std::string_view quote : {"‘", "’"})
    for (std::size_t at = 0; (at = text.find(quote, at)) != std::string::npos;)
      text.replace(at, quote.size(), "'");
  return text;
}

// For a missing co_await or co_return, the compiler complains about conversions and members, and
// never names the missing keyword.
std::string coroutine_advice(const Course& course, const CompilerError& error) {
  if (has(error.sentence, "promise type") || has(error.sentence, "promise_type"))
    return say("cause.no-coroutine");
  const std::size_t task = error.sentence.find("Task<");
  if (task == std::string::npos) return "";
  const std::vector<std::string> lines = lines_of(read_text(course.root / error.file));
  if (error.line == 0 || error.line > lines.size()) return "";
  const bool is_target = has(error.sentence.substr(0, task), " to ");
  static const Pattern plain_return(R"(\breturn\b)");
  if (is_target)
    return plain_return.all(lines[error.line - 1]).empty() ? "" : say("cause.co-return");
  const bool is_used_as_value = has(error.sentence, "member named") ||
                                has(error.sentence, "operand") || has(error.sentence, "conver");
  return is_used_as_value && !has(lines[error.line - 1], "co_await") ? say("cause.co-await") : "";
}

// An undeclared name may be spelled correctly, and belong to a function in a header of the lab that
// is not included at this point.
std::string given_function_advice(const Course& course, const CompilerError& error,
                                  const std::string& sentence) {
  static const Pattern undeclared(
      R"('(\w+)' (?:was not declared|must be available)|undeclared identifier '(\w+)')");
  static const Pattern source(R"((labs/[^/]+)/src/(.*))");
  const auto found = undeclared.find(sentence);
  const auto place = source.match(error.file);
  if (!found || !place) return "";
  const std::string name = (*found)[1] + (*found)[2];
  const std::filesystem::path folder = course.root / (*place)[1] / "include";
  for (const std::filesystem::path& header : files_under(folder)) {
    const std::string text = read_text(header);
    if (std::ranges::count(functions_defined_in(text), name, &DefinedFunction::name) == 0) continue;
    const bool comes_later = has(text, "#include <" + (*place)[2] + ">");
    return say(comes_later ? "cause.given-later" : "cause.given-elsewhere", name,
               header.lexically_relative(folder).generic_string());
  }
  return "";
}

}  // namespace

std::string advice_for(const Course& course, const CompilerError& error) {
  if (!is_learners_file(error.file) || !has_content(course.root / error.file)) return "";
  if (std::string advice = coroutine_advice(course, error); !advice.empty()) return advice;
  const std::string sentence = with_plain_quotes(error.sentence);
  if (std::string advice = given_function_advice(course, error, sentence); !advice.empty())
    return advice;
  const auto fits = [&](const char* pattern) {
    return pattern != nullptr && Pattern(pattern).occurs_in(sentence);
  };
  for (const ErrorKind& kind : error_kinds)
    if (fits(kind.pattern) && !fits(kind.unless)) return say(kind.advice);
  return "";
}

}  // namespace grader
