// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The main function of every test program, for Catch2 2.13: see runner.hpp.
#ifdef PATINA_CATCH2_IS_COMPILED  // by the distribution, and with a main function (catch2.cmake)
#define CATCH_CONFIG_EXTERNAL_INTERFACES
extern "C" int catch2_main(int count, char** arguments);
#else
#define CATCH_CONFIG_RUNNER
#endif
#include "runner.hpp"

#include <chrono>
#include <ctime>

namespace {

bool is_timer_starting = false;

int run_catch(int count, const char* const* arguments) {
#ifdef PATINA_CATCH2_IS_COMPILED
  return catch2_main(count, const_cast<char**>(arguments));  // which changes none of them
#else
  return Catch::Session().run(count, arguments);
#endif
}

class Listener : public Catch::TestEventListenerBase {
 public:
  using TestEventListenerBase::TestEventListenerBase;

  void testCaseStarting(const Catch::TestCaseInfo& info) override {
    TestEventListenerBase::testCaseStarting(info);
    tell_begin(info);
    is_timer_starting = testkit::is_connected();
  }
  bool assertionEnded(const Catch::AssertionStats& stats) override {
    tell_if_failed(stats.assertionResult);
    return true;
  }
  void testCaseEnded(const Catch::TestCaseStats& stats) override {
    tell_end(stats.totals.assertions);
  }
  void testRunEnded(const Catch::TestRunStats& stats) override {
    correct_summary(stats.totals.testCases);
  }
};
CATCH_REGISTER_LISTENER(Listener)

// Stays silent: the supervisor reads the records, and stdout is the learner's.
class Silent : public Catch::StreamingReporterBase<Silent> {
 public:
  using StreamingReporterBase::StreamingReporterBase;
  static std::string getDescription() { return "prints nothing"; }
  void assertionStarting(const Catch::AssertionInfo&) override {}
  bool assertionEnded(const Catch::AssertionStats&) override { return true; }
};
CATCH_REGISTER_REPORTER("silent", Silent)

}  // namespace

// Catch2 reads this clock just before a test, and keeps the time in a register. From there it gets
// all over the stack, which has to be the same in every run (same_memory.hpp).
std::chrono::system_clock::time_point std::chrono::system_clock::now() noexcept {
  timespec time{};
  if (is_timer_starting)
    is_timer_starting = false;
  else
    ::clock_gettime(CLOCK_REALTIME, &time);
  return time_point(seconds(time.tv_sec) + nanoseconds(time.tv_nsec));
}

int main(int count, char** arguments) { return run(count, arguments); }
