// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/judge/compile_fail.hpp>
#include <grader/engine/judge/judge.hpp>
#include <grader/engine/judge/run_program.hpp>
#include <grader/engine/judge/run_before.hpp>
#include <grader/engine/run/callers.hpp>
#include <grader/engine/run/sandbox.hpp>
#include <grader/engine/run/sanitizer_log.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

constexpr int shortening = 5;  // the divisor of a shortened time limit
constexpr int attempts_max = 3;

class ProgramRun {
 public:
  ProgramRun(const Course& course, const Request& request, Program& program, Hangs& hangs)
      : course_(course), request_(request), program_(program), hangs_(hangs) {}

  void run(const std::function<void(const TestResult&)>& on_test) {
    for (std::size_t i = 0; i < program_.tests.size(); ++i) {
      TestResult& result = *program_.results[i];
      if (deaths_before_main_ >= 2) {
        repeat_verdict(result);
      } else {
        run_seeds(*program_.tests[i], result);
      }
      hangs_.note(*program_.tests[i], result);
      on_test(result);
    }
  }

 private:
  enum class Purpose { verdict, autopsy, trace };

  void run_seeds(const Test& test, TestResult& result) {
    is_shortened_ = hangs_.may_shorten(course_.task_of(test), test);
    // A simulated test takes all seeds in one process.
    const int runs = test.flavour == Flavour::sim ? 1 : std::max(1, request_.seeds);
    for (int i = 0; i < runs; ++i) {
      const std::int64_t earlier_ms = result.duration_ms;
      const bool may_differ = run_once(test, request_.seed + static_cast<std::uint64_t>(i), result);
      result.duration_ms += earlier_ms;
      if (result.verdict != Verdict::pass || !may_differ) return;
    }
  }

  // Returns whether another seed could end otherwise: not where nobody asked for this one.
  bool run_once(const Test& test, std::uint64_t seed, TestResult& result, int attempt = 1) {
    const Place place(scratch_folder(course_.root));
    const Proof proof = make_proof();
    const os::Ended ended = os::supervise(job_for(test, seed, place, proof, Purpose::verdict));
    // A virtual machine may charge its pause to the process that was running, as CPU time.
    const bool is_late = ended.cut == os::Cut::wall || ended.cut == os::Cut::cpu;
    if (is_late && ended.was_paused && attempt < attempts_max)
      return run_once(test, seed, result, attempt + 1);
    if (ended.was_starved) {
      result.verdict = Verdict::grader_error;
      result.message = say("machine.starved");
      return false;
    }
    Story story = parse_records(ended.records, test.id, course_.root);
    name_callers(story, program_.built.program, course_.root, program_.sandbox,
                 course_.task_of(test).files);
    std::string log = place.sanitizer_log();
    if (request_.sanitize == Sanitize::asan) log += ubsan_report_in(ended.output, ended.exit_code);
    const Evidence evidence{course_, test, ended, proof, std::move(story), std::move(log)};
    result.seed = seed;
    judge_evidence(evidence, result);
    if (ended_before_main(evidence)) note_early_death(result);
    if (test.flavour == Flavour::sim && died_untold(result)) tell_death(test, seed, result);
    if (test.flavour == Flavour::sim && failed_after_runs(result))
      tell_last_run(test, seed, result);
    if (result.verdict == Verdict::pass && test.flavour == Flavour::compile)
      judge_faulty_twin(course_, request_.sanitize, program_, test, result);
    const bool is_free = test.flavour == Flavour::threads || test.flavour == Flavour::process;
    return is_free || (test.flavour != Flavour::compile && evidence.story.is_seeded);
  }

