// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/replica.hpp>

#include <patina/cluster/regions.hpp>
#include <patina/mvcc/execute.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <server/raftstore/bounded_execute.hpp>
#include <server/raftstore/key_span.hpp>

namespace patina::cluster {

namespace {

// Adds bytes to a counter for as long as a request lives. The destructor subtracts them, because a
// deadline may cancel the request at any co_await.
class CountedBytes {
 public:
  CountedBytes(std::size_t& sum, std::size_t bytes) : sum_(sum), bytes_(bytes) { sum_ += bytes_; }
  CountedBytes(const CountedBytes&) = delete;
  CountedBytes& operator=(const CountedBytes&) = delete;
  ~CountedBytes() { sum_ -= bytes_; }

 private:
  std::size_t& sum_;
  std::size_t bytes_;
};

mvcc::Done execute_question(const storage::View& rows, const AskRegion& question,
                            const NodeStore& store) {
  const auto* const scan = std::get_if<mvcc::Scan>(&question.request);
  if (scan != nullptr && question.batch_get)
    return execute_batch_get(rows, *scan, *question.batch_get, store.limits);
  return execute_bounded(rows, question.request, store.newest_read, store.limits,
                         question.is_keys_only);
}

}  // namespace

bool NodeStore::has_failed(const storage::View& view) const {
  const std::optional<storage::EngineError> failure = view.failure();
  if (failure && on_error) on_error(*failure);
  return failure.has_value();
}

void NodeStore::take_safepoint(storage::Batch& batch) {
  const std::optional<mvcc::Timestamp> brought = mvcc::safepoint_in(batch);
  if (!brought) return;
  safepoint = std::max(safepoint, *brought);
  mvcc::keep_safepoint(batch, safepoint);
}

Replica::Replica(ReplicaNote note, NodeStore& store, Groups& groups, Signal& work)
    : region_(std::move(note.region)),
      applied_(note.applied),
      members_(std::move(note.members)),
      store_(store),
      door_(groups, region_.group, work) {
  door_.on_applied(applied_.index);
}

bool Replica::serves() const {
  return door_.leads() && refreshed_ == door_.glance().term && !is_installing_;
}

Task<Reply> Replica::ask(AskRegion question) {
  if (auto trouble = why_not(question.epoch, span_of(question.request)))
    co_return std::move(*trouble);
  store_.safepoint = std::max(store_.safepoint, mvcc::safepoint_of(question.request));
  if (const auto why = mvcc::refusal(question.request, store_.safepoint)) co_return failed(*why);
  if (is_overloaded(question.request)) co_return trouble(Trouble::Kind::overloaded);
  const mvcc::Timestamp at = mvcc::timestamp_of(question.request);
  store_.newest_read = std::max({store_.newest_read, at, question.fresh});
  Computed computed = compute(question);
  if (computed.trouble) co_return std::move(*computed.trouble);
  question.request = {};  // the entry has its own copy of the values
  const CountedBytes proposal(store_.proposed_bytes, computed.proposed_bytes);
  const CountedBytes answer(store_.answer_bytes, answer_bytes(computed.answer));
  if (computed.depends_on) {
    const Fate fate = co_await door_.applied(*computed.depends_on);
    if (fate == Fate::refused) co_return changed();
    if (fate == Fate::lost) co_return trouble(Trouble::Kind::lost);
  }
  if (computed.proposed_bytes == 0) {
    const bool is_leader = co_await door_.confirmed();
    if (!is_leader) co_return door_.why_not();
  }
  co_return std::move(computed.answer);
}

std::optional<mvcc::Answer> Replica::propose(const AskRegion& question) {
  if (!serves() || refusal(question)) return std::nullopt;
  Computed computed = compute(question);
  if (computed.trouble) return std::nullopt;
  return std::move(computed.answer);
}

Task<Reply> Replica::split(SplitRegion question, GroupId right) {
  if (auto trouble = why_not(question.epoch, only(question.at))) co_return std::move(*trouble);
  if (!divide(region_, question.at, right)) co_return std::vector<Region>{region_};
  const Command command{region_.epoch, Divide{question.at, right}};
  const Result<Place, Trouble> place = door_.propose(encode(command));
  if (!place.has_value()) co_return place.error();
  const Fate fate = co_await door_.applied(place.value());
  if (fate != Fate::done) co_return fate == Fate::lost ? trouble(Trouble::Kind::lost) : changed();
  co_return std::vector<Region>{region_};
}

Task<Reply> Replica::read_point(AskReadPoint question) {
  if (auto trouble = why_not(question.epoch, region_.keys)) co_return std::move(*trouble);
  co_return co_await serve_read_index(*this, question.at);
}

std::optional<Trouble> Replica::refusal(const AskRegion& question) const {
  auto trouble = cluster::refusal(region_, question.epoch, span_of(question.request));
  if (trouble) return trouble;
  if (auto why = mvcc::refusal(question.request, store_.safepoint)) return failed(*why);
  return std::nullopt;
}

Reply Replica::read(const mvcc::Request& request) const {
  if (is_installing_) return trouble(Trouble::Kind::not_ready);
  const std::unique_ptr<storage::View> view = store_.engine.view();
  mvcc::Done done = execute_bounded(*view, request, store_.newest_read, store_.limits, false);
  if (store_.has_failed(*view)) return trouble(Trouble::Kind::not_leader);
  PATINA_ASSERT(done.batch.is_empty(), "a read writes nothing");
  return std::move(done.answer);
}

std::vector<ReplicaNote> Replica::apply(const std::vector<raft::Entry>& entries) {
  std::vector<ReplicaNote> born;
  if (is_stuck_) return born;
  for (const raft::Entry& entry : entries) {
    Fate fate = Fate::done;
    if (entry.index > applied_.index) {
      fate = apply(entry, born);
      if (fate == Fate::lost) break;
      applied_ = {entry.index, entry.term};
    }
    proposed_.drop(entry.index);
    door_.on_entry(entry, fate);
  }
  door_.on_applied(applied_.index);
  return born;
}

void Replica::replace(ReplicaNote note) {
  region_ = std::move(note.region);
  applied_ = note.applied;
  members_ = std::move(note.members);
  proposed_.clear();
  door_.on_applied(applied_.index);
}

std::string Replica::note() const { return note_of({region_, applied_, members_}); }

Trouble Replica::trouble(Trouble::Kind kind) {
  Trouble trouble;
  trouble.kind = kind;
  return trouble;
}

Trouble Replica::failed(std::string what) {
  Trouble failed = trouble(Trouble::Kind::failed);
  failed.what = std::move(what);
  return failed;
}

Trouble Replica::changed() const {
  Trouble trouble;
  trouble.kind = Trouble::Kind::epoch_changed;
  trouble.regions = {region_};
  return trouble;
}

// Commits, rollbacks and heartbeats are never refused: they are small, and running transactions
// need them to finish.
bool Replica::is_overloaded(const mvcc::Request& request) const {
  if (is_read(request)) return store_.answer_bytes >= store_.answer_bytes_max;
  if (!std::holds_alternative<mvcc::Prewrite>(request) &&
      !std::holds_alternative<mvcc::Hold>(request) &&
      !std::holds_alternative<mvcc::Collect>(request))
    return false;
  return is_throttled_ || (store_.is_backlogged && store_.is_backlogged());
}

std::optional<Trouble> Replica::why_not(Epoch epoch, const KeyRange& keys) const {
  if (!door_.leads()) return door_.why_not();
  if (!serves()) return trouble(Trouble::Kind::not_ready);
  return cluster::refusal(region_, epoch, keys);
}

void Replica::note_reader(mvcc::Timestamp at) {
  store_.newest_read = std::max(store_.newest_read, at);
}

raft::Index Replica::committed() const { return door_.glance().commit; }

raft::Index Replica::proposed() const { return door_.glance().last.index; }

Replica::Computed Replica::compute(const AskRegion& question) {
  Computed computed;
  const raft::Term term = door_.glance().term;
  if (proposed_term_ != term) {  // an earlier term's proposals are committed or lost by now
    proposed_.clear();
    proposed_term_ = term;
  }
  const ProposedView view(store_.engine.view(), proposed_);
  std::optional<PrewriteView> narrow;
  if (const auto* const prewrite = std::get_if<mvcc::Prewrite>(&question.request))
    narrow.emplace(view, *prewrite, store_.recent);
  const storage::View& rows = narrow ? static_cast<const storage::View&>(*narrow) : view;
  mvcc::Done done = execute_question(rows, question, store_);
  if (store_.has_failed(view)) {  // this node stops, so the client has to find the next leader
    computed.trouble = trouble(Trouble::Kind::not_leader);
    return computed;
  }
  computed.answer = std::move(done.answer);
  if (view.saw() != raft::Index{}) computed.depends_on = Place{view.saw(), term};
  if (done.batch.is_empty()) return computed;
  const Command command{region_.epoch, WriteRows{std::move(done.batch)}};
  const raft::Bytes entry = encode(command);
  if (entry.size() > store_.limits.message_bytes) {
    computed.trouble = failed("a Raft entry has at most " +
                              std::to_string(store_.limits.message_bytes) + " bytes");
    return computed;
  }
  Result<Place, Trouble> place = door_.propose(entry);
  if (!place.has_value()) {
    computed.trouble = std::move(place.error());
    return computed;
  }
  proposed_.add(std::get<WriteRows>(command.what).batch, place.value().index);
  store_.recent.note(std::get<WriteRows>(command.what).batch);
  computed.depends_on = place.value();
  computed.proposed_bytes = entry.size();
  return computed;
}

Fate Replica::apply(const raft::Entry& entry, std::vector<ReplicaNote>& born) {
  if (entry.kind == raft::EntryKind::configuration)
    members_ = raft::Configuration::decode(entry.data).value();
  if (entry.kind != raft::EntryKind::command) return Fate::done;
  std::optional<Command> command = decode_command(entry.data);
  if (!command) {
    if (store_.on_error)
      store_.on_error({"entry " + raft::to_string(entry.index) + " of region " +
                       to_string(region_.group) + " is no command of this program's version"});
    is_stuck_ = true;
    return Fate::lost;
  }
  const Epoch epoch = region_.epoch;
  Effect effect = cluster::apply(region_, std::move(*command));
  if (effect.is_refused) return Fate::refused;
  // Pending proposals have the old epoch and will be refused, so no request may build on them.
  if (region_.epoch != epoch) proposed_.clear();
  if (!effect.batch.is_empty()) {
    store_.take_safepoint(effect.batch);
    const auto written = store_.engine.write(effect.batch);
    PATINA_ASSERT(written.has_value(), "rows enter the memory of the engine");
  }
  if (effect.born)
    born.push_back({std::move(*effect.born), {raft::Index{1}, raft::Term{1}}, members_});
  return Fate::done;
}

}  // namespace patina::cluster
