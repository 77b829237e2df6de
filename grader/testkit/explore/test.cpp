// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/explore/test.hpp>

#include <cstdio>
#include <cstdlib>

#include "exploration.hpp"
#include "report.hpp"
#include "trace.hpp"

namespace testkit::explore {
namespace {

void fail_at_exit(int status, void*) {
  if (status != 0) return;
  std::fflush(nullptr);
  std::_Exit(1);
}

void report_without_framework(const char* file, int line, const std::string& text) {
  std::fprintf(stderr, "%s:%d: %s\n", file, line, text.c_str());
  ::on_exit(fail_at_exit, nullptr);
}

Reporter the_reporter = report_without_framework;

// Prints a warning for a test that has passed although not every schedule was explored.
void tell_limits(const Result& result, const char* file, int line) {
  const char* const budget = "the budget is spent (Options::executions_max, steps_total_max)";
  std::string why;
  for (const std::string& gap : result.unseen) why += (why.empty() ? "" : "; ") + gap;
  if (why.empty() && !result.is_exhausted) why = budget;
  if (!result.model_limit.empty()) why += (why.empty() ? "" : "; ") + result.model_limit;
  std::fprintf(stderr, "%s:%d: nothing was found in %llu runs, but not every order was tried: %s\n",
               file, line, static_cast<unsigned long long>(result.executions), why.c_str());
}

}  // namespace

bool set_reporter(Reporter reporter) {
  the_reporter = reporter;
  return true;
}

bool is_exploring() noexcept { return is_explored_thread && world.is_running; }
void leave_execution() noexcept { ++arena_pauses; }

void fail_execution(const char* file, int line, const std::string& text) {
  leave_execution();
  const std::uint32_t now = note([] { return Event{0, "check", "", 0, "", "", {}, 0, 0, ""}; });
  fail(Kind::check, std::string(file) + ":" + std::to_string(line) + ": " + text, Where(), {now});
}

void note_in_trace(const std::string& text) {
  note([&] { return Event{0, "note", "", 0, "", "", {}, 0, 0, text}; });
}

std::shared_ptr<bool> fail_unless_read(const Failure& failure, Where where) {
  const std::string text = "explore() has failed (" + std::string(name_of(failure.kind)) +
                           "), and nobody called has_failed() on its result";
  return {new bool(false), [text, where](const bool* was_read) {
            if (!*was_read) the_reporter(where.file_name(), static_cast<int>(where.line()), text);
            delete was_read;
          }};
}

bool detail::test(const Options& options, void (*body)(void*), void* argument, const char* file,
                  int line) {
  Program inner{body, argument, Where()};
  const auto run = [](void* held) {
    const Program& program = *static_cast<const Program*>(held);
    program.body(program.argument);
    end_thread();
  };
  const Result result = run_exploration(options, {run, &inner, Where()}, false);
  if (options.is_quiet) return !result.has_failed();
  if (result.has_failed())
    the_reporter(file, line, "the explorer found a run that fails\n" + story_of(result));
  else if (!result.is_exhausted || !result.model_limit.empty())
    tell_limits(result, file, line);
  return !result.has_failed();
}

}  // namespace testkit::explore
