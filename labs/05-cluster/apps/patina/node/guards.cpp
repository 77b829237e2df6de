// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "guards.hpp"

#include "cli/stubs.hpp"

#include <patina/timer.hpp>

#include <filesystem>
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

#ifdef PATINA_HAS_OPENSSL
int renew_certificates(const CertifyOptions& options) {
  const auto renewed = access::renew(options.folder, options.hosts);
  if (!renewed.has_value()) return complain(exit_failed, renewed.error());
  for (const std::string& file : renewed.value()) std::cout << file << ": renewed\n";
  std::cout << "The keys are unchanged. Copy these files to their nodes and clients, and restart "
            << "the nodes one at a time.\n";
  return exit_done;
}
#endif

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
  if (!guards->kinds().has_tls)
    for (const auto& [node, address] : peers) ports.emplace_back(access::Port::nodes, address);
  for (const auto& [port, address] : ports) {
    const access::Resolved found = read_addresses(address);
    if (!found.has_value()) continue;
    for (const auto& at : found.value())
      if (std::string why = access::objection(port, at, guards->kinds()); !why.empty())
        return unexpected(std::move(why));
  }
  const access::Credentials* const own = guards->credentials();
  const std::string wanted = access::name_of_node(to_string(config.id), config.cluster);
  if (own != nullptr && own->name() != wanted)
    return unexpected(options.guards.tls.certificate + " is for \"" + own->name() +
                      "\", and this node needs a certificate for \"" + wanted +
                      "\": patina certify makes it");
  const bool calls_peers = peers.size() > 1;
  if (own != nullptr && (!own->is_valid_for(access::Side::called) ||
                         (calls_peers && !own->is_valid_for(access::Side::caller))))
    return unexpected("others would refuse " + options.guards.tls.certificate + ": a node both " +
                      "accepts and opens connections, so its extendedKeyUsage needs serverAuth " +
                      "and clientAuth");
  return guards;
}

std::string expiry_warning(const std::string& file, std::chrono::seconds left) {
  if (left > expiry_notice) return "";
  const auto days = std::chrono::floor<std::chrono::days>(left).count();
  const std::string when = days < 0   ? "has expired"
                           : days < 2 ? "expires within two days"
                                      : "expires in " + std::to_string(days) + " days";
  return "the certificate " + file + " " + when +
         ", and new connections fail without it: run `patina certify FOLDER --renew` in the "
         "authority's folder, copy the renewed files here, and restart this node";
}

// The files are read once: a renewed one takes effect only when the node restarts.
Task<void> watch_certificates(const NodeOptions& options, const Log& log) {
  std::vector<std::pair<std::string, std::chrono::sys_seconds>> expiries;
#ifdef PATINA_HAS_OPENSSL
  for (const std::string& file : {options.guards.tls.certificate, options.guards.tls.authority})
    if (const auto expiry = access::expiry_of(file)) expiries.emplace_back(file, *expiry);
#else
  static_cast<void>(options);
#endif
  while (!expiries.empty()) {
    const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
    for (const auto& [file, expiry] : expiries)
      if (const std::string why = expiry_warning(file, expiry - now); !why.empty()) log(why);
    co_await sleep_for(std::chrono::hours(24));
  }
}

int run_certify(const CertifyOptions& options) {
#ifdef PATINA_HAS_OPENSSL
  for (const std::string& host : options.hosts)
    if (!access::is_host(host))
      return complain(exit_usage, "--hosts takes host names and IP addresses, without ports or " +
                                      ("brackets, and \"" + host + "\" is neither"));
  if (options.renews) return renew_certificates(options);
  std::vector<std::pair<std::string, std::string>> names;  // file, and whom it is for
  for (const std::uint64_t node : options.nodes)
    names.emplace_back("node" + std::to_string(node),
                       access::name_of_node(std::to_string(node), options.cluster));
  for (const std::string& client : options.clients) names.emplace_back(client, client);
  std::erase_if(names, [&](const auto& each) {
    const std::string path = options.folder + "/" + each.first + ".pem";
    std::error_code ignored;
    const bool exists = std::filesystem::exists(path, ignored);
    if (exists) std::cout << path << " exists already, and is kept\n";
    return exists;
  });
  if (names.empty())
    return complain(exit_failed, "all of these certificates exist already: --renew renews them");
  for (const auto& [file, name] : names) {
    const std::string why = access::certify(options.folder, file, name, options.hosts);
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
