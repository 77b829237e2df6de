// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Stand-ins for the code that the programs `everyday` and `learner` lack (grader.cmake has the
// lists). They are weak symbols: in a program that has the real function, the linker takes that.
//
// Interface: the functions of the missing files, by the same names. Each one starts ./grade again
// with the words that were typed, and ./grade then builds and starts the program that has it.
// Invariant: nobody can tell the programs apart, except by the time that the build takes.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/debugger.hpp>
#include <grader/cli/start.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/teacher/teacher.hpp>
#include <grader/engine/tools/doctor.hpp>
#include <grader/report/formats/report.hpp>

namespace grader {

namespace {

// The verb stands in the help; its own words, and its own --help, are the larger program's.
void hand_over(Arguments& arguments, const char* verb, const char* about, const char* variable) {
  arguments.verb(verb, say(about)).any_words().action([=] { start_larger_program(variable); });
}

}  // namespace

[[gnu::weak]] void add_bench(Arguments& arguments, Context&) {
  hand_over(arguments, "bench", "bench.about", for_learner);
}
[[gnu::weak]] void add_debug(Arguments& arguments, Context&) {
  hand_over(arguments, "debug", "debug.about", for_learner);
}
[[gnu::weak]] void add_doctor(Arguments& arguments, Context&) {
  hand_over(arguments, "doctor", "doctor.about", for_learner);
}
[[gnu::weak]] void add_drill(Arguments& arguments, Context&) {
  hand_over(arguments, "drill", "drill.about", for_learner);
}
[[gnu::weak]] void add_lint(Arguments& arguments, Context&) {
  hand_over(arguments, "lint", "lint.about", for_learner);
}
[[gnu::weak]] void add_submit(Arguments& arguments, Context&) {
  hand_over(arguments, "submit", "submit.about", for_learner);
}
[[gnu::weak]] void add_update(Arguments& arguments, Context&) {
  hand_over(arguments, "update", "update.about", for_learner);
}

// `replay --gdb` has judged the test by then, and judges it once more.
[[gnu::weak]] void start_debugger(Context&, const Request&, const TestResult&, bool) {
  start_larger_program(for_learner);
}

[[gnu::weak]] void require_format(Format format) {
  if (format != Format::text) start_larger_program(for_learner);
}
[[gnu::weak]] std::string write_report(Format /*format*/, const RunResult& run,
                                       const Course& course, const ReportOptions& options) {
  return text_report(run, course, options);
}

// For judge mode, where every start is somebody else's submission.
[[gnu::weak]] Diagnosis examine_sandbox(const std::filesystem::path&) {
  start_larger_program(for_learner);
}
[[gnu::weak]] JudgedSubmission judge_submission(const Course&, const Request&,
                                                const std::filesystem::path&, const Progress&,
                                                const TimeLimit&) {
  start_larger_program(for_learner);
}

[[gnu::weak]] void add_class(Arguments& arguments, Context&) {
  hand_over(arguments, "class", "class.about", for_staff);
}
[[gnu::weak]] void add_course_check(Arguments& arguments, Context&) {
  hand_over(arguments, "course-check", "check.about", for_staff);
}
[[gnu::weak]] void add_handout(Arguments& arguments, Context&) {
  hand_over(arguments, "handout", "handout.about", for_staff);
}
[[gnu::weak]] void add_package(Arguments& arguments, Context&) {
  hand_over(arguments, "package", "package.about", for_staff);
}
[[gnu::weak]] void add_prove(Arguments& arguments, Context&) {
  hand_over(arguments, "prove", "prove.about", for_staff);
}
[[gnu::weak]] void add_starter(Arguments& arguments, Context&) {
  hand_over(arguments, "starter", "starter.about", for_staff);
}
[[gnu::weak]] Syllabus read_teacher_folder(const Course&) { start_larger_program(for_staff); }
[[gnu::weak]] std::map<std::string, std::string> hidden_failures(const Course&, const RunResult&) {
  start_larger_program(for_staff);
}

}  // namespace grader
