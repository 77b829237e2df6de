// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Address: HOST:PORT, where HOST is a host name or an IP address (IPv6 in brackets).
//
// Interface:
//   parse_address(text)    checks the syntax only, and never asks a name server
//   address.endpoint()     the endpoint of an IP address; none if the host is a name
//   resolve(address)       all endpoints, IPv4 first, or why there is none. It blocks
//
// Invariant: "localhost" always means 127.0.0.1, whatever the system resolves it to.
// Thread rule: a value type.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>

#include <asio/ip/tcp.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::access {

struct Address {
  std::string host;  // without brackets
  std::uint16_t port = 0;

  [[nodiscard]] std::optional<asio::ip::tcp::endpoint> endpoint() const;
};

using Resolved = Result<std::vector<asio::ip::tcp::endpoint>, std::string>;

bool is_host(const std::string& host);

std::optional<Address> parse_address(std::string_view text);

Resolved resolve(const Address& address);

// Converts the results of an asio resolver for this address into endpoints, IPv4 first.
Resolved resolved(const Address& address, const asio::error_code& error,
                  const asio::ip::tcp::resolver::results_type& results);

}  // namespace patina::access
