// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Defines the workloads of lab 05's benchmark, and measures each on a server that speaks RESP. A
// workload is called a row, because it is one row in the table of results.
//
// Interface:
//   add_row<Server>(row, side)    registers `row/side` with Google Benchmark
//   Server                        a type whose constructor starts the server, and that has
//                                 wait_until_ready(), ports() and cpu_time()
// Each measurement starts a new server. The reported time is the CPU time of the server's processes
// plus that of this process, the client. Other programs on the machine delay the replies, but
// hardly change the CPU time.
// Thread rule: one thread.
#pragma once

#include "load.hpp"

#include <benchmark/benchmark.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <string>

namespace patina::bench {

inline constexpr std::array rows = {
    Row{"put_1", Operation::put, 1},
    Row{"put_16", Operation::put, 16},
    Row{"put_64", Operation::put, 64},
    Row{"get_1", Operation::get, 1},
    Row{"get_16", Operation::get, 16},
    Row{"get_64", Operation::get, 64},
    Row{"pair_1", Operation::pair, 1},
    Row{"pair_16", Operation::pair, 16},
    Row{"pair_64", Operation::pair, 64},
    Row{"set_pipeline", Operation::put, 1, false, 100, key_count, 3s},
    Row{"incr_50", Operation::increment, 50, false, 1, key_count, 2s},
    Row{"set_million", Operation::put, 64, false, 1, 1'000'000, 30s}};

inline double p99_ms(Tally& tally) {
  const auto nth = tally.latencies.begin() + std::ssize(tally.latencies) * 99 / 100;
  std::nth_element(tally.latencies.begin(), nth, tally.latencies.end());
  return std::chrono::duration<double, std::milli>(*nth).count();
}

template <class Server>
void measure(benchmark::State& state, const Row& row) {
  using Seconds = std::chrono::duration<double>;
  constexpr auto warm_up = 300ms;
  Server server;
  if (!server.wait_until_ready() || !fill(server.ports().front()))
    return state.SkipWithError("the server does not answer");
  Load load(row, server.ports());
  Tally warming;
  Tally tally;
  bool is_whole = load.run(warm_up, warming);
  const auto start = Clock::now();
  const auto cpu_before = server.cpu_time();
  std::array<std::int64_t, 3> done_by{};  // commands done by the end of each third of the run
  for (std::int64_t& done : done_by) {
    is_whole = is_whole && load.run(row.measured / 3, tally);
    done = tally.done;
  }
  const Seconds cpu = server.cpu_time() - cpu_before;
  const Seconds took = Clock::now() - start;
  if (!is_whole || tally.done == 0) return state.SkipWithError("the server stopped answering");
  state.SetIterationTime(cpu.count());
  state.SetItemsProcessed(tally.done);
  state.counters["a_second"] = static_cast<double>(tally.done) / took.count();
  state.counters["p99_ms"] = p99_ms(tally);
  state.counters["failed"] = static_cast<double>(warming.failed + tally.failed);
  if (row.keys > key_count && done_by[0] > 0)
    state.counters["level"] =
        static_cast<double>(done_by[2] - done_by[1]) / static_cast<double>(done_by[0]);
}

template <class Server>
void add_row(const Row& row, const std::string& side) {
  benchmark::RegisterBenchmark((row.id + ("/" + side)).c_str(),
                               [&row](benchmark::State& state) {
                                 for (auto _ : state) measure<Server>(state, row);
                               })
      ->Iterations(1)
      ->UseManualTime();
}

}  // namespace patina::bench
