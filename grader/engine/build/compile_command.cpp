// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/build.hpp>
#include <grader/engine/build/compile_command.hpp>

#include <nlohmann/json.hpp>

#include <fstream>
#include <sstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The compiler may have any name. Only our launcher, which ends in ccache, can come before it.
std::size_t index_of_compiler(const std::vector<std::string>& words) {
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    if (fs::path(words[i]).filename() == "ccache" && !words[i + 1].starts_with('-')) return i + 1;
  return 0;
}

std::vector<std::string> arguments_of(const std::vector<std::string>& words,
                                      const fs::path& source) {
  std::vector<std::string> arguments;
  for (std::size_t i = index_of_compiler(words); i < words.size(); ++i) {
    if (words[i] == "-o")
      ++i;
    else if (words[i] != "-c" && words[i] != source.string())
      arguments.push_back(words[i]);
  }
  return arguments;
}

}  // namespace

std::vector<std::string> split_command(std::string_view line) {
  std::vector<std::string> words;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (quote == 0 && (c == ' ' || c == '\t' || c == '\n')) {
      is_in_word = false;
      continue;
    }
    if (!is_in_word) words.emplace_back();
    is_in_word = true;
    const bool has_next = i + 1 < line.size();
    if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    } else if (c == '\\' && has_next &&
               (quote == 0 ||
                (quote == '"' && std::string_view("\"\\$`").find(line[i + 1]) != line.npos))) {
      words.back() += line[++i];
    } else {
      words.back() += c;
    }
  }
  return words;
}

CompileCommand compile_command(const fs::path& root, Sanitize sanitize, const std::string& target,
                               const fs::path& source) {
  std::ostringstream stream;
  stream << std::ifstream(build_folder(root, sanitize) / "compile_commands.json").rdbuf();
  const std::string_view text = stream.view();
  // The file has a thousand entries, so only those of the target are parsed. CMake begins and ends
  // each with a line of its own, and no JSON string holds a line break.
  const std::string object = "CMakeFiles/" + target + ".dir/";
  for (std::size_t at = text.find(object); at != text.npos; at = text.find(object, at)) {
    const std::size_t begin = text.rfind("\n{", at);
    at = text.find("\n}", at);
    if (begin == text.npos || at == text.npos) break;
    const auto entry = nlohmann::json::parse(text.substr(begin, at + 2 - begin), nullptr, false);
    if (!entry.is_object() || entry.value("file", "") != source.string()) continue;
    return {arguments_of(split_command(entry.value("command", "")), source),
            entry.value("directory", "")};
  }
  return {};
}

}  // namespace grader
