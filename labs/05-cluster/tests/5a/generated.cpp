// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: random inputs for a node that asks and serves. calls_model.hpp says what must follow.
#include <testkit/cluster/calls_model.hpp>
#include <testkit/cluster/drawn.hpp>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;
using patina::Time;
using testkit::cluster::WiredNode;

struct CallsGenerator {
  using Key = WiredNode::Key;

  testkit::cluster::CallsModel model;
  DrawnIds ids;
  std::vector<Key> known = {{NodeId{1}, 0}};  // of calls and questions, also of ended ones

  explicit CallsGenerator(Dice& dice) : model(Time(dice.below(500'000) * 1h)), ids(dice) {}

  static Time::duration draw_wait(Dice& dice) {
    const auto count = static_cast<int>(dice.size(90));
    return count * std::array<Time::duration, 4>{1us, 1ms, 1s, 16min}[dice.below(4)];
  }

  static std::string draw_text(Dice& dice) {
    return dice.one_in(50) ? std::string(70'000, 'x') : draw_key(dice);
  }

  Key draw_known(Dice& dice) { return known[known.size() - 1 - dice.size(known.size() - 1)]; }

  void ask(Dice& dice) {
    const NodeId to{ids[dice.one_in(4) ? dice.below(4) : 0]};
    Time::duration duration =
        dice.one_in(20) ? Time::max() - model.time.now() : 2 * draw_wait(dice);
    if (dice.one_in(4)) duration -= 1500ns;
    if (const auto key = model.call(to, draw_text(dice), duration)) known.push_back(*key);
  }

  // The contract does not say what such a reply does.
  bool is_from_wrong_node(Key key) const {
    const auto has_its_id = [&](const auto& call) { return call.first.second == key.second; };
    return !model.asked.contains(key) && std::ranges::any_of(model.asked, has_its_id);
  }

  void reply(Dice& dice) {
    Key key = draw_known(dice);
    if (dice.one_in(8)) key.second ^= std::uint64_t{1} << 62;
    if (is_from_wrong_node(key)) return;
    do {
      if (dice.one_in(3))
        model.refusal_arrives(key);
      else
        model.answer_arrives(key, draw_text(dice));
    } while (dice.one_in(3));
  }

  // A cancel may overtake the question, or come before the handler's first poll.
  void question(Dice& dice) {
    if (dice.one_in(2)) model.begin_serving();
    Key key{NodeId{1}, ids[known.size()]};
    if (dice.one_in(4)) key = draw_known(dice);
    if (dice.one_in(4)) key.first = NodeId{ids[dice.below(4)]};
    known.push_back(key);

    if (dice.one_in(8)) model.cancel_arrives(key);
    const Time now = model.time.now();
    WiredNode::Work work{now + draw_wait(dice), now + draw_wait(dice), draw_text(dice)};
    if (work.finish == work.deadline) work.finish += 1us;  // a tie may end either way
    model.question_arrives(key, work);
    if (model.next.finish > now && dice.one_in(10)) model.cancel_arrives(key);
  }

  void drop(Dice& dice) { model.drop_call(draw_known(dice)); }

  void cancel(Dice& dice) { model.cancel_arrives(draw_known(dice)); }

  void close(Dice& dice) {
    if (dice.one_in(8)) model.close();
  }

  void message(Dice& dice) {
    const std::string text = draw_text(dice);
    const NodeId from = dice.one_in(2) ? draw_known(dice).first : NodeId{9};
    model.message_arrives(from, text);
    model.garbage_arrives(NodeId{9}, dice.one_in(2) ? text : encode(Frame{}) + "x");
  }

  void wait(Dice& dice) {
    const Time::duration duration = draw_wait(dice);
    step(std::to_string(duration / 1us) + " us pass");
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

TEST_CASE("5a.32 In any sequence, each call and each question ends once, and in time", "[5a.32]") {
  using Draw = CallsGenerator;
  std::vector operations = {&Draw::ask,    &Draw::question, &Draw::reply, &Draw::drop,
                            &Draw::cancel, &Draw::message,  &Draw::wait,  &Draw::close};
  // Long sequences begin with many calls, and then with many questions.
  for (int round = 0; round < 2; ++round) {
    check_sequences(operations, 2500, Shrink::numbers);
    if (broken_rules() > 0) return;
    std::swap(operations[0], operations[1]);
  }
  check_large_loads();
}
