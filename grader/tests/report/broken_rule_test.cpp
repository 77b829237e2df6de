// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// No report, drawing or format says that a rule broke unless that is known.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/run/self_deadlock.hpp>
#include <grader/report/broken_rule.hpp>
#include <grader/report/drawings/show.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/tests/support/sample_run.hpp>

#include <catch2/catch.hpp>

#include <set>

using namespace grader;
using namespace grader::tests;

namespace {

struct Ending {
  Verdict verdict;
  std::string message;
  std::string named;   // by the test's step or check
  std::string broken;  // the right answer
};

std::vector<Ending> endings() {
  load_catalogue(PATINA_ROOT);
  const std::string own = "own.no-use-after-move";
  const auto assertion = [](const char* text) { return say("judge.assertion", text); };
  return {
      {Verdict::wrong, say("judge.check", "a == b"), "", own},
      {Verdict::wrong, say("judge.check", "a == b"), "own.token", "own.token"},
      {Verdict::wrong, assertion("a vote is given once in a term (paper, 5.2)"), "",
       "raft.one-vote"},
      {Verdict::wrong, assertion("uncommitted_bytes is 0"), "own.token", "raft.uncommitted"},
      {Verdict::wrong, assertion("an entry that is read is in the log"), "own.token", ""},
      {Verdict::wrong, say("judge.exception", "vector::at"), "", ""},
      {Verdict::wrong, "a: was destroyed twice", "", "own.destroy-once"},
      {Verdict::wrong, "a: was used when it did not live", "", ""},
      {Verdict::crash, say("judge.crash-segv"), "own.token", ""},
      {Verdict::timeout, say("judge.timeout"), "", ""},
      {Verdict::deadlock, say("judge.deadlock"), "", ""},
  };
}

RunResult run_with(const Ending& ending) {
  RunResult run = only_test(failing_run(), "1a.02");
  TestResult& test = run.labs[0].tasks[0].tests[0];
  test.verdict = ending.verdict;
  test.message = ending.message;
  test.broken_rule = ending.named;
  test.failure->expression.clear();
  test.life.clear();
  Moment& moment = test.moments.emplace_back();
  moment.step = 1;
  moment.kind = "timer";
  moment.actor = "n1";
  moment.is_broken = true;
  return run;
}

ThreadEvent exchange(int step, int thread, const std::string& values) {
  ThreadEvent event;
  event.step = step;
  event.thread = thread;
  event.name = "exchange";
  event.object = "atomic 1";
  event.words = "exchange atomic 1 = " + values + " (acquire)";
  event.line = static_cast<unsigned>(10 * step);
  return event;
}

}  // namespace

TEST_CASE("broken rule: the report, the JSON and the drawing name only a rule that broke") {
  for (const Ending& ending : endings()) {
    INFO(ending.message);
    const RunResult run = run_with(ending);
    const TestResult& test = run.labs[0].tasks[0].tests[0];
    const bool is_own = ending.broken == test.rule;
    const bool is_other = !is_own && !ending.broken.empty();
    CHECK(rule_that_broke(test) == ending.broken);
    const std::string report = text_report(run, sample_course(), {});
    CHECK(has(report, "\n  rule  ") == is_own);
    CHECK(has(report, "\n  broke  ") == is_other);
    const std::string value = ending.broken.empty() ? "null" : '"' + ending.broken + '"';
    CHECK(has(json_report(run), "\"broken_rule\": " + value));
    const Capsule capsule = read_capsule(write_capsule(make_capsule(test, {})));
    CHECK(has(show_text(capsule, sample_course()), "\nrule: ") == is_own);
    const std::string page = show_page(capsule, sample_course());
    CHECK(has(page, "This broke the rule: " + ending.broken) == !ending.broken.empty());
  }
}

TEST_CASE("broken rule: an older capsule that blames the test's own rule is read correctly") {
  const TestResult test = run_with(endings()[2]).labs[0].tasks[0].tests[0];
  const Capsule now = make_capsule(test, {});
  Capsule older = now;
  older.broken_rule.clear();
  older.events.front().broken = older.rule;
  const Capsule read = read_capsule(write_capsule(older));
  CHECK(read.events.front().broken == "raft.one-vote");
  CHECK(compare(read, now).is_same);
}

TEST_CASE("broken rule: Raft's invariants still have the words by which their rules are known") {
  const std::string invariants =
      read_text(PATINA_ROOT "/labs/03-raft/include/patina/raft/invariants.hpp");
  std::set<std::string> rules;
  for (const std::string& line : lines_of(invariants))
    if (const std::size_t quote = line.find('"'); quote != std::string::npos)
      rules.insert(rule_stated_in(line.substr(quote)));
  for (const char* rule : {"one-vote", "leader-append-only", "monotonic", "uncommitted", "window"})
    CHECK(rules.contains("raft." + std::string(rule)));
}

TEST_CASE("self-deadlock: a thread that spins on its own lock is told where it took the lock") {
  load_catalogue(PATINA_ROOT);
  const int holder = GENERATE(0, 1);
  Story story;
  story.explored.emplace().kind = "livelock";
  story.object_names["atomic 1"] = "mutex_";
  story.threads = {exchange(1, holder, "false -> true"), exchange(2, 0, "true -> true"),
                   exchange(3, 0, "true -> true")};
  explain_self_deadlock(story);
  const Failure& failure = story.explored->failure;
  CHECK(has(failure.sentence, "mutex_, which it holds itself") == (holder == 0));
  CHECK(failure.line == (holder == 0 ? 10U : 0U));
}
