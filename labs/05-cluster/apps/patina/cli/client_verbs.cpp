// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one-shot verbs: one command to one node, its answer on standard output, as it is.
#include "connect.hpp"
#include "node/guards.hpp"
#include "options.hpp"
#include "stubs.hpp"

#include <server/query/statement.hpp>
#include <server/query/table_text.hpp>
#include <server/resp/client.hpp>

#include <chrono>
#include <iostream>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace patina::app {
namespace {

using resp::Reply;

void print(const Reply& reply) {
  if (reply.kind == Reply::Kind::number) std::cout << reply.number << "\n";
  if (reply.kind == Reply::Kind::text || reply.kind == Reply::Kind::word)
    std::cout << reply.text << (reply.text.ends_with('\n') ? "" : "\n");
  for (const Reply& each : reply.list) print(each);
}

bool may_change_data(const std::vector<std::string>& words) {
  const std::string& name = words.front();
  if (name != "QUERY") return name != "GET" && name != "RANGE" && name != "STATUS";
  const auto statement = sql::parse(words);
  return statement.has_value() && !std::holds_alternative<sql::Select>(statement.value());
}

std::optional<Reply> run_until_final(resp::Client& client, const std::vector<std::string>& words) {
  for (std::string shown;; std::this_thread::sleep_for(std::chrono::seconds(1))) {
    std::optional<Reply> reply = client.run(words);
    if (!reply || !reply->is_error() || !reply->text.starts_with("PENDING")) return reply;
    if (reply->text != shown) std::cerr << "waiting:" << reply->text.substr(7) << "\n";
    shown = reply->text;
  }
}

}  // namespace

int run_client(const ClientOptions& options, const std::vector<std::string>& words) {
  const auto guards = read_guards(options.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  auto client = connect_to_node(options, guards.value(), std::chrono::seconds(30));
  if (!client.has_value()) return complain(client.error().code, client.error().what);
  const std::optional<Reply> reply = run_until_final(client.value(), words);
  if (!reply && !client->trouble().empty())
    return complain(exit_failed, options.server + ": " + client->trouble());
  if (!reply && may_change_data(words))
    return complain(exit_failed, "UNDETERMINED the node has not answered: this may have happened, "
                                 "or may still happen. Check before you repeat it");
  if (!reply) return complain(exit_unreachable, "the node has gone without an answer");
  if (reply->is_error()) {
    const CommandFailure failure = failure_of(*reply);
    return complain(failure.code, failure.what);
  }
  if (reply->kind == Reply::Kind::nothing) return exit_failed;  // there is no such key
  if (words.front() == "QUERY" && reply->kind == Reply::Kind::list)
    std::cout << sql::table_text(*reply) << "\n";
  else
    print(*reply);
  return exit_done;
}

}  // namespace patina::app
