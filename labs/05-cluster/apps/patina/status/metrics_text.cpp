// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "metrics_text.hpp"

#include <server/observability/exposition.hpp>

#include <chrono>
#include <cstdint>
#include <filesystem>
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
  metrics.begin(failures, Exposition::counter, "Requests that failed or were cancelled");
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
              "The region's leader, or 0 if unknown. Region 0 is the placement driver",
              [](const Group& group) { return group.raft.leader.value(); });
  add_regions(metrics, status, "patina_region_term", "The Raft term",
              [](const Group& group) { return group.raft.term.value(); });
  add_regions(metrics, status, "patina_region_committed", "The Raft commit index",
              [](const Group& group) { return group.raft.commit.value(); });
  add_regions(metrics, status, "patina_region_applied", "The applied index on this node",
              [](const Group& group) { return group.applied.value(); });
  add_regions(metrics, status, "patina_region_durable", "The last index flushed to SQLite",
              [](const Group& group) { return group.durable.value(); });
  metrics.begin("patina_peer_lag", Exposition::gauge,
                "Replication lag in log entries, as the region's leader sees it");
  for (const Group& group : status.groups)
    for (const raft::PeerStatus& peer : group.raft.peers)
      metrics.add({{"region", to_string(group.group)}, {"node", raft::to_string(peer.id)}},
                  group.raft.last.index - peer.match_index);
}

void add_survey(Exposition& metrics, const cluster::ReplicaSurvey& survey) {
  add_number(metrics, survey.under_replicated, "patina_under_replicated_regions",
             "Regions with too few voters that are up and not behind");
  metrics.begin("patina_lagging_replicas", Exposition::gauge,
                "Replicas of a node that are far behind, still being copied, or not voting yet");
  for (const auto& [node, count] : survey.behind)
    metrics.add({{"node", raft::to_string(node)}}, survey.lagging(node));
}

void add_disk(Exposition& metrics, const std::string& folder) {
  std::error_code error;
  const std::filesystem::space_info space = std::filesystem::space(folder, error);
  if (error) return;
  add_number(metrics, space.capacity, "patina_disk_size_bytes", "Size of the data folder's disk");
  add_number(metrics, space.available, "patina_disk_available_bytes", "Room left on that disk");
}

// The names are those that Prometheus' own libraries use.
void add_process(Exposition& metrics) {
  rusage used{};
  ::getrusage(RUSAGE_SELF, &used);
  const auto passed = [](const timeval& time) {
    return std::chrono::seconds(time.tv_sec) + std::chrono::microseconds(time.tv_usec);
  };
  metrics.begin("process_cpu_seconds_total", Exposition::counter, "CPU time of all threads");
  metrics.add({}, seeing::seconds_text(passed(used.ru_utime) + passed(used.ru_stime)));
  add_number(metrics, resident_bytes(), "process_resident_memory_bytes", "Resident memory");
}

}  // namespace

std::uint64_t resident_bytes() {
  std::uint64_t all = 0, resident = 0;
  std::ifstream("/proc/self/statm") >> all >> resident;
  return resident * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

std::string metrics_text(const cluster::NodeStatus& status, const cluster::ReplicaSurvey& survey,
                         std::size_t silent, std::size_t clients, const Measures& measures,
                         const std::string& data_folder, bool is_ready) {
  Exposition metrics;
  add_book(metrics, measures.commands(), "patina_command_seconds", "patina_command_failures_total",
           "Latency of client commands");
  add_book(metrics, measures.questions(), "patina_question_seconds",
           "patina_question_failures_total", "Latency of the RPCs that this node serves");
  add_times(metrics, measures.syncs(), "patina_log_sync_seconds",
            "Latency of WAL syncs");
  add_times(metrics, measures.flushes(), "patina_flush_seconds",
            "Latency of flushes from memory to SQLite");
  add_times(metrics, measures.loop_late(), "patina_loop_late_seconds",
            "Event loop lag: how long a task that is due waits for the running ones");
  add_number(metrics, status.id.value(), "patina_node", "The id of this node");
  metrics.begin("patina_build_info", Exposition::gauge, "Always 1; the label has the version");
  metrics.add({{"version", PATINA_VERSION}}, 1);
  metrics.begin("patina_up_seconds_total", Exposition::counter, "Time since this node started");
  metrics.add({}, seeing::seconds_text(measures.uptime()));
  add_groups(metrics, status);
  add_number(metrics, clients, "patina_clients", "Connected clients");
  add_number(metrics, silent, "patina_silent_nodes", "Peers that are unreachable");
  add_number(metrics, status.log_segments, "patina_log_segments", "Segment files of the WAL");
  add_number(metrics, status.rows_in_memory, "patina_rows_in_memory", "Rows not yet flushed");
  add_number(metrics, status.backlog_bytes, "patina_backlog_bytes", "Bytes not yet flushed");
  add_number(metrics, status.repairing, "patina_repairing_groups", "Raft groups not yet here");
  add_number(metrics, milliseconds_of(status.safepoint) / 1000, "patina_safepoint_seconds",
             "Unix time before which old versions are collected");
  add_survey(metrics, survey);
  add_number(metrics, is_ready ? 1 : 0, "patina_ready", "1 if patina wait would succeed");
  metrics.begin("patina_log_lines_dropped_total", Exposition::counter,
                "Lines that standard error did not take");
  metrics.add({}, dropped_log_lines());
  add_disk(metrics, data_folder);
  add_process(metrics);
  return std::move(metrics).take();
}

}  // namespace patina::app
