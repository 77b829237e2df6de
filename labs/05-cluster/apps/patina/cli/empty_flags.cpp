// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "empty_flags.hpp"

namespace patina::app {
namespace {

// Lists the settings that select the cluster, and all settings that come from the environment.
std::string settings_in_use(const CLI::App& command, const SettingSources& sources) {
  std::string text;
  for (const CLI::Option* const option : command.get_options()) {
    const std::string name = option->get_name();
    const auto source = sources.find(option);
    const bool is_set = source != sources.end();
    std::string value = is_set ? "" : option->get_default_str();
    for (const std::string& each : option->results()) value += (value.empty() ? "" : ",") + each;
    const bool chooses_cluster = name == "--server" || name == "--cluster" || name == "--pages";
    const bool is_from_environment = is_set && source->second != command_line_source;
    if (value.empty() || !(chooses_cluster || is_from_environment)) continue;
    text += text.empty() ? ". In use: " : "; ";
    text += name + " " + value + (is_set ? " from " + source->second : " by default");
  }
  return text;
}

std::string meaning_if_empty(const std::string& flag, const CLI::App& command,
                             const SettingSources& sources) {
  static const std::map<std::string, std::string> meanings = {
      {"--authority", "no CA certificate is used"},
      {"--cert", "no certificate is used"},
      {"--db", "an empty store in memory is shown"},
      {"--keep", "the data is in a temporary folder, which is deleted at the end"},
      {"--key", "no private key is used"},
      {"--listen", "the node listens on its address in --peers"},
      {"--nodes", "the id 0 is used"},
      {"--pages", "port 0 is used"},
      {"--password-file", "no password is used"},
      {"--script", "the commands come from standard input"},
      {"--slow", "0 ms is used, and every request is logged"},
  };
  if (flag == "--config") return "no file is read" + settings_in_use(command, sources);
  if (flag == "--cluster")
    return command.get_option_no_throw("--server") != nullptr ? "a node of any cluster is accepted"
                                                              : "the cluster's name is empty";
  const auto meaning = meanings.find(flag);
  return meaning == meanings.end() ? "" : meaning->second;
}

}  // namespace

std::vector<std::string> empty_flag_warnings(const CLI::App& command,
                                             const std::vector<std::string>& flags,
                                             const SettingSources& sources) {
  std::vector<std::string> warnings;
  for (const std::string& flag : flags)
    if (const std::string meaning = meaning_if_empty(flag, command, sources); !meaning.empty())
      warnings.push_back(flag + " is empty, so " + meaning);
  return warnings;
}

}  // namespace patina::app
