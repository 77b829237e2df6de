// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina wait`: asks READY until the next node may be stopped. The node that it asks may be the
// one that has just been started, so it also waits for that to open its port.
#include "connect.hpp"
#include "node/guards.hpp"
#include "options.hpp"
#include "stubs.hpp"

#include <patina/try.hpp>

#include <chrono>
#include <iostream>
#include <optional>
#include <string>
#include <thread>

namespace patina::app {

namespace {

// Why no node may be stopped yet; nothing if one may.
using Obstacle = Result<std::optional<std::string>, CommandFailure>;

Obstacle ask_ready(const ClientOptions& node, const access::Guards& guards) {
  PATINA_TRY(resp::Client client, connect_to_node(node, guards, std::chrono::seconds(10)));
  const std::optional<resp::Reply> reply = client.run({"READY"});
  if (!reply && !client.trouble().empty())
    return unexpected(CommandFailure{exit_failed, node.server + ": " + client.trouble()});
  if (!reply)
    return unexpected(CommandFailure{exit_unreachable, node.server + " has not answered"});
  constexpr std::string_view pending = "PENDING ";
  if (!reply->is_error()) return std::optional<std::string>();
  if (reply->text.starts_with(pending)) return std::optional(reply->text.substr(pending.size()));
  if (reply->text.starts_with("ERR unknown command"))
    return unexpected(CommandFailure{
        exit_failed, node.server + " is older than 0.5.0: name an upgraded node with --server"});
  return unexpected(failure_of(*reply));
}

// Of several failures, one that may pass counts.
Obstacle ask_any_ready(const WaitOptions& options, const access::Guards& guards) {
  CommandFailure failure{exit_usage, "--server is HOST:PORT,HOST:PORT,..."};
  for (ClientOptions node = options.client; const std::string& server : options.servers) {
    node.server = server;
    Obstacle obstacle = ask_ready(node, guards);
    if (obstacle.has_value() || obstacle.error().code == exit_usage) return obstacle;
    if (failure.code != exit_unreachable) failure = obstacle.error();
  }
  return unexpected(std::move(failure));
}

}  // namespace

int run_wait(const WaitOptions& options) {
  using Clock = std::chrono::steady_clock;
  const auto guards = read_guards(options.client.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  const Clock::time_point began = Clock::now();
  Clock::time_point answered = began;
  for (std::string shown;; std::this_thread::sleep_for(std::chrono::milliseconds(250))) {
    const Obstacle obstacle = ask_any_ready(options, guards.value());
    if (obstacle.has_value() && !obstacle.value()) break;
    if (obstacle.has_value()) answered = Clock::now();
    const CommandFailure failure =
        obstacle.has_value() ? CommandFailure{exit_failed, *obstacle.value()} : obstacle.error();
    if (!obstacle.has_value() && failure.code != exit_unreachable)
      return complain(failure.code, failure.what);
    const bool is_late =
        options.timeout_s > 0 && Clock::now() - began >= std::chrono::seconds(options.timeout_s);
    if (is_late || Clock::now() - answered >= std::chrono::minutes(1))
      return complain(failure.code, "do not stop a node yet: " + failure.what);
    if (failure.what != shown) std::cerr << "waiting: " << failure.what << "\n";
    shown = failure.what;
  }
  std::cout << "every node is up, and no replica is behind\n";
  return exit_done;
}

}  // namespace patina::app
