// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/engine/submission/encoding.hpp>
#include <grader/report/diagnostics/swallowed_lines.hpp>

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

}  // namespace

std::string encoding_of_names(const std::vector<Entry>& entries) {
  std::string evidence;
  for (const Entry& entry : entries) evidence += words_outside_utf8(entry.name + "\n");
  if (evidence.empty()) return "";
  const std::vector<TextReading> readings = readings_of(evidence, Saved::names);
  return readings.size() == 1 ? readings.front().encoding : "";
}

Submission repaired(Submission submission, const std::string& names) {
  Receipt& receipt = submission.receipt;
  for (auto& [place, text] : submission.files) end_comments(place, text, receipt);
  if (names.empty()) return submission;
  submission.refusal = decoded_words(submission.refusal, names);
  for (auto* texts : {&submission.refused_tasks, &receipt.taken})
    for (auto& [key, text] : *texts) text = decoded_words(text, names);
  for (auto* texts : {&submission.left_out, &receipt.left_out, &receipt.notes})
    for (std::string& text : *texts) text = decoded_words(text, names);
  for (WrittenFile& file : submission.written) file.name = decoded_words(file.name, names);
  return submission;
}

}  // namespace grader
