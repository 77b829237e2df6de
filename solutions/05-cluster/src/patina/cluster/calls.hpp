// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5a, second part: Calls, for questions and answers between nodes, over a network that may
// lose frames.
//
//   const Answer answer = co_await calls.call(NodeId{2}, "how are you?", deadline);
//   if (!answer) ...  // answer.error() says why
//
// Interface:
//   Calls calls(transport, executor, driver)     receives all frames of the transport
//   co_await calls.call(to, question, deadline)  the answer, or a CallError
//   calls.tell(to, message)                      one way: it may be lost without notice
//   calls.on_question(serve)     serve(from, question, deadline) is a Task that gives the answer
//   calls.on_message(take)       take(from, message) is called with each message that arrives
//   calls.close()                refuses all new questions, and those being served
//
// Contract of the node that asks:
//   - The question is sent once, when the Task of call() is first polled. If its deadline has come
//     by then, it is not sent. The deadline may be further away than time_left_max: then the
//     frame says time_left_max, and the call still waits until its deadline.
//   - At the deadline the call ends with timed_out. The other node may have done the work, may be
//     at it, or may never have heard of it.
//   - `refused` says that the other node has no handler for questions, or has closed. Work that was
//     under way when it closed may be done in part.
//   - Dropping the Task of a call cancels the work at the other node: a frame tells it to stop. A
//     call that has timed out may send this frame too, but need not: the other node stops at the
//     deadline by itself.
//   - A late or a repeated answer is ignored. This holds after a restart too: ids begin at the time
//     of the driver's clock, so that no id of an earlier life is used again. No node answers a call
//     that went to another node, so such an answer may end the call or be ignored.
// Contract of the node that is asked:
//   - Each question gets a Task of its own, and they run side by side. Without a handler, or after
//     close(), the question is refused. close() affects nothing else: messages still arrive, and
//     the node's own calls go on. If a handler itself calls close(), its answer may still be sent.
//   - Each asker counts its own ids, so two nodes may use the same id at the same time.
//   - The deadline travels along as the time that is left, so the handler knows how long somebody
//     waits. At the deadline, or when the asker cancels, the Task is destroyed wherever it waits,
//     and nothing is sent back. A question that has ended is forgotten: close() doesn't refuse it.
//     An answer or a refusal that is ready exactly at the deadline may be sent or not.
//   - A handler may use call() and tell(). Its destructors may drop a call, and may use tell().
//   - The same question may be served twice, because the network repeats frames. If it arrives
//     again while its handler still works, you may ignore it or serve it again. Work that must not
//     happen twice needs a mark of its own: a transaction, for example, has its timestamp.
//   - A handler does not throw: the exception would end its Task, and the asker would time out.
// Bytes that are no frame cost the connection by which they came: transport.reject(from, why), with
// a reason for people. They harm no call that came by another one. A call to the own node takes the
// same way as all others. A payload has at most payload_bytes_max bytes (asserts). A longer answer
// comes in pages: each page is the answer to a question of its own, which says where to go on.
// Bytes that are no frame may also end the work on all questions of their sender. It is better to
// let it go on, because a node may have several connections.
//
// Lifetime: this is the duty of the code that uses Calls, and Calls need not check it. The
// transport, the executor's driver and both handlers outlive the Calls. All Tasks of call() end
// before it: destroying the executor ends them, so that code destroys the executor first.
// Memory: nothing stays of a call or a question that has ended, or of a frame that was ignored.
// Thread rule: the executor's thread.
// See also: gRPC, where deadlines and cancellation travel along in the same way.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/cluster/frame.hpp>
#include <patina/cluster/transport.hpp>
#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <patina/result.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

namespace patina::cluster {

enum class CallError : std::uint8_t { timed_out, refused };

using Answer = Result<std::string, CallError>;

// What a frame has besides its payload is less than 64 bytes.
inline constexpr std::size_t payload_bytes_max = frame_bytes_max - 64;

class Calls final : private Transport::Receiver {
 public:
  using Serve = std::function<Task<std::string>(NodeId from, std::string question, Time deadline)>;
  using Take = std::function<void(NodeId from, std::string message)>;

  Calls(Transport& transport, Executor& executor, Driver& driver)
      : transport_(transport),
        executor_(executor),
        driver_(driver),
        last_id_(static_cast<std::uint64_t>(driver.now().time_since_epoch().count())) {
    transport_.deliver_to(*this);
  }
  Calls(const Calls&) = delete;
  Calls& operator=(const Calls&) = delete;

  // Each at most once (asserts): what they capture is in use as long as this lives.
  void on_question(Serve serve) {
    PATINA_ASSERT(!serve_, "questions have one handler");
    serve_ = std::move(serve);
  }
  void on_message(Take take) {
    PATINA_ASSERT(!take_, "messages have one handler");
    take_ = std::move(take);
  }

  void tell(NodeId to, std::string message) {
    // BEGIN SOLUTION(5a)
    // STUB: static_cast<void>(to);
    // STUB: static_cast<void>(message);
    // STUB: not_implemented("5a", "send the message as a frame");
    send(to, {.kind = FrameKind::message, .payload = std::move(message)});
    // END SOLUTION
  }

