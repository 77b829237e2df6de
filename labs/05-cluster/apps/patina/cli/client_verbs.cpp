// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one-shot verbs: one command to one node, its answer on standard output, as it is.
#include "addresses.hpp"
#include "node/guards.hpp"
#include "options.hpp"
#include "stubs.hpp"

#include <server/resp/client.hpp>

#include <chrono>
#include <iostream>
#include <optional>
#include <string>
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

}  // namespace

int run_client(const ClientOptions& options, const std::vector<std::string>& words) {
  const auto server = read_address(options.server);
  if (!server || !server->address().is_v4()) {
    std::cerr << "--server is HOST:PORT, as in 127.0.0.1:6381\n";
    return exit_usage;
  }
  const auto guards = read_guards(options.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  const std::string objection = access::objection(access::Port::clients, *server, guards->kinds());
  if (!objection.empty()) return complain(exit_usage, objection);
  resp::Client client;
  if (guards->credentials() != nullptr) client.secure(*guards->credentials());
  if (!client.connect(server->address().to_string(), server->port(), std::chrono::seconds(30))) {
    if (!client.trouble().empty())
      return complain(exit_failed, options.server + ": " + client.trouble());
    std::cerr << "no node answers at " << options.server
              << ": start one, or name another one with --server\n";
    return exit_unreachable;
  }
  std::optional<Reply> reply;
  if (guards->password() != nullptr) reply = client.run({"AUTH", guards->password()->text()});
  if (!reply || !reply->is_error()) reply = client.run(words);
  if (!reply && !client.trouble().empty())
    return complain(exit_failed, options.server + ": " + client.trouble());
  if (!reply) {
    std::cerr << "the node has gone without an answer: it may have happened, or not\n";
    return exit_unreachable;
  }
  if (reply->is_error()) {
    std::cerr << reply->text << "\n";
    if (reply->text.starts_with("NOAUTH"))
      std::cerr << "Name the file that holds the password with --password-file.\n";
    return reply->text.starts_with("UNREACHABLE") ? exit_unreachable : exit_failed;
  }
  if (reply->kind == Reply::Kind::nothing) return exit_failed;  // there is no such key
  print(*reply);
  return exit_done;
}

}  // namespace patina::app
