// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plays random terms (term_player.hpp) on the pure functions of `class`, and checks each run
// against term_oracle.hpp. A failure is shrunk to a short story.
//
//   PATINA_TERM_SEED      the first seed
//   PATINA_TERMS          how many terms are played
//   PATINA_TERM_SECONDS   more terms are played, until this time is over
//
// test_term_rules.py shows that this test fails if a rule is taken out of the grader.
#include <grader/course/catalogue.hpp>
#include <grader/tests/teaching/term_player.hpp>

#include <catch2/catch.hpp>

#include <chrono>
#include <cstdlib>
#include <iostream>

using grader::generated::Broken;
using grader::generated::Source;
using grader::generated::TermPlayer;

namespace {

constexpr unsigned terms_by_default = 40;
constexpr std::size_t steps_of_term = 60;

struct RandomTerm {
  Source source = Source::numbered;
  std::vector<unsigned> steps;
};

struct TermFault {
  std::string invariant;  // empty if none is broken
  std::string story;
};

RandomTerm random_term(unsigned seed) {
  constexpr std::array sources = {Source::numbered, Source::numbered, Source::numbered,
                                  Source::unnumbered, Source::plain_folder};
  RandomTerm term{sources.at(seed % sources.size()), std::vector<unsigned>(steps_of_term)};
  std::mt19937 random(seed);
  for (unsigned& step : term.steps) step = static_cast<unsigned>(random());
  return term;
}

TermFault fault_in(const RandomTerm& term) {
  TermPlayer player(term.source);
  try {
    for (const unsigned step : term.steps) player.play(step);
  } catch (const Broken& broken) {
    return {broken.invariant, player.story()};
  } catch (const grader::UsageError& error) {
    return {"sheets: a sound sheet is not refused", player.story() + error.what()};
  } catch (const std::exception& error) {
    return {"the grader throws only usage errors", player.story() + error.what()};
  }
  return {};
}

// Leaves out ever shorter runs of steps, for as long as the same invariant breaks.
std::string shrunk_story(RandomTerm term, TermFault fault) {
  for (const std::ptrdiff_t length : {16, 8, 4, 2, 1, 1}) {
    for (std::ptrdiff_t at = std::ssize(term.steps) - length; at >= 0; at -= length) {
      RandomTerm shorter = term;
      shorter.steps.erase(shorter.steps.begin() + at, shorter.steps.begin() + at + length);
      const TermFault found = fault_in(shorter);
      if (found.invariant != fault.invariant) continue;
      term = shorter;
      fault = found;
    }
  }
  return fault.story;
}

unsigned number_from(const char* variable, unsigned otherwise) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? otherwise : static_cast<unsigned>(std::stoul(text));
}

}  // namespace

TEST_CASE("in a random term, every grade follows from the uploads and the sheets", "[term]") {
  grader::load_catalogue(PATINA_ROOT);
  const unsigned first = number_from("PATINA_TERM_SEED", 1);
  const unsigned count = number_from("PATINA_TERMS", terms_by_default);
  const std::chrono::seconds length(number_from("PATINA_TERM_SECONDS", 0));
  const auto end = std::chrono::steady_clock::now() + length;
  unsigned terms = 0;
  for (; terms < count || std::chrono::steady_clock::now() < end; ++terms) {
    const RandomTerm term = random_term(first + terms);
    const TermFault fault = fault_in(term);
    if (!fault.invariant.empty())
      std::cout << "Broken: " << fault.invariant << "\nPATINA_TERM_SEED=" << first + terms << "\n"
                << shrunk_story(term, fault) << "\n";
    REQUIRE(fault.invariant.empty());
  }
  if (length.count() > 0 || count != terms_by_default) std::cout << terms << " terms\n";
}
