// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The links between the transactions of a history, as far as they are certain.
//
// Interface:
//   Look                      which reasons count, and whether snapshots do
//   Links links(versions, look)
//   links.before(a, b, why)   a committed before b took its snapshot
//   links.missed(a, b, key)   a took its snapshot before b committed, which wrote the key
//   link_versions(links)      what reads show                              (isolation_links.cpp)
//   link_timestamps, _times   what clocks show                             (isolation_clocks.cpp)
//   link_calls(links)         what BEGIN and COMMIT show                   (isolation_clocks.cpp)
//   overlapping_writers(...)  two open at once that both commit a key      (isolation_overlap.cpp)
//   settle(links)             what follows from the links that there are   (isolation_settle.cpp)
//   cycle(versions, look)     all of it: the smallest cycle that was found, if there is any
//   tell(...)                 the violation that this cycle is             (isolation_tell.cpp)
//
// Thread rule: one thread.
#pragma once

#include "isolation_graph.hpp"
#include "isolation_versions.hpp"

#include <deque>
#include <vector>

namespace testkit::isolation {

struct Look {
  bool has_snapshots = true;  // a transaction reads at one point and commits at a later one
  bool has_reads = false;     // who read whose value,
  bool has_misses = false;    // and who didn't
  bool has_timestamps = false;
  bool has_times = false;
  bool has_calls = false;    // when BEGIN returned and COMMIT was sent; only with snapshots
  bool is_thorough = false;  // what follows from all these counts too
};

using Transactions = std::vector<std::uint32_t>;  // their indices, ascending

class Links {
 public:
  Links(const Versions& all_versions, const Look& what)
      : versions(all_versions),
        transactions(all_versions.transactions()),
        look(what),
        graph(static_cast<std::uint32_t>(transactions.size()), what.has_snapshots) {}

  void before(std::uint32_t first, std::uint32_t second, const Reason& reason);
  void missed(std::uint32_t reader, std::uint32_t writer, std::uint32_t key);
  void all_missed(const Transactions& readers, const Transactions& writers, std::uint32_t key);

  const Versions& versions;
  const std::deque<TransactionRecord>& transactions;
  const Look look;
  Graph graph;
};

void link_versions(Links& links);
void link_timestamps(Links& links);
void link_times(Links& links);
void link_calls(Links& links);
std::optional<Violation> overlapping_writers(const Versions& versions);
bool settle(Links& links);  // returns true iff there are new links; REQUIRES: there is no cycle

std::vector<Step> cycle(const Versions& versions, const Look& look);
Violation tell(const Versions& versions, const Look& look, const std::vector<Step>& cycle);

}  // namespace testkit::isolation
