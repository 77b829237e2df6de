// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The benchmark row "growth": fills a store with 2 million keys by pipelined SETs, then reads it.
//
// Interface: add_growth(name, program) registers it, for three nodes of that program.
// The row's time is the CPU time of a GET. rows.json explains the counters.
// Thread rule: one thread.
#pragma once

#include "cluster.hpp"
#include "measure.hpp"

#include <fstream>

namespace patina::bench {

// Reads the number after `name` in /proc/PID/`file` for each node, and returns the largest.
inline double largest_of_nodes(const Cluster& cluster, const char* file, std::string_view name) {
  double largest = 0;
  for (int node = 1; node <= Cluster::size; ++node) {
    std::ifstream words("/proc/" + std::to_string(cluster.pid_of(node)) + "/" + file);
    for (std::string word; words >> word;)
      if (word == name && words >> word) largest = std::max(largest, std::stod(word));
  }
  return largest;
}

struct CommandCost {
  double cpu_us = 0;  // 0: the cluster has stopped answering
  double written_bytes = 0;
};

// Runs the load until the tally has counted `replies` replies. Returns the average cost of a
// command.
inline CommandCost run_to(std::int64_t replies, const Cluster& cluster, Load& load, Tally& tally) {
  const std::int64_t done_before = tally.done;
  const auto cpu_before = cluster.cpu_time();
  const double bytes_before = largest_of_nodes(cluster, "io", "write_bytes:");
  while (tally.done + tally.failed < replies)
    if (!load.run(10ms, tally)) return {};
  if (tally.done == done_before) return {};
  const auto done = static_cast<double>(tally.done - done_before);
  const std::chrono::duration<double, std::micro> cpu = cluster.cpu_time() - cpu_before;
  return {cpu.count() / done,
          (largest_of_nodes(cluster, "io", "write_bytes:") - bytes_before) / done};
}

inline void measure_growth(benchmark::State& state, const char* program) {
  constexpr int keys = 2'000'000;
  Cluster cluster(program);
  if (!cluster.wait_until_ready()) return state.SkipWithError("the server does not answer");
  Row row{"growth", Operation::put, 16, false, 32, keys, {}, true};
  Tally sets;
  Load writing(row, cluster.ports());
  const CommandCost first = run_to(200'000, cluster, writing, sets);
  run_to(keys - 400'000, cluster, writing, sets);
  const CommandCost last = run_to(keys, cluster, writing, sets);
  std::this_thread::sleep_for(5s);  // lets the nodes finish their last flush

  row.operation = Operation::get;
  Tally gets;
  Load reading(row, cluster.ports());
  const CommandCost get = run_to(200'000, cluster, reading, gets);
  if (first.cpu_us == 0 || last.cpu_us == 0 || get.cpu_us == 0)
    return state.SkipWithError("the server stopped answering");
  state.SetIterationTime(get.cpu_us / 1e6);
  state.SetItemsProcessed(1);
  state.counters["first_set_us"] = first.cpu_us;
  state.counters["set_growth"] = last.cpu_us / first.cpu_us;
  state.counters["set_p99_ms"] = p99_ms(sets);
  state.counters["key_bytes"] = last.written_bytes;
  state.counters["memory_mib"] = largest_of_nodes(cluster, "status", "VmHWM:") / 1024;
  state.counters["failed"] = static_cast<double>(sets.failed + gets.failed);
}

inline void add_growth(const char* name, const char* program) {
  const auto run = [program](benchmark::State& state) {
    while (state.KeepRunning()) measure_growth(state, program);
  };
  benchmark::RegisterBenchmark(name, run)->Iterations(1)->UseManualTime();
}

}  // namespace patina::bench
