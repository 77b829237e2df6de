// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one-shot verbs: one command to one node, its answer on standard output, as it is.
#include "addresses.hpp"
#include "node/guards.hpp"
#include "options.hpp"
#include "stubs.hpp"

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

// Tries each address of the host, until one of them answers.
bool connect_to_any(resp::Client& client, const std::vector<asio::ip::tcp::endpoint>& endpoints) {
  for (const auto& at : endpoints) {
    if (client.connect(at.address().to_string(), at.port(), std::chrono::seconds(30))) return true;
    if (!client.trouble().empty()) break;
  }
  return false;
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
  if (!is_address(options.server)) {
    std::cerr << "--server is HOST:PORT, as in 127.0.0.1:6381\n";
    return exit_usage;
  }
  const auto guards = read_guards(options.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  const access::Resolved server = read_addresses(options.server);
  if (!server.has_value()) return complain(exit_unreachable, server.error());
  for (const auto& at : server.value()) {
    const std::string objection = access::objection(access::Port::clients, at, guards->kinds());
    if (!objection.empty()) return complain(exit_usage, objection);
  }
  resp::Client client;
  if (guards->credentials() != nullptr) client.secure(*guards->credentials());
  if (!connect_to_any(client, server.value())) {
    if (!client.trouble().empty())
      return complain(exit_failed, options.server + ": " + client.trouble());
    std::cerr << "no node answers at " << options.server
              << ": start one, or name another one with --server\n";
    return exit_unreachable;
  }
  std::optional<Reply> reply;
  if (guards->password() != nullptr) reply = client.run({"AUTH", guards->password()->text()});
  if (!reply || !reply->is_error()) reply = run_until_final(client, words);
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
  if (words.front() == "QUERY" && reply->kind == Reply::Kind::list)
    std::cout << sql::table_text(*reply) << "\n";
  else
    print(*reply);
  return exit_done;
}

}  // namespace patina::app
