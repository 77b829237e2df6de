// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: a client that asks twice, with callbacks or as a Task.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/client/reactor.hpp>
#include <patina/executor.hpp>
#include <patina/lookup.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace std::chrono_literals;
using patina::Executor;
using patina::Lookup;
using patina::NoAnswer;
using patina::Reactor;

// What a lookup calls at its end. `label` lives exactly as long as this does.
struct Done {
  Tracked label;
  std::vector<std::string>* log;
  void operator()(patina::Result<std::string, NoAnswer> result) {
    if (label.value() > 0) log->push_back(result ? *result : "no answer");
  }
};

// The clock of this test: everything due until then happens.
static void run_for(Executor& executor, std::chrono::milliseconds duration) {
  executor.block_on(patina::sleep_for(duration));
}

// The fate of one lookup, in milliseconds from its start. No two things happen at the same time.
struct DrawnLookup {
  static constexpr int never = 1000;
  int first_answer = never;
  int second_answer = never;
  int cancel = never;

  explicit DrawnLookup(Dice& dice) {
    const auto tens = [&](std::size_t bound) { return 10 * static_cast<int>(dice.next() % bound); };
    if (dice.one_in(2)) first_answer = 5 + tens(25);
    if (first_answer > 100 && dice.one_in(2)) second_answer = 103 + tens(15);
    if (dice.one_in(2)) cancel = dice.one_in(5) ? 0 : 1 + tens(25);
  }

  bool has_answer_before(int now) const { return first_answer < now || second_answer < now; }

  Kinds kinds(int now) const {
    const bool is_answered = has_answer_before(now < 200 ? now : 200);
    return {{"not run yet", now == 0},
            {"asked once", now > 0 && now < 100 && !is_answered},
            {"asked twice", now > 100 && now < 200 && !is_answered},
            {"answered", is_answered},
            {"given up", now > 200 && !is_answered}};
  }
};

static void count_reach(const DrawnLookup& drawn) {
  static const Reach reach("2f Lookup", {"first answer", "second answer", "cancel"},
                           {{"first answer", "not run yet"},
                            {"second answer", "not run yet"},
                            {"second answer", "asked once"}});
  if (drawn.first_answer < drawn.cancel)
    reach.count("first answer", drawn.kinds(drawn.first_answer));
  if (drawn.second_answer < drawn.cancel)
    reach.count("second answer", drawn.kinds(drawn.second_answer));
  if (drawn.cancel != DrawnLookup::never) reach.count("cancel", drawn.kinds(drawn.cancel));
}

static void script_answer(Reactor& reactor, const std::string& which, int time, int asked) {
  if (time == DrawnLookup::never) return reactor.server_is_silent();
  step("the answer to the " + which + " question will come at " + std::to_string(time) + " ms");
  reactor.server_answers(std::chrono::milliseconds(time - asked), "red");
}

// "done is called once, with the answer or NoAnswer{}". After a cancel it "is destroyed, and not
// called".
static void check_drawn_lookup(Dice& dice) {
  const DrawnLookup drawn(dice);
  count_reach(drawn);
  Reactor reactor;
  Executor executor(reactor);
  std::vector<std::string> log;
  script_answer(reactor, "first", drawn.first_answer, 0);
  script_answer(reactor, "second", drawn.second_answer, 100);
  std::optional<Lookup<Done>> lookup;
  lookup.emplace(executor, reactor, "colour", Done{Tracked("done", 1), &log});
  const int end = drawn.cancel < 300 ? drawn.cancel : 300;
  step(numbered("start a lookup, and destroy it at ", end) + " ms");
  if (end > 0) run_for(executor, std::chrono::milliseconds(end));
  const std::vector<std::string> expected{drawn.has_answer_before(200) ? "red" : "no answer"};
  if (end > 200 || !log.empty()) REQUIRE(log == expected);
  if (end > 100) REQUIRE(reactor.questions() == (drawn.has_answer_before(100) ? 1U : 2U));
  const std::vector<std::string> before_cancel = log;
  lookup.reset();
  step("let time go on");
  run_for(executor, 300ms);
  REQUIRE(log == before_cancel);
  REQUIRE(lives().alive == 0);
}

