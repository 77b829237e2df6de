// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/snapshot_sender.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/cluster/raft_codec.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/timer.hpp>
#include <server/raftstore/snapshot_pages.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

// Encodes Raft's install message, with the index, term and members of the replica's current rows.
std::string install_message(raft::Message message, const Replica& source) {
  const Applied applied = source.applied();
  message.snapshot = std::make_shared<const raft::Snapshot>(
      raft::Snapshot{applied.index, applied.term, source.members(), {}});
  message.offset = 0;
  message.chunk = {};
  message.is_last = true;
  ByteWriter writer;
  put(writer, message);
  return std::move(writer).take();
}

}  // namespace

void SnapshotSender::send(GroupId group, NodeId to, raft::Message message) {
  static constexpr std::size_t streams_max = 2;
  const Replica* const source = replicas_.find(group);
  const Target target{group, to};
  if (source == nullptr || sending_.contains(target)) return;
  if (!is_first_in_line(target)) return;
  if (streaming_.size() == streams_max || !streaming_.insert(to).second) return;
  lines_[to].pop_front();
  sending_[target] = {source->applied().index, outrun_.contains(target)};
  context_.executor.spawn(transfer(target, std::move(message))).detach();
}

// Queues the group for a transfer to the target node, and returns true iff the group is first in
// that queue. A group loses its place if it does not ask again within an election timeout.
bool SnapshotSender::is_first_in_line(Target target) {
  const auto [group, to] = target;
  const Time now = context_.driver.now();
  const Time past = now - context_.config.tick * context_.config.election_ticks;
  std::deque<Waiter>& line = lines_[to];
  if (const auto own = std::ranges::find(line, group, &Waiter::group); own != line.end())
    own->asked = now;
  else
    line.push_back({group, now});
  while (line.front().asked < past) line.pop_front();
  return line.front().group == group;
}

std::vector<SnapshotSender::Need> SnapshotSender::needs(GroupId group) const {
  std::vector<Need> all;
  for (const auto& [target, need] : sending_)
    if (target.first == group) all.push_back(need);
  return all;
}

// Streams the snapshot, and then pauses before another transfer to this target may start. This
// backoff also gives the follower time to fetch the entries that follow the snapshot.
Task<void> SnapshotSender::transfer(Target target, raft::Message message) {
  const bool has_arrived = co_await stream(target, std::move(message));
  streaming_.erase(target.second);
  co_await sleep_for(context_.config.tick * 10);
  const raft::Index after = sending_.at(target).after;
  sending_.erase(target);
  outrun_.erase(target);
  Replica* const source = replicas_.find(target.first);
  if (source == nullptr) co_return;
  source->set_throttled(false);
  const raft::Status status = context_.groups.find(target.first)->status();
  for (const raft::PeerStatus& peer : status.peers)
    if (has_arrived && peer.id == target.second &&
        std::max(peer.match_index, after) < status.snapshot_index)
      outrun_.insert(target);
}

Task<bool> SnapshotSender::stream(Target target, raft::Message message) {
  const Replica* const source = replicas_.find(target.first);
  if (source == nullptr || source->is_installing()) co_return false;
  const Region region = source->region();
  const std::string last_message = install_message(std::move(message), *source);
  const std::uint64_t number = ++last_transfer_;
  SnapshotReader reader(context_.rows.view(), region.keys);
  for (std::uint64_t page = 0; !reader.is_done(); ++page) {
    storage::Batch rows = reader.next(context_.config.rpc.batch_bytes);
    if (reader.is_done()) {
      const mvcc::Timestamp safepoint = mvcc::safepoint_in(reader.view());
      if (safepoint != mvcc::Timestamp{}) mvcc::keep_safepoint(rows, safepoint);
    }
    if (context_.store.has_failed(reader.view())) co_return false;
    std::string question = to_bytes(Question(
        TakePage{region.group, number, page, reader.is_done(), region,
                 storage::encode(std::exchange(rows, {})), reader.is_done() ? last_message : ""}));
    const Time deadline = context_.driver.now() + context_.config.patience.request;
    const auto answer = co_await context_.calls.call(target.second, std::move(question), deadline);
    // Installing a large snapshot may take longer than the RPC's deadline, and continues after it.
    // So if the last page gets no answer, count the snapshot as delivered.
    if (!answer.has_value()) co_return reader.is_done();
    const std::optional<Reply> reply = from_bytes<Reply>(answer.value());
    if (!reply || !std::holds_alternative<Noted>(*reply)) co_return false;
  }
  co_return true;
}

}  // namespace patina::cluster
