// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "isolation_story.hpp"

#include <algorithm>
#include <ostream>

namespace testkit::isolation {

namespace {

struct Naming {
  std::string_view rule;
  std::string_view title;
};

// In the order of Anomaly.
constexpr Naming namings[] = {
    {"txn.no-unwritten-value", "Unwritten value: a transaction reads what nobody wrote"},
    {"txn.no-duplicate", "Duplicate: a list holds a value twice that was appended once"},
    {"txn.own-writes", "Own writes: a transaction does not see what it wrote itself"},
    {"txn.no-aborted-read", "Aborted read (G1a): a transaction reads what was never committed"},
    {"txn.no-intermediate-read",
     "Intermediate read (G1b): a transaction reads what another one wrote and then replaced"},
    {"txn.no-lost-update", "Lost update: a transaction writes over a change that it did not see"},
    {"txn.no-lost-commit", "Lost commit: what a transaction has committed is gone"},
    {"txn.no-dirty-write", "Dirty write (G0): transactions write over each other"},
    {"txn.no-circular-flow", "Circular flow (G1c): transactions see each other's writes"},
    {"txn.no-read-skew", "Read skew (G-single): a transaction does not read from one snapshot"},
    {"txn.no-long-fork", "Long fork: two transactions see commits in different orders"},
    {"txn.no-stale-read", "Stale read: a transaction misses what was committed before it began"},
    {"txn.commit-after-start",
     "Early commit: a transaction's commit timestamp is not above its start timestamp"},
    {"txn.no-write-skew", "Write skew (G2): transactions miss each other's writes"},
    {"txn.real-time-order",
     "Real-time order: a transaction's snapshot holds a commit that was sent after its BEGIN"},
};
static_assert(std::size(namings) == static_cast<std::size_t>(Anomaly::real_time_order) + 1);

}  // namespace

std::string_view rule_of(Anomaly anomaly) { return namings[static_cast<int>(anomaly)].rule; }
std::string_view title_of(Anomaly anomaly) { return namings[static_cast<int>(anomaly)].title; }

std::string text_of(const Violation& violation) {
  std::string text = std::string(title_of(violation.anomaly)) + ".\n";
  for (std::size_t i = 0; i < violation.story.size(); ++i)
    text += "  " + std::to_string(i + 1) + ". " + violation.story[i] + "\n";
  for (const std::string& line : violation.who) text += "  " + line + "\n";
  return text;
}

std::ostream& operator<<(std::ostream& out, const Violation& violation) {
  return out << violation.rule() << '\n' << text_of(violation);
}

std::string Story::name(std::uint32_t transaction) {
  const std::uint32_t number = transactions_[transaction].number;
  std::vector<std::uint32_t>& named = violation_.transactions;
  if (std::find(named.begin(), named.end(), number) == named.end()) named.push_back(number);
  return "T" + std::to_string(number);
}

Violation Story::end() {
  for (const std::uint32_t number : violation_.transactions)
    violation_.who.push_back(words_of(transactions_[number - 1]));
  return std::move(violation_);
}

}  // namespace testkit::isolation
