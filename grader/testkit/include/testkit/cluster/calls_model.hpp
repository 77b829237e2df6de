// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: a model of the contract in calls.hpp. Each function gives the node one input and records the
// expected effects. compare() runs the node and checks them. Test 5a.32 chooses the inputs.
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/wired_node.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <list>

namespace testkit::cluster {

struct CallsModel : WiredNode {
  struct Call {
    Time deadline;
    patina::JoinHandle<patina::cluster::Answer> task;
    std::string outcome = "waiting";
  };

  struct UnpolledCall {
    NodeId to;
    std::string text;
    Time deadline;
    patina::Task<patina::cluster::Answer> task;
  };

  std::map<Key, Call> asked;
  std::set<Key> used;  // the keys of all calls so far
  std::map<Key, Work> served;
  std::vector<Work> stopped;
  std::multiset<Event> must_send;
  std::multiset<Event> may_send;
  const std::uint64_t first_id;
  bool is_closed = false;
  bool takes_questions = false;
  bool takes_messages = false;
  bool has_met_garbage = false;
  std::list<UnpolledCall> unpolled;
  std::set<Key> heard;       // the keys of all requests that have arrived
  std::set<Key> just_heard;  // the keys of the requests that arrived since tasks last ran

  explicit CallsModel(Time start)
      : WiredNode(start), first_id(static_cast<std::uint64_t>(start.time_since_epoch().count())) {}

  static std::string show(Key key) {
    return numbered(" id ", key.second) + numbered(" of node ", key.first.value());
  }

  // A call does nothing until it is polled.
  void make_call(NodeId to, const std::string& text, Time::duration wait) {
    step(numbered("call node ", to.value()) + " for " + std::to_string(wait / 1ns) + " ns");
    const Time deadline = time.now() + wait;
    static_cast<void>(calls->call(to, "never polled", deadline));
    unpolled.push_back({to, text, deadline, calls->call(to, text, deadline)});
  }

  // "The question is sent once, when the Task of call() is first polled. If its deadline has come
  // by then, it is not sent." Returns the call's key, or nullopt if nothing is sent.
  std::optional<Key> poll_last_call() {
    step("poll the newest call that has not been polled");
    auto [to, text, deadline, lazy_task] = std::move(unpolled.back());
    unpolled.pop_back();
    const Time::duration wait = deadline - time.now();
    auto task = executor.spawn(std::move(lazy_task));
    pass(0s);
    if (wait <= 0s) {
      asked.emplace(Key{to, 0}, Call{deadline, std::move(task), "timed out"});
      return std::nullopt;
    }
    const Key key{to, last.id};
    const auto left = std::min<Time::duration>(wait, patina::cluster::time_left_max);
    check(std::chrono::abs(last.left - left) < 1us, "calls.time-left",
          "a question is sent, with the time that is left");
    check(last.id >= first_id, "ids begin at the time of the clock");
    check(used.insert(key).second, "each call has a new id");
    asked.emplace(key, Call{deadline, std::move(task)});
    must_send.insert({FrameKind::question, key, text});
    return key;
  }

  std::optional<Key> call(NodeId to, const std::string& text, Time::duration wait) {
    make_call(to, text, wait);
    return poll_last_call();
  }

  void tell(NodeId to, const std::string& text) {
    step(numbered("tell node ", to.value()));
    calls->tell(to, text);
    must_send.insert({FrameKind::message, Key{to, 0}, text});
  }

  void answer_arrives(Key key, const std::string& text) {
    step("an answer arrives:" + show(key));
    arrive(FrameKind::answer, key, text);
    end_call(key, "answer " + text);
  }

  void refusal_arrives(Key key) {
    step("a refusal arrives:" + show(key));
    arrive(FrameKind::refusal, key);
    end_call(key, "refused");
  }

  // A late or a repeated reply is ignored.
  void end_call(Key key, const std::string& outcome) {
    if (asked.contains(key) && asked.at(key).outcome == "waiting") asked.at(key).outcome = outcome;
  }

  // Dropping a call's Task cancels the work on the other node, unless that node has replied.
  void drop_call(Key key) {
    if (!asked.contains(key)) return;
    step("drop the call:" + show(key));
    auto& cancels = asked.at(key).outcome == "waiting" ? must_send : may_send;
    cancels.insert({FrameKind::cancel, key, ""});
    asked.erase(key);
  }

  void take_questions() {
    if (std::exchange(takes_questions, true)) return;
    step("set the handler for questions");
    set_question_handler();
  }

  void take_messages() {
    if (std::exchange(takes_messages, true)) return;
    step("set the handler for messages");
    set_message_handler();
  }

  // A request is refused if no handler is set, or after close(). If a duplicate arrives while the
  // handler still works on the original, the node may ignore the duplicate or serve it again.
  void question_arrives(Key key, const Work& work) {
    next = work;
    if (served.contains(key)) {
      next = served.at(key);
      may_send.insert({FrameKind::answer, key, next.text});
      may_send.insert({FrameKind::refusal, key, ""});
    }
    step("a question arrives:" + show(key) + numbered(", ", (next.deadline - time.now()) / 1us) +
         numbered(" us left, work for ", (next.finish - time.now()) / 1us));
    arrive(FrameKind::question, key, next.text);
    heard.insert(key);
    just_heard.insert(key);
    if (takes_questions && !is_closed)
      served.emplace(key, next);
    else if (next.deadline > time.now())
      must_send.insert({FrameKind::refusal, key, ""});
    else
      may_send.insert({FrameKind::refusal, key, ""});
  }

