// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/contracts.hpp>

#include <algorithm>
#include <set>
#include <sstream>

namespace grader {
namespace {

// One comment of the newer starter, with its earlier versions. The texts `now` (the comment in the
// newer starter), `base` and `earlier` are normalised by comment_words().
struct Contract {
  const SourceComment* newer = nullptr;
  std::vector<std::string> lines;  // the lines to write into the learner's file
  std::string now;
  // The comment's text in the starter that the learner began with. It is nullopt if that starter
  // lacked the comment's place, which is its declaration and its position there (outline.hpp).
  std::optional<std::string> base;
  std::set<std::string> earlier;  // all earlier texts that differ from `now`
  bool is_added = false;          // true if some earlier starter lacked this comment's place
  const SourceComment* anchored = nullptr;  // the learner's comment at the same place
  const SourceComment* found = nullptr;     // the comment in the learner's file that matches it
};

// Is the text long enough to identify a comment? Fewer than three words could match by chance.
bool is_distinctive(const std::string& words) {
  constexpr int words_min = 3;
  return std::count(words.begin(), words.end(), ' ') > words_min;
}

const SourceComment* comment_at(const Outline& from, const SourceComment& comment,
                                const Outline& in) {
  const auto declaration = counterpart(from, comment.declaration, in);
  for (const SourceComment& other : in.comments)
    if (other.declaration == declaration && other.slot == comment.slot &&
        other.is_trailing == comment.is_trailing)
      return &other;
  return nullptr;
}

// Drops a comment's last line if it is in parentheses, as in "(Forbid it here: both operators.)".
// Such a line is a placeholder, which the learner replaces with code.
std::vector<std::string> without_stub(std::vector<std::string> lines) {
  if (lines.size() > 1 && lines.back().starts_with("// (") && lines.back().ends_with(')'))
    lines.pop_back();
  return lines;
}

Contract contract_of(const SourceComment& comment, const std::vector<Outline>& older,
                     const Outline& newer, bool has_stub) {
  const auto lines_in = [&](const SourceComment& one) {
    return has_stub ? one.lines : without_stub(one.lines);
  };
  Contract contract;
  contract.newer = &comment;
  contract.lines = lines_in(comment);
  contract.now = comment_words(contract.lines);
  for (const Outline& starter : older) {
    const SourceComment* const old = comment_at(newer, comment, starter);
    contract.is_added = contract.is_added || old == nullptr;
    if (old == nullptr) continue;
    if (&starter == &older.front()) contract.base = comment_words(lines_in(*old));
    contract.earlier.insert(comment_words(lines_in(*old)));
  }
  contract.earlier.erase(contract.now);
  return contract;
}

// The longest version of the contract that the comment contains in full, or "" if there is none.
std::string version_in(const SourceComment& comment, const Contract& contract) {
  const std::string words = comment_words(comment.lines);
  std::string longest = has(words, contract.now) ? contract.now : "";
  for (const std::string& version : contract.earlier)
    if (version.size() > longest.size() && has(words, version)) longest = version;
  return longest;
}

bool is_of_earlier(const std::string& words, const Contract& contract) {
  return std::any_of(contract.earlier.begin(), contract.earlier.end(),
                     [&](const std::string& version) { return has(version, words); });
}

// Is the comment an earlier version of the contract, with the learner's own lines in between?
bool is_interrupted_earlier(const SourceComment& comment, const Contract& contract) {
  std::vector<std::string> known = comment.lines;
  std::erase_if(known, [&](const std::string& line) {
    const std::string words = comment_words({line});
    return !is_of_earlier(words, contract) && !has(contract.now, words);
  });
  return !known.empty() && contract.earlier.contains(comment_words(known));
}

// Should this comment in the learner's file be replaced, although it contains no version of the
// contract in full? A contract that the learner has rewritten or removed is put back only if the
// course has changed that contract.
bool is_outdated(const SourceComment& comment, const Contract& contract) {
  if (comment.is_trailing) return false;
  // The learner has removed a "To do:" comment, so that work is done.
  if (comment.lines.empty() && contract.now.starts_with(" To do:")) return false;
  if (comment.slot == 0 && contract.base != contract.now) return true;
  if (comment.lines.empty()) return contract.earlier.contains("");
  if (is_interrupted_earlier(comment, contract)) return true;
  return std::any_of(comment.lines.begin(), comment.lines.end(), [&](const std::string& line) {
    const std::string words = comment_words({line});
    return is_distinctive(words) && is_of_earlier(words, contract) && !has(contract.now, words);
  });
}

// Finds each contract in the learner's file. The most reliable matches are tried first, and no
// comment is matched with two contracts.
class ContractFinder {
 public:
  explicit ContractFinder(const Outline& mine) : mine_(mine) {}

  std::vector<Contract> find(const std::vector<Outline>& older, const Outline& newer) {
    std::vector<Contract> contracts;
    for (const SourceComment& comment : newer.comments) {
      Contract contract = contract_of(comment, older, newer, true);
      if (contract.now.empty() && contract.earlier.empty()) continue;
      contract.anchored = comment_at(newer, comment, mine_);
      if (contract.anchored != nullptr && !version_in(*contract.anchored, contract).empty())
        take(contract, contract.anchored);
      contracts.push_back(std::move(contract));
    }
    for (const bool is_current : {true, false})
      for (Contract& contract : contracts) take_by_words(contract, is_current);
    for (Contract& contract : contracts) {
      if (contract.found != nullptr) continue;
      Contract solved = contract_of(*contract.newer, older, newer, false);
      for (const bool is_current : {true, false}) take_by_words(solved, is_current);
      if (solved.found != nullptr) contract = std::move(solved);
    }
    for (Contract& contract : contracts)
      if (contract.anchored != nullptr && is_outdated(*contract.anchored, contract))
        take(contract, contract.anchored);
    return contracts;
  }

