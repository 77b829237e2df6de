// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/older_answers.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

// The text that version 0.4.0 wrote after the name of a file that it could not show.
constexpr std::string_view after_older_name =
    " is not plain text of at most 256 KiB. Read it in the learner's upload.";
constexpr std::size_t older_answers_max = 8;

WrittenFile file_of_older(const std::string& answer) {
  if (!answer.ends_with(after_older_name))
    return written_file({"answer.md", Entry::Kind::file, answer});
  const std::string name = answer.substr(0, answer.size() - after_older_name.size());
  return {name, "document", "unknown", "", "", ""};
}

// Version 0.4.0 unpacked a word processor's file, and recorded the name of the text file inside.
bool is_same_answer(const WrittenFile& older, const WrittenFile& file) {
  if (file.checksum.empty()) return false;
  if (older.kind != "document") return older.checksum == file.checksum;
  return older.name == one_line(file.name) || older.name.starts_with(one_line(file.name) + "/") ||
         (older.name == "word/document.xml" && FileName(file.name).ending == "docx");
}

bool was_shown_by_older(const WrittenFile& file) {
  const FileName name(file.name);
  return file.kind != "unused" && name.whole != "README.md" &&
         has(" md markdown txt tex pdf doc docx odt rtf pages ", " " + name.ending + " ");
}

struct AnswerComparison {
  bool is_same = true;
  bool has_unchecked = false;  // a file could be compared only by its name
  bool has_unseen = false;     // the upload has a file that 0.4.0 did not show
};

AnswerComparison compare_answers(const ClassRow& old, const ClassRow& fresh) {
  AnswerComparison found;
  for (const WrittenFile& older : old.files) {
    const auto is_it = [&](const WrittenFile& file) { return is_same_answer(older, file); };
    found.is_same = found.is_same && std::ranges::any_of(fresh.files, is_it);
    found.has_unchecked = found.has_unchecked || older.kind == "document";
  }
  for (const WrittenFile& file : fresh.files) {
    const auto is_it = [&](const WrittenFile& older) { return is_same_answer(older, file); };
    if (file.checksum.empty() || std::ranges::any_of(old.files, is_it)) continue;
    found.has_unseen = true;
    if (was_shown_by_older(file) && old.files.size() < older_answers_max) found.is_same = false;
  }
  const bool is_same_upload = old.submission == fresh.submission && old.is_late == fresh.is_late &&
                              old.time == fresh.time && old.reply_to == fresh.reply_to;
  if (!is_same_upload && (found.has_unchecked || found.has_unseen)) found.is_same = false;
  return found;
}

}  // namespace

std::vector<std::string> adopt_older_answers(ClassRows& published, const ClassRows& judged) {
  // Maps the id of a message to the learners that the message should name.
  std::map<std::string, std::set<std::string>> learners;
  for (auto& [key, old] : published) {
    if (!old.has_older_answers) continue;
    for (const std::string& answer : old.answers) old.files.push_back(file_of_older(answer));
    // Version 0.4.0 stored no copies of the files, so there is nothing to link to.
    for (WrittenFile& file : old.files) file.copy.clear();
    old.answers.clear();
    old.has_older_answers = false;
    if (!judged.contains(key)) continue;
    const AnswerComparison found = compare_answers(old, judged.at(key));
    if (!found.is_same) continue;
    old.files = judged.at(key).files;
    if (old.decision.written.empty()) continue;
    if (found.has_unchecked) learners["class.answers-unchecked"].insert(old.label());
    if (found.has_unseen) learners["class.answers-unseen"].insert(old.label());
  }
  std::vector<std::string> notes;
  for (const auto& [id, labels] : learners)
    notes.push_back(say(id, fmt::format("{}", fmt::join(labels, ", "))));
  return notes;
}

}  // namespace grader