  // The handler is destroyed, and nothing is sent back.
  void cancel_arrives(Key key) {
    step("a cancel arrives:" + show(key));
    arrive(FrameKind::cancel, key);
    if (served.contains(key)) stopped.push_back(served.extract(key).mapped());
  }

  void close() {
    step("close");
    calls->close();
    expect_closed();
  }

  // A request arrives whose handler calls close(). The node may answer or refuse this request:
  // "If a handler itself calls close(), its answer may still be sent."
  // REQUIRES: the node has a request handler, and is not already serving a request with this key.
  void closing_question_arrives(Key key, Closer part) {
    step(std::string("a question arrives, whose handler calls close() ") +
         (part == Closer::task ? "in its Task:" : "before it returns its Task:") + show(key));
    closer = part;
    next = {time.now() + 1s, time.now(), "closed"};
    arrive(FrameKind::question, key, next.text);
    pass(0s);
    const std::size_t answers = sent.erase({FrameKind::answer, key, next.text});
    const std::size_t refusals = sent.erase({FrameKind::refusal, key, ""});
    check(answers + refusals > 0, "calls.refusal", "this question is answered or refused");
    expect_closed();
  }

  // close() refuses the questions that are being served, and affects nothing else.
  void expect_closed() {
    is_closed = true;
    for (const auto& [key, work] : std::exchange(served, {})) {
      must_send.insert({FrameKind::refusal, key, ""});
      stopped.push_back(work);
    }
  }

  void message_arrives(NodeId from, const std::string& text) {
    step(numbered("a message arrives, which a handler sends back to node ", from.value()));
    arrive(FrameKind::message, {from, 0}, text);
    if (takes_messages) must_send.insert({FrameKind::message, Key{from, 0}, text});
  }

  // A malformed frame arrives. The node may then cancel its handlers for that sender's requests:
  // "Bytes that are no frame may also end the work on all questions of their sender."
  void garbage_arrives(NodeId from, const std::string& bytes) {
    step(numbered("bytes that are no frame arrive from node ", from.value()));
    receiver->receive(from, bytes);
    has_met_garbage = true;
    check(std::exchange(rejected, {}) == from, "calls.bad-frame", "the bytes are rejected");
    pass(0s);
    std::erase_if(served, [&](const auto& each) {
      const bool has_ended = each.first.first == from && each.second.handlers.use_count() == 1;
      if (has_ended) may_send.insert({FrameKind::refusal, each.first, ""});
      return has_ended;
    });
  }

  void compare() {
    pass(0s);
    next = {};
    closer = Closer::nobody;
    just_heard.clear();
    compare_calls();
    compare_handlers();
    compare_frames();
  }

  // At its deadline a call times out, and may send a cancel.
  void compare_calls() {
    for (auto& [key, open] : asked) {
      if (open.outcome == "waiting" && open.deadline <= time.now()) {
        open.outcome = "timed out";
        may_send.insert({FrameKind::cancel, key, ""});
      }
      const std::string actual = outcome_of(open);
      if (actual == open.outcome) continue;
      const bool is_about_time = actual == "timed out" || open.outcome == "timed out";
      check(false, is_about_time ? "calls.deadline" : "calls.own-answer",
            "the call with" + show(key) + " is: " + open.outcome.substr(0, 30) +
                "; actual: " + actual.substr(0, 30));
      open.outcome = actual;
    }
    std::erase_if(asked, [](const auto& each) { return each.second.outcome != "waiting"; });
  }

  std::string outcome_of(Call& open) {
    if (!open.task.is_finished()) return "waiting";
    const auto answer = executor.block_on(std::move(open.task));
    if (answer) return "answer " + *answer;
    return answer.error() == patina::cluster::CallError::refused ? "refused" : "timed out";
  }

  // A handler runs until it has its answer, or until the deadline.
  void compare_handlers() {
    std::erase_if(served, [&](const auto& each) {
      const auto& [key, work] = each;
      if (time.now() < std::min(work.finish, work.deadline)) {
        check(work.handlers.use_count() > 1, "calls.cancel", "the handler still works");
        return false;
      }
      if (work.finish < work.deadline) must_send.insert({FrameKind::answer, key, work.text});
      stopped.push_back(work);
      return true;
    });
    for (const Work& work : std::exchange(stopped, {}))
      check(work.handlers.use_count() == 1, "calls.cancel", "the handler is destroyed");
  }

  void compare_frames() {
    for (const Event& event : std::exchange(must_send, {}))
      check_sent(!sent.extract(event).empty(), "the node sends the ", event);
    for (const Event& event : std::exchange(sent, {}))
      check_sent(!may_send.extract(event).empty(), "the node sends no such ", event);
    check(rejected == NodeId{}, "calls.bad-frame", "a frame closes no connection");
  }

  static void check_sent(bool is_right, const std::string& sentence, const Event& event) {
    const std::string which = show(std::get<Key>(event));
    switch (std::get<FrameKind>(event)) {
      case FrameKind::message:
        return check(is_right, "calls.messages", sentence + "message:" + which);
      case FrameKind::question:
        return check(is_right, sentence + "question:" + which);
      case FrameKind::refusal:
        return check(is_right, "calls.refusal", sentence + "refusal:" + which);
      case FrameKind::cancel:
        return check(is_right, "calls.cancel", sentence + "cancel:" + which);
      default:
        return check(is_right, sentence + "answer:" + which);
    }
  }
};

}  // namespace testkit::cluster
