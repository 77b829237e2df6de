// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/stepped_test.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/workshop/child.hpp>
#include <grader/workshop/scheduler.hpp>
#include <grader/workshop/shown_sources.hpp>

#include <algorithm>

namespace grader::workshop {
namespace {

constexpr std::size_t schedule_bytes_max = 60'000;
constexpr long schedule_steps_max = 100'000;
constexpr int explorations_max = 1000;

// The test's program, stopped in one of its calls of explore(), which are counted from 1.
class StoppedTest {
 public:
  explicit StoppedTest(const SteppedTest& test) : test_(test) {}

  // Sends `line` to explore() call number `call`. If the program does not answer, the result is
  // that of failure_json().
  Json ask(int call, const std::string& line) {
    if (!child_ || call < call_) start();
    while (call_ < call && child_->ask("next")) ++call_;
    Json answer = Json::parse(child_->ask(line).value_or(""), nullptr, false);
    if (answer.is_object()) return answer;
    answer = failure_json(child_->fate());
    child_.reset();
    return answer;
  }

 private:
  void start() {
    const std::string assignment =
        fmt::format("PATINA1 step 0 {} {}\nfollow step\n", test_.id, test_.seed);
    child_.emplace(std::vector<std::string>{test_.program.string(), "--channel=3,4"}, assignment);
    call_ = 1;
  }

  const SteppedTest& test_;
  std::optional<Child> child_;
  int call_ = 1;
};

struct TestOpening {
  int calls = 0;
  int call = 1;
  Json trail;
};

// A test may call explore() several times, and a schedule does not say which call it belongs to.
// This function picks the first call that fails under the schedule, and otherwise the call in which
// the most moves of the schedule are valid. Calls with the option is_quiet are picked last, because
// the test expects them to fail.
TestOpening opening_of(StoppedTest& program, const std::string& schedule) {
  const auto rank = [](const Json& trail) {
    return std::tuple(-trail.value("quiet", 0), trail.value("fails", 0),
                      trail.value("moves", "").size());
  };
  TestOpening opening;
  for (int call = 1; call <= explorations_max; ++call) {
    Json trail = program.ask(call, "trail none");
    if (!trail.contains("moves")) break;
    // If the schedule crashes the program, the answer has no field "fits" (is the schedule valid
    // for this call?). It then stays 0.
    trail["fits"] = 0;
    if (!schedule.empty()) trail.update(program.ask(call, "trail " + schedule));
    if (call == 1 || rank(trail) > rank(opening.trail)) opening = {call, call, trail};
    opening.calls = call;
  }
  return opening;
}

// Returns the id of the message that says whether the test's schedule still makes it fail, or that
// there is no schedule. Both the page and the terminal show that message.
std::string notice_on(const SteppedTest& test, const Json& trail) {
  if (test.schedule.empty()) return test.has_failed ? "step.no-schedule" : "step.passes";
  if (trail.value("fails", 0) != 0) return "step.opened";
  return trail.value("fits", 0) != 0 ? "step.no-longer-fails" : "step.no-longer-fits";
}

// `request` looks like "2 weak; abb1": the number of the explore() call, and then the arguments of
// the program's command `view`.
Json view_of_test(StoppedTest& program, int calls, const std::string& request) {
  const std::size_t blank = request.find(' ');
  const long call = std::strtol(request.c_str(), nullptr, 10);
  if (call < 1 || call > calls || blank == std::string::npos || has(request, "\n"))
    return Json::object();
  return program.ask(static_cast<int>(call), "view" + request.substr(blank));
}

}  // namespace

bool is_schedule(const std::string& text) {
  static const Pattern memory("(unfair )?(weak|sequential)");
  static const Pattern steps(R"((?:\d|1[0-5])x(\d{1,5}))");
  static const Pattern outcome(R"(\d{1,2})");
  const std::size_t first = text.find(';');
  const std::size_t second = text.rfind(';');
  if (text.size() > schedule_bytes_max || std::ranges::count(text, ';') != 2) return false;
  if (has(text, "\n") || has(text, ",") || (first + 1 != second && text[first + 1] != ' '))
    return false;
  long total = 0;
  for (const std::string& word : listed_words(text.substr(first + 1, second - first - 1))) {
    const auto found = steps.match(word);
    if (!found) return false;
    total += std::stol((*found)[1]);
  }
  const auto is_outcome = [](const std::string& word) { return outcome.matches(word); };
  return memory.matches(text.substr(0, first)) && total <= schedule_steps_max &&
         std::ranges::all_of(listed_words(text.substr(second + 1)), is_outcome);
}

int serve_test(const Course& course, const SteppedTest& test) {
  StoppedTest program(test);
  const TestOpening opening = opening_of(program, test.schedule);
  if (opening.calls == 0) throw UsageError(say("step.never-explores", test.id));
  const std::string notice = notice_on(test, opening.trail);
  fmt::print("{}\n", say(notice, test.id));

  std::string mode = test.schedule.substr(0, test.schedule.find(';'));
  if (mode.empty()) mode = opening.trail.value("memory", "");
  std::ranges::replace(mode, ' ', '-');
  const std::string script =
      fmt::format("{}:{}:{}", opening.call, mode, opening.trail.value("moves", ""));
  GameFiles files = files_of_game(course.root, scheduler_folder);
  files["test.json"] =
      dump({{"title", translated(test.title)}, {"calls", opening.calls}, {"notice", notice}});
  const ShownSources sources(course, test.shows_solutions);
  return serve_game(files, {test.port, test.id, script}, [&](const std::string& request) {
    Json view = view_of_test(program, opening.calls, request);
    if (view.contains("threads")) sources.add_to(view);
    return dump(view);
  });
}

}  // namespace grader::workshop
