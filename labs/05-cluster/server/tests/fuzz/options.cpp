// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The file from which a node may take its flags (--config): whatever is in it, the node hears what
// is wrong, or has options that it can use.
#include "fuzz.hpp"

#include "cli/addresses.hpp"
#include "cli/config_file.hpp"
#include "cli/node_flags.hpp"

#include <optional>
#include <sstream>
#include <string>
#include <vector>

using namespace patina::app;

namespace {

// Made once: this takes much longer than to read a file.
struct Program {
  Program() { add_node(app, options); }
  NodeOptions options;
  CLI::App app{"", "patina"};
};

}  // namespace

void fuzz(std::string_view bytes) {
  static Program program;
  CLI::App& app = program.app;
  CLI::App& command = *app.get_subcommand("node");
  NodeOptions& options = program.options;
  options = NodeOptions();
  std::istringstream file{std::string(bytes)};
  try {
    app.clear();
    for (const FileSetting& setting : read_config(app, command, file))
      command.get_option(setting.name)->add_result(setting.values);
    app.parse("node");
  } catch (const CLI::ParseError&) {
    return;
  }
  demand(!options.data.empty() && !options.peers.empty());  // they are required
  demand(options.replicas <= 7 && options.dead_after_s >= 5);
  static_cast<void>(is_address(options.redis));
  static_cast<void>(is_address(options.http));
  const std::optional<Peers> peers = read_peers(options.peers);
  if (!peers) return;
  demand(peers->size() == options.peers.size());
  for (const auto& [node, address] : *peers) demand(is_address(address));
}
