// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The main function of the course's own tests. It differs from Catch2's in two ways: a test that
// checks nothing fails, and the testkit's checks count like Catch2's assertions. The exit code is 1
// if a test fails, breaks a rule or has no assertion, or if no test matches the arguments. It is 77
// if every test was skipped.
// Defined if the distribution ships Catch2 precompiled, with its own main function (catch2.cmake).
#ifdef PATINA_CATCH2_IS_COMPILED
#define CATCH_CONFIG_EXTERNAL_INTERFACES
extern "C" int catch2_main(int count, char** arguments);
#else
#define CATCH_CONFIG_RUNNER
#endif
#include <grader/tests/main/skip.hpp>
#include <testkit/check.hpp>
#include <testkit/life.hpp>

#include <catch2/catch.hpp>
#if CATCH_VERSION_MAJOR >= 3
#include <catch2/catch_test_case_info.hpp>
#include <catch2/reporters/catch_reporter_event_listener.hpp>
#include <catch2/reporters/catch_reporter_registrars.hpp>
#endif

#include <cstdio>
#include <cstdlib>
#include <string>

namespace {

#if CATCH_VERSION_MAJOR >= 3
using ListenerBase = Catch::EventListenerBase;
#else
using ListenerBase = Catch::TestEventListenerBase;
#endif

constexpr int exit_skipped = 77;
std::string skip_reason;  // of the running test

class Auditor : public ListenerBase {
 public:
  using ListenerBase::ListenerBase;

  void testCaseStarting(const Catch::TestCaseInfo& info) override {
    ListenerBase::testCaseStarting(info);
    title_ = info.name;
    skip_reason.clear();
    testkit::begin_story(info.lineInfo.file, static_cast<unsigned>(info.lineInfo.line));
    testkit::begin_lives();
  }

  void testCaseEnded(const Catch::TestCaseStats& stats) override {
    testkit::end_lives();
    if (stats.totals.testCases.failed != 0) {
      ++failed_;
    } else if (testkit::broken_rules() != 0) {
      ++failed_by_audit_;
      std::printf("FAIL  %s: it breaks a rule, as stderr says above\n", title_.c_str());
    } else if (!skip_reason.empty()) {
      ++skipped_;
      std::printf("skipped: %s: %s\n", title_.c_str(), skip_reason.c_str());
    } else if (stats.totals.assertions.total() == 0 && testkit::asked_rules() == 0) {
      ++failed_by_audit_;
      std::printf("FAIL  %s: it asserts nothing, and does not call skip()\n", title_.c_str());
    } else {
      ++passed_;
    }
  }

  // Catch2's summary would count two kinds of tests as passed: skipped tests, and tests that
  // testCaseEnded() has failed. If there is such a test, or if no test ran, this function prints
  // its own summary and exits before Catch2 prints.
  void testRunEnded(const Catch::TestRunStats& /*stats*/) override {
    if (skipped_ + failed_by_audit_ == 0 && passed_ + failed_ != 0) return;
    std::printf("Test cases: %d passed, %d failed, %d skipped\n", passed_,
                failed_ + failed_by_audit_, skipped_);
    if (failed_ + failed_by_audit_ != 0 || passed_ + skipped_ == 0) std::exit(EXIT_FAILURE);
    std::exit(passed_ == 0 ? exit_skipped : EXIT_SUCCESS);
  }

 private:
  std::string title_;
  int passed_ = 0;
  int failed_ = 0;
  int skipped_ = 0;
  int failed_by_audit_ = 0;  // tests that testCaseEnded() fails, although Catch2 passes them
};
CATCH_REGISTER_LISTENER(Auditor)

}  // namespace

void grader::tests::skip(std::string_view reason) { skip_reason = reason; }

int main(int count, char** arguments) {
#ifdef PATINA_CATCH2_IS_COMPILED
  const int failures = catch2_main(count, arguments);
#else
  const int failures = Catch::Session().run(count, arguments);
#endif
  return failures == 0 ? EXIT_SUCCESS : EXIT_FAILURE;  // 77 failures must not look like a skip
}
