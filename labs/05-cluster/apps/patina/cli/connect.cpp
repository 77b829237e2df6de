// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "connect.hpp"

#include "addresses.hpp"

namespace patina::app {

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
      if (guards.password() == nullptr) return client;
      const std::optional<resp::Reply> reply = client.run({"AUTH", guards.password()->text()});
      if (reply && reply->is_error()) return unexpected(failure_of(*reply));
      if (reply) return client;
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
