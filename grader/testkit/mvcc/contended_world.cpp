// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/contended_world.hpp>

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <testkit/mvcc/checks.hpp>

#include <array>

namespace testkit {
namespace {

constexpr std::uint64_t short_life_ms = 300;
constexpr std::uint64_t long_life_ms = 20'000;
// A transaction on three keys needs far fewer requests than this. A client that sends so many while
// no time passes is busy-waiting.
constexpr int requests_at_once_max = 300;

template <class Asked>
typename Asked::Answer answer_of(patina::mvcc::DirectStore& store, Asked request) {
  return std::get<typename Asked::Answer>(store.execute_now(std::move(request)).value());
}

}  // namespace

ContendedWorld::ContendedWorld() = default;
ContendedWorld::~ContendedWorld() = default;

std::string ContendedWorld::draw_key(Dice& dice) {
  return std::array{"a", "b", "c"}[dice.below(3)];
}

ContendedWorld::Rows ContendedWorld::draw_writes(Dice& dice) {
  Rows writes;
  for (std::size_t left = 1 + dice.below(3); left > 0; --left) {
    std::optional<std::string>& value = writes[draw_key(dice)];
    if (!dice.one_in(5)) value = numbered("v", ++values_);
  }
  return writes;
}

std::string ContendedWorld::show(const Rows& writes) {
  std::string text;
  for (const auto& [key, value] : writes)
    text += (text.empty() ? "" : ", ") + (value ? "put " + key + " = " + *value : "erase " + key);
  return text;
}

ContendedWorld::Keys ContendedWorld::keys_of(const Rows& writes) {
  Keys keys;
  for (const auto& [key, value] : writes) keys.push_back(key);
  return keys;
}

std::optional<patina::mvcc::Lock> ContendedWorld::lock_at(const std::string& key) const {
  const auto row = engine.peek()->get(patina::storage::Family::lock, patina::mvcc::encode_key(key));
  return row ? patina::mvcc::decode_lock(*row) : std::nullopt;
}

// Returns false if a lock or a newer commit is in the way.
bool ContendedWorld::take_locks(const Other& other) {
  using namespace patina::mvcc;
  const std::uint64_t ttl_ms = other.end_ms - milliseconds_of(other.start);
  if (other.kind == Other::pessimistic) {
    if (lock_at(other.primary)) return false;
    const Lock held{LockKind::erase, other.primary, other.start, ttl_ms, newest, std::nullopt};
    patina::storage::Batch batch;
    batch.put(patina::storage::Family::lock, encode_key(other.primary), encode(held));
    return engine.write(batch).has_value();
  }
  Prewrite request{other.start, other.primary, {}, other.kind == Other::prolonged ? 0 : ttl_ms};
  for (const auto& [key, value] : other.writes)
    request.mutations.push_back({value ? LockKind::put : LockKind::erase, key, value.value_or("")});
  if (answer_of(store, request) != Prewrite::Answer{}) return false;
  if (other.kind == Other::prolonged)
    answer_of(store, Heartbeat{other.primary, other.start, ttl_ms});
  return true;
}

void ContendedWorld::lock(Dice& dice) {
  static constexpr std::array kind_words = {"", ", after a heartbeat", ", with a pessimistic lock",
                                            ", but not its primary key p"};
  const auto kind = static_cast<Other::Kind>(dice.below(4));
  const bool is_older = dice.one_in(2) && !older_starts_.empty();
  // If a transaction has not locked its primary key, a reader cannot ignore its other locks, and
  // has to wait until they expire. To keep that wait short, such a transaction never gets a long
  // TTL.
  const bool is_lasting = dice.one_in(4) && kind != Other::without_primary;
  const std::uint64_t life_ms = is_lasting ? long_life_ms : short_life_ms;
  Other other{kind, {}, {}, draw_writes(dice), day.milliseconds() + life_ms};
  other.start = is_older ? older_starts_.back() : store.timestamp_now();
  if (is_older) older_starts_.pop_back();
  const bool is_decided = dice.one_in(3);
  const auto place = static_cast<std::ptrdiff_t>(dice.below(other.writes.size()));
  const auto primary = *std::next(other.writes.rbegin(), place);
  other.primary = kind == Other::without_primary ? "p" : primary.first;
  if (kind == Other::pessimistic) other.writes = {primary};
  if (!take_locks(other)) return;
  step((is_older ? "the older transaction " : "the younger transaction ") +
       mvcc::in_full(other.start) + " locks its keys (" + show(other.writes) + ")" +
       numbered(" for ", life_ms) + " ms" + kind_words[kind]);
  undecided_.push_back(std::move(other));
  if (is_decided) decide(dice);
}

void ContendedWorld::decide(Dice& dice) {
  using namespace patina::mvcc;
  if (undecided_.empty()) return;
  const auto place =
      undecided_.end() - 1 - static_cast<std::ptrdiff_t>(dice.below(undecided_.size()));
  const Other other = *place;
  undecided_.erase(place);
  const std::string name = "transaction " + mvcc::in_full(other.start);
  if (dice.one_in(4) || other.kind == Other::pessimistic || other.kind == Other::without_primary) {
    step(name + " is rolled back on its primary key " + other.primary);
    answer_of(store, Rollback{other.start, {other.primary}});
    return;
  }
  const Commit commit{other.start, store.timestamp_now(), {other.primary}};
  if (answer_of(store, commit).outcome != Commit::Outcome::committed) return;
  step(name + " commits its primary key " + other.primary + ", and dies");
  apply(other.start, other.writes);
}

void ContendedWorld::wait(Dice& dice) {
  const std::uint64_t pause_ms = 1 + (dice.one_in(4) ? long_life_ms : short_life_ms);
  step(numbered("milliseconds pass: ", pause_ms));
  run(patina::sleep_for(std::chrono::milliseconds(pause_ms)));
}

void ContendedWorld::apply(Timestamp start, const Rows& writes) {
  committed_starts_.insert(start);
  for (const auto& [key, value] : writes) {
    committed[key] = value;
    changed_.insert(key);
  }
}

// Checks that the client has removed no lock of a live transaction. settle.hpp allows removing a
// lock only after the primary key has shown whether the transaction has committed.
void ContendedWorld::compare() {
  std::erase_if(undecided_, [&](const Other& other) {
    std::size_t kept = 0;
    for (const auto& [key, value] : other.writes) {
      const std::optional<patina::mvcc::Lock> found = lock_at(key);
      if (found && found->start == other.start) ++kept;
    }
    check(kept == other.writes.size() || day.milliseconds() > other.end_ms, "client.alive",
          "the locks of a live transaction stay");
    return kept == 0;
  });
}

void ContendedWorld::mark_start() {
  older_starts_.clear();
  for (int i = 0; i < 4; ++i) older_starts_.push_back(store.timestamp_now());
  start_ = store.timestamp_now();
  changed_.clear();
}

void ContendedWorld::begin_call(Dice& dice) {
  static constexpr std::array fate_words = {
      "", "are lost", "lose their answers", "arrive late", "arrive twice", "arrive in part"};
  const bool has_faults = dice.one_in(2);
  const auto fate = static_cast<Wire::Fate>(1 + dice.below(5));
  const std::size_t first = dice.size(4);
  is_silent = dice.one_in(3) && has_faults && fate != Wire::arrive_twice;
  is_lossy_ = has_faults && !is_silent;
  wire.is_divided = !dice.one_in(2);
  if (!wire.is_divided) step("in the next call, one place holds all keys");
  if (has_faults)
    step(numbered("in the next call, the first requests arrive: ", first) +
         (is_silent ? "; all later ones " : "; the next two ") + fate_words[fate]);
  first_request_ = wire.requests().size();
  wire.on_request = [=, this, instant = now(), at_once = 0](const Wire::Request&,
                                                            int sent) mutable {
    at_once = std::exchange(instant, now()) == now() ? at_once + 1 : 0;
    // settle.hpp requires a blocked client to wait, so it must not retry in a busy loop.
    REQUIRE_ABOUT("client.patience", at_once <= requests_at_once_max);
    const std::size_t number = static_cast<std::size_t>(sent) - first_request_;
    const bool is_hit = has_faults && number >= first && (is_silent || number < first + 2);
    return is_hit ? fate : Wire::arrives;
  };
}

// Checks that the client has left none of its own locks. transaction.hpp requires that, as long as
// the store answers.
void ContendedWorld::check_cleaned_up(const std::map<Timestamp, std::string>& primaries) const {
  for (const char* const key : {"a", "b", "c"}) {
    const std::optional<patina::mvcc::Lock> found = lock_at(key);
    check(!found || !primaries.contains(found->start), "client.cleans-up",
          "a client that knows its outcome has removed its locks");
  }
}

void ContendedWorld::end_call(const Rows& writes,
                              const std::optional<patina::mvcc::TransactionOutcome>& outcome) {
  using namespace patina::mvcc;
  const bool is_certain = outcome && outcome->kind != TransactionOutcome::undetermined;
  // Give the client's background tasks time to finish.
  if (!writes.empty()) run(patina::sleep_for(std::chrono::milliseconds(50)));
  wire.on_request = nullptr;
  std::map<Timestamp, std::string> primaries;
  for (std::size_t i = first_request_; i < wire.requests().size(); ++i) {
    if (const auto* const sent = std::get_if<Prewrite>(&wire.requests()[i]))
      primaries[sent->start] = sent->primary;
  }
  if (is_certain && !is_silent) check_cleaned_up(primaries);
  is_lossy_ = false;
  is_silent = false;
  wire.deliver_late();

  // Find out whether each transaction has committed. A Rollback of its primary key either reports
  // the commit, or makes sure that there will never be one.
  std::optional<Timestamp> commit;
  for (const auto& [start, primary] : primaries) {
    const std::optional<Timestamp> at = answer_of(store, Rollback{start, {primary}}).committed;
    if (!at) continue;
    check(!commit, "client.undetermined", "one call commits its writes once at most");
    commit = at;
    apply(start, writes);
  }
  // transaction.hpp: "the outcome `committed` or `conflict` is certain and final".
  if (!is_certain || writes.empty()) return;
  const RuleScope scope("client.undetermined");
  REQUIRE(outcome->kind == (commit ? TransactionOutcome::committed : TransactionOutcome::conflict));
  if (commit) REQUIRE(outcome->at == *commit);
}

ContendedWorld::Obstacles ContendedWorld::obstacles(const Rows& writes, Timestamp start) {
  Obstacles found;
  for (const auto& [key, value] : writes) {
    found.is_changed |= changed_.contains(key);
    for (const Other& other : undecided_) {
      if (!other.writes.contains(key) || day.milliseconds() > other.end_ms) continue;
      (other.start < start ? found.has_older_lock : found.has_younger_lock) = true;
      found.has_lasting_lock |= other.end_ms - day.milliseconds() > short_life_ms;
    }
  }
  return found;
}

Kinds ContendedWorld::kinds(const Keys& keys) {
  Kinds all = {
      {"one place", !wire.is_divided}, {"lossy network", is_lossy_}, {"silent network", is_silent}};
  for (const std::string& key : keys) {
    const std::optional<patina::mvcc::Lock> found = lock_at(key);
    const Other* other = nullptr;
    for (const Other& each : undecided_)
      if (found && each.start == found->start) other = &each;
    const bool is_live = other != nullptr && day.milliseconds() <= other->end_ms;
    const bool is_left = found && other == nullptr;
    const bool is_committed = is_left && committed_starts_.contains(found->start);
    const auto is = [&](Other::Kind kind) { return other != nullptr && other->kind == kind; };
    const Kinds of_key = {{"no lock", !found},
                          {"commit since the start", changed_.contains(key)},
                          {"live older lock", is_live && other->start < start_},
                          {"live younger lock", is_live && other->start > start_},
                          {"expired lock", other != nullptr && !is_live},
                          {"prolonged lock", is_live && is(Other::prolonged)},
                          {"pessimistic lock", is(Other::pessimistic)},
                          {"lock without its primary", is(Other::without_primary)},
                          {"lock left after a commit", is_committed},
                          {"lock left after a rollback", is_left && !is_committed}};
    all.insert(all.end(), of_key.begin(), of_key.end());
  }
  return all;
}

}  // namespace testkit
