// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/merge.hpp>
#include <grader/engine/os/os.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::string all_comment_words(const Outline& outline) {
  std::string words;
  for (const SourceComment& comment : outline.comments) words += comment_words(comment.lines);
  return words;
}

bool declares_name(const Outline& outline, const std::string& name) {
  return std::any_of(outline.declarations.begin(), outline.declarations.end(),
                     [&](const Declaration& declaration) { return declaration.name == name; });
}

// Has the course only added code, and only under names that the learner has not declared?
bool is_safe_addition(const Outline& base, const Outline& newer, const Outline& mine) {
  auto next = base.tokens.begin();
  for (const std::string& token : newer.tokens)
    if (next != base.tokens.end() && *next == token) ++next;
  const auto is_taken = [&](const Declaration& declaration) {
    return !declares_name(base, declaration.name) && declares_name(mine, declaration.name);
  };
  return next == base.tokens.end() &&
         std::none_of(newer.declarations.begin(), newer.declarations.end(), is_taken);
}

std::vector<std::string> stub_calls_in(const std::string& text) {
  std::vector<std::string> calls;
  for (const std::string& line : lines_of(text))
    if (std::string call = without_margins(line); call.starts_with("not_implemented(\""))
      calls.push_back(std::move(call));
  return calls;
}

// Updates the messages in not_implemented("...") calls. A message is part of the contract and not
// code, so rewording it should not cause a conflict that the learner has to resolve.
std::string with_stub_sentences(std::string text, const std::string& base,
                                const std::string& newer) {
  const std::vector<std::string> old_calls = stub_calls_in(base);
  const std::vector<std::string> new_calls = stub_calls_in(newer);
  if (old_calls.size() != new_calls.size()) return text;
  for (std::size_t i = 0; i < old_calls.size(); ++i) {
    const std::string& from = old_calls[i];
    const std::string& to = new_calls[i];
    if (has(newer, from) || has(base, to) || !from.ends_with(");") || !to.ends_with(");")) continue;
    if (const std::size_t at = text.find(from); at != std::string::npos)
      text.replace(at, from.size(), to);
  }
  return text;
}

MergedSource merge_plain_text(const fs::path& scratch, const std::string& mine,
                              const std::vector<std::string>& older, const std::string& newer) {
  std::vector<Outline> outlines(older.size());
  std::transform(older.begin(), older.end(), outlines.begin(), outline_of);
  const Outline comes = outline_of(newer);
  MergedSource merged =
      with_contracts(with_stub_sentences(mine, older.front(), newer), outlines, comes);
  // Give the base (the starter that the learner began with) the newer comments too. git's three-way
  // merge then sees only the course's other changes.
  const std::string reworded = with_stub_sentences(older.front(), older.front(), newer);
  const std::string base = with_contracts(reworded, outlines, comes).text;
  if (base == newer) return merged;
  const Outline was = outline_of(base);
  const auto all = merge_lines(scratch, merged.text, base, newer);
  if (all && (all == merged.text || is_safe_addition(was, comes, outline_of(mine))))
    merged.text = *all;
  else if (was.tokens != comes.tokens || all_comment_words(was) != all_comment_words(comes))
    merged.is_complete = false;
  return merged;
}

}  // namespace

std::string with_lf(const std::string& text) {
  std::string result;
  for (const char c : text) {
    if (c == '\n' && result.ends_with('\r')) result.pop_back();
    result += c;
  }
  return result;
}

std::optional<std::string> merge_lines(const fs::path& scratch, const std::string& mine,
                                       const std::string& base, const std::string& newer) {
  write_text(scratch / "mine", mine);
  write_text(scratch / "base", base);
  write_text(scratch / "newer", newer);
  os::Command command;
  command.arguments = {"git", "merge-file", "--quiet", "mine", "base", "newer"};
  command.folder = scratch;
  if (os::run_process(command).status != 0) return std::nullopt;
  return read_text(scratch / "mine");
}

MergedSource merge_starter(const fs::path& scratch, const std::string& mine,
                           const std::vector<std::string>& older, const std::string& newer) {
  const std::string byte_order_mark(mine.starts_with(utf8_mark) ? utf8_mark : "");
  const std::string plain = with_lf(mine.substr(byte_order_mark.size()));
  const MergedSource merged = merge_plain_text(scratch, plain, older, newer);
  if (merged.text == plain) return {mine, merged.is_complete};
  const std::string line_end = has(mine, "\r\n") ? "\r\n" : "\n";
  std::string text = byte_order_mark;
  for (const char c : merged.text) text += c == '\n' ? line_end : std::string(1, c);
  return {text, merged.is_complete};
}

}  // namespace grader
