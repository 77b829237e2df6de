// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A schedule: transactions that take their steps in a given order, each from a client of its own.
//
//   play_everywhere(direct_store(), {
//       {1, "put x 11"},
//       {2, "get x", "10"},
//       {1, "commit", "committed"},
//   });
//
// Interface:
//   Step{transaction, "what it does", "what it is told"}      nothing expected: any answer will do
//   Schedule schedule(run, open_store, broken)   the store holds x = 10 and y = 20
//   schedule.play(steps), schedule.judge()       the history must be one of snapshot isolation
//   play_everywhere(open_store, steps)           plays it as it stands; with a crash of the store
//                                                before each step, which changes no answer; and
//                                                with a crash of each client before each step,
//                                                after which the others go on
// Steps: begin (the first one of a transaction begins it), get KEY, put KEY NUMBER, scan, turn A B
// (every value A becomes B), commit, rollback.
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/mvcc/client_world.hpp>
#include <testkit/mvcc/ledger.hpp>
#include <testkit/mvcc/subject.hpp>

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace testkit::mvcc {

struct Step {
  int transaction;
  std::string does;
  std::string told = {};
};

// A process that crashes before a step: that of a transaction, or the store.
struct Interruption {
  static constexpr int nobody = -1, store = 0;
  int who = nobody;
  std::size_t before = 0;
};

class Schedule {
 public:
  Schedule(sim::Run& run, OpenStore open, Interruption interruption = {});

  // The answers that it expects hold where no client crashes.
  void play(const std::vector<Step>& steps);
  void judge();
  const isolation::IsolationHistory& history() const { return ledger_.history; }

 private:
  // A transaction, and the client that makes it.
  struct Session {
    sim::ActorId client = 0;
    std::optional<subject::Transaction> transaction;
    std::optional<isolation::Transaction> noted;
    bool is_dead = false;
  };

  void interrupt();

  std::string take(const Step& step);

  patina::Task<> take_in(Client& client, Session& session, std::string does, std::string& told);

  patina::Task<> get(Session& session, std::string key, std::string& told);
  void note_key(const std::string& does);
  void put(Session& session, const std::string& key, const std::string& value);
  // A scan that does not find a key has read it, too: also one that is put later.
  patina::Task<> scan(Session& session, std::string& told);
  patina::Task<> turn(Session& session, std::string from, std::string to);
  void note_read(Session& session, const std::string& key, const std::optional<std::string>& value);
  patina::Task<> commit(Session& session, std::string& told);

  Ledger ledger_;
  std::set<std::string> keys_ = {"x", "y"};  // that anybody writes
  std::map<int, Session> sessions_;
  ClientWorld world_;
  const Interruption interruption_;
};

void play_everywhere(const OpenStore& open, const std::vector<Step>& steps);

}  // namespace testkit::mvcc