 private:
  void take(Contract& contract, const SourceComment* comment) {
    if (contract.found == nullptr && taken_.insert(comment).second) contract.found = comment;
  }

  void take_by_words(Contract& contract, bool is_current) {
    for (const SourceComment& comment : mine_.comments) {
      if (contract.found != nullptr || comment.is_trailing != contract.newer->is_trailing) continue;
      const std::string version = version_in(comment, contract);
      if (is_distinctive(version) && (version == contract.now) == is_current)
        take(contract, &comment);
    }
  }

  const Outline& mine_;
  std::set<const SourceComment*> taken_;
};

// This contract was not found in the learner's file. Should the merge be reported as incomplete?
// Yes, if the course has changed the contract, or if an earlier merge failed to add the function
// that it describes. No, if the base starter did not have the contract: merge.hpp then adds it
// together with its code.
bool is_missed(const Contract& contract, const Outline& newer) {
  if (!contract.base || contract.now.empty()) return false;
  const bool is_of_function = contract.newer->slot == 0 &&
                              newer.declarations[contract.newer->declaration].name.ends_with("()");
  return contract.base != contract.now ||
         (is_of_function && contract.is_added && contract.anchored == nullptr);
}

// The comment's new lines: the newer contract replaces the old one, and the learner's lines are
// kept.
std::vector<std::string> renewed_lines(const Contract& contract) {
  const SourceComment& comment = *contract.found;
  const std::string version = version_in(comment, contract);
  const std::size_t begin = comment_words(comment.lines).find(version);
  std::vector<std::string> before;
  std::vector<std::string> behind;
  std::size_t at = 0;
  for (const std::string& line : comment.lines) {
    const std::string words = comment_words({line});
    const bool is_inside = version.empty() || (at >= begin && at + 1 < begin + version.size());
    const bool is_known = has(contract.now, words) || is_of_earlier(words, contract);
    const std::size_t inside = begin + version.size() - at;
    // The learner has added a note on the same line as the contract's last word.
    if (!version.empty() && is_inside && inside < words.size())
      behind.push_back("// " + words.substr(inside, words.size() - inside - 1));
    else if (!is_known || !(is_inside || is_distinctive(words)))
      (at < begin ? before : behind).push_back(line);
    if (!words.empty()) at += words.size() - 1;
  }
  if (version.empty() && !behind.empty() && !contract.now.empty() &&
      !contract.base.value_or("").empty())
    behind.insert(behind.begin(), "// " + say("update.your-lines"));
  before.insert(before.end(), contract.lines.begin(), contract.lines.end());
  before.insert(before.end(), behind.begin(), behind.end());
  return before;
}

// Each element of `lines` includes its line break, so it can be replaced by several lines or none.
void renew_comment(std::vector<std::string>& lines, const Contract& contract) {
  const SourceComment& comment = *contract.found;
  const std::string margin = lines[comment.line].substr(0, comment.column);
  std::string text;
  for (const std::string& line : renewed_lines(contract))
    text += (comment.is_trailing && !text.empty() ? " " : margin) + line +
            (comment.is_trailing ? "" : "\n");
  if (comment.is_trailing) text += "\n";
  for (std::size_t i = 0; i < comment.lines.size(); ++i) lines[comment.line + i].clear();
  lines[comment.line].insert(0, text);
}

}  // namespace

std::string comment_words(const std::vector<std::string>& lines) {
  std::string words;
  for (const std::string& line : lines) {
    std::istringstream rest(line.substr(std::min(line.find_first_not_of('/'), line.size())));
    for (std::string word; rest >> word;) words += " " + word;
  }
  return words.empty() ? words : words + " ";
}

MergedSource with_contracts(const std::string& text, const std::vector<Outline>& older,
                            const Outline& newer) {
  const Outline mine = outline_of(text);
  std::vector<Contract> contracts = ContractFinder(mine).find(older, newer);
  std::vector<std::string> lines = lines_of(text);
  for (std::string& line : lines) line += "\n";
  // Work from the end of the file to its start. A line may get a new comment above it and a new
  // trailing comment, and the trailing one must be replaced first, while its column is still valid.
  std::sort(contracts.begin(), contracts.end(), [](const Contract& a, const Contract& b) {
    return std::greater<>()(a.found, b.found);
  });
  MergedSource merged;
  for (const Contract& contract : contracts) {
    if (contract.found == nullptr) {
      if (is_missed(contract, newer)) merged.is_complete = false;
    } else if (contract.now.empty() || version_in(*contract.found, contract) != contract.now) {
      renew_comment(lines, contract);
    }
  }
  for (const std::string& line : lines) merged.text += line;
  if (!text.ends_with('\n') && merged.text.ends_with('\n')) merged.text.pop_back();
  if (outline_of(merged.text).tokens != mine.tokens) return {text, false};
  return merged;
}

}  // namespace grader
