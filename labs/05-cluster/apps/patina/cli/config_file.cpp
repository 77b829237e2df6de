// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "config_file.hpp"

#include <patina/storage/text_lines.hpp>

#include <algorithm>
#include <map>
#include <sstream>
#include <string>

namespace patina::app {
namespace {

std::string stripped(const std::string& text, const char* around = " \t") {
  const std::size_t begin = text.find_first_not_of(around);
  if (begin == std::string::npos) return {};
  return text.substr(begin, text.find_last_not_of(around) + 1 - begin);
}

class ConfigReader {
 public:
  ConfigReader(const CLI::App& app, const CLI::App& running, std::istream& file)
      : app_(app), running_(running), lines_(file) {}

  std::vector<FileSetting> read() {
    for (std::string line; next(line);) {
      const std::size_t end = line.find_first_of("=#;");
      const bool has_value = end != std::string::npos && line[end] == '=';
      const std::string key = stripped(line.substr(0, end), " \t\"'");
      if (key.starts_with('['))
        table_ = stripped(key, "[] \t");
      else if (has_value || !key.empty())
        add(key, has_value ? stripped(line.substr(end + 1)) : "true", has_value);
    }
    return settings();
  }

 private:
  struct Entry {
    std::string key;  // as spelled in the file
    std::vector<std::string> values;
    std::size_t line = 0;
  };

  bool next(std::string& line) {
    ++line_number_;
    return lines_.read(line);
  }

  [[noreturn]] void refuse(const std::string& why) const {
    throw CLI::ConfigError("--config, line " + std::to_string(line_number_) + ": " + why);
  }

  static bool is_top(const std::string& table) {
    return table.empty() || table == "default" || table == "DEFAULT";
  }

  const CLI::App& command_named(const std::string& name) const {
    if (is_top(name)) return running_;
    const auto found =
        app_.get_subcommands([&](const CLI::App* each) { return each->get_name() == name; });
    if (found.empty()) refuse("[" + name + "] is no command of patina. A node's table is [node]");
    return *found.front();
  }

  void add(const std::string& key, const std::string& value, bool has_value) {
    const std::size_t dot = has_value ? key.find('.') : std::string::npos;
    const std::string table = dot == std::string::npos ? table_ : key.substr(0, dot);
    const CLI::App& command = command_named(table);
    std::string name = stripped(key.substr(dot + 1), "-");
    std::ranges::replace(name, '_', '-');
    if (command.get_option_no_throw("--" + name) != nullptr) name = "--" + name;
    const CLI::Option* const option = name.empty() ? nullptr : command.get_option_no_throw(name);
    if (option == nullptr || !option->get_configurable())
      refuse("unknown key " + key + ". Write KEY = VALUE, with the flags of: patina " +
             command.get_name() + " --help");
    const std::vector<std::string> values = values_of(value);
    if ((values.empty() && !value.starts_with('[')) || std::ranges::count(values, "") > 0 ||
        (!has_value && option->get_expected_min() > 0))
      refuse(key + " has no value. Give it one, or remove the line");
    if (&command != &running_) return;
    Entry& entry = (is_top(table) ? top_ : own_table_)[name];
    entry.key = key;
    entry.line = line_number_;
    entry.values.insert(entry.values.end(), values.begin(), values.end());
  }

  std::vector<FileSetting> settings() {
    own_table_.merge(top_);  // adds only the top-level keys that own_table_ lacks
    std::vector<FileSetting> settings;
    for (const auto& [name, entry] : own_table_) {
      line_number_ = entry.line;
      if (entry.values.size() != 1 && running_.get_option(name)->get_items_expected_max() <= 1)
        refuse(entry.key + " takes one value. Put quotes around one with spaces or commas");
      // CLI11 would treat an empty list as a missing key, and fill it from the environment.
      if (entry.values.empty())
        refuse(entry.key + " is an empty list. Fill it, or remove the line");
      settings.push_back({name, entry.values, entry.line});
    }
    return settings;
  }

  // A list in brackets may go on over several lines.
  std::vector<std::string> values_of(std::string rest) {
    std::vector<std::string> values;
    bool is_in_list = rest.starts_with('[');
    rest.erase(0, is_in_list ? 1 : 0);
    for (;;) {
      rest.erase(0, rest.find_first_not_of(" \t,"));
      if (rest.empty() || rest.front() == '#') {
        if (!is_in_list) return values;
        if (!next(rest)) refuse("a list lacks its closing ]");
      } else if (is_in_list && rest.front() == ']') {
        is_in_list = false;
        rest.erase(0, 1);
      } else {
        values.push_back(take_value(rest, is_in_list));
      }
    }
  }

  std::string take_value(std::string& rest, bool is_in_list) const {
    const bool is_quoted = rest.front() == '"' || rest.front() == '\'';
    std::size_t end = is_quoted ? rest.find(rest.front(), 1) : rest.find_first_of(" \t,#");
    if (is_quoted && end == std::string::npos) refuse("a quote is not closed");
    end = std::min(end, rest.size());
    if (!is_quoted && is_in_list && rest[end - 1] == ']') --end;
    std::string value = is_quoted ? rest.substr(1, end - 1) : rest.substr(0, end);
    rest.erase(0, is_quoted ? end + 1 : end);
    return value;
  }

  const CLI::App& app_;
  const CLI::App& running_;
  storage::TextLines lines_;
  std::size_t line_number_ = 0;
  std::string table_;
  std::map<std::string, Entry> top_, own_table_;  // by the name of the option
};

}  // namespace

std::vector<FileSetting> read_config(const CLI::App& app, const CLI::App& command,
                                     std::istream& file) {
  static constexpr std::streamsize bytes_max = 64 << 10;
  std::string bytes(bytes_max + 1, '\0');
  if (file.read(bytes.data(), bytes_max + 1))
    throw CLI::ConfigError("--config takes a file of at most 64 KiB");
  std::istringstream text(bytes.substr(0, static_cast<std::size_t>(file.gcount())));
  return ConfigReader(app, command, text).read();
}

}  // namespace patina::app
