// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_rows.hpp>

#include <algorithm>
#include <cassert>
#include <cctype>

namespace grader {
namespace {

// The learners who have this id or, if none has, this name.
std::set<std::string> keys_named(const Learners& learners, const std::string& word) {
  std::set<std::string> by_id;
  std::set<std::string> by_name;
  for (const auto& [key, learner] : learners) {
    if (!word.empty() && learner.id == word) by_id.insert(key);
    if (learner.name == word) by_name.insert(key);
  }
  return by_id.empty() ? by_name : by_id;
}

}  // namespace

std::string ClassRow::written_points() const {
  Hundredths sum;
  for (const std::optional<Hundredths>& points : grade.parts) {
    if (!points) return "";
    sum = sum + *points;
  }
  return grade.parts.empty() ? "" : sum.text();
}

std::string ClassRow::reason() const {
  switch (grade.waiting) {
    case WaitReason::no:
      return "";
    case WaitReason::conflict:
      return "conflict";
    case WaitReason::told_to_wait:
      return "wait";
    case WaitReason::all_ignored:
      return "ignored";
    case WaitReason::which_upload:
      return "which-upload";
    case WaitReason::late:
      return "late";
    case WaitReason::review:
      return upload.review;
    case WaitReason::earlier_entry:
      return "new-upload";
    case WaitReason::grader_failed:
      return "grader-error";
    case WaitReason::written_points:
      break;
  }
  return "written";
}

std::string ClassRow::reason_words() const {
  assert(waits());
  return say("class.review-" + reason());
}

const TermUpload& ClassResults::upload(const ClassRow& row, const std::string& stamp) const {
  const TermUploads& uploads = term.uploads.at(row.key);
  const auto found = std::ranges::find(uploads, stamp, &TermUpload::stamp);
  assert(found != uploads.end());
  return *found;
}

std::string grade_words(const ClassRow& row, const Scale& scale) {
  if (row.waits()) return row.reason_words();
  const Grade& grade = row.grade;
  std::string words = grade.score ? "score " + grade.score->text()
                                  : say("class.from-tests", text_or_blank(row.upload.tested));
  for (std::size_t part = 0; part < scale.parts.size() && !grade.score; ++part)
    words += ", " + scale.parts[part].file + " " + text_or_blank(grade.parts[part]);
  return grade.adjust ? words + ", adjust " + grade.adjust->text() : words;
}

std::set<std::string> keys_for(const Learners& learners, const std::string& list) {
  if (list.empty()) return {};
  if (auto whole = keys_named(learners, list); whole.size() == 1) return whole;  // it has a comma
  std::set<std::string> keys;
  for (const CsvRow& words : read_csv(list))
    for (const std::string& word : words) {
      if (word.empty()) continue;
      std::set<std::string> named = keys_named(learners, without_margins(word));
      if (named.size() != 1)
        throw UsageError(say(named.empty() ? "class.unknown-id" : "class.shared-name", word));
      keys.merge(named);
    }
  return keys;
}

std::string report_address(const char* folder, const Learner& learner) {
  std::string address = folder;
  for (const char c : learner.report) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = std::isalnum(byte) != 0 || c == '-' || c == '_' || c == '.';
    address += is_plain ? std::string(1, c) : fmt::format("%{:02X}", byte);
  }
  return address;
}

}  // namespace grader
