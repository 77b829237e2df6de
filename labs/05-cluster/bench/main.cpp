// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The bench of lab 05, started by `./grade bench 05`, which runs one measurement a process.
#include "cluster.hpp"
#include "growth.hpp"
#include "measure.hpp"

int main(int count, char** words) {
  using namespace patina::bench;
  mind_signals();
  benchmark::Initialize(&count, words);
  for (const Row& row : rows) add_row<Cluster>(row, "ours");
  add_growth("growth/ours", PATINA_PROGRAM);
  benchmark::RunSpecifiedBenchmarks();
}
