// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "guards.hpp"

#include "cli/stubs.hpp"

#include <iostream>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#ifdef PATINA_HAS_OPENSSL
#include <server/net/authority.hpp>
#include <server/net/openssl.hpp>
#endif

namespace patina::app {
namespace {

#ifndef PATINA_HAS_OPENSSL
const std::string no_tls =
    "this program was built without TLS: install OpenSSL 3 (Debian: libssl-dev), and build it "
    "again";
#endif

Result<std::unique_ptr<access::Credentials>, std::string> read_tls(
    const access::CredentialFiles& files) {
#ifdef PATINA_HAS_OPENSSL
  return access::read_credentials(files);
#else
  static_cast<void>(files);
  return unexpected(no_tls);
#endif
}

}  // namespace

Result<access::Guards, std::string> read_guards(const GuardOptions& options) {
  std::unique_ptr<access::Credentials> credentials;
  std::optional<access::Password> password;
  if (options.tls.has_any()) {
    auto read = read_tls(options.tls);
    if (!read.has_value()) return unexpected(std::move(read.error()));
    credentials = std::move(read.value());
  }
  if (!options.password_file.empty()) {
    auto read = access::Password::read(options.password_file);
    if (!read.has_value()) return unexpected(std::move(read.error()));
    password = std::move(read.value());
  }
  return access::Guards(std::move(credentials), std::move(password));
}

Result<access::Guards, std::string> guards_of(const NodeOptions& options,
                                              const cluster::NodeConfig& config,
                                              const Peers& peers) {
  auto guards = read_guards(options.guards);
  if (!guards.has_value()) return guards;
  std::vector<std::pair<access::Port, std::string>> ports = {{access::Port::clients, options.redis},
                                                             {access::Port::pages, options.http}};
  if (!options.listen.empty()) ports.emplace_back(access::Port::nodes, options.listen);
  for (const auto& [node, address] : peers) ports.emplace_back(access::Port::nodes, address);
  for (const auto& [port, address] : ports) {
    std::string why = access::objection(port, *read_address(address), guards->kinds());
    if (!why.empty()) return unexpected(std::move(why));
  }
  const access::Credentials* const own = guards->credentials();
  const std::string wanted = access::name_of_node(to_string(config.id), config.cluster);
  if (own != nullptr && own->name() != wanted)
    return unexpected(options.guards.tls.certificate + " is for \"" + own->name() +
                      "\", and this node needs a certificate for \"" + wanted +
                      "\": patina certify makes it");
  return guards;
}

int run_certify(const CertifyOptions& options) {
#ifdef PATINA_HAS_OPENSSL
  std::vector<std::pair<std::string, std::string>> names;  // file, and whom it is for
  for (const std::uint64_t node : options.nodes)
    names.emplace_back("node" + std::to_string(node),
                       access::name_of_node(std::to_string(node), options.cluster));
  for (const std::string& client : options.clients) names.emplace_back(client, client);
  for (const auto& [file, name] : names) {
    const std::string why = access::certify(options.folder, file, name);
    if (!why.empty()) return complain(exit_failed, why);
    std::cout << options.folder << "/" << file << ".pem and .key: for " << name << "\n";
  }
  std::cout << "Each of them needs " << options.folder << "/authority.pem, too. Keep authority.key "
            << "to yourself: it lets others in.\n";
  return exit_done;
#else
  static_cast<void>(options);
  return complain(exit_usage, no_tls);
#endif
}

}  // namespace patina::app
