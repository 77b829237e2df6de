// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/build/machine_trouble.hpp>
#include <grader/engine/judge/run_built.hpp>
#include <grader/engine/judge/run_program.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/workers.hpp>

#include <algorithm>
#include <chrono>
#include <mutex>

namespace grader {
namespace {

// The program with only every `stride`th of its tests, beginning with the test at `first`.
Program share_of(const Program& program, std::size_t first, std::size_t stride) {
  Program share = program;
  share.tests.clear();
  share.results.clear();
  for (std::size_t i = first; i < program.tests.size(); i += stride) {
    share.tests.push_back(program.tests[i]);
    share.results.push_back(program.results[i]);
  }
  return share;
}

// The tests of each program, in as many shares as there are workers, so that no worker has nothing
// to do at the end. Tests with real threads stay together: each one needs the processors.
std::deque<Program> shares_of(const std::deque<Program>& programs, std::size_t workers) {
  std::deque<Program> shares;
  for (const Program& program : programs) {
    if (!program.built.is_ok) continue;
    const Flavour flavour = program.tests.front()->flavour;
    const bool is_free = flavour == Flavour::threads || flavour == Flavour::process;
    const std::size_t count = is_free ? 1 : std::min(workers, program.tests.size());
    for (std::size_t first = 0; first < count; ++first)
      shares.push_back(share_of(program, first, count));
  }
  return shares;
}

void run_share(const Course& course, const Request& request, Program& share, Hangs& hangs,
               const std::function<void(const TestResult&)>& on_test) {
  try {
    run_program(course, request, share, hangs, on_test);
  } catch (const std::exception& error) {  // the other programs still get their verdicts
    const std::string trouble = trouble_in(error.what());
    blame_machine(trouble.empty() ? say("engine.not-run") : trouble, error.what(), share);
  }
}

}  // namespace

// It costs the learner nothing.
void blame_machine(const std::string& sentence, const std::string& output, Program& program) {
  for (TestResult* result : program.results) {
    if (result->verdict != Verdict::grader_error) continue;
    result->message = sentence;
    result->failure.emplace();
    result->failure->sentence = result->message;
    result->failure->detail = output;
  }
}

int job_count(const Request& request) {
  return request.jobs > 0 ? request.jobs : os::processor_count();
}

void run_built(const Course& course, const Request& request, const std::deque<Program>& programs,
               Hangs& hangs, const Progress& progress) {
  using std::chrono::steady_clock;
  std::deque<Program> shares = shares_of(programs, static_cast<std::size_t>(job_count(request)));
  int total = 0;
  for (const Program& share : shares) total += static_cast<int>(share.tests.size());
  std::mutex mutex;
  int done = 0;
  progress("run", 0, total, "");
  os::run_on_workers(job_count(request), shares.size(), [&](std::size_t i) {
    // A test's own duration lacks the runs that explain its failure.
    auto began = steady_clock::now();
    run_share(course, request, shares[i], hangs, [&](const TestResult& result) {
      const std::lock_guard lock(mutex);
      progress("run", ++done, total, result.id);
      const auto took = std::chrono::floor<std::chrono::milliseconds>(steady_clock::now() - began);
      const bool hung = result.verdict == Verdict::timeout || result.verdict == Verdict::deadlock;
      if (hung && request.on_hang) request.on_hang(took.count());
      began = steady_clock::now();
    });
  });
}

std::set<std::string> run_until_failure(const Course& course, const Request& request,
                                        const std::deque<Program>& programs, Hangs& hangs,
                                        const Progress& progress) {
  std::set<std::string> not_run;
  bool has_failed = false;
  int done = 0;
  for (const Test* test : request.tests) {
    for (const Program& program : programs) {
      const auto at = std::ranges::find(program.tests, test);
      if (at == program.tests.end()) continue;
      if (has_failed) {
        not_run.insert(test->id);
        continue;
      }
      const auto index = static_cast<std::size_t>(at - program.tests.begin());
      Program share = share_of(program, index, program.tests.size());
      progress("run", done++, static_cast<int>(request.tests.size()), test->id);
      if (share.built.is_ok) run_share(course, request, share, hangs, [](const TestResult&) {});
      has_failed = share.results.front()->verdict != Verdict::pass;
    }
  }
  return not_run;
}

}  // namespace grader
