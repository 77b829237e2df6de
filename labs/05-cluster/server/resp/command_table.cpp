// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/command_table.hpp>

#include <cctype>

namespace patina::resp {

std::string upper(std::string_view word) {
  std::string text(word);
  for (char& c : text) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return text;
}

const CommandRow* find_command(std::string_view name) {
  const std::string wanted = upper(name);
  for (const CommandRow& row : command_table)
    if (row.name == wanted) return &row;
  return nullptr;
}

std::optional<std::string> complaint(const Words& words) {
  const CommandRow* const row = find_command(words.front());
  if (row == nullptr) {
    std::string sentence = "ERR unknown command '" + words.front().substr(0, 128) + "'";
    if (words.size() > 1)
      sentence += ", with args beginning with: '" + words[1].substr(0, 128) + "'";
    return sentence;
  }
  const bool is_pairs = row->name == "MSET" && words.size() % 2 == 0;
  if (words.size() >= row->words_min && (row->words_max == 0 || words.size() <= row->words_max) &&
      !is_pairs)
    return std::nullopt;
  std::string name(row->name);
  for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return "ERR wrong number of arguments for '" + name + "' command";
}

}  // namespace patina::resp