  os::Job job_for(const Test& test, std::uint64_t seed, const Place& place, const Proof& proof,
                  Purpose purpose) const {
    os::Job job = make_job(program_.built.program, test, place, proof, request_.sanitize, seed,
                           timeout_s(test));
    for (const std::string& setting : program_.environment) job.environment.push_back(setting);
    if (request_.is_untrusted) enclose(job, place);
    job.ends_at_deadlock = !request_.is_untrusted;
    if (test.flavour == Flavour::sim && request_.seeds > 0)
      job.assignment += fmt::format("seeds {}\n", request_.seeds);
    if (purpose == Purpose::autopsy)  // a run that never ends must leave the time to tell it
      job.assignment += fmt::format("autopsy\nrun-limit {}\n", job.limits.cpu_ms / 2000);
    else if (purpose == Purpose::trace || request_.wants_trace)
      job.assignment += "trace\n";
    else
      job.assignment += "end-at-stub\n";
    if (!request_.wants_shrinking) job.assignment += "unshrunk\n";
    if (!request_.choices.empty()) job.assignment += "follow " + request_.choices + "\n";
    if (request_.wants_event_log) ask_for_event_log(job);
    return job;
  }

  // A process that dies tells nothing of its simulation.
  static bool died_untold(const TestResult& result) {
    switch (result.verdict) {
      case Verdict::crash:
      case Verdict::ub:
      case Verdict::memory:
      case Verdict::timeout:
        return result.moments.empty();
      default:
        return false;
    }
  }

  // The same again, each run in a process of its own first, to see in which event it dies. The
  // verdict stays what it was.
  void tell_death(const Test& test, std::uint64_t seed, TestResult& result) const {
    const Place place(scratch_folder(course_.root));
    const Proof proof = make_proof();
    const os::Ended ended = os::supervise(job_for(test, seed, place, proof, Purpose::autopsy));
    const Story story = parse_records(ended.records, test.id, course_.root);
    if (story.explored) result.event_log = story.event_log;
    if (!story.explored || story.moments.empty() || !story.tampering.empty()) return;
    result.moments = story.moments;
    result.timeline = story.timeline;
    result.steps = story.steps;
    result.options = story.explored->options;
    result.choices = story.explored->choices;
    if (!result.failure) return;
    result.failure->steps = story.steps;
    result.failure->failing_step = story.explored->failure.failing_step;
  }

  // A check outside of simulate() failed. No run broke a rule, so none was told.
  bool failed_after_runs(const TestResult& result) const {
    return result.verdict == Verdict::wrong && result.failure && result.choices.empty() &&
           request_.wants_shrinking && !request_.wants_event_log;
  }

  // The same again, to tell the first run of the last simulation before that check.
  void tell_last_run(const Test& test, std::uint64_t seed, TestResult& result) const {
    const Place place(scratch_folder(course_.root));
    const Proof proof = make_proof();
    const os::Ended ended = os::supervise(job_for(test, seed, place, proof, Purpose::trace));
    tell_run_before_failure(ended.records, test.id, course_.root, result);
  }

  int timeout_s(const Test& test) const {
    int whole = request_.timeout_s > 0 ? request_.timeout_s : test.timeout_s;
    if (test.flavour == Flavour::sim) whole = std::max(whole, campaign_s(whole));
    return is_shortened_ ? std::max(1, whole / shortening) : whole;
  }

  // A campaign of more seeds than the test's own gets more time, up to a day.
  int campaign_s(int whole) const {
    constexpr std::int64_t day_s = 86'400;
    return static_cast<int>(std::min(day_s, std::int64_t{whole} * std::max(1, request_.seeds)));
  }

  // The second time, whichever test comes next is no better off: the fault lies before main.
  void note_early_death(const TestResult& result) {
    ++deaths_before_main_;
    early_death_ = result;
  }

  void repeat_verdict(TestResult& result) const {
    result.verdict = early_death_.verdict;
    result.message = early_death_.message;
    result.failure = early_death_.failure;
  }

  const Course& course_;
  const Request& request_;
  Program& program_;
  Hangs& hangs_;
  int deaths_before_main_ = 0;
  bool is_shortened_ = false;  // the time limit of the current test
  TestResult early_death_;
};

}  // namespace

void run_program(const Course& course, const Request& request, Program& program, Hangs& hangs,
                 const std::function<void(const TestResult&)>& on_test) {
  ProgramRun(course, request, program, hangs).run(on_test);
}

}  // namespace grader
