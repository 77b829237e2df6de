// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/disorder.hpp>

#include <patina/mvcc/read.hpp>

namespace testkit::mvcc {

Disorder::Disorder(patina::base::Random& random, Shape shape)
    : random_(random), shape_(std::move(shape)) {
  for (std::size_t i = 0; i < shape_.transactions; ++i) begin();
}

void Disorder::run(int steps) {
  for (int i = 0; i < steps; ++i) {
    now_ = fresh(random_.below(shape_.step_ms_max));
    if (random_.chance(1, 4))
      meet(random_.below(shape_.keys.size()), random_.chance(1, 3));
    else if (random_.chance(1, 3) && !sent_.empty())
      deliver(sent_[random_.below(sent_.size())]);  // once more, or for the first time
    else
      go_on(clients_[random_.below(clients_.size())]);
  }
  settle_all();
  for (const patina::mvcc::Request& request : sent_) deliver(request);  // all of it, too late
  settle_all();
}

void Disorder::judge() const {
  check(locks() == 0, "every lock can be resolved");
  for (const Client& client : clients_) {
    std::set<patina::mvcc::Timestamp> moments;
    std::size_t records = 0;
    for (const std::string& key : client.keys)
      for (const auto& [at, record] : versions_since(*table_.view(), key, client.start)) {
        if (record.start != client.start || record.kind == RecordKind::rollback) continue;
        moments.insert(at);
        ++records;
      }
    const std::string name = "transaction " + to_string(client.start);
    check(records == 0 || records == client.keys.size(),
          name + " is committed on all of its keys or on none");
    check(moments.size() <= 1, name + " has one commit timestamp");
    check(!client.has_heard_commit || records > 0, name + " is committed, as its client was told");
    check(!client.has_heard_end || records == 0, name + " is rolled back, as its client was told");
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
  check(!answer->committed, "a transaction is committed only after its client has asked for it");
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
  check(!answer->committed, "a transaction that met a conflict is not committed");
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
  for (int tries = 0; tries < 1000 && locks() > 0; ++tries) {
    now_ = fresh(100 * shape_.ttl_ms);
    for (std::size_t i = 0; i < shape_.keys.size(); ++i) meet(i, true);
  }
}

int Disorder::locks() const {
  const auto view = table_.view();
  const auto cursor = view->cursor(Family::lock);
  int count = 0;
  for (cursor->seek(""); cursor->is_valid(); cursor->next()) ++count;
  return count;
}

}  // namespace testkit::mvcc
