// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/report/diagnostics/swallowed_lines.hpp>

#include <algorithm>
#include <map>

namespace grader {
namespace {

void end_comments(const std::string& place, std::string& text, Receipt& receipt) {
  const std::vector<std::size_t> numbers = swallowing_comments(text);
  if (numbers.empty()) return;
  receipt.notes.push_back(say("intake.swallowed-repaired", place, numbers.front()));
  std::vector<std::string> lines = lines_of(text);
  for (const std::size_t number : numbers) lines[number - 1] += '.';
  text.clear();
  for (const std::string& line : lines) text += line + "\n";
}

// A sentence in UTF-8 may quote a name in a code page, so each word is converted by itself. No code
// page has one of these separators inside a character.
void decode_words(std::string& text, const std::string& encoding) {
  std::string decoded;
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" /\n,;\"", start), text.size() - 1) + 1;
    const std::string word = text.substr(start, end - start);
    decoded += is_valid_utf8(word) ? word : to_utf8(word, encoding).value_or(word);
    start = end;
  }
  text = std::move(decoded);
}

void decode_answer(WrittenFile& file, const std::string& encoding) {
  if (!file.text.empty() && !is_valid_utf8(file.bytes))
    if (const auto text = to_utf8(file.bytes, encoding_of_files(encoding)))
      file.text = written_file({file.name, Entry::Kind::file, *text}).text;
  decode_words(file.name, encoding);
}

}  // namespace

std::string encoding_of_files(const std::string& encoding) {
  static const std::map<std::string, std::string> ansi_of_oem = {
      {"cp437", "CP1252"}, {"cp850", "CP1252"}, {"cp852", "CP1250"},
      {"cp857", "CP1254"}, {"cp775", "CP1257"}, {"cp866", "CP1251"}};
  const auto found = ansi_of_oem.find(in_lower_case(encoding));
  return found == ansi_of_oem.end() ? encoding : found->second;
}

Submission repaired(Submission submission) {
  for (auto& [place, text] : submission.files) end_comments(place, text, submission.receipt);
  return submission;
}

Submission decoded_for_display(Submission submission, const std::string& encoding) {
  Receipt& receipt = submission.receipt;
  decode_words(submission.refusal, encoding);
  for (auto* texts : {&submission.refused_tasks, &receipt.taken})
    for (auto& [key, text] : *texts) decode_words(text, encoding);
  for (auto* texts : {&submission.left_out, &receipt.left_out, &receipt.notes})
    for (std::string& text : *texts) decode_words(text, encoding);
  for (WrittenFile& file : submission.written) decode_answer(file, encoding);
  return submission;
}

}  // namespace grader
