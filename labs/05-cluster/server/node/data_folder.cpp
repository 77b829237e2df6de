// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/data_folder.hpp>

#include <patina/mvcc/safepoint.hpp>
#include <server/node/bootstrap.hpp>
#include <server/pd/roster.hpp>
#include <server/raftstore/disk_error.hpp>
#include <server/raftstore/refusal.hpp>

#include <algorithm>
#include <sstream>

namespace patina::cluster {

namespace {

using Refusal = std::optional<NodeError>;
using storage::Errno;

constexpr std::string_view damage_mark = "rows.db.repair";

Errno set_rows_aside(storage::Directory& files) {
  for (const std::string suffix : {"-wal", "-shm", ""}) {
    const Errno result = files.rename("rows.db" + suffix, "rows.db.damaged" + suffix);
    if (result != Errno::none && result != Errno::not_found) return result;
  }
  Errno result = files.sync();
  if (result == Errno::none) result = files.remove(damage_mark);
  return result == Errno::none ? files.sync() : result;
}

// In several places SQLite reports a full disk as an I/O error, or as a file that it cannot open.
// So this function writes a probe file to find out whether the disk is full.
NodeError why_not_opened(const storage::EngineError& error, storage::Directory& files) {
  static constexpr std::string_view name = "rows.db.probe";
  static constexpr std::size_t probe_bytes = 64 << 10;
  std::unique_ptr<storage::File> probe;
  Errno result = files.open(name, true, probe);
  if (result == Errno::none) result = probe->write(0, std::string(probe_bytes, 'x'));
  probe.reset();
  static_cast<void>(files.remove(name));
  if (storage::is_full(result) || result == Errno{EFBIG}) return disk_error(result, "open rows.db");
  const bool is_io = error.what.find("disk I/O error") != std::string::npos;
  return {is_io ? NodeError::Kind::io : NodeError::Kind::foreign, error.what};
}

std::string note_in(const storage::Notes& notes, std::string_view name) {
  const auto found = notes.find(name);
  return found == notes.end() ? std::string() : found->second;
}

std::string text_of_nodes(const std::vector<NodeId>& nodes) {
  NodeConfig config;
  config.nodes = nodes;
  return nodes_of(config);
}

NodeError must_be_replaced(const NodeConfig& config, const std::string& why) {
  return {NodeError::Kind::damaged, why + ". " + replacement_advice(config.id)};
}

Refusal check_owner(const NodeConfig& config, const DataFolder& data) {
  const FolderState& state = data.identity->state();
  const std::string own = identity_of(config);
  for (const std::string& owner : {note_in(data.notes, "node"), state.owner})
    if (!owner.empty() && owner != own)
      return NodeError{NodeError::Kind::foreign, "this data is of " + owner + ", and not of " +
                                                     own + ": give it an empty folder"};
  const std::string folder = note_in(data.notes, "folder");
  if (config.boot_id != 0 && !folder.empty() && folder != std::to_string(state.folder))
    return must_be_replaced(config,
                            "identity.0 and identity.1 are missing, or not those of rows.db");
  return std::nullopt;
}

// Checks for missing log files first, because opening the log would create an empty one.
Refusal open_log(const NodeConfig& config, storage::Directory& files, DataFolder& data) {
  const FolderState& state = data.identity->state();
  const std::string missing = "the log is missing. Bring it back if you can";
  raft::StoreFiles names(files);
  const bool has_files = !names.segments().empty() || !names.check().has_value();
  if (!has_files && (data.notes.contains("node") || state.folder != 0))
    return must_be_replaced(config, missing);
  auto replayed = replay_log(files, config.segment_bytes);
  if (!replayed.has_value())
    return replayed.error().kind == NodeError::Kind::damaged
               ? must_be_replaced(config, replayed.error().what)
               : replayed.error();
  data.log = std::move(replayed->log);
  data.use = std::move(replayed->use);
  data.recovered = std::move(replayed->recovered);
  if (!state.refusal.empty() && data.recovered.empty())
    return NodeError{NodeError::Kind::damaged, state.refusal};
  if (!state.boots.empty() && data.log->position() < state.boots.back().log_position)
    return must_be_replaced(config, "the log has lost its end");
  for (const auto& [name, note] : data.notes) {
    const auto region = name.starts_with("region/") ? read_note(note) : std::nullopt;
    if (data.recovered.empty() && state.folder == 0 && region &&
        region->applied.index > raft::Index{} && raft_config(config).configuration.has(config.id))
      return must_be_replaced(config, missing);
  }
  return std::nullopt;
}

// --peers may be out of date. It must name every founder that is still a member, and no node that
// the cluster has never had.
bool are_own_peers(const std::vector<NodeId>& peers, const FolderState& state) {
  for (const NodeId id : current_nodes(state.founders, state.records))
    if (std::ranges::count(state.founders, id) > std::ranges::count(peers, id)) return false;
  return std::ranges::all_of(peers, [&](NodeId id) {
    return std::ranges::count(state.founders, id) > 0 ||
           std::ranges::count(state.records, id, &NodeRecord::id) > 0;
  });
}

Refusal settle_founders(NodeConfig& config, DataFolder& data) {
  FolderState& state = data.identity->state();
  std::vector<NodeId>& founders = state.founders;
  const auto is_founder = [&] {
    return std::count(founders.begin(), founders.end(), config.id) > 0;
  };
  // If the node was first started without --join by mistake, it has no data yet, and may still
  // join.
  const bool is_blank = data.recovered.empty() && state.witnessed.empty();
  if (config.joins && is_blank && is_founder()) founders.clear();
  if (founders.empty() && !(config.joins && data.recovered.empty())) {
    std::istringstream words(note_in(data.notes, "nodes"));
    for (std::uint64_t id = 0; words >> id;) founders.emplace_back(id);
    if (founders.empty()) founders = config.nodes;
  }
  if (founders.empty()) return std::nullopt;
  if (is_founder() && !are_own_peers(config.nodes, state))
    return NodeError{NodeError::Kind::foreign,
                     "this data is of a cluster of the nodes " + text_of_nodes(founders) +
                         ", and this node was told of " + nodes_of(config) +
                         ": name the same nodes as before. The cluster learns of a node that joins "
                         "from its --join"};
  config.nodes = current_nodes(founders, state.records);
  return std::nullopt;
}

raft::LastEntry last_entry_of(const raft::Restored& log) {
  if (!log.entries.empty()) return {log.entries.back().index, log.entries.back().term};
  return log.snapshot ? raft::LastEntry{log.snapshot->index, log.snapshot->term}
                      : raft::LastEntry{};
}

// Handles a new, empty rows.db beside an existing log: writes a tombstone for each region. A
// tombstone holds the index and term of the region's last log entry, which the log will drop. The
// identity file gets a copy of both, because rows.db, and the tombstone with it, may be lost again
// before the snapshots arrive.
Refusal write_tombstones(const NodeConfig& config, DataFolder& data, storage::Notes& notes) {
  const auto first = data.recovered.find(first_region);
  const bool is_only_region = data.recovered.size() == 1 + data.recovered.count(map_group);
  if (first != data.recovered.end() && is_only_region && first->second.snapshot == nullptr &&
      !first->second.entries.empty())
    return std::nullopt;  // the log is whole, and its replay brings the rows back
  std::vector<LostReplica>& lost = data.identity->state().lost;
  for (const auto& [group, log] : data.recovered) {
    if (group == map_group) continue;
    if (!can_repair(config))
      return NodeError{NodeError::Kind::damaged,
                       "rows.db is missing, and a repair needs three replicas: bring it back"};
    const auto is_it = [id = group.value()](const LostReplica& each) { return each.group == id; };
    auto before = std::find_if(lost.begin(), lost.end(), is_it);
    if (before == lost.end()) before = lost.insert(before, {group.value(), {}, {}});
    const raft::LastEntry last = last_entry_of(log);
    if (last.index != raft::Index{}) *before = {group.value(), last.term, last.index};
    notes["left/" + to_string(group)] =
        note_of(group, log.hard_state, {before->last_index, before->last_term});
  }
  return std::nullopt;
}

void begin_boot(const NodeConfig& config, DataFolder& data) {
  static constexpr std::ptrdiff_t boots_max = 1024;
  FolderState& state = data.identity->state();
  if (state.folder == 0) state.folder = config.boot_id;
  state.owner = identity_of(config);
  const std::uint64_t position = data.log->position();
  if (!state.boots.empty()) state.boots.back().log_position = position;
  const std::uint64_t number = state.boots.empty() ? 1 : state.boots.back().number + 1;
  state.boots.push_back({number, config.boot_id, position});
  // Only the latest boot records are kept. But if the cluster has refused this folder, its oldest
  // records are kept too, because they prove that the folder is an outdated copy.
  const std::ptrdiff_t kept = state.refusal.empty() ? 0 : boots_max;
  while (std::ssize(state.boots) > kept + boots_max) state.boots.erase(state.boots.begin() + kept);
}

}  // namespace

bool can_repair(const NodeConfig& config) {
  return config.nodes.size() >= 3 && (!config.planner || config.limits.replicas >= 3);
}

NodeError plan_repair(NodeError error, bool is_possible, storage::Directory& files) {
  if (error.kind != NodeError::Kind::damaged_rows) return error;
  if (!is_possible)
    return {NodeError::Kind::damaged,
            error.what + ". A repair needs three replicas: restore the folder from a backup"};
  std::unique_ptr<storage::File> mark;
  Errno result = files.open(damage_mark, true, mark);
  if (result == Errno::none) result = files.sync();
  return result == Errno::none ? error : disk_error(result, "mark rows.db as damaged");
}

NodeError error_of(const storage::EngineError& error) {
  using Kind = NodeError::Kind;
  return {error.is_damaged ? Kind::damaged_rows
          : error.is_full  ? Kind::full
                           : Kind::io,
          error.what};
}

Result<std::unique_ptr<storage::SqliteEngine>, NodeError> open_rows(
    const NodeConfig& config, storage::Directory& files, const std::string& path,
    const storage::SqliteOptions& options) {
  std::unique_ptr<storage::File> mark;
  if (files.open(damage_mark, false, mark) == Errno::none)
    if (const Errno result = set_rows_aside(files); result != Errno::none)
      return unexpected(disk_error(result, "set the damaged rows.db aside"));
  auto rows = storage::SqliteEngine::open(path, options);
  if (rows.has_value()) return std::move(rows.value());
  if (!rows.error().is_damaged && !rows.error().is_full)
    return unexpected(why_not_opened(rows.error(), files));
  // Without a log, a file that is not a database belongs to some other program, so do not repair
  // it.
  if (raft::StoreFiles(files).segments().empty() && rows.error().is_damaged)
    return unexpected(NodeError{NodeError::Kind::damaged, rows.error().what});
  return unexpected(plan_repair(error_of(rows.error()), can_repair(config), files));
}

Result<DataFolder, NodeError> open_data_folder(NodeConfig& config, const Surroundings& env,
                                               storage::SqliteEngine& sqlite) {
  DataFolder data;
  data.disk = std::make_unique<DiskWatch>(env.background);
  auto identity = config.boot_id != 0 ? IdentityFile::open(env.files, *data.disk)
                                      : IdentityFile::Opened(IdentityFile::in_memory(*data.disk));
  if (!identity.has_value()) return unexpected(std::move(identity.error()));
  data.identity = std::move(identity.value());
  auto notes = sqlite.notes();
  if (!notes.has_value()) return unexpected(error_of(notes.error()));
  data.notes = std::move(notes.value());
  std::unique_ptr<storage::View> view = sqlite.view();
  data.safepoint = mvcc::safepoint_in(*view);
  if (const auto failure = view->failure()) return unexpected(error_of(*failure));
  view.reset();

  storage::Notes added;
  Refusal refusal = check_owner(config, data);
  if (!refusal) refusal = open_log(config, env.files, data);
  if (!refusal) refusal = settle_founders(config, data);
  if (!refusal && !data.notes.contains("node")) refusal = write_tombstones(config, data, added);
  if (!refusal) begin_boot(config, data);
  if (!refusal) refusal = data.identity->save_now();
  if (refusal) return unexpected(std::move(*refusal));

  const FolderState& state = data.identity->state();
  added["node"] = state.owner;
  added["nodes"] = text_of_nodes(state.founders);
  if (state.folder != 0) added["folder"] = std::to_string(state.folder);
  std::erase_if(added,
                [&](const auto& each) { return note_in(data.notes, each.first) == each.second; });
  if (added.empty()) return data;
  if (const auto written = sqlite.write({}, added); !written.has_value())
    return unexpected(error_of(written.error()));
  data.notes.insert(added.begin(), added.end());
  return data;
}

}  // namespace patina::cluster
