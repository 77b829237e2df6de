// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "connect.hpp"

#include "addresses.hpp"

#include <patina/try.hpp>

namespace patina::app {

namespace {

// Sends the password, and checks the cluster's name unless a certificate has proved it. Returns
// false if the node does not answer.
Result<bool, CommandFailure> greet_node(resp::Client& client, const ClientOptions& options,
                                        const access::Guards& guards) {
  if (guards.password() != nullptr) {
    const std::optional<resp::Reply> reply = client.run({"AUTH", guards.password()->text()});
    if (!reply) return false;
    if (reply->is_error()) return unexpected(failure_of(*reply));
  }
  if (options.cluster.empty() || guards.credentials() != nullptr) return true;
  const std::optional<resp::Reply> info = client.run({"INFO"});
  if (!info) return false;
  if (info->is_error()) return unexpected(failure_of(*info));
  const std::string field = "\npatina_cluster_name:";  // a node of 0.7.0 does not report it
  if (info->text.find(field) == std::string::npos ||
      info->text.find(field + options.cluster + "\r") != std::string::npos)
    return true;
  return unexpected(CommandFailure{exit_failed, options.server + " is not in the cluster " +
                                                    options.cluster +
                                                    ": check --server and --cluster"});
}

}  // namespace

Result<resp::Client, CommandFailure> connect_to_node(const ClientOptions& options,
                                                     const access::Guards& guards,
                                                     std::chrono::milliseconds timeout) {
  const auto fail = [](int code, std::string what) {
    return unexpected(CommandFailure{code, std::move(what)});
  };
  if (!is_address(options.server))
    return fail(exit_usage, "--server is HOST:PORT, as in 127.0.0.1:6381");
  const access::Resolved endpoints = read_addresses(options.server);
  if (!endpoints.has_value()) return fail(exit_unreachable, endpoints.error());
  for (const auto& at : endpoints.value()) {
    const std::string objection = access::objection(access::Port::clients, at, guards.kinds());
    if (!objection.empty()) return fail(exit_usage, objection);
  }
  for (const auto& at : endpoints.value()) {
    resp::Client client;
    if (guards.credentials() != nullptr) client.secure(*guards.credentials());
    client.expect_cluster(options.cluster);
    if (client.connect(at.address().to_string(), at.port(), timeout)) {
      PATINA_TRY(const bool has_answered, greet_node(client, options, guards));
      if (has_answered) return client;
    }
    if (!client.trouble().empty())
      return fail(exit_failed, options.server + ": " + client.trouble());
  }
  return fail(exit_unreachable, "no node answers at " + options.server +
                                    ": start one, or name another one with --server");
}

CommandFailure failure_of(const resp::Reply& reply) {
  if (reply.text.starts_with("NOAUTH"))
    return {exit_failed,
            reply.text + "\nName the file that holds the password with --password-file."};
  return {reply.text.starts_with("UNREACHABLE") ? exit_unreachable : exit_failed, reply.text};
}

}  // namespace patina::app
