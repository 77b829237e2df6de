// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/asio_address.hpp>

#include <asio/io_context.hpp>

#include <algorithm>
#include <cctype>
#include <charconv>

namespace patina::access {
namespace {

// Checks the syntax of RFC 1123, section 2.1. It also allows underscores, because the names of
// containers may have them.
bool is_host_name(std::string_view name) {
  if (name.ends_with('.')) name.remove_suffix(1);
  if (name.size() > 253) return false;
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  while (true) {
    const std::string_view label = name.substr(0, name.find('.'));
    if (label.empty() || label.size() > 63) return false;
    if (!std::all_of(label.begin(), label.end(), is_allowed)) return false;
    // If the last label is all digits, the name is a mistyped IP address.
    if (label.size() == name.size()) return label.find_first_not_of("0123456789") != label.npos;
    name.remove_prefix(label.size() + 1);
  }
}

}  // namespace

std::optional<asio::ip::tcp::endpoint> Address::endpoint() const {
  asio::error_code error;
  const auto address = asio::ip::make_address(host == "localhost" ? "127.0.0.1" : host, error);
  if (error) return std::nullopt;
  return asio::ip::tcp::endpoint(address, port);
}

bool is_host(const std::string& host) { return is_host_name(host) || Address{host}.endpoint(); }

std::optional<Address> parse_address(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  std::string_view host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  Address address{std::string(host)};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data() + colon + 1, end, address.port);
  if (error != std::errc() || stop != end || !is_host(address.host)) return std::nullopt;
  return address;
}

Resolved resolve(const Address& address) {
  if (const auto endpoint = address.endpoint()) return std::vector{*endpoint};
  asio::io_context io(1);
  asio::ip::tcp::resolver resolver(io);
  asio::error_code error;
  const auto results = resolver.resolve(address.host, std::to_string(address.port), error);
  return resolved(address, error, results);
}

Resolved resolved(const Address& address, const asio::error_code& error,
                  const asio::ip::tcp::resolver::results_type& results) {
  if (error || results.empty())
    return unexpected("cannot resolve the host name " + address.host + ": " + error.message());
  std::vector<asio::ip::tcp::endpoint> endpoints;
  for (const bool wants_v4 : {true, false})
    for (const auto& result : results)
      if (result.endpoint().address().is_v4() == wants_v4) endpoints.push_back(result.endpoint());
  return endpoints;
}

}  // namespace patina::access
