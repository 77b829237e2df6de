// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/guessed_encodings.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/report/printable.hpp>

#include <array>

namespace grader {
namespace {

// What those versions could choose. The empty name stands for no conversion.
constexpr std::array<const char*, 16> guessed_code_pages = {
    "",      "GBK",   "BIG5",  "CP932",  "CP949",  "CP850",  "CP437",  "CP852",
    "CP857", "CP775", "CP866", "CP1250", "CP1251", "CP1252", "CP1254", "CP1257"};

const WrittenFile* published_answer(const ClassRow& published, const std::string& bytes) {
  for (const char* code_page : guessed_code_pages) {
    Sha256 hash;
    hash.add(printable(to_utf8(bytes, code_page).value_or(bytes)));
    const std::string checksum = hash.hex();
    for (const auto* files : {&published.files, &published.pending_files})
      for (const WrittenFile& file : *files)
        if (file.checksum == checksum) return &file;
  }
  return nullptr;
}

}  // namespace

std::string guessed_encoding(const Submission& submission, const std::set<std::string>& published) {
  // Only refusals bring file names into a fingerprint.
  if (submission.refusal.empty() && submission.refused_tasks.empty()) return "";
  Submission counted;
  counted.files = submission.files;
  counted.refusal = submission.refusal;
  counted.refused_tasks = submission.refused_tasks;
  for (const char* code_page : guessed_code_pages)
    if (published.contains(fingerprint_of(decoded_for_display(counted, code_page))))
      return code_page;
  return "";
}

void keep_published_answers(const ClassRow& published, ClassRow& row,
                            const std::filesystem::path& copies) {
  for (WrittenFile& file : row.files) {
    if (file.checksum.empty() || !file.copy.ends_with(".txt")) continue;
    const std::string bytes = read_text(copies / file.copy);
    const WrittenFile* const old =
        is_valid_utf8(bytes) ? nullptr : published_answer(published, bytes);
    if (old == nullptr) continue;
    file.checksum = old->checksum;
    if (has(file.text, utf8_replacement)) file.text = old->text;
  }
}

}  // namespace grader
