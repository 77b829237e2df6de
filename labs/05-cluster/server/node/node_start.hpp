// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node, part 3: its start, the notes that it keeps in SQLite besides the rows, and cutting its log.
// Belongs to server/node/node.hpp, which includes it.
//
//   note "node"        the owner of the data: the cluster's name, the node's number
//   note "nodes"       the numbers of all nodes. With fewer of them, this one could find a majority
//                      without the others, and commit what they know nothing of
//   note "region/7"    a region, the last entry of its log that the rows contain, and its members
//   note "left/7"      this node's last vote in a region that has left it, and the last entry that
//                      it had. It is old if there is a note of the region, too: then the region has
//                      come back
// The map group needs no note, because its snapshot in the log has its whole state.
// Thread rule: the executor's thread.
#pragma once

#include <server/node/node.hpp>

namespace patina::cluster {

inline Node::Started Node::start(NodeConfig config, Surroundings surroundings, Executor& executor,
                                 storage::SqliteEngine& sqlite) {
  PATINA_ASSERT(config.id != raft::no_node, "a node has a number above zero");
  const auto notes = sqlite.notes();
  if (!notes.has_value()) return unexpected(NodeError{NodeError::Kind::io, notes.error().what});
  Recovery recovery;
  LogUse use;
  auto log = NodeLog::open(
      surroundings.files,
      [&](std::uint64_t segment, const LogRecord& record) {
        recovery.take(record);
        use.note(record, segment);
      },
      config.segment_bytes);
  if (!log.has_value()) {
    const bool is_damaged = log.error().cause == storage::Errno::none;
    return unexpected(
        NodeError{is_damaged ? NodeError::Kind::damaged : NodeError::Kind::io, log.error().what});
  }
  std::optional<Recovery::Groups> recovered = std::move(recovery).finish();
  if (!recovered)
    return unexpected(NodeError{NodeError::Kind::damaged, "the log lacks entries of a group"});
  std::unique_ptr<Node> node(new Node(std::move(config), surroundings, executor, sqlite,
                                      std::move(log.value()), std::move(use),
                                      std::move(*recovered)));
  if (auto error = node->begin(notes.value())) return unexpected(std::move(*error));
  return node;
}

inline Node::Node(NodeConfig config, Surroundings surroundings, Executor& executor,
                  storage::SqliteEngine& sqlite, std::unique_ptr<NodeLog> log, LogUse use,
                  Recovery::Groups recovered)
    : config_(std::move(config)),
      around_(surroundings),
      executor_(executor),
      sqlite_(sqlite),
      day_(around_.clock, around_.driver),
      log_(std::move(log)),
      rows_(sqlite),
      store_{rows_, {}, mvcc::safepoint_in(*rows_.view())},
      groups_(*log_, std::move(use), raft_config(), around_.offload, *this),
      asleep_(std::move(recovered)),
      map_server_(groups_, work_, day_),
      flusher_(rows_, sqlite, *log_, around_.background, [this] { return notes(); }),
      calls_(around_.transport, executor, around_.driver),
      service_(calls_, executor, around_.driver, config_.nodes, config_.patience) {
  flusher_.on_done([this] { after_flush(); });
  service_.read_from(config_.reads_from);
  if (config_.has_leases) map_server_.door().use_leases(around_.driver, lease_length(config_));
}

inline raft::Config Node::raft_config() const {
  raft::Config config;
  config.id = config_.id;
  config.configuration.voters = config_.voters.empty() ? config_.nodes : config_.voters;
  config.seed = config_.seed;
  config.heartbeat_ticks = config_.heartbeat_ticks;
  config.election_ticks_min = config_.election_ticks;
  config.election_ticks_max = 2 * config_.election_ticks - 1;
  // Otherwise followers learn of it with the next entries or heartbeat. Only reads would wait.
  config.tells_commit_at_once = config_.reads_from != NodeId{};
  config.features = raft::all_features();
  // Each node keeps the promises behind a lease (3i). But Raft counts ticks, and a pause takes some
  // away. So its own leases last for no tick, and those of 5j go by the clock.
  config.features.lease = true;
  config.clock_drift_ticks_max = config.election_ticks_min;
  return config;
}

inline std::string identity_of(const NodeConfig& config) {
  return "node " + raft::to_string(config.id) + " of cluster " + config.cluster;
}

inline std::string nodes_of(const NodeConfig& config) {
  std::string nodes;
  for (const NodeId node : config.nodes)
    nodes += (nodes.empty() ? "" : " ") + raft::to_string(node);
  return nodes;
}

inline std::optional<NodeError> Node::begin(const storage::Notes& notes) {
  const std::string identity = identity_of(config_);
  const auto owner = notes.find("node");
  if (owner != notes.end() && owner->second != identity)
    return NodeError{NodeError::Kind::foreign,
                     "this data is of " + owner->second + ", and not of " + identity};
  const std::string nodes = nodes_of(config_);
  const auto all = notes.find("nodes");  // older programs kept no such note
  if (all != notes.end() && all->second != nodes)
    return NodeError{NodeError::Kind::foreign, "this data is of a cluster of the nodes " +
                                                   all->second + ", and this node was told of " +
                                                   nodes + ": name the same nodes as before"};
  const raft::Configuration first = raft_config().configuration;
  const bool has_voted = first.is_voter(config_.id);
  if (owner != notes.end() && asleep_.empty() && has_voted)
    return NodeError{NodeError::Kind::damaged,
                     "the log is missing: this node would forget its votes. Bring it back, or "
                     "remove all of the node's data"};
  if (all == notes.end()) {
    const auto written = sqlite_.write({}, {{"node", identity}, {"nodes", nodes}});
    if (!written.has_value()) return NodeError{NodeError::Kind::io, written.error().what};
  }
  std::map<GroupId, ReplicaNote> known = {
      {first_region, {{first_region, {}, Epoch{1}}, {}, first}}};
  for (const auto& [name, note] : notes) {
    if (!name.starts_with("region/")) continue;
    std::optional<ReplicaNote> replica = read_note(note);
    if (!replica) return NodeError{NodeError::Kind::damaged, "the note " + name + " is damaged"};
    if (replica->members.voters.empty()) replica->members = first;
    known.insert_or_assign(replica->region.group, std::move(*replica));
  }
  if (!forget_left(notes, known))
    return NodeError{NodeError::Kind::damaged, "the note of a region that has left is damaged"};
  const auto wake = [this](GroupId group, const ReplicaNote& note) {
    const auto found = asleep_.extract(group);
    const raft::Restored recovered = found ? found.mapped() : raft::Restored{};
    const bool has_log = recovered.snapshot != nullptr || !recovered.entries.empty();
    if (has_log || note.applied.index == raft::Index{})
      groups_.add(group, recovered);
    else  // its rows came from another node, and the crash was faster than the log
      groups_.begin(group, base(note), recovered.hard_state);
  };
  if (const auto map = asleep_.find(map_group); map != asleep_.end() && map->second.snapshot)
    if (!map_server_.restore(map->second.snapshot->data.view()))
      return NodeError{NodeError::Kind::damaged, "the map of regions in the log is damaged"};
  wake(map_group, {});
  for (auto& [group, note] : known) {
    wake(group, note);
    durable_[group] = note.applied.index;
    add_replica(std::move(note));
  }
  calls_.on_question(
      [this](NodeId from, std::string question, Time) { return serve(from, std::move(question)); });
  calls_.on_message([this](NodeId from, std::string message) { take(from, message); });
  executor_.spawn(run_turns()).detach();
  executor_.spawn(run_clock()).detach();
  work_.set();
  return std::nullopt;
}

inline void Node::add_replica(ReplicaNote note) {
  const GroupId group = note.region.group;
  auto replica = std::make_unique<Replica>(std::move(note), store_, groups_, work_);
  if (config_.has_leases) replica->door().use_leases(around_.driver, lease_length(config_));
  follower_reads_.try_emplace(group, *replica, calls_, executor_, around_.driver,
                              config_.patience.attempt);
  replicas_.emplace(group, std::move(replica));
}

inline raft::SnapshotPtr Node::base(const ReplicaNote& note) {
  return std::make_shared<const raft::Snapshot>(
      raft::Snapshot{note.applied.index, note.applied.term, note.members, {}});
}

inline storage::Notes Node::notes() {
  storage::Notes notes;
  for (const auto& [group, left] : groups_.left()) {
    notes["region/" + to_string(group)] = "";
    notes["left/" + to_string(group)] = note_of(group, left.vote, left.last);
  }
  for (const auto& [group, note] : arriving_) notes["region/" + to_string(group)] = note_of(note);
  for (const auto& [group, replica] : replicas_) {
    notes["region/" + to_string(group)] = replica->note();
    flushing_[group] = replica->applied().index;
  }
  return notes;
}

inline void Node::after_flush() {
  if (flusher_.failure()) {
    const storage::EngineError& error = *flusher_.failure();
    return fail(error.is_full ? NodeError::Kind::full : NodeError::Kind::io, error.what);
  }
  durable_ = flushing_;
  for (const auto& [group, index] : durable_)
    if (groups_.find(group) != nullptr) groups_.compact(group, cut_at(group, index), {});
  const raft::Index map_applied = map_server_.applied();
  if (map_applied != raft::Index{})
    groups_.compact(map_group, map_applied, raft::Bytes(map_server_.note()));
  groups_.cut_log();
  work_.set();
}

// What is in SQLite the log may lose. But a peer that is a little behind is helped by entries, and
// not by a copy of the region: a leader keeps what a live peer lacks, and everybody some more.
inline raft::Index Node::cut_at(GroupId group, raft::Index durable) const {
  static constexpr std::uint64_t kept = 1024;
  const raft::Status status = groups_.find(group)->status();
  raft::Index cut = std::min(durable, status.applied);
  for (const raft::PeerStatus& peer : status.peers)
    if (peer.match_index + 16 * kept > cut) cut = std::min(cut, peer.match_index);
  // Whoever gets a copy needs the entries after it.
  for (const auto& [transfer, index] : sending_)
    if (transfer.first == group) cut = std::min(cut, index);
  return cut.value() > kept ? cut - kept : raft::Index{};
}

}  // namespace patina::cluster
