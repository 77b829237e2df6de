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

namespace {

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

int main(int count, char** arguments) { return run(count, arguments); }
