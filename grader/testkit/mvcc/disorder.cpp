// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/disorder.hpp>

#include <patina/mvcc/read.hpp>
#include <testkit/mvcc/spoken.hpp>

namespace testkit::mvcc {
namespace {

// Describes the state of transaction `start` on one key: "locked", "committed @1200", "rolled back"
// or "nothing". If the code under test is wrong, several of these may be true at once.
std::string state_on_key(const patina::storage::View& view, const std::string& key,
                         Timestamp start) {
  const std::optional<Lock> lock = patina::mvcc::lock_on(view, key);
  std::string text = lock && lock->start == start ? " and locked" : "";
  for (const auto& [at, record] : patina::mvcc::versions_since(view, key, start)) {
    if (record.start != start) continue;
    text += record.kind == RecordKind::rollback ? " and rolled back"
                                                : " and committed " + moment_of(at);
  }
  return text.empty() ? "nothing" : text.substr(std::string_view(" and ").size());
}

}  // namespace

Disorder::Disorder(patina::base::Random& random, Shape shape)
    : random_(random), shape_(std::move(shape)) {
  for (std::size_t i = 0; i < shape_.transactions; ++i) begin();
}

void Disorder::run(int steps) {
  if (broken_rules() > 0) return;
  for (int i = 0; i < steps; ++i) {
    now_ = fresh(random_.below(shape_.step_ms_max));
    if (random_.chance(1, 4)) {
      const bool is_overdue = random_.chance(1, 3);
      meet(random_.below(shape_.keys.size()), is_overdue);
    } else if (random_.chance(1, 3) && !sent_.empty()) {
      deliver(sent_[random_.below(sent_.size())]);  // a duplicate, or a delayed request
    } else {
      go_on(clients_[random_.below(clients_.size())]);
    }
  }
  settle_all();
  // Deliver every request again, long after it was sent.
  for (const patina::mvcc::Request& request : sent_) deliver(request);
  settle_all();
}

void Disorder::judge() const {
  if (broken_rules() > 0) return;
  for (const Client& client : clients_) {
    std::set<patina::mvcc::Timestamp> moments;
    std::size_t records = 0;
    for (const std::string& key : client.keys)
      for (const auto& [at, record] : versions_since(*table_.view(), key, client.start)) {
        if (record.start != client.start || record.kind == RecordKind::rollback) continue;
        moments.insert(at);
        ++records;
      }
    for (const std::string& key : client.keys) {
      const std::optional<Lock> lock = patina::mvcc::lock_on(*table_.view(), key);
      expect(!lock || lock->start != client.start, client, "leaves no lock that can't be resolved");
    }
    expect(records == 0 || records == client.keys.size(), client,
           "is committed on all of its keys or on none");
    expect(moments.size() <= 1, client, "has one commit timestamp");
    expect(!client.has_heard_commit || records > 0, client, "is committed, as its client was told");
    expect(!client.has_heard_end || records == 0, client, "is rolled back, as its client was told");
  }
}

int Disorder::committed() const {
  return static_cast<int>(std::count_if(clients_.begin(), clients_.end(),
                                        [](const Client& c) { return c.has_heard_commit; }));
}

void Disorder::begin() {
  Client client{fresh(1), {}, {}, {}, false, false};
  for (const std::string& key : shape_.keys)
    if (random_.chance(3, 4)) client.keys.push_back(key);
  if (client.keys.empty()) client.keys.push_back(shape_.keys[0]);
  std::swap(client.keys[0], client.keys[random_.below(client.keys.size())]);
  clients_.push_back(std::move(client));
}

patina::mvcc::Timestamp Disorder::fresh(std::uint64_t milliseconds) {
  const std::uint64_t time = milliseconds_of(now_) + milliseconds;
  now_ = std::max(now_ + 2, patina::mvcc::make_timestamp(time));
  return now_;
}

patina::mvcc::Answer Disorder::deliver(const patina::mvcc::Request& request) {
  delivered_.push_back(request);
  return table_.apply(execute(*table_.view(), request, patina::mvcc::Timestamp{}));
}

void Disorder::go_on(Client& client) {
  if (client.has_heard_end) return;
  if (client.has_heard_commit) {
    ask(patina::mvcc::Commit{client.start, *client.commit, client.keys});
  } else if (client.locked.size() == client.keys.size()) {
    commit(client);
  } else {
    prewrite(client, client.keys[random_.below(client.keys.size())]);
  }
}

void Disorder::prewrite(Client& client, const std::string& key) {
  const patina::mvcc::Mutation mutation{LockKind::put, key, to_string(client.start)};
  const auto answer =
      ask(patina::mvcc::Prewrite{client.start, client.keys[0], {mutation}, shape_.ttl_ms, false});
  if (!answer || !answer->blockers.empty()) return;
  expect(!answer->committed, client, "is committed only after its client has asked for it");
  if (!answer->conflict) client.locked.insert(key);
  if (answer->conflict) give_up(client);
}

void Disorder::commit(Client& client) {
  if (!client.commit) client.commit = fresh(0);
  const auto answer = ask(patina::mvcc::Commit{client.start, *client.commit, {client.keys[0]}});
  if (!answer) return;
  using Outcome = patina::mvcc::Commit::Outcome;
  client.has_heard_commit = answer->outcome == Outcome::committed;
  client.has_heard_end = answer->outcome == Outcome::rolled_back;
  if (answer->outcome == Outcome::too_early) client.commit = fresh(0);
}

void Disorder::give_up(Client& client) {
  const auto answer = ask(patina::mvcc::Rollback{client.start, {client.keys[0]}});
  if (!answer) return;
  expect(!answer->committed, client, "is not committed, because it met a conflict");
  client.has_heard_end = true;
}

void Disorder::meet(std::size_t index, bool is_overdue) {
  const std::string& key = shape_.keys[index];
  const auto answer =
      std::get<patina::mvcc::Get::Answer>(deliver(patina::mvcc::Get{key, fresh(0), {}}));
  if (!answer.blocker) return;
  const Lock& lock = answer.blocker->lock;
  const auto reader = random_.chance(1, 2) ? now_ : patina::mvcc::Timestamp{};
  const auto status =
      ask(patina::mvcc::CheckStatus{lock.primary, lock.start, reader, now_, is_overdue});
  using State = patina::mvcc::CheckStatus::State;
  if (!status || status->state == State::live || status->state == State::unknown) return;
  const bool is_committed = status->state == State::committed;
  ask(patina::mvcc::Resolve{
      lock.start, is_committed ? std::optional(status->commit) : std::nullopt, {key}});
}

void Disorder::settle_all() {
  // Each attempt removes a lock with a probability of about 1/2, so correct code fails all 60
  // attempts only once in 10^18 runs.
  for (int tries = 0; tries < 60 && locks() > 0; ++tries) {
    now_ = fresh(100 * shape_.ttl_ms);
    for (std::size_t i = 0; i < shape_.keys.size(); ++i) meet(i, true);
  }
}

void Disorder::expect(bool is_true, const Client& client, const std::string& sentence) const {
  if (!is_true && broken_rules() == 0) tell(client);
  check(is_true, "transaction " + moment_of(client.start) + " " + sentence);
}

// Reports what happened to the client's transaction, by replaying all delivered requests on an
// empty table. The rules under test are pure functions, so the replay has the same effects.
void Disorder::tell(const Client& client) const {
  step("transaction " + moment_of(client.start) + " writes" + list_of(client.keys) +
       "; the first is its primary key. These requests about it arrive (repeats that change "
       "nothing are left out)");
  Table table;
  const auto states = [&] {
    std::string text;
    for (const std::string& key : client.keys)
      text +=
          (text.empty() ? "" : ", ") + key + ": " + state_on_key(*table.view(), key, client.start);
    return text;
  };
  std::set<std::string> told;
  std::string before = states();
  for (const patina::mvcc::Request& request : delivered_) {
    const auto answer = table.apply(execute(*table.view(), request, patina::mvcc::Timestamp{}));
    const std::string after = states();
    const bool is_new = transaction_of(request) == client.start &&
                        told.insert(words_of(request) + words_of(answer)).second;
    const std::string text = details_of(request) + ": " + details_of(answer);
    if (after != before)
      step(text + ". Now " + after);
    else if (is_new)
      step(text);
    before = after;
  }
  step("in the end, " + before);
}

int Disorder::locks() const {
  const auto view = table_.view();
  const auto cursor = view->cursor(Family::lock);
  int count = 0;
  for (cursor->seek(""); cursor->is_valid(); cursor->next()) ++count;
  return count;
}

}  // namespace testkit::mvcc
