// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets Catch2 tests run under the explorer. This header must compile as C++11.
//
// Interface:
//   EXPLORED_TEST_CASE("title", "[tags]") { ... }   as TEST_CASE, and the body is explored
//   testkit::explore::test([&] { ... })             in any test or SECTION, also with Options
// CHECK, REQUIRE, their variants and FAIL work in all threads of the body. The first one that fails
// ends the exploration, and the test fails once, with the trace. INFO adds a line to the trace.
// Outside of an explored body, these macros behave as usual. A body must not contain SECTION or
// GENERATE: use them in the enclosing test instead.
// Thread rule: one exploration at a time.
#pragma once

#if __has_include(<catch2/catch_version_macros.hpp>)
#include <catch2/catch_test_macros.hpp>
#include <catch2/interfaces/catch_interfaces_registry_hub.hpp>
#else
#include <catch2/catch.hpp>
#endif
#include <testkit/explore/test.hpp>

#include <memory>
#include <sstream>

namespace Catch {

// Replaces Catch2's message stream. Catch2 takes its streams from a global pool, and that pool must
// not grow during an execution, because memory allocated then lasts only as long as the execution.
struct ExploredStream {
  std::ostringstream m_stream;

  template <class T>
  ExploredStream& operator<<(const T& value) {
    m_stream << value;
    return *this;
  }
};

// Replaces Catch2's AssertionHandler. Outside of an execution, it forwards each call to a real one.
class ExploredHandler {
 public:
  ExploredHandler(StringRef macro, const SourceLineInfo& place, StringRef expression,
                  ResultDisposition::Flags flags)
      : macro_(macro), place_(place), expression_(expression), flags_(flags) {
    if (!testkit::explore::is_exploring()) real();
  }

  template <class T>
  void handleExpr(const ExprLhs<T>& operand) {
    handleExpr(operand.makeUnaryExpr());
  }
  void handleExpr(const ITransientExpression& expression) {
    if (real_) return real_->handleExpr(expression);
    const bool is_negated = (flags_ & ResultDisposition::FalseTest) != 0;
    if (expression.getResult() != is_negated || (flags_ & ResultDisposition::SuppressFail) != 0)
      return;
    testkit::explore::leave_execution();
    std::ostringstream values;
    expression.streamReconstructedExpression(values);
    fail("with " + values.str());
  }
  void handleMessage(ResultWas::OfType type, std::string text) {
    if (real_) return real_->handleMessage(type, static_cast<std::string&&>(text));
    if ((type & ResultWas::FailureBit) != 0) fail(text);
    testkit::explore::note_in_trace(text);
  }
  void handleExceptionThrownAsExpected() {
    if (real_) real_->handleExceptionThrownAsExpected();
  }
  void handleExceptionNotThrownAsExpected() {
    if (real_) real_->handleExceptionNotThrownAsExpected();
  }
  void handleThrowingCallSkipped() {
    if (real_) real_->handleThrowingCallSkipped();
  }
  void handleUnexpectedExceptionNotThrown() {
    if (!real_) fail("threw nothing");
    real_->handleUnexpectedExceptionNotThrown();
  }
  void handleUnexpectedInflightException() {
    if (real_) return real_->handleUnexpectedInflightException();
    testkit::explore::leave_execution();
    fail("threw " + translateActiveException());
  }
  [[nodiscard]] bool allowThrows() const { return !real_ || real_->allowThrows(); }
  void complete() {
    if (real_) real_->complete();
  }
  operator AssertionHandler&() { return real(); }  // NOLINT: for CHECK_THROWS_WITH

 private:
  AssertionHandler& real() {
    if (!real_) real_.reset(new AssertionHandler(macro_, place_, expression_, flags_));
    return *real_;
  }
  [[noreturn]] void fail(const std::string& why) const {
    testkit::explore::fail_execution(
        place_.file, static_cast<int>(place_.line),
        std::string(macro_) + "(" + std::string(expression_) + ") " + why);
  }

  StringRef macro_;
  SourceLineInfo place_;
  StringRef expression_;
  ResultDisposition::Flags flags_;
  std::unique_ptr<AssertionHandler> real_;
};

inline void report_explored(const char* file, int line, const std::string& text) {
  ExploredHandler handler("explore", SourceLineInfo(file, static_cast<std::size_t>(line)),
                          StringRef(), ResultDisposition::ContinueOnFailure);
  handler.handleMessage(ResultWas::ExplicitFailure, text);
  handler.complete();
}

static const bool is_explorers_reporter = testkit::explore::set_reporter(report_explored);

}  // namespace Catch

// Each of Catch2's assertions begins with `Catch::AssertionHandler catchAssertionHandler(...)`.
// This macro turns that declaration into one of an unused pointer, and then declares an
// ExploredHandler under the name that Catch2 expects.
#define catchAssertionHandler(...) \
  *catchUnused = nullptr;          \
  static_cast<void>(catchUnused);  \
  ::Catch::ExploredHandler catchAssertionHandler(__VA_ARGS__)
#define MessageStream() ExploredStream()

#undef INTERNAL_CATCH_INFO
#define INTERNAL_CATCH_INFO(macro, text)                                                          \
  const std::unique_ptr<::Catch::ScopedMessage> INTERNAL_CATCH_UNIQUE_NAME(scopedMessage)(        \
      ::testkit::explore::is_exploring()                                                          \
          ? (::testkit::explore::note_in_trace(                                                   \
                 (::Catch::ExploredStream() << text).m_stream.str()),                             \
             nullptr)                                                                             \
          : new ::Catch::ScopedMessage(                                                           \
                ::Catch::MessageBuilder(macro, CATCH_INTERNAL_LINEINFO, ::Catch::ResultWas::Info) \
                << text));

#define PATINA_CAPTURER(name, macro, ...)                                                   \
  const std::unique_ptr<::Catch::Capturer> name(                                            \
      ::testkit::explore::is_exploring()                                                    \
          ? nullptr                                                                         \
          : new ::Catch::Capturer(macro, CATCH_INTERNAL_LINEINFO, ::Catch::ResultWas::Info, \
                                  __VA_ARGS__))

#undef INTERNAL_CATCH_CAPTURE
#if defined(UNSCOPED_CAPTURE) || defined(CATCH_UNSCOPED_CAPTURE)  // newer releases of Catch2 3
#define INTERNAL_CATCH_CAPTURE(name, macro, is_scoped, ...) \
  PATINA_CAPTURER(name, macro, #__VA_ARGS__, is_scoped);    \
  if (name) name->captureValues(0, __VA_ARGS__)
#else
#define INTERNAL_CATCH_CAPTURE(name, macro, ...) \
  PATINA_CAPTURER(name, macro, #__VA_ARGS__);    \
  if (name) name->captureValues(0, __VA_ARGS__)
#endif

#define PATINA_EXPLORED_TEST_CASE(body, ...)       \
  static void body();                              \
  TEST_CASE(__VA_ARGS__) {                         \
    if (::testkit::explore::test(body)) SUCCEED(); \
  }                                                \
  static void body()
#define EXPLORED_TEST_CASE(...) \
  PATINA_EXPLORED_TEST_CASE(INTERNAL_CATCH_UNIQUE_NAME(explored_body), __VA_ARGS__)
