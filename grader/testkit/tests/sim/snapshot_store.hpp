// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A small model of a store with snapshot isolation, and clients that use it at the same time, all
// drawn from a seed. It can be told to do one thing wrong.
//
// Interface:
//   Shape                how many clients, transactions and keys, and what the store does
//   run(seed, shape)     the history that the clients write down
#pragma once

#include <patina/base/random.hpp>
#include <testkit/check/isolation.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace snapshot_store {

using testkit::isolation::IsolationHistory;
using testkit::isolation::Transaction;
using testkit::isolation::Value;

enum class Fault {
  none,
  reads_newest,     // each read has a snapshot of its own
  checks_nothing,   // of two that change the same version, both commit
  reads_unwritten,  // shows what others have not committed yet
  forks,            // a replica shows its own commits at once, and the other's later
  forgets           // a commit is acknowledged and not done
};

struct Shape {
  std::uint32_t clients = 4;
  std::uint32_t transactions = 12;
  std::uint32_t keys = 3;
  std::uint32_t operations = 4;  // of a transaction, at most
  bool has_lists = true;         // otherwise registers
  bool has_timestamps = false;
  bool is_serial = false;        // for one client: its transactions end before the next begin
  bool is_serializable = false;  // a commit needs that nothing has changed that it read
  Fault fault = Fault::none;
  bool has_calls = false;  // clients tell began() and committing()
  bool is_lazy = false;    // a transaction takes its snapshot at its first operation
};

using Values = std::vector<Value>;
using Changes = std::map<std::uint32_t, Values>;  // by key: what is there afterwards

class Store {
 public:
  Store(std::uint64_t seed, const Shape& shape)
      : random_(seed), shape_(shape), clients_(shape.clients) {}

  IsolationHistory run() {
    std::uint32_t begun = 0;
    while (begun < shape_.transactions || busy_ > 0) {
      if (!late_.empty() && random_.chance(1, 8)) finish_late();
      Client& client = clients_[random_.below(clients_.size())];
      if (client.transaction)
        go_on(client);
      else if (begun < shape_.transactions && ++begun)
        begin(client);
    }
    return std::move(history_);
  }

 private:
  struct Commit {
    std::uint64_t time;
    std::uint64_t elsewhere_at;  // when the other replica shows it
    std::uint32_t replica;
    Changes changes;
  };
  struct Client {
    std::optional<Transaction> transaction;
    std::uint64_t start = 0;
    std::uint32_t replica = 0;
    std::uint32_t operations_left = 0;
    Changes writes;
    std::vector<std::uint32_t> reads;  // keys
  };

  void begin(Client& client) {
    const auto number = static_cast<std::uint32_t>(&client - clients_.data());
    client = {history_.begin(number + 1, ++now_), ++now_, number % 2, 0, {}, {}};
    client.operations_left = 1 + static_cast<std::uint32_t>(random_.below(shape_.operations));
    if (shape_.has_timestamps) client.transaction->start_timestamp(client.start);
    if (shape_.has_calls) client.transaction->began(++now_);
    ++busy_;
  }

  void go_on(Client& client) {
    if (client.operations_left == 0) return end(client);
    --client.operations_left;
    if (shape_.is_lazy && client.reads.empty() && client.writes.empty()) client.start = ++now_;
    const auto key = static_cast<std::uint32_t>(random_.below(shape_.keys));
    const std::string name = key < 3 ? std::string(1, "xyz"[key]) : "k" + std::to_string(key);
    Values values = read(client, key);
    if (random_.chance(1, 2)) {
      client.reads.push_back(key);
      if (shape_.has_lists)
        client.transaction->read(name, values);
      else
        client.transaction->get(name, values.empty() ? std::nullopt : std::optional(values[0]));
      return;
    }
    const Value value = ++last_value_;
    if (!shape_.has_lists) values.clear();
    values.push_back(value);
    client.writes[key] = values;
    shape_.has_lists ? client.transaction->append(name, value)
                     : client.transaction->put(name, value);
  }

  Values read(const Client& client, std::uint32_t key) const {
    const auto own = client.writes.find(key);
    if (own != client.writes.end()) return own->second;
    if (shape_.fault == Fault::reads_unwritten)
      for (const Client& other : clients_)
        if (other.transaction && other.writes.contains(key)) return other.writes.find(key)->second;
    const bool is_newest = shape_.fault == Fault::reads_newest;
    for (auto commit = log_.rbegin(); commit != log_.rend(); ++commit)
      if (is_shown(*commit, client, is_newest ? now_ : client.start) &&
          commit->changes.contains(key))
        return commit->changes.find(key)->second;
    return {};
  }

  bool is_shown(const Commit& commit, const Client& client, std::uint64_t time) const {
    if (shape_.fault == Fault::forks && commit.replica != client.replica)
      return commit.elsewhere_at < time;
    return commit.time < time;
  }

  void end(Client& client) {
    Transaction transaction = *client.transaction;
    if (shape_.has_calls) transaction.committing(++now_);
    const std::uint64_t fate = random_.below(20);
    if (fate == 0) {
      transaction.abort(++now_);
    } else if (fate == 1) {  // the answer is lost, and perhaps the request, or it comes much later
      if (random_.chance(1, 2)) shape_.is_serial ? void(commit(client)) : late_.push_back(client);
      transaction.lose(++now_);
    } else if (commit(client)) {
      if (shape_.has_timestamps) transaction.commit_timestamp(now_);
      transaction.commit(++now_);
    } else {
      transaction.abort(++now_);
    }
    client.transaction.reset();
    client.writes.clear();
    --busy_;
  }

  void finish_late() {
    commit(late_.back());
    late_.pop_back();
  }

  bool commit(const Client& client) {
    const auto has_changed = [&](std::uint32_t key) {
      return std::any_of(log_.begin(), log_.end(), [&](const Commit& commit) {
        return !is_shown(commit, client, client.start) && commit.changes.contains(key);
      });
    };
    for (const auto& [key, values] : client.writes)
      if (shape_.fault != Fault::checks_nothing && has_changed(key)) return false;
    if (shape_.is_serializable && !client.writes.empty())
      for (const std::uint32_t key : client.reads)
        if (has_changed(key)) return false;
    ++now_;
    if (shape_.fault == Fault::forgets && random_.chance(1, 4)) return true;
    log_.push_back({now_, now_ + random_.below(40), client.replica, client.writes});
    return true;
  }

  patina::base::Random random_;
  const Shape shape_;
  IsolationHistory history_;
  std::vector<Client> clients_;
  std::vector<Client> late_;
  std::vector<Commit> log_;
  std::uint64_t now_ = 0;
  Value last_value_ = 0;
  std::uint32_t busy_ = 0;
};

inline IsolationHistory run(std::uint64_t seed, const Shape& shape) {
  return Store(seed, shape).run();
}

}  // namespace snapshot_store
