// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/judge.hpp>
#include <grader/engine/run/sanitizer_log.hpp>
#include <grader/report/diagnostics/stack_frames.hpp>
#include <grader/report/diagnostics/stacks.hpp>
#include <grader/report/told.hpp>

#include <csignal>
#include <cstring>

namespace grader {
namespace {

// A PATINA_TODO line counts for its own task and for those that use it; other tasks of the same
// header are no concern of this test.
const Todo* todo_that_counts(const Evidence& evidence) {
  const Story& story = evidence.story;
  if (!story.todos.empty()) return &story.todos.front();
  const Task& task = evidence.course.task_of(evidence.test);
  for (const Todo& line : story.todo_lines) {
    if (line.task == task.id) return &line;
    for (const std::string& used : task.uses)
      if (line.task == used) return &line;
  }
  return nullptr;
}

bool ran_out_of_memory(const Evidence& evidence) {
  if (evidence.ended.cut == os::Cut::memory) return true;
  if (is_memory_exhaustion(evidence.sanitizer_log)) return true;
  for (const StoryFailure& failure : evidence.story.failures)
    if (failure.kind == "exception" && has(failure.failure.sentence, "std::bad_alloc")) return true;
  return !evidence.story.assertion && evidence.ended.signal == SIGABRT &&
         has(evidence.ended.output, "'std::bad_alloc'");
}

bool crashed(const Evidence& evidence) {
  const os::Cut cut = evidence.ended.cut;
  if (evidence.ended.signal == 0) return cut == os::Cut::stopped || cut == os::Cut::threads;
  return !(evidence.ended.signal == SIGABRT && evidence.story.assertion);
}

bool is_wrong(const Story& story) {
  return story.assertion || !story.failures.empty() || story.failed > 0;
}

// What the explorer proved, where that and no sanitizer's report is why the verdict is what it is.
const Explored* explored(const Evidence& evidence, Verdict verdict) {
  const auto& found = evidence.story.explored;
  if (!found || found->verdict != verdict || sanitizer_verdict(evidence.sanitizer_log))
    return nullptr;
  return &*found;
}

bool is_proven(const Evidence& evidence) {
  return evidence.story.ended && evidence.ended.exit_code == evidence.proof.exit_code;
}

std::string trouble_of(const Evidence& evidence) {
  return sanitizer_trouble(evidence.sanitizer_log,
                           evidence.story.said_hello ? "" : evidence.ended.output);
}

// The test is not in the program, or has no check. A test may fail before its first check, for
// example through broke_rule(), and that failure is the verdict.
bool checks_nothing(const Story& story) {
  const bool has_failed = is_wrong(story) || story.explored;
  return !story.began || (story.ended && story.assertions == 0 && !has_failed);
}

Verdict verdict_from(const Evidence& evidence) {
  const Story& story = evidence.story;
  const os::Ended& ended = evidence.ended;
  if (!ended.was_started || !trouble_of(evidence).empty()) return Verdict::grader_error;
  const bool is_clean = ended.exit_code == evidence.proof.exit_code;
  if (is_clean && story.said_hello && checks_nothing(story))
    return evidence.test.is_own() ? Verdict::wrong : Verdict::grader_error;
  if (!story.tampering.empty()) return Verdict::tamper;
  if (story.said_hello && story.nonce != evidence.proof.nonce) return Verdict::tamper;
  if (todo_that_counts(evidence) != nullptr) return Verdict::not_implemented;
  if (ended.cut == os::Cut::output) return Verdict::output_limit;
  if (ran_out_of_memory(evidence)) return Verdict::memory;
  if (const auto found = sanitizer_verdict(evidence.sanitizer_log)) return *found;
  if (story.explored) return story.explored->verdict;
  if (ended.cut == os::Cut::wall && ended.all_asleep) return Verdict::deadlock;
  if (ended.cut == os::Cut::wall || ended.cut == os::Cut::cpu) return Verdict::timeout;
  if (crashed(evidence)) return Verdict::crash;
  if (is_wrong(story)) return Verdict::wrong;
  return is_proven(evidence) ? Verdict::pass : Verdict::premature_exit;
}

// The learner's line on the stack is told rather than a line of what is given or of the solution,
// where that line was called from.
void blame_own_line(const std::string& stacks, Failure& failure) {
  const auto place = own_place(stacks);
  if (!place || is_learners_file(failure.file)) return;
  if (!failure.file.empty() && !is_learners_file(place->file)) return;
  failure.file = place->file;
  failure.line = place->line;
}

// Of a program that was ended at its time limit: gdb's stacks, or those that it told itself.
std::string stacks_at_limit(const Evidence& evidence) {
  const std::string seen = tidy_stacks(evidence.ended.stacks, evidence.course.root);
  return plain_stacks(seen.empty() ? evidence.story.stack : seen);
}

std::optional<StackFrame> frame_at_limit(const Evidence& evidence) {
  return own_frame(stacks_at_limit(evidence), evidence.course.task_of(evidence.test).files);
}

// The rule that the test named for what it did when it failed; empty: its own.
std::string named_rule(const Story& story, Verdict verdict) {
  if (story.explored) return story.explored->rule;
  if (verdict == Verdict::wrong && story.assertion) return story.assertion->rule;
  if (verdict == Verdict::wrong && !story.failures.empty()) return story.failures.front().rule;
  return is_red(verdict) && !story.ended ? story.step_rule : "";
}

// A segmentation fault with only frames of libraries comes after its cause, so these say nothing.
std::string crash_stack(const Evidence& evidence) {
  const std::string& stack = evidence.story.stack;
  if (evidence.ended.signal == SIGSEGV && !stack.empty() && course_frames(stack).empty())
    return say("judge.crash-elsewhere");
  return plain_stacks(stack);
}

Failure failure_from(const Evidence& evidence, Verdict verdict) {
  const Story& story = evidence.story;
  Failure failure;
  if (verdict == Verdict::wrong || verdict == Verdict::crash ||
      verdict == Verdict::premature_exit) {
    if (story.assertion)
      failure = story.assertion->failure;
    else if (!story.failures.empty())
      failure = story.failures.front().failure;
  }
  if (const Explored* found = explored(evidence, verdict)) failure = found->failure;
  failure.steps = story.steps;
  // A test goes on after a failed check, so step 0 means that the check came before all steps.
  const bool is_check = !failure.expression.empty() && !story.explored;
  if (failure.failing_step == 0 && !story.steps.empty() && !is_check)
    failure.failing_step = story.steps.back().number;
  if (verdict == Verdict::race || verdict == Verdict::ub || verdict == Verdict::leak ||
      verdict == Verdict::memory)
    failure.detail = tidy_stacks(evidence.sanitizer_log, evidence.course.root);
  if (verdict == Verdict::timeout || verdict == Verdict::deadlock) {
    failure.detail = stacks_at_limit(evidence);
    if (const auto frame = frame_at_limit(evidence)) blame_own_line(frame->place, failure);
  }
  if (verdict == Verdict::crash || (verdict == Verdict::memory && failure.detail.empty()))
    failure.detail = crash_stack(evidence);
  if (failure.file.starts_with("grader/testkit/")) {  // nothing there is to be fixed
    failure.file.clear();
    failure.line = 0;
  }
  // If an assertion blames no line, only its callers lead to the mistake.
  const bool needs_callers =
      !story.thrown.empty() || (story.assertion && story.assertion->failure.line == 0);
  blame_own_line(failure.detail.empty() ? story.stack : failure.detail, failure);
  if (verdict == Verdict::wrong && failure.detail.empty())
    failure.detail = (needs_callers ? plain_stacks(story.stack) : "") + story.notes;
  return failure;
}

// These are the words of glibc's allocator before it aborts.
bool tells_of_bad_free(const std::string& output) {
  return has(output, "double free ") || has(output, "(): invalid pointer");
}

std::string crash_sentence(const os::Ended& ended) {
  if (ended.cut == os::Cut::stopped) return say("judge.stopped");
  if (ended.cut == os::Cut::threads) return say("judge.threads");
  if (ended.signal == SIGABRT && has(ended.output, "terminate called"))
    return say("judge.crash-exception");
  if (ended.signal == SIGABRT && tells_of_bad_free(ended.output)) return say("judge.crash-free");
  if (ended.signal == SIGSEGV) return say("judge.crash-segv");
  if (ended.signal == SIGILL) return say("judge.crash-trap");
  return say("judge.crash", ended.signal, ::strsignal(ended.signal));
}

std::string where_sentence(const Evidence& evidence, const char* id) {
  const auto frame = frame_at_limit(evidence);
  return frame ? say(id, frame->function, frame->place) : "";
}

std::string todo_sentence(const Evidence& evidence) {
  const Todo& todo = *todo_that_counts(evidence);
  if (todo.task != evidence.test.task) return say("judge.needs-first", todo.task, todo.what);
  if (todo.what.empty()) return say("judge.todo-line", todo.task);
  return say("judge.todo", todo.what);
}

std::string wrong_sentence(const Story& story) {
  if (story.assertion) return say("judge.assertion", story.assertion->failure.sentence);
  if (story.failures.empty()) return say(checks_nothing(story) ? "mine.no-check" : "judge.wrong");
  const StoryFailure& first = story.failures.front();
  if (first.kind == "exception") return say("judge.exception", first.failure.sentence);
  if (first.kind == "rule") return first.failure.sentence;
  return say("judge.check", first.failure.expression);
}

// The explorer sends the bare text of an assertion, which says what should have been true.
std::string explored_sentence(const Explored& found) {
  const std::string& text = found.failure.sentence;
  return found.kind == "failed assertion" ? say("judge.assertion", text) : text;
}

std::string sentence_for(const Evidence& evidence, Verdict verdict) {
  const os::Ended& ended = evidence.ended;
  if (const Explored* found = explored(evidence, verdict)) return explored_sentence(*found);
  const std::string place = ended_before_main(evidence) ? say("judge.before-main") : "";
  switch (verdict) {
    case Verdict::pass:
      return "";
    case Verdict::grader_error:
      if (const std::string trouble = trouble_of(evidence); !trouble.empty()) return trouble;
      return ended.was_started ? say("judge.no-test") : say("judge.not-started");
    case Verdict::tamper:
      return say("judge.tamper", evidence.story.tampering);
    case Verdict::not_implemented:
      return todo_sentence(evidence);
    case Verdict::output_limit:
      return say("judge.output-limit");
    case Verdict::memory:
      return say("judge.memory");
    case Verdict::race:
    case Verdict::ub:
    case Verdict::leak:
      return sanitizer_sentence(evidence.sanitizer_log);
    case Verdict::deadlock:
      return say("judge.deadlock") + where_sentence(evidence, "judge.deadlock-in") + place;
    case Verdict::timeout:
      return say("judge.timeout") + where_sentence(evidence, "judge.timeout-in") + place;
    case Verdict::crash:
      return crash_sentence(ended) + place;
    case Verdict::wrong:
      return wrong_sentence(evidence.story);
    case Verdict::premature_exit:
      return say("judge.premature-exit", ended.exit_code) + place;
    default:
      return "";
  }
}

}  // namespace

bool ended_before_main(const Evidence& evidence) {
  return evidence.ended.was_started && !evidence.story.said_hello;
}

void judge_evidence(const Evidence& evidence, TestResult& result) {
  const Verdict verdict = verdict_from(evidence);
  result.verdict = verdict;
  result.message = sentence_for(evidence, verdict);
  result.steps = evidence.story.steps;
  result.life = evidence.story.life;
  result.threads = evidence.story.threads;
  result.moments = evidence.story.moments;
  result.options = evidence.story.drawn;
  result.campaign = evidence.story.campaign;
  result.timeline = evidence.story.timeline;
  result.event_log = evidence.story.event_log;
  result.debrief = verdict == Verdict::pass ? evidence.story.debrief : "";
  result.broken_rule = named_rule(evidence.story, verdict);
  if (evidence.story.explored) {
    result.options = evidence.story.explored->options;
    result.choices = evidence.story.explored->choices;
  }
  result.output = evidence.ended.output;
  result.duration_ms = evidence.ended.wall_ms;
  if (verdict == Verdict::not_implemented) {
    const Todo& todo = *todo_that_counts(evidence);
    if (todo.task != evidence.test.task) result.needs = todo.task;
    result.stub_file = todo.file;
    result.stub_line = todo.line;
  } else if (verdict != Verdict::pass) {
    result.failure = failure_from(evidence, verdict);
    if (result.failure->sentence.empty()) result.failure->sentence = result.message;
  }
}

}  // namespace grader
