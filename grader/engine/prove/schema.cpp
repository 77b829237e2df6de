// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/lexemes.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/prove/schema.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace grader {
namespace {

constexpr const char* schema_selector = R"(#include <cstdlib>
#ifndef PATINA_IS_SCHEMA
#define PATINA_IS_SCHEMA
inline const int patina_mutant =
    std::getenv("PATINA_MUTANT") == nullptr ? 0 : std::atoi(std::getenv("PATINA_MUTANT"));
#endif
)";

// The tokens of a declaration before its `{`, without template arguments. A bracketed group is
// stored as its opening bracket alone, so `int f(int x)` is `int f (`.
class Head {
 public:
  void add(const std::string& word) {
    if (word == "<" && !holds("operator"))
      ++angles_;
    else if (word == ">" && angles_ > 0)
      --angles_;
    else if (angles_ == 0)
      words_.push_back(word);
  }

  bool is_label() const { return words_.size() == 2 && words_.back() == ":"; }

  bool opens_scope() const {
    return (holds("namespace") || holds("class") || holds("struct")) && !holds("enum");
  }

  // Does the `{` open a function's body, and not the initialiser of a variable or of a member?
  bool opens_function() const {
    if (!holds("(") || (holds("=") && !holds("operator"))) return false;
    return !holds(":") || words_.back() == "(" || words_.back() == "{";
  }

  // A constexpr or consteval function may run at compile time, where no environment variable can
  // select a mutant.
  bool is_constant() const { return holds("constexpr") || holds("consteval"); }

 private:
  bool holds(const char* word) const { return std::ranges::find(words_, word) != words_.end(); }

  std::vector<std::string> words_;
  int angles_ = 0;
};

struct FunctionBody {
  std::size_t offset = 0;
  std::string text;  // with its braces
};

struct CutSource {
  std::vector<std::string> frame;  // the lexemes outside the bodies, and a `{` for each body
  std::vector<FunctionBody> bodies;
};

bool is_opening(const std::string& word) { return word == "(" || word == "[" || word == "{"; }

std::size_t closing_of(const std::vector<Lexeme>& lexemes, std::size_t at) {
  for (int depth = 0; at + 1 < lexemes.size(); ++at) {
    const std::string& word = lexemes[at].text;
    if (is_opening(word)) ++depth;
    if (word == ")" || word == "]" || word == "}") --depth;
    if (depth == 0) break;
  }
  return at;
}

CutSource cut_at_bodies(const std::string& text) {
  std::vector<Lexeme> lexemes = lexemes_of(text);
  std::erase_if(lexemes, [](const Lexeme& lexeme) { return lexeme.text.starts_with("//"); });
  CutSource cut;
  Head head;
  for (std::size_t at = 0; at < lexemes.size();) {
    const Lexeme& first = lexemes[at];
    const std::string& word = first.text;
    const bool is_scope = word == "{" && head.opens_scope();
    const bool is_body = word == "{" && !is_scope && head.opens_function();
    const std::size_t last = is_opening(word) && !is_scope ? closing_of(lexemes, at) : at;
    if (is_body && !head.is_constant()) {
      cut.bodies.push_back(
          {first.offset, text.substr(first.offset, lexemes[last].offset + 1 - first.offset)});
      cut.frame.push_back(word);
    } else {
      for (std::size_t i = at; i <= last; ++i) cut.frame.push_back(lexemes[i].text);
    }
    head.add(word);
    if (is_scope || is_body || word == ";" || word == "}" || word[0] == '#' || head.is_label())
      head = {};
    at = last + 1;
  }
  return cut;
}

// Is this a coroutine's body? A schema puts all versions of a body into one function, and a single
// co_await makes that whole function a coroutine. So all versions must be coroutines, or none.
bool may_suspend(const FunctionBody& body) {
  return has(body.text, "co_return") || has(body.text, "co_await") || has(body.text, "co_yield");
}

}  // namespace

bool fits_schema(const std::string& original, const std::string& mutated) {
  const CutSource before = cut_at_bodies(original);
  const CutSource after = cut_at_bodies(mutated);
  return before.frame == after.frame &&
         std::ranges::equal(before.bodies, after.bodies, {}, may_suspend, may_suspend);
}

std::string schema_of(const std::string& original, const std::map<int, std::string>& mutants) {
  const std::vector<FunctionBody> bodies = cut_at_bodies(original).bodies;
  std::vector<std::string> branches(bodies.size());
  for (const auto& [number, text] : mutants) {
    const std::vector<FunctionBody> mutated = cut_at_bodies(text).bodies;
    for (std::size_t i = 0; i < bodies.size(); ++i)
      if (mutated.at(i).text != bodies[i].text)
        branches[i] += fmt::format("if (::patina_mutant == {}) {} else ", number, mutated[i].text);
  }
  std::string schema = schema_selector;
  std::size_t copied = 0;
  for (std::size_t i = 0; i < bodies.size(); ++i) {
    if (branches[i].empty()) continue;
    schema += original.substr(copied, bodies[i].offset - copied);
    schema += "{ " + branches[i] + bodies[i].text + " }";
    copied = bodies[i].offset + bodies[i].text.size();
  }
  return schema + original.substr(copied);
}

std::string selecting(int number) { return fmt::format("PATINA_MUTANT={}", number); }

}  // namespace grader
