// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The bench of lab 05, started by `./grade bench 05`, which runs one measurement a process.
#include "cluster.hpp"
#include "measure.hpp"

int main(int count, char** words) {
  using namespace patina::bench;
  mind_signals();
  for (const Row& row : rows) add_row<Cluster>(row, "ours");
  benchmark::Initialize(&count, words);
  benchmark::RunSpecifiedBenchmarks();
}
