// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/command_table.hpp>

#include <algorithm>
#include <initializer_list>

namespace patina::resp {
namespace {

constexpr std::size_t quoted_bytes_max = 128;

constexpr std::string_view no_expiry =
    "ERR keys do not expire in Patina: write the key without an expiry, and DEL it when it is due";

struct Subcommand {
  std::string_view command;
  std::string_view name;
  std::size_t words_min;
  std::size_t words_max;  // 0: any number
};

constexpr Subcommand subcommands[] = {
    {"CLIENT", "ID", 2, 2},      {"CLIENT", "GETNAME", 2, 2}, {"CLIENT", "SETNAME", 3, 3},
    {"CLIENT", "SETINFO", 4, 4}, {"CLIENT", "HELP", 2, 2},    {"COMMAND", "COUNT", 2, 2},
    {"COMMAND", "LIST", 2, 2},   {"COMMAND", "INFO", 2, 0},   {"COMMAND", "DOCS", 2, 0},
    {"COMMAND", "HELP", 2, 2},   {"CONFIG", "GET", 3, 0},
};

bool has_arity(const auto& row, const Words& words) {
  return words.size() >= row.words_min && (row.words_max == 0 || words.size() <= row.words_max);
}

char to_capital(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }

bool is_any_word(std::string_view word, std::initializer_list<std::string_view> choices) {
  return std::ranges::any_of(choices, [&](auto choice) { return is_word(word, choice); });
}

// Shortens an argument for an error message. Redis prints arguments as C strings, so the text also
// ends at the first zero byte.
std::string quotable(const std::string& word, std::size_t bytes_max) {
  return word.substr(0, std::min(word.find('\0'), bytes_max));
}

std::string unknown_command(const Words& words) {
  std::string arguments;
  for (std::size_t i = 1; i < words.size() && arguments.size() < quoted_bytes_max; ++i)
    arguments += "'" + quotable(words[i], quoted_bytes_max - arguments.size()) + "' ";
  return "ERR unknown command '" + quotable(words.front(), quoted_bytes_max) +
         "', with args beginning with: " + arguments;
}

std::optional<std::string> subcommand_complaint(const CommandRow& row, const Words& words) {
  const std::string command(row.name);
  for (const Subcommand& known : subcommands) {
    if (known.command != command || !is_word(words[1], known.name)) continue;
    if (has_arity(known, words)) return std::nullopt;
    return wrong_arity(command + "|" + words[1]);
  }
  if (command == "CONFIG") return "ERR this server is set up by flags: see patina node --help";
  if (command != "CLIENT" && command != "COMMAND") return std::nullopt;
  return "ERR unknown subcommand '" + quotable(words[1], quoted_bytes_max) + "'. Try " + command +
         " HELP.";
}

bool has_expiry_option(const CommandRow& row, const Words& words) {
  if (words.size() == row.words_min || (row.name != "SET" && row.name != "GETEX")) return false;
  for (std::size_t i = row.words_min; i < words.size(); ++i)
    if (is_any_word(words[i], {"EX", "PX", "EXAT", "PXAT"})) return true;
  return false;
}

bool is_expiry_command(std::string_view name) {
  return is_any_word(name, {"EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT", "SETEX", "PSETEX"});
}

}  // namespace

std::string upper(std::string_view word) {
  std::string text(word);
  for (char& c : text) c = to_capital(c);
  return text;
}

std::string lower(std::string_view word) {
  std::string text(word);
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

bool is_word(std::string_view word, std::string_view capitals) {
  return std::ranges::equal(word, capitals, {}, to_capital);
}

const CommandRow* find_command(std::string_view name) {
  for (const CommandRow& row : all_commands())
    if (is_word(name, row.name)) return &row;
  return nullptr;
}

std::optional<std::string> complaint(const Words& words) {
  const CommandRow* const row = find_command(words.front());
  if (row == nullptr)
    return is_expiry_command(words.front()) ? std::string(no_expiry) : unknown_command(words);
  if (!has_arity(*row, words)) return wrong_arity(row->name);
  if (row->kind == CommandKind::session && words.size() > 1)
    return subcommand_complaint(*row, words);
  if (has_expiry_option(*row, words)) return std::string(no_expiry);
  return std::nullopt;
}

bool is_locking_read(const Words& words) {
  return words.size() == 4 && is_word(words[0], "GET") && is_word(words[2], "FOR") &&
         is_word(words[3], "UPDATE");
}

bool uses_keys(const CommandRow& row) {
  return row.kind == CommandKind::data || row.name == "WATCH" || row.name == "QUERY" ||
         row.name == "SNAPSHOT";
}

std::string wrong_arity(std::string_view name) {
  return "ERR wrong number of arguments for '" + lower(name) + "' command";
}

std::vector<std::string_view> keys_of(const CommandRow& row, const Words& words) {
  std::vector<std::string_view> keys;
  if (row.keys.first == 0) return keys;
  const std::size_t last = row.keys.last == 0 ? words.size() - 1 : row.keys.last;
  for (std::size_t i = row.keys.first; i <= last; i += row.keys.step) keys.emplace_back(words[i]);
  return keys;
}

bool may_skew(const CommandRow& row, const Words& words) {
  return words.size() > 2 && (row.name == "COPY" || row.name == "DEL" || row.name == "UNLINK");
}

bool needs_values(const CommandRow& row, const Words& words) {
  return row.reads || (row.name == "SET" && words.size() > row.words_min);
}

}  // namespace patina::resp
