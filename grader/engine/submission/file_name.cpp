// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/submission/file_name.hpp>

#include <algorithm>
#include <cctype>

namespace grader {
namespace {

bool is_listed_word(std::string_view list, const std::string& word) {
  return has(list, " " + word + " ");
}

bool is_number_word(std::string_view word) {
  if (word.starts_with('v')) word.remove_prefix(1);
  return !word.empty() && word.find_first_not_of("0123456789") == std::string_view::npos;
}

// Does the word mark a copy or a version? Non-Latin words are already dropped by lower_words().
bool is_decoration(const std::string& word) {
  return is_number_word(word) ||
         is_listed_word(" copy of kopie copie copia kopia von de di final new fixed latest ", word);
}

bool is_cxx_ending(const std::string& word) {
  return is_listed_word(" hpp h hh hxx ipp tpp inl inc cpp cc cxx ", word);
}

// Runs of ASCII letters and digits.
std::vector<std::string> lower_words(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char letter : text) {
    const auto byte = static_cast<unsigned char>(letter);
    if (byte < 0x80 && std::isalnum(byte) != 0)
      words.back() += static_cast<char>(std::tolower(byte));
    else if (!words.back().empty())
      words.emplace_back();
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

constexpr std::string_view name_separators = " -_.()";

// Unlike lower_words(), this drops nothing but separators.
std::vector<std::string> separated_words(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return name_separators.find(c) != std::string_view::npos; }, ' ');
  return listed_words(text);
}

}  // namespace

FileName::FileName(std::string_view path)
    : whole(path.substr(path.find_last_of("/\\") + 1)), words(lower_words(whole)) {
  const std::size_t dot = whole.find('.');
  if (dot == std::string::npos) return;
  const std::size_t before_dot = lower_words(whole.substr(0, dot)).size();
  // Strip what follows the real extension, as in "box.hpp (1)", "box.hpp.1" and "box.hpp.txt".
  while (words.size() > before_dot + 1 &&
         (is_decoration(words.back()) ||
          (words.back() == "txt" && is_cxx_ending(words[words.size() - 2]))))
    words.pop_back();
  if (words.size() == before_dot) return;
  ending = words.back();
  words.pop_back();
}

bool FileName::is_renamed(const FileName& original) const {
  const auto is_unit = [](const FileName& name) {
    return is_listed_word(" cpp cc cxx ", name.ending);
  };
  if (original.words.empty() || is_unit(*this) != is_unit(original)) return false;
  if (ending != original.ending && !may_be_cxx()) return false;
  const auto at =
      std::find_end(words.begin(), words.end(), original.words.begin(), original.words.end());
  if (at == words.end()) return false;
  // A course platform may have put a prefix before the original name, as in "ada_104_9001_box.hpp".
  // Such a prefix ends with a number, which is an id or a time.
  const bool is_prefixed = at != words.begin() && is_number_word(*(at - 1));
  return (is_prefixed || std::all_of(words.begin(), at, is_decoration)) &&
         std::all_of(at + static_cast<std::ptrdiff_t>(original.words.size()), words.end(),
                     is_decoration);
}

bool FileName::is_named_after(const FileName& original) const {
  const std::string name = " " + in_lower_case(whole) + " ";
  const std::string wanted = original.stem();
  const std::size_t begin = name.find(wanted, 1);
  if (wanted.empty() || begin == std::string::npos || begin + wanted.size() == name.size())
    return false;
  const std::string before = name.substr(0, begin);
  const std::string after = name.substr(begin + wanted.size());
  const auto may_precede = [](const std::string& word) {
    return is_decoration(word) && !is_number_word(word);  // "2-1.md" is no copy of "1.md"
  };
  const auto may_follow = [&](const std::string& word) {
    return is_decoration(word) || word == ending || word == original.ending;
  };
  return name_separators.find(before.back()) != std::string_view::npos &&
         name_separators.find(after.front()) != std::string_view::npos && !has(after, ",") &&
         std::ranges::all_of(separated_words(before), may_precede) &&
         std::ranges::all_of(separated_words(after), may_follow);
}

std::string FileName::stem() const { return in_lower_case(whole.substr(0, whole.rfind('.'))); }

bool FileName::is_cxx() const {
  const bool is_editors = whole.starts_with('.') || whole.ends_with('~') || whole.ends_with('#');
  return !is_editors && is_cxx_ending(ending);
}

bool FileName::may_be_cxx() const {
  return is_cxx() ||
         (!whole.starts_with('.') && !whole.ends_with('~') && (ending.empty() || ending == "txt"));
}

}  // namespace grader
