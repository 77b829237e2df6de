// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "command_line.hpp"

#include "config_file.hpp"
#include "empty_flags.hpp"

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <string_view>

namespace patina::app {
namespace {

// Prefixing an argument with this byte stops CLI11 from interpreting it, as an option or a list for
// example. The byte is removed again before the value is checked.
constexpr char literal_mark = '\x01';

std::string without_mark(std::string word) {
  if (word.starts_with(literal_mark)) word.erase(0, 1);
  return word;
}

bool is_list(const CLI::Option& option) {
  return !option.get_positional() && option.get_items_expected_max() > 1;
}

std::string for_cli11(const CLI::Option& option, const std::string& value) {
  return is_list(option) ? value : literal_mark + value;
}

// Is this argument an option? Despite their dashes, "-", "-5", "-.5" and "---" are operands.
bool is_option_word(std::string_view word) {
  if (word.size() < 2 || word[0] != '-') return false;
  const std::string_view name = word.substr(word[1] == '-' ? 2 : 1);
  if (name.empty() || name.find_first_of("-! \n") == 0) return false;
  const std::size_t digit = name.size() > 1 && name[0] == '.' ? 1 : 0;
  return word[1] == '-' || std::isdigit(static_cast<unsigned char>(name[digit])) == 0;
}

// Rejects a number that is negative or too large. Without this check, CLI11 2.1 would silently
// convert -1, and any number that is too large, to the largest unsigned value.
std::string check_unsigned(const std::string& value) {
  errno = 0;
  static_cast<void>(std::strtoull(value.c_str(), nullptr, 0));
  if (errno != ERANGE && value.find('-') == std::string::npos) return "";
  return value + " is negative or too large";
}

class CommandLine {
 public:
  explicit CommandLine(CLI::App& app) : app_(app), command_(&app) {}

  std::vector<std::string> parse(const std::vector<std::string>& words) {
    split(words);
    prepare_options();
    if (command_ != &app_ && !asks_for_text_) {
      take_file();
      take_environment();
    }
    std::ranges::reverse(prepared_);  // CLI11 expects the arguments in reverse order
    try {
      app_.parse(prepared_);
    } catch (const CLI::ParseError& error) {
      if (error.get_exit_code() == 0) throw;
      throw CLI::ParseError(explained(error.what()), error.get_exit_code());
    }
    return empty_flag_warnings(*command_, empty_flags_, sources_);
  }

 private:
  void split(const std::vector<std::string>& words) {
    bool has_options_ended = false;
    bool is_list_open = false;  // the last option takes a list, as in "--peers 1=a 2=b"
    for (auto word = words.begin(); word != words.end(); ++word) {
      if (!has_options_ended && *word == "--") {
        has_options_ended = true;
        if (is_list_open) prepared_.push_back(*word);
      } else if (!has_options_ended && is_option_word(*word)) {
        const CLI::Option* const option = take_option(word, words.end());
        is_list_open = option != nullptr && option->get_allow_extra_args();
      } else {
        take_operand(*word);
      }
    }
  }

  // take_option() advances `word` to the option's value, if the value is a separate argument. It
  // leaves it to CLI11 to report an unknown option or a missing value.
  using Word = std::vector<std::string>::const_iterator;
  const CLI::Option* take_option(Word& word, Word end) {
    const std::size_t equals = word->find('=');
    const std::string name = word->substr(0, equals);
    const CLI::Option* const option = command_->get_option_no_throw(name);
    asks_for_text_ = asks_for_text_ || name == "--help" || name == "-h" || name == "--version";
    if (option != nullptr) sources_[option] = command_line_source;
    const bool has_value = equals != std::string::npos || word + 1 != end;
    if (option == nullptr || option->get_items_expected_max() == 0 || !has_value) {
      prepared_.push_back(*word);
      return option;
    }
    const std::string value = equals == std::string::npos ? *++word : word->substr(equals + 1);
    if (name == "--config" && config_) throw CLI::ValidationError(name, "give it once");
    if (name == "--config") config_ = value;
    if (is_list(*option) && !value.empty() && value.find_first_not_of("[,]") == std::string::npos)
      throw CLI::ValidationError(name, "the list is empty");  // CLI11 would take the next word
    if (value.empty()) empty_flags_.push_back(name);
    prepared_.insert(prepared_.end(), {name, for_cli11(*option, value)});
    return option;
  }

