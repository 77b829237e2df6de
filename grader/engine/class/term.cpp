// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/engine/class/term.hpp>

namespace grader {

Hundredths Scale::max() const {
  Hundredths sum = tests;
  for (const ScalePart& part : parts) sum = sum + part.max;
  return sum;
}

std::string Learner::label() const {
  return id.empty() || id == name ? name : name + " (" + id + ")";
}

// The letter keeps a spreadsheet from reading a stamp as a number.
std::string UploadIdentity::stamp() const {
  constexpr std::size_t digits = 12;
  Sha256 hash;
  hash.add(fmt::format("{}\n{}\n{}\n", assignment, learner, order));
  hash.add(is_late ? "late\n" : "\n");
  hash.add(is_draft ? "draft\n" : "\n");
  hash.add(content);
  return "u" + hash.hex().substr(0, digits);
}

std::string SheetRow::text() const { return say("class.sheet-row", sheet, row); }

std::string decision_word(Decision decision) {
  if (decision == Decision::wait) return "wait";
  return decision == Decision::accept ? "accept" : "ignore";
}

const UploadEntries& entries_of(const EntriesByUpload& entries, const std::string& stamp) {
  static const UploadEntries none;
  const auto found = entries.find(stamp);
  return found == entries.end() ? none : found->second;
}

}  // namespace grader
