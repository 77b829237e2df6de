// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Rivals: clients that read and append to the same lists in virtual time. Their requests get lost,
// late, doubled or cut in pieces, and some clients die. A checker judges what they were told.
//
//   Rivals rivals(seed, isolation::Level::strict_snapshot, between);
//   rivals.run();
//
// Interface:
//   Rivals rivals(seed, level, between)   `between` makes the service that a client uses, over its
//                                         own wire to the store
//   rivals.run()         lets them work. Then one client alone reads and writes every list, and no
//                        lock may be left. Fails the test if the level forbids what was seen;
//                        its steps are then the requests of the transactions that disagree
//   rivals.committed()   how many transactions, as far as clients know
//
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <patina/future.hpp>
#include <testkit/check/isolation.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <sstream>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace testkit {

class Rivals {
 public:
  using Service = patina::mvcc::Service;
  using Between = std::function<std::unique_ptr<Service>(Service&, patina::Executor&)>;

  Rivals(std::uint64_t seed, isolation::Level level, Between between)
      : random_(seed), level_(level), between_(std::move(between)) {}

  void run();
  int committed() const { return committed_; }

 private:
  static constexpr std::uint32_t clients = 4;
  static constexpr std::uint64_t lists = 4;
  static constexpr int transactions = 12;  // of each client

  // A wire and the service over it. It stays when its client has died or gone on: tasks in the
  // background may still use it.
  struct Line {
    Line(MvccWorld& world, const Between& between)
        : wire(world.store), service(between(wire, world.executor)) {}
    Wire wire;
    std::unique_ptr<Service> service;
    patina::mvcc::Timestamp start;  // of its transaction
    bool is_dead = false;
    bool is_reliable = false;
  };

  // A request that has reached the store. Transaction n of the history uses the nth line.
  struct Arrival {
    std::uint32_t transaction;
    patina::mvcc::Request request;
    patina::mvcc::Answer answer;
  };

  // Takes a step for each request that these transactions have sent, or that is about them.
  void tell(const std::vector<std::uint32_t>& numbers) const;
  Line& new_line();

  Wire::Fate fate_of(const patina::mvcc::Request& request, Line& line);

  patina::Task<> live(std::uint32_t client);

  // Reads some lists, and appends to one of them or to several.
  patina::Task<> append(Line& line, std::uint32_t client, std::uint64_t count);

  static std::vector<isolation::Value> numbers_of(const std::string& text);

  patina::base::Random random_;
  const isolation::Level level_;
  const Between between_;
  std::vector<std::unique_ptr<Line>> lines_;
  isolation::IsolationHistory history_;
  std::vector<Arrival> arrivals_;
  std::uint64_t ticks_ = 0;
  isolation::Value last_value_ = 0;
  int committed_ = 0;
  MvccWorld world_;  // goes first, with all tasks
};

}  // namespace testkit
