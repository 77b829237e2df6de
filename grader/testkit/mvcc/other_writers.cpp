// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/other_writers.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/spoken.hpp>

#include <algorithm>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;

constexpr std::uint64_t lasting_ttl_ms = 3'600'000;
constexpr std::uint64_t short_ttl_ms = 20;

bool is_read(const OtherWriters::Reads& reads, const std::string& key) {
  return std::ranges::any_of(reads, [&](const DrawnRange& range) { return range.contains(key); });
}

std::string mutation_words(const Mutation& mutation) {
  return (mutation.kind == LockKind::put ? "a put of \"" : "an erase of \"") +
         printable(mutation.key) + "\"";
}

}  // namespace

Timestamp OtherWriters::begin() {
  for (const auto& [key, value] : std::exchange(written_, {})) snapshot_[key] = value;
  unused_older_starts_ = {store_.timestamp_now(), store_.timestamp_now(), store_.timestamp_now()};
  start_ = store_.timestamp_now();
  return start_;
}

void OtherWriters::note_commit(const Mutation& mutation) {
  written_[mutation.key] = mutation.value;
}

void OtherWriters::commit_write(const Mutation& mutation) {
  const Prewrite whole{store_.timestamp_now(), mutation.key, {mutation}, 0, true};
  if (std::get<Prewrite::Answer>(store_.execute_now(whole).value()).committed)
    note_commit(mutation);
}

void OtherWriters::write(const std::string& key, Dice& dice) {
  Mutation mutation{LockKind::put, key, numbered("v", ++values_)};
  if (dice.one_in(4)) mutation = {LockKind::erase, key, ""};
  if (std::ranges::any_of(lockers_, [&](const Locker& each) { return each.mutation.key == key; }))
    return;
  if (dice.one_in(3)) {
    step("another transaction commits " + mutation_words(mutation));
    return commit_write(mutation);
  }
  Locker locker{store_.timestamp_now(), numbered("~", values_), mutation, State::live};
  if (dice.one_in(2) && !unused_older_starts_.empty()) {
    locker.start = unused_older_starts_.back();
    unused_older_starts_.pop_back();
  }
  Prewrite request{locker.start, locker.primary, {mutation}, lasting_ttl_ms};
  if (dice.one_in(3)) locker.state = State::without_primary;
  if (locker.state == State::live)
    request.mutations.push_back({LockKind::erase, locker.primary, ""});
  if (locker.state != State::live && locker.start > start_) request.ttl_ms = short_ttl_ms;
  if (std::get<Prewrite::Answer>(store_.execute_now(request).value()) != Prewrite::Answer{}) return;
  step(std::string(locker.start < start_ ? "the older" : "the younger") + " transaction " +
       moment_of(locker.start) + " prewrites " + mutation_words(mutation) +
       (locker.state == State::live ? " and" : ", but not yet") + " its primary key " +
       locker.primary + numbered(", with ttl_ms ", request.ttl_ms));
  lockers_.push_back(locker);
  if (dice.one_in(3)) decide(lockers_.back(), dice.one_in(2));
}

bool OtherWriters::try_commit(const Locker& locker, Timestamp at) {
  const Mutation erase{LockKind::erase, locker.primary, ""};
  REQUIRE(
      store_.execute_now(Prewrite{locker.start, erase.key, {erase}, lasting_ttl_ms}).has_value());
  const Answer answer = store_.execute_now(Commit{locker.start, at, {erase.key}}).value();
  if (std::get<Commit::Answer>(answer).outcome != Commit::Outcome::committed) return false;
  note_commit(erase);
  note_commit(locker.mutation);
  return true;
}

void OtherWriters::decide(Dice& dice) {
  if (lockers_.empty()) return;
  Locker& locker = lockers_[dice.below(lockers_.size())];
  decide(locker, !dice.one_in(3));
}

void OtherWriters::decide(Locker& locker, bool commits) {
  if (locker.state == State::committed || locker.state == State::rolled_back) return;
  const bool has_committed = commits && try_commit(locker, store_.timestamp_now());
  if (!has_committed)
    REQUIRE(store_.execute_now(Rollback{locker.start, {locker.primary}}).has_value());
  locker.state = has_committed ? State::committed : State::rolled_back;
  step("transaction " + moment_of(locker.start) + (has_committed ? " commits" : " rolls back") +
       " its primary key, and leaves its other lock");
}

bool OtherWriters::can_commit_on(const Reads& reads, Timestamp at) {
  return std::ranges::any_of(lockers_, [&](const Locker& locker) {
    const bool is_open = locker.state == State::live || locker.state == State::without_primary;
    return is_open && locker.start < at && is_read(reads, locker.mutation.key) &&
           try_commit(locker, at);
  });
}

void OtherWriters::end() {
  for (const Locker& locker : std::exchange(lockers_, {})) {
    const Answer answer = store_.execute_now(Rollback{locker.start, {locker.primary}}).value();
    const std::optional<Timestamp> commit = std::get<Rollback::Answer>(answer).committed;
    REQUIRE(store_.execute_now(Resolve{locker.start, commit, {locker.mutation.key}}).has_value());
  }
}

bool OtherWriters::has_touched(const std::string& key) const {
  return written_.contains(key) || std::ranges::any_of(lockers_, [&](const Locker& each) {
           return each.mutation.key == key;
         });
}

std::vector<Timestamp> OtherWriters::older_starts() const {
  std::vector<Timestamp> starts;
  for (const Locker& locker : lockers_)
    if (locker.start < start_) starts.push_back(locker.start);
  return starts;
}

OtherWriters::Effect OtherWriters::effect_on(const Reads& reads) const {
  Effect effect;
  for (const auto& [key, value] : written_) {
    const bool was_read = is_read(reads, key);
    const auto old = snapshot_.find(key);
    if (was_read && value != (old == snapshot_.end() ? "" : old->second)) effect.changed = key;
    effect.is_rewritten |= was_read;
    effect.has_unread_change |= !was_read;
  }
  for (const Locker& locker : lockers_) {
    if (!is_read(reads, locker.mutation.key)) continue;
    effect.has_live_lock |= locker.state == State::live;
    effect.has_committed_lock |= locker.state == State::committed;
    effect.has_rolled_back_lock |= locker.state == State::rolled_back;
    if (locker.state == State::without_primary)
      (locker.start < start_ ? effect.has_older_lock : effect.has_younger_lock) = true;
  }
  return effect;
}

Kinds OtherWriters::Effect::kinds() const {
  return {{"a read key has changed", changed.has_value()},
          {"only an unread key has changed", has_unread_change && !is_rewritten},
          {"a live lock on a read key", has_live_lock},
          {"a committed lock on a read key", has_committed_lock},
          {"a rolled-back lock on a read key", has_rolled_back_lock},
          {"an older lock stays in the way", has_older_lock},
          {"a younger lock stays in the way", has_younger_lock}};
}

}  // namespace testkit::mvcc
