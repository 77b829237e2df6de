// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/verdict.hpp>

#include <array>

namespace grader {
namespace {

struct Word {
  Verdict verdict;
  std::string_view text;
};

constexpr std::array<Word, 17> verdict_words{{
    {Verdict::grader_error, "GRADER_ERROR"},
    {Verdict::tamper, "TAMPER"},
    {Verdict::not_implemented, "NOT_IMPLEMENTED"},
    {Verdict::output_limit, "OUTPUT_LIMIT"},
    {Verdict::memory, "MEMORY"},
    {Verdict::race, "RACE"},
    {Verdict::ub, "UB"},
    {Verdict::leak, "LEAK"},
    {Verdict::deadlock, "DEADLOCK"},
    {Verdict::timeout, "TIMEOUT"},
    {Verdict::crash, "CRASH"},
    {Verdict::wrong, "WRONG"},
    {Verdict::premature_exit, "PREMATURE_EXIT"},
    {Verdict::pass, "PASS"},
    {Verdict::build, "BUILD"},
    {Verdict::refused, "REFUSED"},
    {Verdict::skipped, "SKIPPED"},
}};

}  // namespace

std::string_view to_string(Verdict verdict) {
  for (const Word& word : verdict_words)
    if (word.verdict == verdict) return word.text;
  return "GRADER_ERROR";
}

std::optional<Verdict> verdict_of(std::string_view word) {
  for (const Word& known : verdict_words)
    if (known.text == word) return known.verdict;
  return std::nullopt;
}

}  // namespace grader
