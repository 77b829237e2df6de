// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina wait`: polls the command READY until it is safe to stop the next node. The polled node
// may itself have just been restarted, so this also waits for that node to open its port.
#include "connect.hpp"
#include "node/guards.hpp"
#include "options.hpp"
#include "stubs.hpp"

#include <patina/try.hpp>

#include <algorithm>
#include <chrono>
#include <iostream>
#include <optional>
#include <string>
#include <thread>

namespace patina::app {

namespace {

using WaitClock = std::chrono::steady_clock;

struct Readiness {
  std::string obstacle;  // why no node may be stopped yet; empty if one may
  std::string warning;
};
using ReadyAnswer = Result<Readiness, CommandFailure>;

ReadyAnswer ask_ready(const ClientOptions& node, const access::Guards& guards,
                      std::chrono::milliseconds timeout) {
  PATINA_TRY(resp::Client client, connect_to_node(node, guards, timeout));
  const std::optional<resp::Reply> reply = client.run({"READY", "EXPLAIN"});
  if (!reply && !client.trouble().empty())
    return unexpected(CommandFailure{exit_failed, node.server + ": " + client.trouble()});
  if (!reply)
    return unexpected(CommandFailure{exit_unreachable, node.server + " has not answered"});
  Readiness told;
  constexpr std::string_view pending = "PENDING ";
  if (reply->text.starts_with(pending))
    told.obstacle = reply->text.substr(pending.size());
  else if (reply->is_error())
    return unexpected(failure_of(*reply));
  if (reply->kind == resp::Reply::Kind::text) told.warning = reply->text;
  return told;
}

// Returns the timeout for one node. The remaining time is divided among the nodes, so that a frozen
// node does not use all of it.
std::chrono::milliseconds time_for_one(WaitClock::time_point end, std::size_t nodes) {
  using std::chrono::milliseconds;
  const auto left = std::chrono::duration_cast<milliseconds>(end - WaitClock::now());
  const milliseconds share = left / static_cast<milliseconds::rep>(nodes);
  return std::min(left, std::clamp(share, milliseconds(1500), milliseconds(10'000)));
}

// Sends READY to the nodes in turn, and returns the first answer. If all nodes fail, a temporary
// failure (exit_unreachable) is returned in preference to other failures.
ReadyAnswer ask_any_ready(const WaitOptions& options, const access::Guards& guards,
                          WaitClock::time_point end) {
  ReadyAnswer best = unexpected(CommandFailure{exit_usage, "--server is HOST:PORT,HOST:PORT,..."});
  ClientOptions node = options.client;
  for (std::size_t i = 0; i < options.servers.size(); ++i) {
    const std::chrono::milliseconds timeout = time_for_one(end, options.servers.size() - i);
    if (i > 0 && timeout.count() <= 0) break;
    node.server = options.servers[i];
    ReadyAnswer answer = ask_ready(node, guards, std::max(timeout, std::chrono::milliseconds(1)));
    if (answer.has_value() || answer.error().code == exit_usage) return answer;
    if (best.error().code != exit_unreachable) best = std::move(answer);
  }
  return best;
}

int report_ready(const Readiness& told) {
  std::cout << "every node is up, and no replica is behind\n";
  if (!told.warning.empty()) std::cerr << "warning: " << told.warning << "\n";
  return exit_done;
}

}  // namespace

int run_wait(const WaitOptions& options) {
  // Extra time after the timeout, so that a READY request in progress can still be answered.
  constexpr std::chrono::seconds last_answer_time{1};
  const auto guards = read_guards(options.client.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  WaitClock::time_point answered = WaitClock::now();
  const WaitClock::time_point deadline = options.timeout_s > 0
                                             ? answered + std::chrono::seconds(options.timeout_s)
                                             : WaitClock::time_point::max() - last_answer_time;
  std::string obstacle;  // the obstacle that a node reported in the previous round
  for (std::string shown;; std::this_thread::sleep_for(std::chrono::milliseconds(250))) {
    const ReadyAnswer told = ask_any_ready(options, guards.value(), deadline + last_answer_time);
    if (told.has_value() && told->obstacle.empty()) return report_ready(told.value());
    if (told.has_value()) answered = WaitClock::now();
    const CommandFailure failure =
        told.has_value() ? CommandFailure{exit_failed, told->obstacle} : told.error();
    if (!told.has_value() && failure.code != exit_unreachable)
      return complain(failure.code, failure.what);
    if (WaitClock::now() >= deadline && !told.has_value() && !obstacle.empty())
      return complain(exit_failed, "do not stop a node yet: " + obstacle);
    if (WaitClock::now() >= std::min(deadline, answered + std::chrono::minutes(1)))
      return complain(failure.code, "do not stop a node yet: " + failure.what);
    if (failure.what != shown) std::cerr << "waiting: " << failure.what << "\n";
    shown = failure.what;
    obstacle = told.has_value() ? told->obstacle : "";
  }
}

}  // namespace patina::app
