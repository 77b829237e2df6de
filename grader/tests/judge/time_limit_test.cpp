// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of how a report names the function that was running when a program reached its time limit.
#include <grader/report/diagnostics/stack_frames.hpp>
#include <grader/tests/support/golden.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

std::string function_in(const std::string& signature) {
  const auto frames = course_frames("#4 " + signature + " labs/04/src/a.hpp:3\n");
  return frames.size() == 1 ? frames.front().function : "no frame";
}

}  // namespace

TEST_CASE("time limit: a function is named without its types and arguments") {
  CHECK(function_in("patina::Task<int> patina::Queue<std::pair<int, int> >::pop<8>(int) const") ==
        "Queue::pop");
  CHECK(function_in("patina::mvcc::settle<S>(patina::mvcc::settle<S>(S&)::_ZN6patina.Frame*) "
                    "[clone .actor]") == "mvcc::settle");
  CHECK(function_in("patina::(anonymous namespace)::walk(int)::{lambda()#1}::operator()() const") ==
        "walk");
  CHECK(function_in("patina::Box<int>::operator->() const") == "Box::operator->");
  CHECK(function_in("patina::Less::operator()(int, int)") == "Less::operator()");
  CHECK(function_in("patina::Rc<int>::operator bool() const") == "Rc::operator bool");
  CHECK(function_in("decltype(auto) patina::apply<F>(F&&)") == "apply");
  CHECK(function_in("patina::Mutex::lock (this=...) at") == "Mutex::lock");
  CHECK(function_in("decltype (f()) patina::apply<F>(F&&)") == "apply");
  CHECK(function_in("the test") == "the test");
  CHECK(function_in("auto patina_unit_1::the test::{lambda()#1}::operator()()") == "the test");
  CHECK(function_in("void patina::Arena<int>::for_each<the test::{lambda()#1}>(F&&)") ==
        "Arena::for_each");
}

TEST_CASE("time limit: of the stacks of all threads, only the course's frames are left") {
  const std::string text = plain_stacks(tests::read_data("stacks/gdb-stuck.told"));
  CHECK(text ==
        "Thread 3:\n#0 stuck at labs/01-ownership/src/patina/box.hpp:15\n"
        "Thread 2:\n#0 stuck at labs/01-ownership/src/patina/box.hpp:14\n"
        "Thread 1:\n#0 stuck at labs/01-ownership/src/patina/box.hpp:16\n"
        "#1 main at labs/01-ownership/tests/1a/box.cpp:10\n");
  CHECK(own_frame(text, {}).value_or(StackFrame()).place ==
        "labs/01-ownership/src/patina/box.hpp:15");
  CHECK(plain_stacks("#0 poll at poll.c:3\n") == "#0 poll at poll.c:3\n");
}

TEST_CASE("time limit: the function that loops is named, though most samples miss it") {
  const StackFrame test{"the test", "labs/04/tests/4h/a.cpp:9"};
  const StackFrame executor{"Executor::run", "solutions/02/src/executor.hpp:5"};
  const StackFrame caller{"commit", "labs/04/src/a.hpp:40"};
  const StackFrame helper{"time_left", "labs/04/src/a.hpp:3"};
  const StackFrame loop_top{"settle", "labs/04/src/a.hpp:20"};
  const StackFrame loop_end{"settle", "labs/04/src/a.hpp:25"};
  std::vector<std::vector<StackFrame>> samples(50, {executor, test});
  CHECK(busiest_stack(samples, {}).starts_with("#0 Executor::run at"));
  samples.push_back({loop_top, caller, executor, test});
  samples.push_back({helper, loop_end, caller, executor, test});
  samples.push_back({loop_end, caller, executor, test});
  CHECK(busiest_stack(samples, {}).starts_with("#0 settle at labs/04/src/a.hpp:25\n#1 commit at"));
  CHECK(busiest_stack({{test}}, {}).empty());
}

TEST_CASE("time limit: a function of the task is named before one that it calls") {
  const StackFrame poll{"Task::poll", "labs/02/src/task.hpp:5"};
  const StackFrame settle{"settle", "labs/04/src/a.hpp:20"};
  const std::string stack = busiest_stack({{poll}, {poll, settle}}, {"src/a.hpp"});
  CHECK(stack == "#0 Task::poll at labs/02/src/task.hpp:5\n#1 settle at labs/04/src/a.hpp:20\n");
  CHECK(own_frame(stack, {"src/a.hpp"}).value_or(StackFrame()).function == "settle");
}
