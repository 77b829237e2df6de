// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "config_file.hpp"

#include <patina/storage/text_lines.hpp>

#include <algorithm>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace patina::app {
namespace {

std::string stripped(const std::string& text, const char* around = " \t") {
  const std::size_t begin = text.find_first_not_of(around);
  if (begin == std::string::npos) return {};
  return text.substr(begin, text.find_last_not_of(around) + 1 - begin);
}

class ConfigReader {
 public:
  ConfigReader(const CLI::App& app, std::istream& file) : app_(app), lines_(file) {}

  std::vector<CLI::ConfigItem> read() {
    for (std::string line; next(line);) {
      const std::size_t end = line.find_first_of("=#;");
      const bool has_value = end != std::string::npos && line[end] == '=';
      const std::string key = stripped(line.substr(0, end), " \t\"'");
      if (key.starts_with('['))
        table_ = stripped(key, "[] \t");
      else if (has_value || !key.empty())
        add(key, has_value ? stripped(line.substr(end + 1)) : "true", has_value);
    }
    return items_;
  }

 private:
  bool next(std::string& line) {
    ++line_number_;
    return lines_.read(line);
  }

  [[noreturn]] void refuse(const std::string& why) const {
    throw CLI::ConfigError("--config, line " + std::to_string(line_number_) + ": " + why);
  }

  const CLI::App& command_named(const std::string& name) const {
    const bool is_running = name.empty() || name == "default" || name == "DEFAULT";
    const auto found = app_.get_subcommands([&](const CLI::App* each) {
      return is_running ? each->parsed() : each->get_name() == name;
    });
    if (found.empty() && is_running) refuse("name a command, as in: patina node --config FILE");
    if (found.empty()) refuse("[" + name + "] is no command of patina. A node's table is [node]");
    return *found.front();
  }

  void add(const std::string& key, const std::string& value, bool has_value) {
    const std::size_t dot = has_value ? key.find('.') : std::string::npos;
    const CLI::App& command = command_named(dot == std::string::npos ? table_ : key.substr(0, dot));
    std::string name = stripped(key.substr(dot + 1), "-");
    std::ranges::replace(name, '_', '-');
    const CLI::Option* option = command.get_option_no_throw("--" + name);
    if (option == nullptr && !name.empty()) option = command.get_option_no_throw(name);
    if (option == nullptr || !option->get_configurable())
      refuse("unknown key " + key + ". Write KEY = VALUE, with the flags of: patina " +
             command.get_name() + " --help");
    const std::vector<std::string> values = values_of(value);
    if ((values.empty() && !value.starts_with('[')) || std::ranges::count(values, "") > 0 ||
        (!has_value && option->get_expected_min() > 0))
      refuse(key + " has no value. Give it one, or remove the line");
    if (!command.parsed()) return;
    auto item = std::ranges::find(items_, name, &CLI::ConfigItem::name);
    if (item == items_.end()) item = items_.insert(item, {{command.get_name()}, name, {}});
    item->inputs.insert(item->inputs.end(), values.begin(), values.end());
    if (item->inputs.size() != 1 && option->get_items_expected_max() <= 1)
      refuse(key + " takes one value. Put quotes around one with spaces or commas");
    // CLI11 would take it for a missing key, and fill it from the environment.
    if (item->inputs.empty()) refuse(key + " is an empty list. Fill it, or remove the line");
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
  storage::TextLines lines_;
  std::size_t line_number_ = 0;
  std::string table_;
  std::vector<CLI::ConfigItem> items_;
};

class ConfigFormat final : public CLI::ConfigTOML {
 public:
  explicit ConfigFormat(const CLI::App& app) : app_(app) {}
  std::vector<CLI::ConfigItem> from_config(std::istream& file) const override {
    return read_config(app_, file);
  }

 private:
  const CLI::App& app_;
};

}  // namespace

std::vector<CLI::ConfigItem> read_config(const CLI::App& app, std::istream& file) {
  static constexpr std::streamsize bytes_max = 64 << 10;
  std::string bytes(bytes_max + 1, '\0');
  if (file.read(bytes.data(), bytes_max + 1))
    throw CLI::ConfigError("--config takes a file of at most 64 KiB");
  std::istringstream text(bytes.substr(0, static_cast<std::size_t>(file.gcount())));
  return ConfigReader(app, text).read();
}

void add_config(CLI::App& app) {
  const std::string help = "read flags from this file (TOML)";
  app.set_config("--config", "", help);
  app.config_formatter(std::make_shared<ConfigFormat>(app));
  // For the commands' help. Only a second --config is left for them to parse.
  for (CLI::App* const command : app.get_subcommands([](CLI::App*) { return true; }))
    command->add_option("--config", help)
        ->type_name("FILE")
        ->configurable(false)
        ->check([](const std::string&) { return std::string("give it once"); });
}

// Commands share their variables, and CLI11 2.1 also reads the environment for those that do not
// run. So a command's options get their names in the environment only when it is being parsed.
void limit_environment_to_command(CLI::App& app) {
  for (CLI::App* const command : app.get_subcommands([](CLI::App*) { return true; })) {
    std::vector<std::pair<CLI::Option*, std::string>> names;
    for (CLI::Option* const option : command->get_options()) {
      names.emplace_back(option, option->get_envname());
      option->envname("");
    }
    command->preparse_callback([names](std::size_t) {
      for (const auto& [option, name] : names) option->envname(name);
    });
  }
}

void config_first(std::span<char*> arguments) {
  for (auto at = arguments.begin(); at != arguments.end() && *at != std::string_view("--"); ++at) {
    const std::string_view word = *at;
    const bool has_next = word == "--config" && at + 1 != arguments.end();
    if (!has_next && !word.starts_with("--config=")) continue;
    std::rotate(arguments.begin(), at, at + (has_next ? 2 : 1));
    return;
  }
}

}  // namespace patina::app
