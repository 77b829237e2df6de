// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Addresses in text form: HOST:PORT, and 1=HOST:PORT for a peer. HOST is a host name or an IP
// address, of version 6 in brackets.
//
// Interface:
//   is_address(text), read_peers(words)   check the syntax only
//   read_address(text)                    resolves a host name, which blocks; its first endpoint
//   address_error(text)                   why read_address() has given none
// Thread rule: any thread.
#pragma once

#include <patina/cluster/transport.hpp>
#include <server/net/asio_address.hpp>

#include <asio/ip/tcp.hpp>

#include <charconv>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::app {

using Peers = std::map<cluster::NodeId, std::string>;

template <class Number>
std::optional<Number> read_number(std::string_view text) {
  Number number{};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (text.empty() || error != std::errc() || stop != end) return std::nullopt;
  return number;
}

inline bool is_address(const std::string& text) { return access::parse_address(text).has_value(); }

inline access::Resolved read_addresses(std::string_view text) {
  if (const auto address = access::parse_address(text)) return access::resolve(*address);
  return unexpected("an address is HOST:PORT, as in 127.0.0.1:7001, and \"" + std::string(text) +
                    "\" is none");
}

inline std::optional<asio::ip::tcp::endpoint> read_address(std::string_view text) {
  const access::Resolved found = read_addresses(text);
  return found.has_value() ? std::optional(found.value().front()) : std::nullopt;
}

inline std::string address_error(const std::string& text) {
  const access::Resolved found = read_addresses(text);
  return found.has_value() ? text + " did not resolve a moment ago: try again" : found.error();
}

inline std::optional<Peers> read_peers(const std::vector<std::string>& words) {
  Peers peers;
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    const auto id = read_number<std::uint64_t>(std::string_view(word).substr(0, equals));
    if (equals == std::string::npos || !id || *id == 0) return std::nullopt;
    if (!is_address(word.substr(equals + 1))) return std::nullopt;
    if (!peers.emplace(cluster::NodeId{*id}, word.substr(equals + 1)).second) return std::nullopt;
  }
  return peers;
}

}  // namespace patina::app
