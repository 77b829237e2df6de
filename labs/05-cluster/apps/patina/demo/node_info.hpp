// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// info_of(nodes, node): the fields of a node's INFO, by name. Empty if the node does not answer.
// The demo waits for conditions on these fields, so its output does not depend on the machine's
// speed.
// Thread rule: one thread.
#pragma once

#include "processes.hpp"

#include <server/resp/client.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <sstream>
#include <string>

namespace patina::app {

inline std::map<std::string, std::string> info_of(Processes& nodes, int node) {
  resp::Client client;
  if (!nodes.is_up(node) ||
      !client.connect("127.0.0.1", nodes.redis_port(node), std::chrono::seconds(2)))
    return {};
  std::map<std::string, std::string> fields;
  std::istringstream text(client.run({"INFO"}).value_or(resp::Reply()).text);
  for (std::string line; std::getline(text >> std::ws, line, '\r');)
    if (const std::size_t colon = line.find(':'); colon != std::string::npos)
      fields[line.substr(0, colon)] = line.substr(colon + 1);
  return fields;
}

}  // namespace patina::app