  Task<Answer> call(NodeId to, std::string question, Time deadline) {
    // BEGIN SOLUTION(5a)
    // STUB: static_cast<void>(to);
    // STUB: static_cast<void>(question);
    // STUB: static_cast<void>(deadline);
    // STUB: not_implemented("5a", "send the question, and wait for its answer or the deadline");
    // STUB: co_return unexpected(CallError::timed_out);
    const auto left = std::chrono::ceil<std::chrono::microseconds>(deadline - driver_.now());
    if (left.count() <= 0) co_return unexpected(CallError::timed_out);
    auto [sender, receiver] = oneshot<Answer>();
    const Waiting waiting(*this, to, ++last_id_);
    asked_.emplace(waiting.id, std::move(sender));
    send(to, {FrameKind::question, waiting.id, std::min(left, time_left_max), std::move(question)});
    Timeout<OneshotReceiver<Answer>&> in_time(sleep_until(deadline), receiver);
    auto answer = co_await in_time;
    if (!answer) co_return unexpected(CallError::timed_out);
    co_return std::move(answer)->value();
    // END SOLUTION
  }

  void close() {
    is_closed_ = true;
    // BEGIN SOLUTION(5a)
    // STUB: not_implemented("5a", "refuse the questions that are served now");
    const auto served = std::exchange(served_, {});
    for (const auto& [question, work] : served)
      send(question.first, {.kind = FrameKind::refusal, .id = question.second});
    // END SOLUTION
  }

 private:
  using Question = std::pair<NodeId, std::uint64_t>;  // who asked, and its id there

  // All that arrives comes here.
  void receive(NodeId from, std::string bytes) override {
    // BEGIN SOLUTION(5a)
    // STUB: static_cast<void>(from);
    // STUB: static_cast<void>(bytes);
    // STUB: not_implemented("5a", "decode the frame, and do what its kind asks for");
    std::optional<Frame> frame = decode(bytes);
    if (!frame) return transport_.reject(from, "it has sent bytes that are no frame");
    switch (frame->kind) {
      case FrameKind::message:
        if (take_) take_(from, std::move(frame->payload));
        return;
      case FrameKind::question:
        return begin(from, std::move(*frame));
      case FrameKind::answer:
        return end(frame->id, std::move(frame->payload));
      case FrameKind::refusal:
        return end(frame->id, unexpected(CallError::refused));
      case FrameKind::cancel:
        static_cast<void>(served_.extract({from, frame->id}));
        return;
    }
    // END SOLUTION
  }

  // BEGIN SOLUTION(5a)
  // STUB:
  // A question that has no answer yet. If its call ends without one, nobody waits there any more:
  // the deadline has come, or the caller has dropped the Task. (Mutant 5a-cancels-nothing.)
  struct Waiting {
    Waiting(Calls& in, NodeId asked, std::uint64_t number) : calls(in), to(asked), id(number) {}
    Waiting(const Waiting&) = delete;
    Waiting& operator=(const Waiting&) = delete;
    ~Waiting() {
      if (calls.asked_.erase(id) != 0) calls.send(to, {.kind = FrameKind::cancel, .id = id});
    }
    Calls& calls;
    const NodeId to;
    const std::uint64_t id;
  };

  void end(std::uint64_t id, Answer answer) {
    auto asked = asked_.extract(id);
    if (asked) static_cast<void>(std::move(asked.mapped()).send(std::move(answer)));
  }

  void begin(NodeId from, Frame question) {
    if (!serve_ || is_closed_) return send(from, {.kind = FrameKind::refusal, .id = question.id});
    const Question key{from, question.id};
    if (served_.contains(key)) return;  // the network has repeated it
    const Time deadline = driver_.now() + question.left;
    Task<std::string> work = serve_(from, std::move(question.payload), deadline);
    served_.emplace(key, executor_.spawn(run(key, std::move(work), deadline)));
  }

  Task<> run(Question question, Task<std::string> work, Time deadline) {
    Timeout<Task<std::string>> in_time(sleep_until(deadline), std::move(work));
    auto answer = co_await in_time;
    // The handle of this very Task: to drop it is to be cancelled, after this poll. It is gone
    // already if the work has closed this Calls, and so refused its own question.
    const auto handle = served_.extract(question);
    if (!handle || !answer) co_return;
    send(question.first, {FrameKind::answer, question.second, {}, std::move(*answer)});
  }
  // END SOLUTION

  void send(NodeId to, const Frame& frame) {
    PATINA_ASSERT(frame.payload.size() <= payload_bytes_max, "what is longer comes in pages");
    transport_.send(to, encode(frame));
  }

  Transport& transport_;
  Executor& executor_;
  Driver& driver_;
  Serve serve_;
  Take take_;
  bool is_closed_ = false;
  std::uint64_t last_id_;                                 // of a question of this node
  std::map<std::uint64_t, OneshotSender<Answer>> asked_;  // by id: who waits for an answer here
  std::map<Question, JoinHandle<void>> served_;           // what runs for others
};

}  // namespace patina::cluster
