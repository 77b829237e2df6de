// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Addresses in text form: HOST:PORT, and 1=HOST:PORT for a peer. HOST is an IP address, of version
// 6 in brackets, or "localhost".
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/transport.hpp>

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

inline std::optional<asio::ip::tcp::endpoint> read_address(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  std::string host(text.substr(0, colon));
  if (host == "localhost") host = "127.0.0.1";
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  asio::error_code error;
  const asio::ip::address address = asio::ip::make_address(host, error);
  const auto port = read_number<std::uint16_t>(text.substr(colon + 1));
  if (error || !port) return std::nullopt;
  return asio::ip::tcp::endpoint(address, *port);
}

inline std::optional<Peers> read_peers(const std::vector<std::string>& words) {
  Peers peers;
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    const auto id = read_number<std::uint64_t>(std::string_view(word).substr(0, equals));
    if (equals == std::string::npos || !id || *id == 0) return std::nullopt;
    if (!read_address(word.substr(equals + 1))) return std::nullopt;
    if (!peers.emplace(cluster::NodeId{*id}, word.substr(equals + 1)).second) return std::nullopt;
  }
  return peers;
}

}  // namespace patina::app
