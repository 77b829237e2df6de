// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "overwrites.hpp"

#include "ledger.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <iostream>
#include <system_error>
#include <thread>

namespace patina::chaos {

using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t mebibyte = 1 << 20;
constexpr std::uint64_t written_bytes_min = 256 * mebibyte;
// The write rate is capped, because the amount of old versions that await garbage collection is
// proportional to the rate.
constexpr std::uint64_t bytes_per_ms_max = 8 * mebibyte / 1000;

struct Footprint {  // the peak usage of any one node, in MiB
  std::uint64_t disk = 0;
  std::uint64_t memory = 0;
};

void measure(const WatchedCluster& cluster, Footprint& peak) {
  for (const int node : cluster.members()) {
    std::uint64_t bytes = 0;
    std::error_code gone;
    for (const auto& file :
         std::filesystem::directory_iterator(cluster.nodes().data_of(node), gone))
      if (const std::uintmax_t size = file.file_size(gone); !gone) bytes += size;
    peak.disk = std::max(peak.disk, bytes / mebibyte);
    peak.memory = std::max(peak.memory, cluster.resident_mib(node));
  }
}

// Returns an MSET of 100 small values, or of fewer large ones. The commands cycle through ten sets
// of keys.
resp::Words next_overwrite(std::uint64_t version, std::size_t value_bytes) {
  const std::size_t count = std::clamp<std::size_t>(mebibyte / value_bytes, 1, 100);
  resp::Words command = {"MSET"};
  for (std::size_t i = 0; i < count; ++i) {
    command.push_back("overwritten/" + std::to_string(version % 10 * count + i));
    command.push_back(value_of(version, value_bytes));
  }
  return command;
}

void judge_growth(WatchedCluster& cluster, const std::array<Footprint, 2>& halves,
                  std::uint64_t written_mib) {
  for (const auto& [name, field] :
       {std::pair("Disk", &Footprint::disk), std::pair("Memory", &Footprint::memory)})
    if (halves[1].*field > halves[0].*field + written_mib / 4)
      cluster.fail(std::string(name) + " does not level off: it grew from " +
                   std::to_string(halves[0].*field) + " to " + std::to_string(halves[1].*field) +
                   " MiB while " + std::to_string(written_mib) + " MiB were overwritten.");
}

}  // namespace

void overwrite(WatchedCluster& cluster, std::size_t value_bytes, std::chrono::seconds time) {
  const auto now = [] { return std::chrono::steady_clock::now(); };
  Connection node(cluster.ports(), 0, 30s);
  const auto begin = now();
  std::uint64_t version = 0;
  std::uint64_t written = 0;
  std::uint64_t written_at_half = 0;
  std::array<Footprint, 2> halves;
  for (unsigned tenth = 1; tenth <= 10; ++tenth) {
    Footprint peak;
    do {
      const resp::Words command = next_overwrite(++version, value_bytes);
      const auto started = now();
      const bool is_written = cluster.wait_for(60s, [&] {
        const std::optional<resp::Reply> reply = node.client().run(command);
        return reply && !reply->is_error();
      });
      if (!is_written && !cluster.is_over()) cluster.fail("For a minute no overwrite succeeded.");
      if (!is_written) return;
      const std::uint64_t bytes = command.size() / 2 * value_bytes;
      written += bytes;
      measure(cluster, peak);
      std::this_thread::sleep_until(started + std::chrono::milliseconds(bytes / bytes_per_ms_max));
    } while (now() < begin + time * tenth / 10 || written < written_bytes_min * tenth / 10);
    std::cout << (now() - begin) / 1s << " s, " << written / mebibyte << " MiB written: disk "
              << peak.disk << " MiB, memory " << peak.memory << " MiB" << std::endl;
    Footprint& half = halves[tenth <= 5 ? 0 : 1];
    half = {std::max(half.disk, peak.disk), std::max(half.memory, peak.memory)};
    if (tenth == 5) written_at_half = written;
  }
  judge_growth(cluster, halves, (written - written_at_half) / mebibyte);
}

}  // namespace patina::chaos
