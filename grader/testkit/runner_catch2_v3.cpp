// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The main function of every test program, for Catch2 3: see runner.hpp.
#define CATCH_CONFIG_RUNNER
#include <catch2/catch_test_case_info.hpp>
#include <catch2/reporters/catch_reporter_event_listener.hpp>
#include <catch2/reporters/catch_reporter_registrars.hpp>
#include <catch2/reporters/catch_reporter_streaming_base.hpp>

#include "runner.hpp"

namespace {

int run_catch(int count, const char* const* arguments) {
  return Catch::Session().run(count, arguments);
}

class Listener : public Catch::EventListenerBase {
 public:
  using EventListenerBase::EventListenerBase;

  void testCaseStarting(const Catch::TestCaseInfo& info) override { tell_begin(info); }
  void assertionEnded(const Catch::AssertionStats& stats) override {
    tell_if_failed(stats.assertionResult);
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
class Silent : public Catch::StreamingReporterBase {
 public:
  using StreamingReporterBase::StreamingReporterBase;
  static std::string getDescription() { return "prints nothing"; }
};
CATCH_REGISTER_REPORTER("silent", Silent)

}  // namespace

int main(int count, char** arguments) { return run(count, arguments); }
