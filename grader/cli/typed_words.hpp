// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Classifies each word of a command line as the verb (the subcommand), an operand, an option, or an
// option's value.
//
// Interface:
//   classify_words(words, takes_value)  splits "--out=x" and "-ox" into an option and its value,
//                                       and "-vo" into two options. "--" ends the options, and is
//                                       left out of the result
//
// The argument parser CLI11 has syntax that we do not want: it expands "[a,b]" and "{}", ends a
// command at "++", and takes the word after "--out=" as the option's value. So arguments.cpp
// classifies the words with this file first, and passes CLI11 only words without such syntax.
// Thread rule: pure.
#pragma once

#include <cctype>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct TypedWord {
  enum class Kind { verb, operand, option, value };
  Kind kind;
  std::string text;
  std::size_t index;  // the position of the command-line argument that `text` was taken from
};

// Returns true iff `option` takes a value. `verb` is empty if the option comes before the verb.
using TakesValue = std::function<bool(const std::string& verb, const std::string& option)>;

// Is `word` an option? "-", "-5", "-.5" and "---" begin with a dash, but they are operands.
inline bool is_option_word(std::string_view word) {
  if (word.size() < 2 || word[0] != '-') return false;
  const std::string_view name = word.substr(word[1] == '-' ? 2 : 1);
  if (name.empty() || name.find_first_of("-! \n") == 0) return false;
  const std::size_t digit = name.size() > 1 && name[0] == '.' ? 1 : 0;
  return word[1] == '-' || std::isdigit(static_cast<unsigned char>(name[digit])) == 0;
}

// Appends to `typed` the options in `word`, and the value if `word` includes one, as in "-ox".
// Returns true iff the next word on the command line is the last option's value.
inline bool split_option_word(const std::string& word, std::size_t index,
                              const std::function<bool(const std::string&)>& takes_value,
                              std::vector<TypedWord>& typed) {
  using Kind = TypedWord::Kind;
  const bool is_long = word.starts_with("--");
  std::string name = is_long ? word.substr(0, word.find('=')) : word.substr(0, 2);
  std::size_t end = name.size();
  while (!is_long && !takes_value(name) && end < word.size()) name = {'-', word[end++]};
  if (!takes_value(name)) {
    typed.push_back({Kind::option, word, index});
    return false;
  }
  if (!is_long && end > 2) typed.push_back({Kind::option, word.substr(0, end - 1), index});
  typed.push_back({Kind::option, name, index});
  if (end < word.size())
    typed.push_back({Kind::value, word.substr(end + (is_long ? 1 : 0)), index});
  return end == word.size();
}

inline std::vector<TypedWord> classify_words(const std::vector<std::string>& words,
                                             const TakesValue& takes_value) {
  using Kind = TypedWord::Kind;
  std::vector<TypedWord> typed;
  std::string verb;
  const auto needs_value = [&](const std::string& option) { return takes_value(verb, option); };
  bool is_value_next = false;
  bool have_options_ended = false;
  for (std::size_t index = 0; index < words.size(); ++index) {
    const std::string& word = words[index];
    if (is_value_next) {
      typed.push_back({Kind::value, word, index});
      is_value_next = false;
    } else if (!have_options_ended && word == "--") {
      have_options_ended = true;
    } else if (!have_options_ended && is_option_word(word)) {
      is_value_next = split_option_word(word, index, needs_value, typed);
    } else {
      typed.push_back({verb.empty() ? Kind::verb : Kind::operand, word, index});
      if (verb.empty()) verb = word;
    }
  }
  return typed;
}

}  // namespace grader
