// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/addresses.hpp>

#include <grader/workshop/commands.hpp>

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <sstream>

namespace grader::workshop {
namespace {

// Ranks a network interface by how likely guests are to reach it: Wi-Fi first (0), then a cable
// (1). The bridge of a container engine (2) and a VPN (3) have no hardware device.
int rank_of(const ifaddrs& interface) {
  const auto folder = std::filesystem::path("/sys/class/net") / interface.ifa_name;
  std::error_code error;
  if (std::filesystem::exists(folder / "phy80211", error)) return 0;
  if (std::filesystem::exists(folder / "device", error)) return 1;
  return (interface.ifa_flags & IFF_POINTOPOINT) == 0 ? 2 : 3;
}

}  // namespace

std::vector<std::string> published_addresses() {
  const char* const given = std::getenv("PATINA_ROOM_PUBLISHED_AT");
  std::istringstream words(given != nullptr ? given : "");
  std::vector<std::string> addresses;
  for (std::string word; words >> word;) addresses.push_back(word);
  return addresses;
}

std::vector<std::string> addresses_of_machine(const std::string& listen, int port) {
  std::vector<std::string> addresses = published_addresses();
  ifaddrs* all = nullptr;
  if (addresses.empty() && listen == "0.0.0.0" && ::getifaddrs(&all) == 0) {
    std::multimap<int, std::string> by_rank;
    for (const ifaddrs* each = all; each != nullptr; each = each->ifa_next) {
      if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET ||
          (each->ifa_flags & (IFF_LOOPBACK | IFF_RUNNING)) != IFF_RUNNING)
        continue;
      std::array<char, INET_ADDRSTRLEN> text{};
      const auto* const address = reinterpret_cast<const sockaddr_in*>(each->ifa_addr);
      by_rank.emplace(rank_of(*each),
                      ::inet_ntop(AF_INET, &address->sin_addr, text.data(), text.size()));
    }
    for (const auto& [rank, address] : by_rank) addresses.push_back(address);
    ::freeifaddrs(all);
  }
  if (addresses.empty()) addresses.push_back(listen == "0.0.0.0" ? "127.0.0.1" : listen);
  if (port != room_port)
    for (std::string& address : addresses) address += ":" + std::to_string(port);
  return addresses;
}

}  // namespace grader::workshop
