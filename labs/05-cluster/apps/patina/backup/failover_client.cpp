// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "failover_client.hpp"

#include "cli/addresses.hpp"

#include <patina/try.hpp>

#include <iostream>
#include <thread>

namespace patina::app {

// Only failures with the code exit_unreachable are retried.
BackupStep FailoverClient::retry(const std::function<BackupStep()>& work) {
  using Clock = std::chrono::steady_clock;
  if (options_.servers.empty() || !std::ranges::all_of(options_.servers, is_address))
    return unexpected(CommandFailure{exit_usage, "--server is HOST:PORT,HOST:PORT,..."});
  const Clock::time_point deadline = Clock::now() + std::chrono::minutes(1);
  for (std::size_t tries = 1;; ++tries, ++turn_) {
    BackupStep done = client_ ? BackupStep() : connect();
    if (done.has_value()) done = work();
    is_worth_waiting_ = is_worth_waiting_ || done.has_value();
    if (done.has_value() || done.error().code != exit_unreachable) return done;
    client_.reset();
    const bool has_tried_all = tries >= options_.servers.size();
    if (has_tried_all && (!is_worth_waiting_ || Clock::now() >= deadline)) return done;
    if (tries == 1) std::cerr << "trying again: " << done.error().what << "\n";
    if (has_tried_all) std::this_thread::sleep_for(std::chrono::milliseconds(200));
  }
}

BackupStep FailoverClient::connect() {
  ClientOptions node = options_.client;
  node.server = server();
  PATINA_TRY(resp::Client client, connect_to_node(node, guards_, std::chrono::seconds(30)));
  client_ = std::move(client);
  PATINA_TRY(const resp::Reply info, run({"INFO"}));
  constexpr std::string_view field = "patina_cluster_id:";
  const std::size_t begin = info.text.find(field);
  if (begin == std::string::npos)
    return unexpected(CommandFailure{exit_failed, server() + " is no node of a current Patina"});
  const std::string line = info.text.substr(begin, info.text.find('\r', begin) - begin);
  const std::uint64_t id = read_number<std::uint64_t>(line.substr(field.size())).value_or(0);
  if (id == 0) {
    is_worth_waiting_ = true;
    return unexpected(CommandFailure{exit_unreachable, server() + " has not had a quorum yet"});
  }
  if (cluster_id_ == 0) cluster_id_ = id;
  if (id == cluster_id_) return {};
  return unexpected(
      CommandFailure{exit_usage, server() + " is of another cluster: check --server"});
}

FailoverClient::Answer FailoverClient::run(const resp::Words& words) {
  std::optional<resp::Reply> reply = client_->run(words);
  if (!reply && !client_->trouble().empty())
    return unexpected(CommandFailure{exit_failed, server() + ": " + client_->trouble()});
  if (!reply) return unexpected(CommandFailure{exit_unreachable, server() + " has not answered"});
  if (!reply->is_error()) return std::move(*reply);
  if (reply->text.starts_with("ERR SNAPSHOT takes"))
    return unexpected(CommandFailure{exit_failed, server() + " is too old: upgrade it first"});
  CommandFailure failure = failure_of(*reply);
  for (const char* const word :
       {"CONFLICT", "NOMEMORY", "UNDETERMINED", "RESTORING a restore began", "ERR max number"})
    if (reply->text.starts_with(word)) failure.code = exit_unreachable;
  is_worth_waiting_ = true;
  return unexpected(std::move(failure));
}

FailoverClient::Answer FailoverClient::insist(const resp::Words& words) {
  resp::Reply reply;
  const auto ask = [&]() -> BackupStep {
    PATINA_TRY(resp::Reply answer, run(words));
    reply = std::move(answer);
    return {};
  };
  PATINA_TRY(retry(ask));
  return reply;
}

}  // namespace patina::app
