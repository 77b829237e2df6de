// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "command_line.hpp"

#include "config_file.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstdint>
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
constexpr const char* command_line_source = "the command line";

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

// Accepts only a decimal number, and drops its leading zeros. CLI11 would read 010 as 8, and CLI11
// 2.1 would convert -1, and any number that is too large, to the largest unsigned value.
std::string make_decimal(std::string& value) {
  std::uint64_t number = 0;
  const char* const end = value.data() + value.size();
  const auto [stop, error] = std::from_chars(value.data(), end, number);
  if (error != std::errc() || stop != end) return value + " is not a whole number, or out of range";
  value = std::to_string(number);
  return "";
}

// CLI11 would skip the empty item of a list such as "a,,b" or "[]".
void refuse_empty(const CLI::Option& option, const std::string& value, const std::string& source) {
  const bool has_empty_item =
      is_list(option) && (("," + value + ",").find(",,") != std::string::npos ||
                          value.find_first_not_of("[,]") == std::string::npos);
  if (!value.empty() && !has_empty_item) return;
  const std::string what = value.empty() ? "the value" : "an item of the list";
  throw CLI::ValidationError(option.get_name(),
                             what + " is empty (from " + source + "). Fill it in, or leave it out");
}

class CommandLine {
 public:
  explicit CommandLine(CLI::App& app) : app_(app), command_(&app) {}

  void parse(const std::vector<std::string>& words) {
    split(words);
    if (asks_for_text_ && words.size() > 2 && operands_max() > 0) refuse_help_among_words();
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
        is_list_open = take_option(word, words.end()).get_allow_extra_args();
      } else {
        take_operand(*word);
      }
    }
  }

  // take_option() advances `word` to the option's value, if the value is a separate argument. It
  // reports an unknown option itself, because CLI11 would read "-hello" as -h and other options.
  using Word = std::vector<std::string>::const_iterator;
  const CLI::Option& take_option(Word& word, Word end) {
    const std::size_t equals = word->find('=');
    const std::string name = word->substr(0, equals);
    const CLI::Option* const option = command_->get_option_no_throw(name);
    if (option == nullptr) throw CLI::ValidationError("Unknown flag " + *word + dashes_advice());
    asks_for_text_ = asks_for_text_ || name == "--help" || name == "-h" || name == "--version";
    sources_[option] = command_line_source;
    const bool is_joined = equals != std::string::npos;
    if (is_joined) refuse_empty(*option, word->substr(equals + 1), command_line_source);
    if (option->get_items_expected_max() == 0) {
      prepared_.push_back(*word);
      return *option;
    }
    if (!is_joined && (word + 1 == end || is_known_flag(word[1])))
      throw CLI::ValidationError(name, "the value is missing");
    const std::string value = is_joined ? word->substr(equals + 1) : *++word;
    refuse_empty(*option, value, command_line_source);
    if (name == "--config" && config_) throw CLI::ValidationError(name, "give it once");
    if (name == "--config") config_ = value;
    prepared_.insert(prepared_.end(), {name, for_cli11(*option, value)});
    return *option;
  }

  // A flag where a value should be is what an unset, unquoted variable leaves: "--data $D --join".
  [[nodiscard]] bool is_known_flag(const std::string& word) const {
    return word.starts_with("--") &&
           command_->get_option_no_throw(word.substr(0, word.find('='))) != nullptr;
  }

  [[nodiscard]] int operands_max() const {
    for (const CLI::Option* const option : command_->get_options())
      if (option->get_positional()) return option->get_items_expected_max();
    return 0;
  }

  [[nodiscard]] std::string dashes_advice() const {
    return operands_max() == 0 ? ""
                               : ". If it is a key, a value or a file's name, put -- before it";
  }

  // "patina put k --help" must not exit with 0, because it has stored nothing.
  [[noreturn]] void refuse_help_among_words() const {
    throw CLI::ValidationError("--help and --version take no other arguments" + dashes_advice());
  }

  void take_operand(const std::string& word) {
    const auto named = app_.get_subcommands([&](CLI::App* each) { return each->check_name(word); });
    if (command_ == &app_ && !named.empty()) {
      command_ = named.front();
      prepared_.push_back(word);
      return;
    }
    if (word.empty() && operands_max() <= 1)  // only keys and values may be empty
      throw CLI::ValidationError("An argument is empty. Give it a value, or leave it out");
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
        // The transformation that is added last runs first.
        if (option->get_type_name().starts_with("UINT"))
          option->transform(CLI::Validator(make_decimal, ""));
        if (option->get_items_expected_max() > 0) option->transform(without_mark);
      }
    }
  }

  void take_file() {
    if (!config_) return;
    std::ifstream file(*config_);
    std::error_code ignored;
    if (!file || std::filesystem::is_directory(*config_, ignored))
      throw CLI::FileError::Missing(*config_);
    for (const FileSetting& setting : read_config(app_, *command_, file))
      offer(*command_->get_option(setting.name), setting.values,
            *config_ + ", line " + std::to_string(setting.line));
  }

  void take_environment() {
    for (CLI::Option* const option : command_->get_options()) {
      const std::string& variable = option->get_envname();
      const char* const value = variable.empty() ? nullptr : std::getenv(variable.c_str());
      if (value != nullptr) offer(*option, {value}, variable);
    }
  }

  // Gives `option` the values from `source`, unless an earlier source has already set the option.
  void offer(CLI::Option& option, const std::vector<std::string>& values,
             const std::string& source) {
    if (!sources_.try_emplace(&option, source).second) return;
    const bool is_flag = option.get_items_expected_max() == 0;
    for (const std::string& value : values) {
      refuse_empty(option, value, source);
      option.add_result(is_flag ? value : for_cli11(option, value));
    }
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
  std::map<const CLI::Option*, std::string> sources_;  // where each option's value came from
  bool asks_for_text_ = false;                         // --help or --version was given
};

}  // namespace

void add_config(CLI::App& app) {
  std::vector<CLI::App*> places = app.get_subcommands([](CLI::App*) { return true; });
  places.push_back(&app);
  const std::string help = "read flags from this file (TOML)";
  for (CLI::App* const place : places)
    place->add_option("--config", help)->type_name("FILE")->configurable(false);
}

void parse_command_line(CLI::App& app, const std::vector<std::string>& words) {
  CommandLine(app).parse(words);
}

}  // namespace patina::app
