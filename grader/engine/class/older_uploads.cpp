// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_intake.hpp>
#include <grader/engine/class/older_uploads.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <array>

namespace grader {
namespace {

// The empty name stands for no conversion.
constexpr std::array<const char*, 16> guessed_code_pages = {
    "",      "GBK",   "BIG5",  "CP932",  "CP949",  "CP850",  "CP437",  "CP852",
    "CP857", "CP775", "CP866", "CP1250", "CP1251", "CP1252", "CP1254", "CP1257"};

bool is_older_file(const OlderFolder& older, const WrittenFile& old, const WrittenFile& file) {
  if (old.checksum.empty() || file.checksum.empty()) return false;
  if (old.checksum == file.checksum) return true;
  // Version 0.4.0 unpacked a word processor's file, and kept the name of the text inside.
  if (old.checksum == "unknown")
    return (old.name + "/").starts_with(one_line(file.name) + "/") ||
           (old.name == "word/document.xml" && FileName(file.name).ending == "docx");
  if (!file.copy.ends_with(".txt")) return false;
  const std::string bytes = read_text(older.folder / "records/answers" / file.copy);
  return !is_valid_utf8(bytes) && std::ranges::any_of(guessed_code_pages, [&](const char* page) {
    Sha256 hash;
    hash.add(printable(to_utf8(bytes, page).value_or(bytes)));
    return hash.hex() == old.checksum;
  });
}

bool was_shown_by_0_4_0(const WrittenFile& file) {
  const FileName name(file.name);
  return file.kind != "unused" && name.whole != "README.md" &&
         has(" md markdown txt tex pdf doc docx odt rtf pages ", " " + name.ending + " ");
}

}  // namespace

bool has_older_code(const OlderFolder& older, const OlderRow& row, const std::string& stamp,
                    const Assessment& now) {
  const std::string& published = row.published.fingerprint;
  const ClassPlan& plan = older.plan;
  if (published.empty() || plan.request.tests.empty() || published == now.fingerprint) return true;
  Submission taken = take_in_stored(plan.course, plan.request.tests, plan.assignment,
                                    older.store.all().at(stamp), older.store.folder_of(stamp));
  taken.written.clear();
  return std::ranges::any_of(guessed_code_pages, [&](const char* page) {
    return fingerprint_of(decoded_for_display(taken, page)) == published;  // by a refusal's names
  });
}

bool has_older_answer(const OlderFolder& older, const OlderRow& row, const std::string& stamp,
                      const Assessment& now) {
  const Assignment* const assignment = older.plan.assignment;
  if (row.parts.empty() || assignment == nullptr || assignment->written.empty()) return true;
  bool is_unchecked = false;
  for (const WrittenFile& old : row.published.files) {
    const auto is_it = [&](const WrittenFile& file) { return is_older_file(older, old, file); };
    if (!old.checksum.empty() && std::ranges::none_of(now.files, is_it)) return false;
    is_unchecked |= old.checksum == "unknown";
  }
  for (const WrittenFile& file : now.files) {
    const auto is_it = [&](const WrittenFile& old) { return is_older_file(older, old, file); };
    if (file.checksum.empty() || std::ranges::any_of(row.published.files, is_it)) continue;
    if (!row.lacks_checksums || was_shown_by_0_4_0(file)) return false;
    is_unchecked = true;
  }
  const HandedIn& from = older.download.at(stamp);  // `reply_to` has the platform's number
  return !is_unchecked || (from.reply_to == row.learner.reply_to && from.time == row.time &&
                           from.is_late == row.is_late);
}

std::vector<WrittenFile> with_present_checksums(const OlderFolder& older, const OlderRow& row,
                                                const Assessment& now) {
  std::vector<WrittenFile> files = row.published.files;
  for (WrittenFile& old : files)
    for (const WrittenFile& file : now.files)
      if (old.checksum != "unknown" && is_older_file(older, old, file)) old = file;
  return files;
}

}  // namespace grader
