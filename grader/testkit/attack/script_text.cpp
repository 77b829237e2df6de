// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/attack/script_text.hpp>

#include <patina/base/utf8.hpp>
#include <patina/storage/text_lines.hpp>

#include <optional>

#include "../raft/script_words.hpp"

namespace testkit::attack {

namespace {

// Returns the ASCII replacement for the three-byte UTF-8 character at the start of `text`, if that
// is a special space, an invisible character or a full-width form.
std::optional<std::string> ascii_for(std::string_view text) {
  const auto [point, size] = patina::utf8::first_character(text);
  if (size != 3) return std::nullopt;
  const bool is_space = (point >= 0x2000 && point <= 0x200a) || point == 0x202f || point == 0x3000;
  const bool is_invisible =
      (point >= 0x200b && point <= 0x200f) || point == 0x2060 || point == 0xfeff;
  const bool is_full_width = point >= 0xff01 && point <= 0xff5e;
  if (is_space) return " ";
  if (is_invisible) return "";
  if (is_full_width) return std::string(1, static_cast<char>(point - 0xff01 + '!'));
  return std::nullopt;
}

void append_plain(std::string& text, std::string_view line) {
  while (!line.empty()) {
    const bool follows_ascii = text.empty() || (text.back() & 0x80) == 0;
    std::size_t size = 1;
    if (const std::optional<std::string> ascii = ascii_for(line)) {
      text += *ascii;
      size = 3;
    } else if (line.starts_with("\xc2\xa0")) {
      text += ' ';
      size = 2;
    } else if (line[0] == '\xa0' && follows_ascii) {  // the no-break space of Latin-1
      text += ' ';
    } else {
      text += line[0] == '\r' ? '\n' : line[0];
    }
    line.remove_prefix(size);
  }
}

bool continues_command(const std::string& line) {
  const std::string word = line.substr(0, line.find_first_of(" \t;"));
  return word == "twice" || word.find_first_of("0123456789=") != std::string::npos;
}

}  // namespace

std::string plain_text(const std::string& bytes) {
  std::istringstream input(bytes);
  patina::storage::TextLines lines(input);
  std::string text;
  for (std::string line; lines.read(line); text += '\n') {
    if (line.ends_with('\r')) line.pop_back();
    append_plain(text, line);
  }
  return text;
}

std::string bare_line(const std::string& line) {
  const std::string text = line.substr(0, std::min(line.find("//"), line.find('#')));
  const std::size_t first = text.find_first_not_of(" \t>");
  if (first == std::string::npos) return "";
  return text.substr(first, text.find_last_not_of(" \t") + 1 - first);
}

Lines commands_in(const std::string& text) {
  Lines lines = lines_of(plain_text(text));
  if (std::ranges::any_of(lines, is_command)) std::erase_if(lines, std::not_fn(is_command));
  std::string all;
  for (const std::string& each : lines) {
    std::string line = bare_line(each);
    if (line.starts_with("raft_")) line.erase(0, line.find('{'));
    std::erase_if(line, [](char sign) { return sign == '{' || sign == '}'; });
    all += (continues_command(line) ? " " : ";") + line;
  }
  Lines commands;
  std::istringstream parts(all);
  for (std::string part; std::getline(parts, part, ';');)
    if (!bare_line(part).empty()) commands.push_back(bare_line(part));
  return commands;
}

std::string task_in(const Lines& commands) {
  return commands.empty() ? "" : raft::Command(commands.front()).option("task");
}

}  // namespace testkit::attack
