// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "config_file.hpp"

#include <patina/storage/text_lines.hpp>

// Some of toml++'s assertions fail on malformed input, such as "[=]", before it reports the error.
#define TOML_ASSERT(condition) static_cast<void>(0)
#include <toml++/toml.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <string>

namespace patina::app {
namespace {

using SettingsByFlag = std::map<std::string, FileSetting>;

[[noreturn]] void refuse_config(const toml::source_region& place, const std::string& why) {
  throw CLI::ConfigError("--config, line " + std::to_string(place.begin.line) + ": " + why);
}

toml::table parse_config(std::istream& file) {
  constexpr std::streamsize bytes_max = 16 << 10;
  std::string bytes(bytes_max + 1, '\0');
  if (file.read(bytes.data(), bytes_max + 1))
    throw CLI::ConfigError("--config takes a file of at most 16 KiB");
  std::istringstream saved(bytes.substr(0, static_cast<std::size_t>(file.gcount())));
  storage::TextLines lines(saved);
  std::string text;
  for (std::string line; lines.read(line);) text += line + "\n";
  try {
    return toml::parse(text);
  } catch (const toml::parse_error& error) {
    refuse_config(error.source(), std::string(error.description()) +
                                      "\nThe file is TOML in UTF-8, with lines such as: "
                                      "data = \"/var/lib/patina\"");
  }
}

// Returns the value as it would be typed on the command line.
std::string typed_value(const std::string& key, const toml::node& value,
                        const CLI::Option& option) {
  const bool is_switch = option.get_items_expected_max() == 0;
  if (value.is_integer()) return std::to_string(value.as_integer()->get());
  if (value.is_boolean() && is_switch) return value.as_boolean()->get() ? "true" : "false";
  if (!value.is_string())
    refuse_config(value.source(),
                  key + (is_switch ? " takes true or false" : " takes a string or a whole number"));
  const std::string& text = value.as_string()->get();
  if (text.empty())
    refuse_config(value.source(), key + " has no value. Give it one, or remove the line");
  if (text.find('\0') != std::string::npos) refuse_config(value.source(), key + " has a zero byte");
  return text;
}

std::vector<std::string> typed_values(const std::string& key, const toml::node& value,
                                      const CLI::Option& option) {
  const toml::array* const list = value.as_array();
  if (list == nullptr) return {typed_value(key, value, option)};
  if (list->size() != 1 && option.get_items_expected_max() <= 1)
    refuse_config(value.source(), key + " takes one value");
  if (list->empty())
    refuse_config(value.source(), key + " is an empty list. Fill it, or remove the line");
  std::vector<std::string> values;
  for (const toml::node& each : *list) values.push_back(typed_value(key, each, option));
  return values;
}

std::string flag_of(const toml::key& key) {
  std::string flag = "--" + std::string(key.str());
  std::ranges::replace(flag, '_', '-');
  return flag;
}

void add_setting(SettingsByFlag& settings, const CLI::App& command, const toml::key& key,
                 const toml::node& value) {
  const std::string name(key.str());
  const std::string flag = flag_of(key);
  const CLI::Option* const option = command.get_option_no_throw(flag);
  if (option == nullptr || !option->get_configurable())
    refuse_config(key.source(), "unknown key " + name + ". The keys are the flags of: patina " +
                                    command.get_name() + " --help");
  if (settings.contains(flag)) refuse_config(key.source(), name + " sets " + flag + " again");
  settings[flag] = {flag, typed_values(name, value, *option), key.source().begin.line};
}

const CLI::App& command_of_table(const CLI::App& app, const toml::key& key) {
  const std::string name(key.str());
  const auto found =
      app.get_subcommands([&name](const CLI::App* each) { return each->get_name() == name; });
  if (found.empty())
    refuse_config(key.source(), "[" + name + "] is no command of patina. A node's table is [node]");
  return *found.front();
}

SettingsByFlag settings_of(const CLI::App& command, const toml::table& table) {
  SettingsByFlag settings;
  for (const auto& [key, value] : table) add_setting(settings, command, key, value);
  return settings;
}

}  // namespace

std::vector<FileSetting> read_config(const CLI::App& app, const CLI::App& command,
                                     std::istream& file) {
  const toml::table document = parse_config(file);
  SettingsByFlag own;
  for (const auto& [key, value] : document) {
    if (!value.is_table()) continue;
    const CLI::App& owner = command_of_table(app, key);
    SettingsByFlag checked = settings_of(owner, *value.as_table());
    if (&owner == &command) own = std::move(checked);
  }
  SettingsByFlag top;
  for (const auto& [key, value] : document)
    if (!value.is_table() && !own.contains(flag_of(key))) add_setting(top, command, key, value);
  own.merge(top);
  std::vector<FileSetting> settings;
  for (auto& [flag, setting] : own) settings.push_back(std::move(setting));
  return settings;
}

}  // namespace patina::app
