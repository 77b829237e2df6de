// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Endpoint runs one Calls object (the RPC layer of task 5a) in virtual time, on a transport that
// the test controls frame by frame. A "question" is an RPC request.
//
// Interface:
//   end.ask(2, "get", 1s)           calls node 2 in a new task, and returns the call's number
//   end.outcome(call)               the answer, "timed out", "refused" or "waiting"
//   end.drop(call)                  drops the task that waits for this call
//   end.arrive(2, frame)            a frame comes from node 2; then all tasks go on
//   end.pass(100ms)                 time passes
//   end.sent()                      the frames sent since the last sent(): "answer 7 'done' to 2"
//   end.frames                      the same frames, as values
//   end.at_work()                   the questions whose handlers are running: "2:get 3:put"
//   end.heard                       the messages that have arrived: "2:hello;"
//
// Invariants: the handler takes one second, and then answers with the text of the request.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/calls.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_frames.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

class Endpoint final : private patina::cluster::Transport {
 public:
  using Frame = patina::cluster::Frame;
  using NodeId = patina::cluster::NodeId;

  Endpoint() {
    calls_.emplace(static_cast<Transport&>(*this), *executor_, time_);
    calls_->on_question([this](NodeId from, std::string question, patina::Time deadline) {
      left = std::chrono::duration_cast<std::chrono::microseconds>(deadline - now());
      return work(from, std::move(question));
    });
    calls_->on_message([this](NodeId from, const std::string& message) {
      heard += to_string(from) + ":" + message + ";";
    });
  }
  Endpoint(const Endpoint&) = delete;
  Endpoint& operator=(const Endpoint&) = delete;
  ~Endpoint() override {
    const NotesPaused paused;
    asked_.clear();
    pass(std::chrono::seconds(2));  // lets all running handlers finish
    executor_.reset();
  }

  patina::cluster::Calls& calls() { return *calls_; }
  patina::Time now() { return time_.now(); }

  std::size_t await(patina::Task<patina::cluster::Answer> call) {
    Call& asked = asked_.emplace_back();
    asked.task = executor_->spawn(note_outcome(std::move(call), asked.outcome));
    settle();
    return asked_.size() - 1;
  }
  std::size_t ask(std::uint64_t to, std::string question, std::chrono::microseconds wait) {
    note_parts("call ", asked_.size(), " asks node ", to, ": ", question, ", and waits for ",
               wait.count(), " us");
    return await(calls_->call(NodeId{to}, std::move(question), now() + wait));
  }
  [[nodiscard]] std::string outcome(std::size_t call) const { return asked_.at(call).outcome; }
  void drop(std::size_t call) {
    note_parts("nobody waits for call ", call, " any more");
    asked_.at(call).task.reset();
    settle();
  }

  // Delivers the bytes but runs no task, so a test can make several frames arrive at once.
  void deliver(std::uint64_t from, std::string bytes) {
    note_parts("from node ", from, " come the bytes ", bytes);
    receiver_->receive(NodeId{from}, std::move(bytes));
  }
  void arrive(std::uint64_t from, const Frame& frame) {
    note_parts("from node ", from, " comes ", frame);
    receiver_->receive(NodeId{from}, encode(frame));
    settle();
  }
  void settle() { executor_->run_until_stalled(); }
  void pass(std::chrono::microseconds passed) {
    note_parts(passed.count(), " us pass");
    executor_->block_on(patina::sleep_for(passed));
    settle();
  }

  std::string sent() {
    frames.clear();
    std::string text;
    for (const std::string& each : std::exchange(sent_, {}))
      text += (text.empty() ? "" : ", ") + each;
    return text.empty() ? "nothing" : text;
  }
  [[nodiscard]] std::string at_work() const {
    std::string text;
    for (const std::string& each : at_work_) text += (text.empty() ? "" : " ") + each;
    return text.empty() ? "nothing" : text;
  }

  std::vector<Frame> frames;
  std::string heard;
  // The time that was left until the deadline when the last handler was called.
  std::chrono::microseconds left{0};
  int rejections = 0;

 private:
  struct Call {
    std::string outcome = "waiting";
    std::optional<patina::JoinHandle<void>> task;
  };

  struct Working {
    Working(std::multiset<std::string>& in, const std::string& name)
        : all(in), place(in.insert(name)) {}
    Working(const Working&) = delete;
    Working& operator=(const Working&) = delete;
    ~Working() { all.erase(place); }
    std::multiset<std::string>& all;
    std::multiset<std::string>::iterator place;
  };

  void send(NodeId to, std::string bytes) override {
    static constexpr const char* kinds[] = {"message", "question", "answer", "refusal", "cancel"};
    const Frame frame = patina::cluster::decode(bytes).value_or(Frame{{}, 0, {}, {}});
    const std::size_t kind = static_cast<std::size_t>(frame.kind) - 1;
    std::string text = kind < 5 ? kinds[kind] : "bytes that are no frame, id";
    text += " " + std::to_string(frame.id);
    if (frame.left.count() != 0) text += " with " + std::to_string(frame.left.count()) + " us left";
    if (!frame.payload.empty()) text += " '" + frame.payload + "'";
    sent_.insert(text + " to " + to_string(to));
    frames.push_back(frame);
    note_parts("to node ", to, " goes ", frame);
  }
  void deliver_to(Receiver& receiver) override { receiver_ = &receiver; }
  void reject(NodeId /*from*/, const std::string& /*why*/) override { ++rejections; }

  static patina::Task<> note_outcome(patina::Task<patina::cluster::Answer> call,
                                     std::string& outcome) {
    const patina::cluster::Answer answer = co_await call;
    if (answer)
      outcome = *answer;
    else
      outcome = answer.error() == patina::cluster::CallError::refused ? "refused" : "timed out";
    note_parts("a call ends with ", outcome);
  }

  patina::Task<std::string> work(NodeId from, std::string question) {
    const Working working(at_work_, to_string(from) + ":" + question);
    co_await patina::sleep_for(std::chrono::seconds(1));
    co_return question;
  }

  Receiver* receiver_ = nullptr;
  std::multiset<std::string> sent_;  // sorted: frames may leave in any order
  std::multiset<std::string> at_work_;
  patina::VirtualTime time_;
  std::optional<patina::Executor> executor_{std::in_place, time_};
  std::optional<patina::cluster::Calls> calls_;
  std::deque<Call> asked_;
};

}  // namespace testkit::cluster