TEST_CASE("2f.28 A lookup gives the answer to its first or its second question, or no answer",
          "[2f.28]") {
  Reactor reactor;
  Executor executor(reactor);
  std::vector<std::string> log;
  step("the server answers at once");
  reactor.server_answers(10ms, "red");
  Lookup<Done> first(executor, reactor, "colour", Done{Tracked("first", 1), &log});
  run_for(executor, 300ms);
  CHECK(log == std::vector<std::string>{"red"});
  step("the server answers the second question");
  reactor.server_is_silent();
  reactor.server_answers(10ms, "green");
  Lookup<Done> second(executor, reactor, "colour", Done{Tracked("second", 2), &log});
  run_for(executor, 300ms);
  CHECK(log == std::vector<std::string>{"red", "green"});
  CHECK(reactor.questions() == 3);
  step("the server is silent");
  Lookup<Done> third(executor, reactor, "colour", Done{Tracked("third", 3), &log});
  run_for(executor, 300ms);
  CHECK(log == std::vector<std::string>{"red", "green", "no answer"});
  CHECK(reactor.questions() == 5);
  step("the server answers with an empty string, which is an answer too");
  log.clear();
  Reactor terse;
  Executor second_executor(terse);
  terse.server_answers(10ms, "");
  Lookup<Done> fourth(second_executor, terse, "colour", Done{Tracked("fourth", 4), &log});
  run_for(second_executor, 300ms);
  CHECK(log == std::vector<std::string>{""});
  CHECK(terse.questions() == 1);
}

TEST_CASE("2f.29 A lookup that is cancelled while it waits calls nobody", "[2f.29]") {
  Reactor reactor;
  Executor executor(reactor);
  std::vector<std::string> log;
  reactor.server_answers(50ms, "red");
  {
    Lookup<Done> lookup(executor, reactor, "colour", Done{Tracked("a", 1), &log});
    run_for(executor, 20ms);
    step("cancel it before the answer comes");
  }
  run_for(executor, 300ms);
  CHECK(log.empty());
}

TEST_CASE("2f.30 A lookup that is cancelled after its second question calls nobody either",
          "[2f.30]") {
  Reactor reactor;
  Executor executor(reactor);
  std::vector<std::string> log;
  std::optional<Lookup<Done>> lookup;
  step("ask a server that is silent");
  lookup.emplace(executor, reactor, "colour", Done{Tracked("a", 1), &log});
  run_for(executor, 150ms);
  CHECK(reactor.questions() == 2);
  step("cancel the lookup");
  lookup.reset();
  CHECK(lives().alive == 0);
  step("let time go on");
  run_for(executor, 300ms);
  CHECK(log.empty());
  if (log.empty() && lives().alive == 0) check_cases(200, check_drawn_lookup);
}

TEST_CASE(
    "2f.52 A lookup asks again and gives up on time, and takes a late answer to its first question",
    "[2f.52]") {
  Reactor reactor;
  Executor executor(reactor);
  std::vector<std::string> log;
  step("the server answers the first question after 150 ms");
  reactor.server_answers(150ms, "late");
  Lookup<Done> first(executor, reactor, "colour", Done{Tracked("first", 1), &log});
  run_for(executor, 99ms);
  CHECK(reactor.questions() == 1);
  run_for(executor, 2ms);
  CHECK(reactor.questions() == 2);
  run_for(executor, 200ms);
  CHECK(log == std::vector<std::string>{"late"});
  step("the server is silent: look after 199 ms, and after 201 ms");
  log.clear();
  Lookup<Done> second(executor, reactor, "shape", Done{Tracked("second", 2), &log});
  run_for(executor, 199ms);
  CHECK(log == std::vector<std::string>{});
  run_for(executor, 2ms);
  CHECK(log == std::vector<std::string>{"no answer"});
}
