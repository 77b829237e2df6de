// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/edited_file.hpp>

#include <grader/course/starters/starter_files.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/text.hpp>

#include <algorithm>

namespace grader {
namespace {

using PlacedTokens = std::vector<PlacedToken>;
using TokenIterator = PlacedTokens::const_iterator;

PlacedTokens placed_tokens(std::string_view text) {
  PlacedTokens tokens;
  PlacedToken next{"", 1, 0, false};
  Lexer lexer(text);
  while (const Token token = lexer.next()) {
    if (token.kind == TokenKind::directive) next.is_in_directive = true;
    if (token.kind == TokenKind::newline) next.is_in_directive = false;
    next.text = token.text;
    if (token.is_code()) tokens.push_back(next);
    if (token.text == "{" && !next.is_in_directive) ++next.depth;
    if (token.text == "}" && !next.is_in_directive) --next.depth;
    next.line += static_cast<unsigned>(std::ranges::count(token.text, '\n'));
  }
  return tokens;
}

// Returns the starter code of the file `path`, or "" for a file that the learner has added.
std::string starter_text_of(const Course& course, const std::string& path) {
  for (const Lab& lab : course.labs) {
    if (!path.starts_with("labs/" + lab.folder + "/")) continue;
    for (const Starter& starter : derive_starters(course.root, lab))
      if (starter.path == path) return starter.text;
  }
  return "";
}

bool has_same_text(const PlacedToken& one, const PlacedToken& other) {
  return one.text == other.text;
}

bool has_tokens(const PlacedTokens& all, TokenIterator first, TokenIterator last) {
  return std::search(all.begin(), all.end(), first, last, has_same_text) != all.end();
}

TokenIterator past_token(TokenIterator first, TokenIterator last, std::string_view text) {
  const auto found = std::ranges::find(first, last, text, &PlacedToken::text);
  return found == last ? last : found + 1;
}

// The learner has to change some definitions, such as deque_is_there from false to true. Of such a
// line, only the part before the value has to stay.
TokenIterator past_fixed_part(TokenIterator first, TokenIterator last) {
  if (first->text == "inline" || first->text == "concept" || first->text == "using")
    return past_token(first, last, "=");
  return first->text.starts_with("PATINA_UNSAFE_") ? past_token(first, last, ",") : last;
}

// Does a stub follow in the block of `first`? Then `first` is in a function that the learner
// rewrites, and no other code can need it.
bool precedes_stub(TokenIterator first, TokenIterator end) {
  for (auto at = first; at != end && (at->text != "}" || at->depth > first->depth); ++at)
    if (at->text == "not_implemented" && at->depth == first->depth && !at->is_in_directive)
      return true;
  return false;
}

}  // namespace

std::string_view EditedFile::text_at(std::size_t index) const {
  return index < tokens.size() ? std::string_view(tokens[index].text) : "";
}

EditedFile read_edited(const Course& course, const std::string& path) {
  if (!std::filesystem::is_regular_file(course.root / path)) return {path, {}};
  return {path, placed_tokens(read_text(course.root / path))};
}

bool has_code_beside_stub(const Course& course, const EditedFile& file, unsigned line) {
  const auto end = file.tokens.end();
  const auto stub = std::ranges::find_if(file.tokens, [&](const PlacedToken& token) {
    return token.line == line && token.text == "not_implemented";
  });
  if (stub == file.tokens.begin() || stub == end) return false;
  const auto past_stub = past_token(stub, end, ";");
  const auto past_block = past_token(past_stub, end, "}");
  if ((stub - 1)->text == "{" && past_block - past_stub == 1) return false;
  // Some starters already have code next to the stub, and that code is not the learner's.
  const PlacedTokens starter = placed_tokens(starter_text_of(course, file.path));
  return has_tokens(starter, stub, past_stub) && !has_tokens(starter, stub - 1, past_block);
}

std::vector<LostLine> lost_lines(const Course& course, const EditedFile& file) {
  const std::string text = starter_text_of(course, file.path);
  const std::vector<std::string> lines = lines_of(text);
  const PlacedTokens starter = placed_tokens(text);
  const auto end = file.tokens.end();
  std::vector<LostLine> lost;
  // Points into the learner's file, just past the last line that was matched with a starter line.
  auto next = file.tokens.begin();
  for (auto first = starter.begin(), last = first; first != starter.end(); first = last) {
    if (precedes_stub(first, starter.end())) {
      while (last != starter.end() && (last->text != "}" || last->depth > first->depth)) ++last;
      while (next != end && (next->text != "}" || next->depth > first->depth)) ++next;
      continue;
    }
    while (last != starter.end() && last->line == first->line) ++last;
    const auto needed = past_fixed_part(first, last);
    if (const auto found = std::search(next, end, first, last, has_same_text); found != end) {
      next = found + (last - first);
    } else if (first->text != "PATINA_TODO" && !has_tokens(file.tokens, first, needed)) {
      const unsigned last_line = file.tokens.empty() ? 1 : file.tokens.back().line;
      lost.push_back({lines[first->line - 1], next == end ? last_line : next->line});
    }
  }
  return lost;
}

}  // namespace grader
