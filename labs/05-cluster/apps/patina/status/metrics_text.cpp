// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "metrics_text.hpp"

#include <server/observability/exposition.hpp>

#include <chrono>
#include <cstdint>
#include <fstream>
#include <string_view>
#include <utility>

#include <sys/resource.h>
#include <unistd.h>

namespace patina::app {
namespace {

using seeing::Exposition;
using seeing::Labels;

void add_book(Exposition& metrics, const seeing::RequestBook& book, std::string_view name,
              std::string_view failures, std::string_view help) {
  metrics.begin(name, Exposition::histogram, help);
  for (const auto& [kind, told] : book.kinds()) metrics.add({{"kind", kind}}, told.times);
  metrics.begin(failures, Exposition::counter, "Those of them that failed or were given up");
  for (const auto& [kind, told] : book.kinds()) metrics.add({{"kind", kind}}, told.failed);
}

void add_times(Exposition& metrics, const seeing::Histogram& times, std::string_view name,
               std::string_view help) {
  metrics.begin(name, Exposition::histogram, help);
  metrics.add({}, times);
}

void add_number(Exposition& metrics, std::uint64_t number, std::string_view name,
                std::string_view help) {
  metrics.begin(name, Exposition::gauge, help);
  metrics.add({}, number);
}

template <class Value>
void add_regions(Exposition& metrics, const cluster::NodeStatus& status, std::string_view name,
                 std::string_view help, const Value& value_of) {
  metrics.begin(name, Exposition::gauge, help);
  for (const cluster::GroupStatus& group : status.groups)
    metrics.add({{"region", to_string(group.group)}}, value_of(group));
}

void add_groups(Exposition& metrics, const cluster::NodeStatus& status) {
  using Group = cluster::GroupStatus;
  add_regions(metrics, status, "patina_region_leader",
              "The node that leads the region, or 0 if this node knows none. Region 0 is the map",
              [](const Group& group) { return group.raft.leader.value(); });
  add_regions(metrics, status, "patina_region_term", "Elections so far",
              [](const Group& group) { return group.raft.term.value(); });
  add_regions(metrics, status, "patina_region_committed", "The last entry that is committed",
              [](const Group& group) { return group.raft.commit.value(); });
  add_regions(metrics, status, "patina_region_applied", "The last entry that this node has applied",
              [](const Group& group) { return group.applied.value(); });
  add_regions(metrics, status, "patina_region_durable", "The last entry whose rows are in SQLite",
              [](const Group& group) { return group.durable.value(); });
  metrics.begin("patina_peer_lag", Exposition::gauge,
                "Entries that a node lacks, as the leader of the region knows it");
  for (const Group& group : status.groups)
    for (const raft::PeerStatus& peer : group.raft.peers)
      metrics.add({{"region", to_string(group.group)}, {"node", raft::to_string(peer.id)}},
                  group.raft.last.index - peer.match_index);
}

// The names are those that Prometheus' own libraries use.
void add_process(Exposition& metrics) {
  rusage used{};
  ::getrusage(RUSAGE_SELF, &used);
  const auto passed = [](const timeval& time) {
    return std::chrono::seconds(time.tv_sec) + std::chrono::microseconds(time.tv_usec);
  };
  metrics.begin("process_cpu_seconds_total", Exposition::counter, "Processor time of all threads");
  metrics.add({}, seeing::seconds_text(passed(used.ru_utime) + passed(used.ru_stime)));
  std::uint64_t all = 0, resident = 0;
  std::ifstream("/proc/self/statm") >> all >> resident;
  add_number(metrics, resident * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE)),
             "process_resident_memory_bytes", "Memory in use");
}

}  // namespace

std::string metrics_text(const cluster::NodeStatus& status, std::size_t silent, std::size_t clients,
                         const Measures& measures) {
  Exposition metrics;
  add_book(metrics, measures.commands(), "patina_command_seconds", "patina_command_failures_total",
           "How long commands of clients take");
  add_book(metrics, measures.questions(), "patina_question_seconds",
           "patina_question_failures_total", "How long this node takes to answer nodes");
  add_times(metrics, measures.syncs(), "patina_log_sync_seconds",
            "How long the disk takes to sync the log");
  add_times(metrics, measures.flushes(), "patina_flush_seconds",
            "How long SQLite takes for rows that wait in memory");
  add_times(metrics, measures.loop_late(), "patina_loop_late_seconds",
            "How much later than asked the loop wakes a task: what runs keeps it waiting");
  add_number(metrics, status.id.value(), "patina_node", "The number of this node");
  metrics.begin("patina_up_seconds_total", Exposition::counter, "Time since this node has started");
  metrics.add({}, seeing::seconds_text(measures.uptime()));
  add_groups(metrics, status);
  add_number(metrics, clients, "patina_clients", "Connected clients");
  add_number(metrics, silent, "patina_silent_nodes", "Other nodes that say nothing");
  add_number(metrics, status.log_segments, "patina_log_segments", "Files of the log");
  add_number(metrics, status.rows_in_memory, "patina_rows_in_memory", "Rows that wait for SQLite");
  add_process(metrics);
  return std::move(metrics).take();
}

}  // namespace patina::app
