// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Disorder: clients that lock the same keys, and a network that loses, repeats and delays what they
// ask for. Other clients meet their locks, and settle them. In the end each transaction is
// committed on all of its keys at one moment, or on none.
//
// Interface:
//   Disorder disorder(random, shape)
//   disorder.run(steps)      that many random events, and then everything that is left is settled
//   disorder.judge()         the test fails where a transaction is not atomic, or its client was
//                            told something else. Its steps are then the requests about this
//                            transaction, each with its answer and its effect
//   disorder.committed()     how many transactions were committed
//
// A client sends a prewrite for each of its keys, commits its primary key when all are locked, and
// the other keys when that has happened. It is a plain one: task 4e writes a better one.
// Is compiled only into programs with the code under judgement. Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <patina/mvcc/execute.hpp>
#include <testkit/mvcc/table.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace testkit::mvcc {

class Disorder {
 public:
  struct Shape {
    std::size_t transactions = 3;
    std::vector<std::string> keys = {"a", "b", "c"};
    std::uint64_t ttl_ms = 1000;
    std::uint64_t step_ms_max = 300;  // between two events
  };

  Disorder(patina::base::Random& random, Shape shape);

  void run(int steps);

  void judge() const;

  int committed() const;

 private:
  struct Client {
    patina::mvcc::Timestamp start;
    std::vector<std::string> keys;  // the first one is the primary
    std::set<std::string> locked;   // as it has heard
    std::optional<patina::mvcc::Timestamp> commit;
    bool has_heard_commit = false;
    bool has_heard_end = false;  // it was rolled back
  };

  void begin();

  patina::mvcc::Timestamp fresh(std::uint64_t milliseconds);

  patina::mvcc::Answer deliver(const patina::mvcc::Request& request);

  // Sends a request. None: it was lost, or its answer was; it may still arrive.
  template <class Asked>
  std::optional<typename Asked::Answer> ask(Asked request) {
    sent_.push_back(request);
    if (random_.chance(1, 5)) return std::nullopt;
    const patina::mvcc::Answer answer = deliver(request);
    if (random_.chance(1, 5)) return std::nullopt;
    return std::get<typename Asked::Answer>(answer);
  }

  // The next thing that a client does.
  void go_on(Client& client);

  void prewrite(Client& client, const std::string& key);

  void commit(Client& client);

  void give_up(Client& client);

  // Somebody reads a key, meets a lock, and does to it what its primary key says.
  void meet(std::size_t index, bool is_overdue);

  // Long after: all locks are older than their time to live.
  void settle_all();

  int locks() const;
  // The first check that fails tells the events of the client's transaction.
  void expect(bool is_true, const Client& client, const std::string& sentence) const;
  void tell(const Client& client) const;

  patina::base::Random& random_;
  Shape shape_;
  Table table_;
  patina::mvcc::Timestamp now_ = patina::mvcc::make_timestamp(1000);
  std::vector<Client> clients_;
  std::vector<patina::mvcc::Request> sent_;
  std::vector<patina::mvcc::Request> delivered_;  // in the order of their arrival
};

}  // namespace testkit::mvcc
