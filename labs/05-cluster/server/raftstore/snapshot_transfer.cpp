// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/snapshot_transfer.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/timer.hpp>
#include <server/raftstore/region_rows.hpp>

namespace patina::cluster {

void SnapshotTransfer::send(GroupId group, NodeId to, raft::Message message) {
  const Replica* const source = replicas_.find(group);
  if (source == nullptr) return;
  if (sending_.try_emplace({group, to}, source->applied().index).second)
    context_.executor.spawn(send_pages(group, to, std::move(message))).detach();
}

// Pages are large, so the sender backs off before it starts another transfer to the same node.
Task<void> SnapshotTransfer::send_pages(GroupId group, NodeId to, raft::Message message) {
  const Replica* const source = replicas_.find(group);
  std::vector<TakePage> pages;
  if (source != nullptr)
    pages = pages_out(*context_.rows.view(), source->region(), source->applied(),
                      std::move(message), source->members(), ++last_transfer_);
  for (TakePage& page : pages) {
    std::string question = to_bytes(Question(std::move(page)));
    const Time deadline = context_.driver.now() + context_.config.patience.request;
    const auto answer = co_await context_.calls.call(to, std::move(question), deadline);
    const std::optional<Reply> reply =
        answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
    if (!reply || !std::holds_alternative<Noted>(*reply)) break;
  }
  co_await sleep_for(context_.config.tick * 10);
  sending_.erase({group, to});
}

std::optional<raft::Index> SnapshotTransfer::oldest_sent(GroupId group) const {
  std::optional<raft::Index> oldest;
  for (const auto& [transfer, index] : sending_)
    if (transfer.first == group) oldest = std::min(oldest.value_or(index), index);
  return oldest;
}

Task<Reply> SnapshotTransfer::receive(NodeId from, TakePage page) {
  if (!may_accept(page.region)) co_return trouble_of(Trouble::Kind::not_ready);
  bool is_taken = false;
  std::optional<ArrivedRegion> arrived = pages_in_.take(from, std::move(page), is_taken);
  if (!is_taken) co_return trouble_of(Trouble::Kind::failed, "that page does not come next");
  if (!arrived) co_return Noted{};
  co_return co_await install(std::move(*arrived));
}

// If the region's parent still holds the keys here, its split will create the replica.
bool SnapshotTransfer::may_accept(const Region& region) const {
  for (const auto& [group, note] : installing_)
    if (note.region.keys.overlaps(region.keys)) return false;
  if (replicas_.find(region.group) != nullptr) return true;
  for (const auto& [group, replica] : replicas_.all())
    if (replica->region().keys.overlaps(region.keys)) return false;
  return true;
}

Task<Reply> SnapshotTransfer::install(ArrivedRegion arrived) {
  const GroupId group = arrived.region.group;
  const raft::Snapshot& state = *arrived.message.snapshot;
  const ReplicaNote note{arrived.region, {state.index, state.term}, state.configuration};
  Replica* const here = replicas_.find(group);
  if (here == nullptr && !context_.groups.may_begin(group, note.applied))
    co_return trouble_of(Trouble::Kind::not_ready);
  if (here == nullptr || here->applied().index < note.applied.index) {
    storage::Batch batch =
        clearing(*context_.rows.view(), here ? here->region().keys : arrived.region.keys);
    batch.add(std::move(arrived.rows));
    context_.store.take_safepoint(batch);
    const auto written = context_.rows.write(batch);
    PATINA_ASSERT(written.has_value(), "rows enter the memory of the engine");
    if (here != nullptr) here->replace(note);
    installing_[group] = note;
    const bool is_durable = co_await context_.flusher.flushed();
    installing_.erase(group);
    if (!is_durable) co_return trouble_of(Trouble::Kind::failed, "the rows could not be kept");
  }
  if (replicas_.find(group) == nullptr)
    replicas_.create(note);
  else
    context_.groups.step(group, arrived.message);
  context_.work.set();
  co_return Noted{};
}

}  // namespace patina::cluster
