// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: random frames, random sequences at a node that asks and serves, and what the node keeps.
#include <patina/cluster/calls.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/growth.hpp>
#include <testkit/work.hpp>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;
using patina::Time;

TEST_CASE("5a.31 Frames of any size follow the grammar, and cost linear work", "[5a.31]") {
  Dice dice(seed());
  for (int i = 0; i < 400 && broken_rules() == 0; ++i) {
    Frame frame{i == 0 ? FrameKind::answer : static_cast<FrameKind>(1 + dice.below(5))};
    const std::uint64_t left = frame.kind == FrameKind::question ? draw_number(dice) : 0;
    frame.left = std::chrono::microseconds(left);
    if (frame.kind != FrameKind::message) frame.id = dice.one_in(8) ? 0 : draw_number(dice);
    if (frame.kind <= FrameKind::answer) frame.payload = draw_key(dice);
    if (i == 0) frame.payload.resize(payload_bytes_max);
    step(numbered("kind ", static_cast<std::uint8_t>(frame.kind)) + numbered(", id ", frame.id) +
         numbered(", left ", left) + numbered(", payload size ", frame.payload.size()));
    patina::storage::ByteWriter writer;
    for (const auto n : {static_cast<std::uint64_t>(frame.kind), frame.id, left}) writer.number(n);
    writer.text(frame.payload);
    const std::string bytes = std::move(writer).take();
    const bool is_valid = frame.left >= 0us && frame.left <= time_left_max;
    check(is_valid ? encode(frame) == bytes && decode(bytes) == frame : !decode(bytes),
          "encode and decode follow the grammar, up to time_left_max");
    check(!decode(bytes.substr(0, dice.below(bytes.size()))), "a cut frame is refused");
    check(!decode(bytes + std::string(1 + dice.size(70'000), '\0')), "more bytes are refused");
  }
  const RuleScope scope("cluster.cost");
  check_work([](Meter& meter) {
    const Frame frame{.payload = std::string(64 * static_cast<std::size_t>(meter.size()), 'x')};
    meter.all("encode and decode", [&] { static_cast<void>(decode(encode(frame))); });
  });
}

// A node whose handler echoes a question at the time `finish`.
struct WiredNode : Transport {
  using Key = std::pair<NodeId, std::uint64_t>;  // the other node, and an id
  using Event = std::tuple<FrameKind, Key, std::string>;
  struct Work {
    Time deadline, finish;
    std::string text;
    std::shared_ptr<int> handlers = std::make_shared<int>();  // each holds a copy
  };
  Work next;
  std::multiset<Event> sent;
  Frame last;
  NodeId rejected;
  Receiver* receiver = nullptr;
  patina::VirtualTime time;
  std::optional<Calls> calls;
  patina::Executor executor{time};

  explicit WiredNode(Time start) {
    time.wait(start);
    calls.emplace(*this, executor, time);
  }
  ~WiredNode() override { pass(25h); }
  void deliver_to(Receiver& target) override { receiver = &target; }
  void reject(NodeId from, const std::string&) override { rejected = from; }
  void send(NodeId to, std::string bytes) override {
    last = decode(bytes).value_or(Frame{});
    check(last.kind == FrameKind::question || last.left == 0us, "only a question has a time");
    sent.insert({last.kind, {to, last.id}, last.payload});
  }
  static patina::Task<std::string> echo(Work work, std::string question) {
    co_await patina::sleep_until(work.finish);
    co_return question;
  }
  void set_handlers() {
    calls->on_message([this](NodeId from, std::string text) { calls->tell(from, text); });
    calls->on_question([this](NodeId, std::string question, Time deadline) {
      check(deadline == next.deadline, "calls.time-left", "the handler gets the asker's deadline");
      return echo(next, std::move(question));
    });
  }
  void arrive(FrameKind kind, Key key, const std::string& text = "") {
    const auto left = kind == FrameKind::question ? (next.deadline - time.now()) / 1us : 0;
    receiver->receive(key.first, encode(Frame{kind, key.second, left * 1us, text}));
  }
  void pass(Time::duration duration) {
    if (duration > 0s) executor.block_on(patina::sleep_for(duration));
    executor.run_until_stalled();
  }
};

struct CallsModel : WiredNode {
  struct Call {
    Time deadline;
    patina::JoinHandle<Answer> task;
    std::string outcome;  // empty: it waits
  };
  std::map<Key, Call> asked;
  std::map<Key, Work> served;
  std::vector<Key> known = {{NodeId{1}, 0}};  // of calls and questions, also of ended ones
  std::set<Key> used;
  std::vector<Work> stopped;
  std::multiset<Event> due, allowed;
  const std::uint64_t first_id = static_cast<std::uint64_t>(time.now().time_since_epoch().count());
  bool has_handlers = false, is_closed = false;

  explicit CallsModel(Dice& dice) : WiredNode(Time(dice.below(500'000) * 1h)) {}
  static std::string show(Key key) {
    return numbered(" id ", key.second) + numbered(" of node ", key.first.value());
  }
  static Time::duration draw_wait(Dice& dice) {
    const auto count = static_cast<int>(dice.size(90));
    return count * std::array<Time::duration, 4>{1us, 1ms, 1s, 16min}[dice.below(4)];
  }
  static std::string draw_text(Dice& dice) {
    return dice.one_in(50) ? std::string(70'000, 'x') : draw_key(dice);
  }
  Key draw_known(Dice& dice) { return known[known.size() - 1 - dice.size(known.size() - 1)]; }

  void ask(Dice& dice) {
    const NodeId to{wide_id(dice.one_in(4) ? dice.below(4) : 0)};
    Time::duration wait = dice.one_in(20) ? Time::max() - time.now() : 2 * draw_wait(dice);
    if (dice.one_in(4)) wait -= 1500ns;
    const std::string text = draw_text(dice);
    step(numbered("call node ", to.value()) + " for " + std::to_string(wait / 1ns) + " ns");
    static_cast<void>(calls->call(to, "never polled", time.now() + wait));
    auto task = executor.spawn(calls->call(to, text, time.now() + wait));
    pass(0s);
    const Key key{to, wait > 0s ? last.id : 0};
    asked.emplace(key, Call{time.now() + wait, std::move(task), wait > 0s ? "" : "timed out"});
    if (wait <= 0s) return;
    check(std::chrono::abs(last.left - std::min<Time::duration>(wait, time_left_max)) < 1us,
          "calls.time-left", "a question is sent, with the time that is left");
    check(key.second >= first_id && used.insert(key).second, "ids begin at the clock, and are new");
    due.insert({FrameKind::question, known.emplace_back(key), text});
  }
  void reply(Dice& dice) {
    Key key = draw_known(dice);
    if (dice.one_in(8)) key.second ^= std::uint64_t{1} << 62;
    for (const auto& [other, call] : asked)
      if (other.second == key.second && !asked.contains(key)) return;  // from the wrong node
    do {
      const bool is_refusal = dice.one_in(3);
      const std::string text = is_refusal ? "" : draw_text(dice);
      step((is_refusal ? "a refusal arrives:" : "an answer arrives:") + show(key));
      arrive(is_refusal ? FrameKind::refusal : FrameKind::answer, key, text);
      if (asked.contains(key) && asked.at(key).outcome.empty())
        asked.at(key).outcome = is_refusal ? "refused" : "answer " + text;
    } while (dice.one_in(3));
  }
  void drop(Dice& dice) {
    const Key key = draw_known(dice);
    step("drop the call, if there is one:" + show(key));
    if (asked.erase(key) != 0) due.insert({FrameKind::cancel, key, ""});
  }
  void question(Dice& dice) {
    if (dice.one_in(2) && !std::exchange(has_handlers, true)) set_handlers();
    Key key = dice.one_in(4) ? draw_known(dice) : Key{NodeId{1}, wide_id(known.size())};
    if (dice.one_in(4)) key.first = NodeId{wide_id(dice.below(4))};
    if (dice.one_in(8)) cancel_key(key);
    next = {time.now() + draw_wait(dice), time.now() + draw_wait(dice), draw_text(dice)};
    if (next.finish == next.deadline) next.finish += 1us;
    if (served.contains(key)) {
      next = served.at(key);
      allowed.insert({{FrameKind::answer, key, next.text}, {FrameKind::refusal, key, ""}});
    }
    step("a question arrives:" + show(key) + ", " +
         std::to_string((next.deadline - time.now()) / 1us) + " us left, work for " +
         std::to_string((next.finish - time.now()) / 1us) + (has_handlers ? "" : ", no handler"));
    arrive(FrameKind::question, known.emplace_back(key), next.text);
    if (has_handlers && !is_closed)
      served.emplace(key, next);
    else
      (next.deadline > time.now() ? due : allowed).insert({FrameKind::refusal, key, ""});
    if (next.finish > time.now() && dice.one_in(10)) cancel_key(key);  // before its first poll
  }
  void cancel_key(Key key) {
    step("a cancel arrives:" + show(key));
    arrive(FrameKind::cancel, key);
    if (served.contains(key)) stopped.push_back(served.extract(key).mapped());
  }
  void cancel(Dice& dice) { cancel_key(draw_known(dice)); }
  void close(Dice& dice) {
    if (!dice.one_in(8)) return;
    step("close");
    calls->close();
    is_closed = true;
    for (const auto& [key, work] : std::exchange(served, {})) {
      due.insert({FrameKind::refusal, key, ""});
      stopped.push_back(work);
    }
  }
  void message(Dice& dice) {
    const Key key{NodeId{9}, 0};
    const std::string text = draw_text(dice);
    step("node 9 sends a message, which a handler sends back, and then bytes that are no frame");
    arrive(FrameKind::message, key, text);
    if (has_handlers) due.insert({FrameKind::message, key, text});
    receiver->receive(key.first, dice.one_in(2) ? text : encode(Frame{}) + "x");
    check(std::exchange(rejected, {}) == key.first, "calls.bad-frame", "the bytes are rejected");
  }
  void wait(Dice& dice) {
    const Time::duration duration = draw_wait(dice);
    step(std::to_string(duration / 1us) + " us pass");
    pass(duration);
  }
  void compare() {
    pass(0s);
    next = {};
    for (auto each = asked.begin(); each != asked.end();) {
      auto& [key, call] = *each++;
      if (call.outcome.empty() && call.deadline <= time.now()) {
        call.outcome = "timed out";
        allowed.insert({FrameKind::cancel, key, ""});
      }
      const bool has_ended = call.task.is_finished();
      check(has_ended != call.outcome.empty(), "a call waits just until its reply or deadline");
      if (!has_ended) continue;
      const Answer answer = executor.block_on(std::move(call.task));
      const char* error = !answer && answer.error() == CallError::refused ? "refused" : "timed out";
      check((answer ? "answer " + *answer : error) == call.outcome, "it ends with what came first");
      asked.erase(Key(key));
    }
    std::erase_if(served, [&](const auto& each) {
      const auto& [key, work] = each;
      const bool is_over = std::min(work.finish, work.deadline) <= time.now();
      check(is_over == (work.handlers.use_count() == 1), "a handler runs just until it is due");
      if (is_over && work.finish < work.deadline) due.insert({FrameKind::answer, key, work.text});
      return is_over;
    });
    for (const Work& work : std::exchange(stopped, {}))
      check(work.handlers.use_count() == 1, "calls.cancel", "the handler is destroyed");
    for (const Event& event : std::exchange(due, {}))
      check(!sent.extract(event).empty(), "the right frame is sent:" + show(get<1>(event)));
    for (const Event& event : std::exchange(sent, {}))
      check(!allowed.extract(event).empty(), "no other frame is sent:" + show(get<1>(event)));
    check(rejected == NodeId{}, "calls.bad-frame", "a frame closes no connection");
  }
};

TEST_CASE("5a.32 In any sequence, each call and each question ends once, and in time", "[5a.32]") {
  using Model = CallsModel;
  std::vector operations = {&Model::ask,    &Model::question, &Model::reply, &Model::drop,
                            &Model::cancel, &Model::message,  &Model::wait,  &Model::close};
  check_sequences(operations, 2500);
  std::swap(operations[0], operations[1]);
  check_sequences(operations, 2500);
  step("echo the largest payload; open 1,100 questions and 1,100 calls at once; close");
  WiredNode node({});
  node.set_handlers();
  node.next = {Time(1h), Time(), ""};
  node.arrive(FrameKind::question, {NodeId{3}, 1}, std::string(payload_bytes_max, 'x'));
  node.pass(0s);
  REQUIRE(node.last.payload.size() == payload_bytes_max);
  node.next.finish = Time(2h);
  for (std::uint64_t id = 0; id < 1100; ++id) {
    node.arrive(FrameKind::question, {NodeId{2}, id});
    node.executor.spawn(node.calls->call(NodeId{2}, "", Time(1h))).detach();
  }
  node.pass(1s);
  check(node.sent.size() == 1101 && node.next.handlers.use_count() > 1100, "all are under way");
  node.calls->close();
  node.pass(1s);
  check(node.sent.size() == 2201, "calls.refusal", "all questions are refused");
}

TEST_CASE("5a.33 A node keeps nothing of calls and questions that have ended", "[5a.33]") {
  WiredNode node({});
  node.set_handlers();
  const NodeId peer{2};
  const auto lasting = node.executor.spawn(node.calls->call(peer, "", Time(9h)));
  const auto round = [&](int i) {
    const FrameKind ending = std::array{FrameKind::answer, FrameKind::refusal, FrameKind::cancel,
                                        FrameKind::question}[i % 4];
    const Time now = node.time.now();
    std::optional call = node.executor.spawn(node.calls->call(peer, "", now + i % 7 * 1ms));
    node.pass(0s);
    const WiredNode::Key key{peer, node.last.id};
    node.next = {now + 3ms, now + i % 3 * 2ms, ""};
    node.arrive(FrameKind::question, key);
    node.arrive(ending, key);
    if (i % 5 == 0) call.reset();
    node.pass(1s);
    node.arrive(i % 11 < 6 ? FrameKind::cancel : FrameKind::answer, key);
    node.arrive(FrameKind::message, {peer, 0});
    node.receiver->receive(NodeId{9}, "no frame");
    node.sent.clear();
  };
  check_no_growth("a call and a question end in some way, and late frames arrive", round);
  node.calls->close();
  check_no_growth("a closed node refuses a question", [&](int i) {
    node.next.deadline = node.time.now() + 1s;
    node.arrive(FrameKind::question, {peer, i});
    node.pass(0s);
    node.sent.clear();
  });
}
