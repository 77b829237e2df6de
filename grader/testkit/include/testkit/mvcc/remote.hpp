// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A store that its clients reach over the simulated network: what they send each other, and the
// client's end of it.
//
// Interface:
//   Question, Reply            the messages: a number, and what is asked or told
//   RemoteStore service(...)   a Service whose store is another actor. A question without an answer
//                              after `patience` is Unreachable, as Service says
//   service.lane()             the transaction that reads or writes through it, for pictures
//
// Messages may be lost, doubled and late; a number is used once in a world, so that an answer finds
// its question, or nobody. With `repeats` old questions come again, long after they were answered.
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/future.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/oneshot.hpp>
#include <patina/timer.hpp>
#include <testkit/mvcc/places.hpp>
#include <testkit/mvcc/spoken.hpp>
#include <testkit/sim/run.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace testkit::mvcc {

struct NewTimestamp {};
using Asked = std::variant<NewTimestamp, patina::mvcc::Request>;
using Told = std::variant<patina::mvcc::Timestamp, patina::mvcc::Answer>;

class Question final : public sim::Payload {
 public:
  Question(std::uint64_t number_, Asked asked_) : number(number_), asked(std::move(asked_)) {}
  std::string describe() const override;
  std::uint32_t bytes() const override { return 100; }

  const std::uint64_t number;
  const Asked asked;
};

class Reply final : public sim::Payload {
 public:
  Reply(std::uint64_t number_, Told told_) : number(number_), told(std::move(told_)) {}
  std::string describe() const override;
  std::uint32_t bytes() const override { return 100; }

  const std::uint64_t number;
  const Told told;
};

struct RemoteOptions {
  sim::ActorId store = 1;
  std::chrono::milliseconds patience{100};
  std::size_t places = 1;  // in so many the keys live, as far as requests show
  bool repeats = false;    // one question in eight is followed by one of the last that were asked
};

class RemoteStore final : public patina::mvcc::Service {
 public:
  template <class T>
  using Served = patina::Result<T, patina::mvcc::Unreachable>;

  // `numbers`: of all questions in this world.
  RemoteStore(sim::World& world, sim::Process& process, std::uint64_t& numbers,
              const RemoteOptions& options);

  patina::Task<Served<patina::mvcc::Timestamp>> timestamp() override;

  patina::Task<Served<patina::mvcc::Answer>> call(patina::mvcc::Request request) override;

  void deliver(const Reply& reply);
  sim::Lane lane() const;
  // Questions leave when the client's tasks have come to rest.
  void flush();

 private:
  // A transaction reads as of its start. Other requests may be about somebody else's.
  void note_transaction(const patina::mvcc::Get& asked) { transaction_ = asked.at; }
  void note_transaction(const patina::mvcc::Scan& asked) { transaction_ = asked.at; }
  void note_transaction(const patina::mvcc::Prewrite& asked) { transaction_ = asked.start; }
  template <class Asked>
  void note_transaction(const Asked&) {}

  // A shrunk run may leave it out.
  void repeat_beside(const sim::PayloadPtr& question);

  patina::Task<Served<Told>> ask(Asked asked);

  sim::World& world_;
  sim::Process& process_;
  std::uint64_t& numbers_;
  const RemoteOptions options_;
  std::map<std::uint64_t, patina::OneshotSender<Told>> waiting_;  // by the question's number
  std::vector<sim::PayloadPtr> outgoing_;
  std::array<sim::PayloadPtr, 16> asked_;  // some of the last questions
  patina::mvcc::Timestamp transaction_;    // by its start
};

}  // namespace testkit::mvcc
