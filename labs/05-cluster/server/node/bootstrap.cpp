// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/bootstrap.hpp>

#include <server/raftstore/disk_error.hpp>

namespace patina::cluster {

namespace {

using ReplicaNotes = std::map<GroupId, ReplicaNote>;

// Reads the regions' metadata records ("notes") into `regions`. The first region has no note until
// a flush writes one, so it gets a default entry: all keys, as in a new cluster.
std::optional<NodeError> read_region_notes(const storage::Notes& notes,
                                           const raft::Configuration& first,
                                           ReplicaNotes& regions) {
  regions[first_region] = {{first_region, {}, Epoch{1}}, {}, first};
  for (const auto& [name, note] : notes) {
    if (!name.starts_with("region/")) continue;
    std::optional<ReplicaNote> replica = read_note(note);
    if (!replica) return NodeError{NodeError::Kind::damaged, "the note " + name + " is damaged"};
    if (replica->members.voters.empty()) replica->members = first;
    regions.insert_or_assign(replica->region.group, std::move(*replica));
  }
  return std::nullopt;
}

bool has_snapshot(const Recovery::Groups& recovered, GroupId group) {
  const auto found = recovered.find(group);
  return found != recovered.end() && found->second.snapshot != nullptr;
}

// Drops the regions that are not on this node. Returns false iff a tombstone is damaged.
bool apply_tombstones(const StoreContext& context, const storage::Notes& notes,
                      ReplicaNotes& regions, Recovery::Groups& recovered) {
  // Older versions kept an empty region on nodes that had no replica of it.
  std::erase_if(regions, [&](const auto& each) {
    const ReplicaNote& note = each.second;
    const bool is_empty =
        note.applied.index == raft::Index{} && !note.members.has(context.config.id);
    if (is_empty && !has_snapshot(recovered, each.first)) recovered.erase(each.first);
    return is_empty;
  });
  for (const auto& [name, note] : notes) {
    if (!name.starts_with("left/") || notes.count("region/" + name.substr(5)) > 0) continue;
    ByteReader reader(note);
    const GroupId group{reader.number()};
    const raft::HardState vote = get_hard_state(reader);
    raft::LastEntry last{raft::Index{reader.number()}, {}};
    last.term = raft::Term{reader.number()};
    if (!reader.is_whole()) return false;
    regions.erase(group);
    recovered.erase(group);
    context.groups.forget(group, vote, last);
  }
  return true;
}

raft::Restored take_recovered(Recovery::Groups& recovered, GroupId group) {
  const auto found = recovered.extract(group);
  return found ? std::move(found.mapped()) : raft::Restored{};
}

}  // namespace

std::string identity_of(const NodeConfig& config) {
  return "node " + raft::to_string(config.id) + " of cluster " + config.cluster;
}

std::string nodes_of(const NodeConfig& config) {
  std::string nodes;
  for (const NodeId node : config.nodes)
    nodes += (nodes.empty() ? "" : " ") + raft::to_string(node);
  return nodes;
}

Result<ReplayedLog, NodeError> replay_log(storage::Directory& files, std::uint64_t segment_bytes) {
  Recovery recovery;
  LogUse use;
  const auto visit = [&](std::uint64_t segment, const LogRecord& record) {
    recovery.take(record);
    use.note(record, segment);
  };
  auto log = NodeLog::open(files, visit, segment_bytes);
  if (!log.has_value()) return unexpected(disk_error(log.error()));
  std::optional<Recovery::Groups> recovered = std::move(recovery).finish();
  if (!recovered)
    return unexpected(NodeError{NodeError::Kind::damaged, "the log lacks entries of a group"});
  return ReplayedLog{std::move(log.value()), std::move(use), std::move(*recovered)};
}

raft::Config raft_config(const NodeConfig& config) {
  raft::Config group;
  group.id = config.id;
  group.configuration.voters = config.voters.empty() ? config.nodes : config.voters;
  group.seed = config.seed;
  group.heartbeat_ticks = config.heartbeat_ticks;
  group.election_ticks_min = config.election_ticks;
  group.election_ticks_max = 2 * config.election_ticks - 1;
  // Without this option, followers learn of a commit only with the next message. That delays
  // nothing but follower reads.
  group.tells_commit_at_once = config.reads_from != NodeId{};
  group.uncommitted_bytes_max = config.memory.backlog_bytes;
  group.inflight_bytes_max = config.memory.flush_bytes;
  group.message_bytes_max = config.rpc.batch_bytes;
  group.features = raft::all_features();
  // The lease feature (3i) is on, so that followers refuse to vote while a leader's lease may run.
  // But Raft measures its own leases in ticks, and a paused process misses ticks. So the drift
  // allowance shortens those leases to zero, and reads use the clock-based leases of 5j.
  group.features.lease = true;
  group.clock_drift_ticks_max = group.election_ticks_min;
  return group;
}

raft::Config first_raft_config(NodeConfig config, const std::vector<NodeId>& founders) {
  config.nodes = founders;
  return raft_config(config);
}

std::optional<NodeError> restore_replicas(const StoreContext& context, const storage::Notes& notes,
                                          Recovery::Groups& recovered, MapServer& map_server,
                                          ReplicaSet& replicas) {
  ReplicaNotes regions;
  if (auto error = read_region_notes(notes, context.groups.first_members(), regions)) return error;
  if (!apply_tombstones(context, notes, regions, recovered))
    return NodeError{NodeError::Kind::damaged, "the note of a region that has left is damaged"};
  for (const auto& [group, log] : recovered) {
    const auto note = regions.find(group);
    const raft::Index applied = note != regions.end() ? note->second.applied.index : raft::Index{1};
    if (group != map_group && log.snapshot != nullptr && log.snapshot->index > applied)
      return NodeError{NodeError::Kind::damaged_rows,
                       "rows.db is older than the log of region " + to_string(group)};
  }
  const raft::Restored pd = take_recovered(recovered, map_group);
  if (pd.snapshot != nullptr && !map_server.restore(pd.snapshot->data.view()))
    return NodeError{NodeError::Kind::damaged, "the map of regions in the log is damaged"};
  context.groups.add(map_group, pd);
  for (auto& [group, note] : regions) {
    const raft::Restored state = take_recovered(recovered, group);
    const bool has_log = state.snapshot != nullptr || !state.entries.empty();
    if (has_log || note.applied.index == raft::Index{}) {
      context.groups.add(group, state);
      replicas.add(std::move(note));
    } else {  // the node crashed after storing a snapshot's rows, but before logging the snapshot
      replicas.create(std::move(note), state.hard_state);
    }
  }
  return std::nullopt;
}

void drop_frames(Transport& transport) {
  struct Nobody final : Transport::Receiver {
    void receive(NodeId /*from*/, std::string /*frame*/) override {}
  };
  static Nobody nobody;
  transport.deliver_to(nobody);
}

}  // namespace patina::cluster
