// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: random inputs for a node that makes and serves RPCs. calls_model.hpp has the expected
// behaviour, and calls_reach.hpp lists the inputs and the kinds of state.
#include <testkit/cluster/calls_model.hpp>
#include <testkit/cluster/calls_reach.hpp>
#include <testkit/cluster/drawn.hpp>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;
using patina::Time;
using testkit::cluster::count_input;
using testkit::cluster::WiredNode;

struct CallsGenerator {
  using Key = WiredNode::Key;
  using Work = WiredNode::Work;

  testkit::cluster::CallsModel model;
  DrawnIds ids;
  // The (node, id) of all outgoing and incoming RPCs so far, including finished ones.
  std::vector<Key> known = {{NodeId{1}, 0}};
  bool may_close;  // a closed node stays closed, so only some sequences close early

  explicit CallsGenerator(Dice& dice)
      : model(Time(dice.below(500'000) * 1h)), ids(dice), may_close(dice.one_in(2)) {}

  static Time::duration draw_wait(Dice& dice) {
    const auto count = static_cast<int>(dice.size(90));
    return count * std::array<Time::duration, 4>{1us, 1ms, 1s, 16min}[dice.below(4)];
  }

  static std::string draw_text(Dice& dice) {
    return dice.one_in(50) ? std::string(70'000, 'x') : draw_key(dice);
  }

  Work draw_work(Dice& dice) {
    const Time now = model.time.now();
    Work work{now + draw_wait(dice), now + draw_wait(dice), draw_text(dice)};
    // If the handler finished exactly at the deadline, either outcome would be valid. Avoid that.
    if (work.finish == work.deadline) work.finish += 1us;
    return work;
  }

  // Picks the key of a known RPC, usually a recent one. Sometimes it changes the node, or flips a
  // high bit of the id.
  Key draw_known(Dice& dice) {
    Key key = known[known.size() - 1 - dice.size(known.size() - 1)];
    if (!model.asked.empty() && dice.one_in(4)) key = model.asked.rbegin()->first;
    if (dice.one_in(6)) key.first = NodeId{ids[dice.below(4)]};
    if (dice.one_in(12)) key.second ^= std::uint64_t{1} << 62;
    return key;
  }

  // Makes a call. Most calls are polled at once, and the rest later by poll().
  void ask(Dice& dice) {
    const NodeId to{ids[dice.one_in(4) ? dice.below(4) : 0]};
    Time::duration duration =
        dice.one_in(20) ? Time::max() - model.time.now() : 2 * draw_wait(dice);
    if (dice.one_in(4)) duration -= 1500ns;
    count_input("call", model);
    model.make_call(to, draw_text(dice), duration);
    if (!dice.one_in(6)) poll(dice);
  }

  void poll(Dice&) {
    if (model.unpolled.empty()) return;
    count_input("first poll", model);
    if (const auto key = model.poll_last_call()) known.push_back(*key);
  }

  void set_handler(Dice& dice) {
    const bool is_for_messages = dice.one_in(2);
    if (is_for_messages && !model.takes_messages) {
      count_input("on_message", model);
      model.take_messages();
    } else if (!is_for_messages && !model.takes_questions) {
      count_input("on_question", model);
      model.take_questions();
    }
  }

  // Does a reply have the id of an open call, but come from another node? The contract does not say
  // what such a reply does.
  bool is_from_wrong_node(Key key) const {
    const auto has_its_id = [&](const auto& call) { return call.first.second == key.second; };
    return !model.asked.contains(key) && std::ranges::any_of(model.asked, has_its_id);
  }

  void reply_to(Key key, Dice& dice) {
    if (is_from_wrong_node(key)) return;
    const bool is_refusal = dice.one_in(3);
    count_input(is_refusal ? "refusal" : "answer", model, key);
    if (is_refusal)
      model.refusal_arrives(key);
    else
      model.answer_arrives(key, draw_text(dice));
  }

  void question_with(Key key, const Work& work) {
    count_input("question", model, key);
    model.question_arrives(key, work);
  }

  void cancel_with(Key key) {
    count_input("cancel", model, key);
    model.cancel_arrives(key);
  }

  void drop_with(Key key) {
    if (!model.asked.contains(key)) return;
    count_input("drop", model, key);
    model.drop_call(key);
  }

  void reply(Dice& dice) { reply_to(draw_known(dice), dice); }
  void cancel(Dice& dice) { cancel_with(draw_known(dice)); }
  void drop(Dice& dice) { drop_with(draw_known(dice)); }

  void question(Dice& dice) {
    if (dice.one_in(3)) set_handler(dice);
    Key key{NodeId{1}, ids[known.size()]};
    if (dice.one_in(2)) key = draw_known(dice);
    known.push_back(key);
    question_with(key, draw_work(dice));
  }

  Key ask_anew() {
    count_input("call", model);
    known.push_back(*model.call(NodeId{1}, "new", 3s));
    return known.back();
  }

  // Delivers several frames with the same id before any task runs. All requests among them have the
  // same deadline, and no handler finishes immediately or exactly at that deadline.
  void burst(Dice& dice) {
    if (dice.one_in(2)) set_handler(dice);
    const Key key = dice.one_in(2) ? ask_anew() : draw_known(dice);
    const Time now = model.time.now();
    if (dice.one_in(3)) {
      question_with({NodeId{8}, key.second}, {now + 2s, now + 1s, "the same id"});
      model.compare();
    }
    const Time deadline = model.served.contains(key) ? model.served.at(key).deadline : now + 2s;
    for (std::size_t left = 1 + dice.below(4); left > 0; --left) {
      const std::size_t input = dice.below(5);
      if (input < 2)
        question_with(key, {deadline, now + 1s + 1ns, draw_text(dice)});
      else if (input < 4)
        reply_to(key, dice);
      else
        cancel_with(key);
    }
    if (dice.one_in(may_close ? 4 : 100)) {
      count_input("close", model, key);
      model.close();
    } else if (dice.one_in(3)) {
      drop_with(key);
    }
  }

  void close(Dice& dice) {
    if (!may_close || !dice.one_in(2)) return;
    const Key key = draw_known(dice);
    const bool is_served_anew =
        model.takes_questions && !model.is_closed && !model.served.contains(key);
    if (is_served_anew && dice.one_in(2)) {
      count_input("close in a handler", model);
      using Closer = WiredNode::Closer;
      model.closing_question_arrives(key, dice.one_in(2) ? Closer::function : Closer::task);
    } else if (model.takes_messages && !dice.one_in(3)) {
      count_input("close in a handler", model);
      step("the handler of the next message calls close()");
      model.closer = WiredNode::Closer::function;
      model.message_arrives(key.first, "close");
      model.expect_closed();
    } else {
      count_input("close", model, key);
      model.close();
    }
  }

  void message(Dice& dice) {
    const NodeId peer = draw_known(dice).first;
    const bool is_sent = dice.one_in(3);
    count_input(is_sent ? "tell" : "message", model);
    if (is_sent)
      model.tell(peer, draw_text(dice));
    else
      model.message_arrives(peer, draw_text(dice));
  }

  // A malformed frame may affect calls on its own connection, so the test sends it from a node for
  // which no call is waiting.
  void garbage(Dice& dice) {
    auto [from, id] = draw_known(dice);
    for (const auto& [key, call] : model.asked)
      if (key.first == from) from = NodeId{9};
    const auto kind = static_cast<FrameKind>(1 + dice.below(5));
    count_input("malformed frame", model);
    model.garbage_arrives(from, dice.one_in(2) ? draw_text(dice) : encode(Frame{kind, id}) + "x");
  }

  void wait(Dice& dice) {
    const Time::duration duration = draw_wait(dice);
    step(std::to_string(duration / 1us) + " us pass");
    count_input("time passes", model);
    model.pass(duration);
  }

  void compare() { model.compare(); }
};

static void check_large_loads() {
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

// A handler that passes its question on to node 3. Its destructors use the Calls again: they drop
// that call, and send a message to node 4.
static patina::Task<std::string> forward_question(Calls& calls, std::string question) {
  struct Farewell {
    Calls& calls;
    ~Farewell() { calls.tell(NodeId{4}, "ended"); }
  };
  const Farewell farewell{calls};
  auto call = calls.call(NodeId{3}, std::move(question), Time(1h));
  const auto answer = co_await std::move(call);
  co_return answer ? *answer : "no answer";
}

static void check_forwarding(const std::string& ending) {
  step("a handler calls node 3, and tells node 4 when it is destroyed; it ends by " + ending);
  testkit::cluster::CallsModel node({});
  node.calls->on_question([&](NodeId, std::string question, Time) {
    return forward_question(*node.calls, std::move(question));
  });
  const WiredNode::Key outer{NodeId{2}, 7};
  node.next.deadline = Time(1s);
  node.arrive(FrameKind::question, outer, "get");
  node.pass(0s);
  const WiredNode::Key inner{NodeId{3}, node.last.id};
  node.must_send = {{FrameKind::question, inner, "get"},
                    {FrameKind::message, {NodeId{4}, 0}, "ended"}};
  if (ending == "an answer") {
    node.arrive(FrameKind::answer, inner, "1");
    node.must_send.insert({FrameKind::answer, outer, "1"});
  } else {
    node.must_send.insert({FrameKind::cancel, inner, ""});
  }
  if (ending == "a cancel") node.arrive(FrameKind::cancel, outer);
  if (ending == "close()") {
    node.calls->close();
    node.must_send.insert({FrameKind::refusal, outer, ""});
  }
  node.pass(ending == "its deadline" ? 1s : 0s);
  node.compare_frames();
}

TEST_CASE("5a.32 In any sequence, each call and each question ends once, and in time", "[5a.32]") {
  using Draw = CallsGenerator;
  std::vector operations = {&Draw::ask,     &Draw::question, &Draw::poll,        &Draw::reply,
                            &Draw::drop,    &Draw::cancel,   &Draw::burst,       &Draw::message,
                            &Draw::garbage, &Draw::wait,     &Draw::set_handler, &Draw::close};
  // check_sequences() begins its long sequences by repeating operations[0]. Because of the swap,
  // that is an outgoing call in the first round, and an incoming request in the second.
  for (int round = 0; round < 2; ++round) {
    check_sequences(operations, 6000, Shrink::numbers);
    if (broken_rules() > 0) return;
    std::swap(operations[0], operations[1]);
  }
  for (const char* const ending : {"an answer", "a cancel", "its deadline", "close()"})
    check_forwarding(ending);
  check_large_loads();
}