  void take_operand(const std::string& word) {
    const auto named = app_.get_subcommands([&](CLI::App* each) { return each->check_name(word); });
    if (command_ == &app_ && !named.empty()) {
      command_ = named.front();
      prepared_.push_back(word);
      return;
    }
    prepared_.push_back(literal_mark + word);
    for (const CLI::Option* const option : command_->get_options())
      if (option->get_positional()) sources_[option] = command_line_source;
  }

  // The subcommands store their options in shared variables, and CLI11 2.1 reads environment
  // variables even for subcommands that do not run. A subcommand that does not run could thus
  // overwrite an option. This function prevents that by removing the environment variable names
  // from all other subcommands.
  void prepare_options() {
    for (CLI::App* const command : app_.get_subcommands([](CLI::App*) { return true; })) {
      for (CLI::Option* const option : command->get_options()) {
        if (command != command_) option->envname("");
        if (option->get_items_expected_max() > 0) option->transform(without_mark);
        if (option->get_type_name().starts_with("UINT")) option->check(check_unsigned);
      }
    }
  }

  void take_file() {
    if (!config_ || config_->empty()) return;
    std::ifstream file(*config_);
    std::error_code ignored;
    if (!file || std::filesystem::is_directory(*config_, ignored))
      throw CLI::FileError::Missing(*config_);
    for (const FileSetting& setting : read_config(app_, *command_, file))
      offer(*command_->get_option(setting.name), setting.values,
            *config_ + ", line " + std::to_string(setting.line));
  }

  // An empty variable counts as one that is not set.
  void take_environment() {
    for (CLI::Option* const option : command_->get_options()) {
      const std::string& variable = option->get_envname();
      const char* const value = variable.empty() ? nullptr : std::getenv(variable.c_str());
      if (value != nullptr && *value != '\0') offer(*option, {value}, variable);
    }
  }

  // Gives `option` the values from `source`, unless an earlier source has already set the option.
  void offer(CLI::Option& option, const std::vector<std::string>& values,
             const std::string& source) {
    if (!sources_.try_emplace(&option, source).second) return;
    const bool is_flag = option.get_items_expected_max() == 0;
    for (const std::string& value : values)
      option.add_result(is_flag ? value : for_cli11(option, value));
    if (option.count() == 0)
      throw CLI::ValidationError(option.get_name(), "the list is empty (from " + source + ")");
  }

  // CLI11's error message names the flag, even if the value came from the config file or the
  // environment. This adds the real source to the message.
  [[nodiscard]] std::string explained(std::string message) const {
    std::erase(message, literal_mark);
    for (const auto& [option, source] : sources_) {
      const std::string name = option->get_name();
      const bool is_meant = message.starts_with(name + ":") ||
                            message.starts_with("Could not convert: " + name + " =");
      if (is_meant && source != command_line_source) return message + " (from " + source + ")";
    }
    return message;
  }

  CLI::App& app_;
  CLI::App* command_;                  // `app_`, until an argument names a subcommand
  std::vector<std::string> prepared_;  // the arguments to pass to CLI11
  std::optional<std::string> config_;
  std::vector<std::string> empty_flags_;
  SettingSources sources_;
  bool asks_for_text_ = false;  // --help or --version was given
};

}  // namespace

void add_config(CLI::App& app) {
  std::vector<CLI::App*> places = app.get_subcommands([](CLI::App*) { return true; });
  places.push_back(&app);
  const std::string help = "read flags from this file (TOML)";
  for (CLI::App* const place : places)
    place->add_option("--config", help)->type_name("FILE")->configurable(false);
}

std::vector<std::string> parse_command_line(CLI::App& app, const std::vector<std::string>& words) {
  return CommandLine(app).parse(words);
}

}  // namespace patina::app
