// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Transactions on a simulated cluster (members.hpp), while the test does something to its nodes.
//
//   Notes notes(run);
//   Workload workload(nodes, notes);                    lists that grow, two clients in each node
//   Workload workload(nodes, notes, transfer_client);   a bank with eight accounts
//   workload.keep_going(10s);
//   judge(notes);                                       were the transactions with lists isolated?
//
// A bank is opened first, by open_bank(member, is_open). Its clients look at the sum themselves.
// Thread rule: one thread.
#pragma once

#include <testkit/check.hpp>
#include <testkit/cluster/members.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace testkit::cluster {

// What all clients do and hear. It outlives the nodes: a client that dies with its node has not
// heard how its transaction ended.
struct Notes {
  explicit Notes(sim::Run& of);
  // The number of the event: the report shows those of the transactions that break a rule.
  std::uint64_t now() const;

  sim::Run& run;
  isolation::IsolationHistory history;
  std::int64_t last_value = 0;
  std::uint64_t committed = 0;
  std::string broken;    // a rule that a client has seen broken: no exception leaves its task
  bool is_over = false;  // clients begin nothing more
};

std::vector<std::int64_t> list_of(const std::optional<std::string>& text);

std::string key_of(std::uint64_t number);

void end(isolation::Transaction told, const TransactionOutcome& outcome, Notes& notes);

// Reads two lists of eight, in as many regions as there are, and appends to one or to both.
Task<void> append_once(Member& member, Notes& notes, std::uint32_t client,
                       patina::base::Random& random);

Task<void> append_client(Member& member, Notes& notes, std::uint32_t client);

Task<void> split_at(Member& member, std::string key, bool& is_done);

// Clients die with their nodes. A node that is back gets new ones.
class Workload {
 public:
  using Client = Task<void> (*)(Member&, Notes&, std::uint32_t);
  Workload(testkit::cluster::Nodes<Member>& nodes, Notes& notes, Client client = append_client);
  void keep_going(sim::Duration time);

 private:
  testkit::cluster::Nodes<Member>& nodes_;
  Notes& notes_;
  Client client_;
  std::uint32_t clients_ = 0;
};

inline constexpr std::int64_t money = 800;  // in eight accounts

Task<void> open_bank(Member& member, bool& is_open);

// Moves money between two accounts, and adds up all of them in the same transaction.
Task<void> transfer_once(Member& member, Notes& notes, patina::base::Random& random);

Task<void> transfer_client(Member& member, Notes& notes, std::uint32_t client);

void judge(Notes& notes);

}  // namespace testkit::cluster
