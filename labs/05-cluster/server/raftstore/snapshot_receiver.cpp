// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/snapshot_receiver.hpp>

#include <patina/cluster/raft_codec.hpp>
#include <patina/mvcc/safepoint.hpp>

namespace patina::cluster {

namespace {

bool is_from_leader(const raft::Message& install) { return install.term != raft::Term{}; }

}  // namespace

Task<Reply> SnapshotReceiver::receive(NodeId from, TakePage page) {
  static constexpr std::size_t transfers_max = 4;
  const GroupId group = page.region.group;
  if (group == map_group || !may_accept(page.region))
    co_return trouble_of(Trouble::Kind::not_ready);
  const auto known = arriving_.find(group);
  const bool is_known = known != arriving_.end() && known->second.from == from &&
                        known->second.transfer == page.transfer;
  if (is_known && page.page + 1 == known->second.next_page) co_return Noted{};  // a duplicate
  if (page.page != (is_known ? known->second.next_page : 0))
    co_return trouble_of(Trouble::Kind::failed, "that page does not come next");
  if (known == arriving_.end() && arriving_.size() + installing_.size() >= transfers_max)
    co_return trouble_of(Trouble::Kind::overloaded);

  std::shared_ptr<StagedPages> staged = is_known ? known->second.staged : nullptr;
  arriving_.erase(group);
  if (page.is_last) co_return co_await install(std::move(page), std::move(staged));
  if (staged == nullptr) staged = StagedPages::create(files_);
  if (staged == nullptr) co_return trouble_of(Trouble::Kind::failed, "no room for a snapshot");
  arriving_[group] = {from, page.transfer, page.page + 1, context_.driver.now(), staged};
  co_return co_await stage(std::move(staged), std::move(page.rows));
}

void SnapshotReceiver::drop_abandoned() {
  const Time past = context_.driver.now() - context_.config.patience.request;
  std::erase_if(arriving_, [past](const auto& each) { return each.second.heard < past; });
}

// Refuses a new region that overlaps a replica on this node. That replica may be the region's
// parent, which will create the region here when it applies the split.
bool SnapshotReceiver::may_accept(const Region& region) const {
  for (const auto& [group, keys] : installing_)
    if (keys.overlaps(region.keys)) return false;
  if (replicas_.find(region.group) != nullptr) return true;
  for (const auto& [group, replica] : replicas_.all())
    if (replica->region().keys.overlaps(region.keys)) return false;
  return true;
}

Task<Reply> SnapshotReceiver::stage(std::shared_ptr<StagedPages> staged, std::string rows) {
  auto [sender, receiver] = oneshot<bool>();
  const auto done = std::make_shared<OneshotSender<bool>>(std::move(sender));
  const auto is_written = std::make_shared<bool>(false);
  background_.start(
      [staged, is_written, page = std::move(rows)] { *is_written = staged->append(page); },
      [done, is_written] { static_cast<void>(std::move(*done).send(bool{*is_written})); });
  const auto written = co_await receiver;
  if (written.has_value() && written.value()) co_return Noted{};
  co_return trouble_of(Trouble::Kind::failed, "no room for a snapshot");
}

Task<Reply> SnapshotReceiver::install(TakePage last, std::shared_ptr<StagedPages> staged) {
  ByteReader reader(last.message);
  const raft::Message message = get_message(reader);
  const std::optional<storage::Batch> rows = storage::decode_batch(last.rows);
  if (!reader.is_whole() || message.snapshot == nullptr || !rows)
    co_return trouble_of(Trouble::Kind::failed, "that page is malformed");
  const GroupId group = last.region.group;
  const raft::Snapshot& state = *message.snapshot;
  const ReplicaNote note{last.region, {state.index, state.term}, state.configuration};
  Replica* const here = replicas_.find(group);
  if (here == nullptr && !context_.groups.may_begin(group, note.applied))
    co_return trouble_of(Trouble::Kind::not_ready);
  if (here != nullptr && !is_from_leader(message)) co_return Noted{};
  if (here != nullptr && here->applied().index >= note.applied.index) {
    context_.groups.step(group, message);
    context_.work.set();
    co_return Noted{};
  }

  const KeyRange& keys = here != nullptr ? here->region().keys : last.region.keys;
  storage::Ingest ingest = deletion_of(keys);
  ingest.next_page = [staged, tail = std::make_shared<storage::Batch>(
                                  without_safepoint(*rows))]() mutable -> StagedPages::Page {
    if (staged != nullptr && !staged->is_read()) return staged->read_next();
    if (tail == nullptr) return StagedPages::Page(std::in_place);
    return StagedPages::Page(std::in_place, std::move(*std::exchange(tail, nullptr)));
  };
  installing_[group] = keys;
  if (here != nullptr) here->set_installing(true);
  context_.groups.pause(group);
  const storage::Notes notes{{"region/" + to_string(group), note_of(note)}};
  Flusher& flusher = context_.flusher;
  auto [sender, receiver] = oneshot<bool>();
  const auto done = std::make_shared<OneshotSender<bool>>(std::move(sender));
  flusher.ingest(std::move(ingest), notes, [this, note, message, done] {
    finish(note, message);
    static_cast<void>(std::move(*done).send(true));
  });
  const auto is_durable = co_await receiver;
  if (is_durable.has_value()) co_return Noted{};
  co_return trouble_of(Trouble::Kind::failed, "the rows could not be kept");
}

// Removes the safepoint's row from the snapshot's rows, and stores it with an ordinary write. That
// row belongs to the node, not to a region.
storage::Batch SnapshotReceiver::without_safepoint(const storage::Batch& rows) {
  storage::Batch rest, safepoint;
  for (const storage::Change& change : rows.changes())
    if (change.value)
      (change.key == mvcc::safepoint_row ? safepoint : rest)
          .put(change.family, change.key, *change.value);
  context_.store.take_safepoint(safepoint);
  const auto written = context_.rows.write(safepoint);
  PATINA_ASSERT(written.has_value(), "rows enter the memory of the engine");
  return rest;
}

void SnapshotReceiver::finish(const ReplicaNote& note, const raft::Message& message) {
  const GroupId group = note.region.group;
  installing_.erase(group);
  context_.groups.resume(group);
  if (Replica* const here = replicas_.find(group)) {
    here->replace(note);
    here->set_installing(false);
  } else {
    replicas_.create(note);
  }
  if (is_from_leader(message)) context_.groups.step(group, message);
  context_.work.set();
}

}  // namespace patina::cluster
