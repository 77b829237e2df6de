// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The kinds of faults and workloads in a chaos run, under the names that --only and --without take.
// Thread rule: constants and a value type.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace patina::chaos {

struct KindRow {
  std::string_view name;
  std::string_view what;
};

inline constexpr KindRow kind_table[] = {
    {"crashes", "nodes are killed, or restarted in turn"},
    {"freezes", "a node is paused, for up to 40 s"},
    {"links", "links are cut or slow"},
    {"full-disk", "a node's files may not grow"},
    {"splits", "regions split"},
    {"sizes", "keys, values, transactions and scans at and past their limits"},
    {"wipe", "a node starts with an empty data folder"},
    {"rollback", "a node starts with an older copy of its data folder"},
    {"rollback-live", "the same with a copy from its latest run, as a VM's snapshot is"},
    {"flip-rows", "a bit flips in rows.db or rows.db-wal"},
    {"flip-log", "a bit flips in a synced part of the log"},
    {"stall", "one sync takes more than 10 s"},
    {"read-errors", "a node's reads fail with EIO"},
    {"clocks", "clocks are a day ahead or behind, and then right again"},
    {"gc", "nodes keep old versions for 1 s, and some transactions take longer"},
    {"membership", "a node joins, and a live node leaves"},
    {"real-time", "blind writes overlap, and BEGIN and COMMIT must keep real-time order"},
    {"modes", "transactions of each mode, MULTI with reads, deadlocks, pipelines, counters"},
};

using Kinds = std::set<std::string, std::less<>>;

}  // namespace patina::chaos
