// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// WiredNode runs one Calls object (the RPC layer of task 5a) in virtual time. The test decides how
// long each request handler takes.
//
// Interface:
//   node.set_handlers()            sets two handlers: one echoes each one-way message at once, and
//                                  the other echoes each request at the time `next.finish`
//   node.set_message_handler(), node.set_question_handler()   set only one of those handlers
//   node.arrive(kind, key, text)   a frame arrives, and no task runs yet
//   node.pass(1s)                  time passes, and all tasks go on
//   node.sent, node.rejected       the frames that it has sent, and the node that it has cut off
// Thread rule: one thread.
#pragma once

#include <patina/cluster/calls.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_frames.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace testkit::cluster {

using namespace std::chrono_literals;

struct WiredNode : patina::cluster::Transport {
  using Frame = patina::cluster::Frame;
  using FrameKind = patina::cluster::FrameKind;
  using NodeId = patina::cluster::NodeId;
  using Time = patina::Time;
  using Key = std::pair<NodeId, std::uint64_t>;  // the other node, and the id of a call
  using Event = std::tuple<FrameKind, Key, std::string>;
  struct Work {
    Time deadline, finish;
    std::string text;
    // Each running handler holds a copy of this pointer, so use_count() shows whether one runs.
    std::shared_ptr<int> handlers = std::make_shared<int>();
  };

  // The part of a handler that calls close(): the function itself, or the Task that it returns.
  enum class Closer { nobody, function, task };

  Work next;  // how the handler treats the next request that arrives
  std::multiset<Event> sent;
  Frame last;  // the last frame that the node has sent
  NodeId rejected;
  Receiver* receiver = nullptr;
  patina::VirtualTime time;
  std::optional<patina::cluster::Calls> calls;
  patina::Executor executor{time};
  Closer closer = Closer::nobody;

  explicit WiredNode(Time start) {
    time.wait(start);
    calls.emplace(*this, executor, time);
  }

  ~WiredNode() override {
    const NotesPaused paused;
    pass(25h);
  }
  void deliver_to(Receiver& target) override { receiver = &target; }
  void reject(NodeId from, const std::string&) override { rejected = from; }
  void send(NodeId to, std::string bytes) override {
    last = patina::cluster::decode(bytes).value_or(Frame{});
    note_parts("to node ", to, " goes ", last);
    check(last.kind == FrameKind::question || last.left == 0us, "only a question has a time");
    sent.insert({last.kind, {to, last.id}, last.payload});
  }

  static patina::Task<std::string> echo(Work work, std::string question) {
    co_await patina::sleep_until(work.finish);
    co_return question;
  }

  patina::Task<std::string> close_and_echo(std::string question) {
    calls->close();
    co_return question;
  }

  void set_handlers() {
    set_message_handler();
    set_question_handler();
  }

  void set_message_handler() {
    calls->on_message([this](NodeId from, std::string text) {
      if (closer != Closer::nobody) calls->close();
      calls->tell(from, text);
    });
  }

  void set_question_handler() {
    calls->on_question([this](NodeId, std::string question, Time deadline) {
      check(deadline == next.deadline, "calls.time-left", "the handler gets the asker's deadline");
      if (closer == Closer::task) return close_and_echo(std::move(question));
      if (closer == Closer::function) calls->close();
      return echo(next, std::move(question));
    });
  }

  void arrive(FrameKind kind, Key key, const std::string& text = "") {
    const auto left = kind == FrameKind::question ? (next.deadline - time.now()) / 1us : 0;
    const Frame frame{kind, key.second, left * 1us, text};
    note_parts("from node ", key.first, " comes ", frame);
    receiver->receive(key.first, encode(frame));
  }

  void pass(Time::duration duration) {
    if (duration > 0s) note_parts(duration / 1us, " us pass");
    if (duration > 0s) executor.block_on(patina::sleep_for(duration));
    executor.run_until_stalled();
  }
};

}  // namespace testkit::cluster
