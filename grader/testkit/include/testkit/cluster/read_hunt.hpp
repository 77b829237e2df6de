// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A hunt for stale reads in a cluster (members.hpp): all nodes have clients that read a number, and
// some add 1 to it. Meanwhile a leader loses the others.
//
//   Counted counted(run.world(), members(3, tune))   a cluster that counts messages and questions
//   ReadHunt hunt(run, counted.nodes);
//   hunt.begin();                                    clients begin to work on all nodes
//   hunt.cut_off(hunt.leader(), 2s);                 from the other nodes, not from its clients
//   hunt.stale()                                     what a reader saw; "": nothing wrong
//
// A read is stale if the number is lower than one that was acknowledged before the read began.
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/service.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/members.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace testkit::cluster {

// What goes over the network between nodes, and what each node is asked.
struct Traffic final : sim::Observer {
  void before(const sim::Event& event) override;
  std::uint64_t messages = 0;
  std::map<NodeId, std::map<std::string, int, std::less<>>> questions;  // by their kind
};

struct Counted {
  Counted(sim::World& world, testkit::cluster::Nodes<Member>::Start start);

  const std::shared_ptr<Traffic> traffic;  // the world holds it, too
  testkit::cluster::Nodes<Member> nodes;
};

struct Number {
  std::int64_t acknowledged = 0;
  std::uint64_t reads = 0;
  std::string stale;
  bool is_over = false;
  bool rests = false;      // nobody writes
  bool is_unread = false;  // nobody reads
  NodeId cut_off;          // nobody writes there: a lock that stays would hide what a reader sees
};

Task<void> add_one(Member& member, Number& number);

// The newest value, as a client's GET asks for it.
Task<void> read_once(Member& member, Number& number);

Task<void> writer(Member& member, Number& number);
Task<void> reader(Member& member, Number& number);

class ReadHunt {
 public:
  ReadHunt(sim::Run& run, testkit::cluster::Nodes<Member>& nodes);

  Number number;

  const std::string& stale() const { return number.stale; }
  sim::World& world() { return run_.world(); }

  void begin();

  // Of the first region, once all nodes agree.
  NodeId leader();

  // Nobody reads until all leases have ended. The next read begins one.
  void begin_lease();
  void cut_off(NodeId node, sim::Duration time);

 private:
  NodeId leader_at(NodeId id) const;

  sim::Run& run_;
  testkit::cluster::Nodes<Member>& nodes_;
};

}  // namespace testkit::cluster
