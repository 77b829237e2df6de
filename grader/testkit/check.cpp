// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "early_end.hpp"

#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/notes.hpp>
#include <testkit/rule.hpp>

#include <array>
#include <atomic>
#include <cstdio>
#include <string>
#include <utility>

namespace testkit {
namespace {

std::atomic<int> steps{0};
std::atomic<int> asked{0};
std::atomic<int> rules_broken{0};
// Where the story is: two values, so that a thread may see the file of one step with the line of
// another; both are of the same test.
std::atomic<const char*> place_file{""};
std::atomic<unsigned> place_line{0};
std::atomic<const char*> rule_of_scope{""};
std::atomic<const char*> rule_of_step{""};
std::atomic<unsigned> steps_taken{0};  // also those that a watcher takes

void be_at(const char* file, unsigned line) {
  place_file = file;
  place_line = line;
}

void broke_rule_at(std::string_view sentence, const char* file, unsigned line,
                   std::string_view rule = {}) {
  ++rules_broken;
  send_notes();
  send(Record("fail")
           .add("kind", "rule")
           .add("rule", rule.empty() ? detail::current_rule() : rule)
           .add("text", sentence)
           .add("step", steps)
           .add("file", file)
           .add("line", line));
  if (!is_connected())
    std::fprintf(stderr, "%s:%u: %.*s\n", file, line,
                 static_cast<int>(sentence.size()), sentence.data());
  detail::count_failure();
}

const char* watched_rule = nullptr;  // a watcher runs all threads in one

void tell_watcher(std::string_view sentence, std::source_location where, detail::Rule kind) {
  if (watched_rule == nullptr) watched_rule = detail::current_rule().data();
  detail::watcher->broken(sentence, where, kind);
}

// Without the first word, a report would state as a fact what has not come true.
std::string expected(std::string_view sentence) { return "expected: " + std::string(sentence); }

}  // namespace

void begin_story(const char* file, unsigned line) {
  steps = 0;
  asked = 0;
  rules_broken = 0;
  detail::restore_named_rules({});
  be_at(file, line);
}

int current_step() { return steps; }
int asked_rules() { return asked; }
int broken_rules() { return rules_broken; }

void ask_rule() {
  detail::end_if_failed();
  ++asked;
}

detail::NamedRules detail::named_rules() { return {rule_of_scope, rule_of_step}; }

void detail::restore_named_rules(NamedRules rules) {
  rule_of_scope = rules.of_scope;
  rule_of_step = rules.of_step;
}

std::string_view detail::current_rule() {
  const NamedRules rules = named_rules();
  return *rules.of_step != '\0' ? rules.of_step : rules.of_scope;
}

const char* detail::take_watched_rule() { return std::exchange(watched_rule, nullptr); }

RuleScope::RuleScope(const char* rule)
    : before_(detail::named_rules()), steps_before_(steps_taken) {
  detail::restore_named_rules({rule, ""});
}

RuleScope::~RuleScope() {
  rule_of_scope = before_.of_scope;
  if (steps_taken == steps_before_) rule_of_step = before_.of_step;
}

void step(std::string_view text, std::source_location where) { step_about("", text, where); }

void step_about(const char* rule, std::string_view text, std::source_location where) {
  rule_of_step = rule;
  ++steps_taken;
  if (detail::watcher != nullptr) return detail::watcher->step(text, where);
  detail::count_step();
  const int number = ++steps;
  note_step(number);
  be_at(where.file_name(), where.line());
  Record record("step");
  send(record.add("n", number).add("text", text).add("line", where.line()).add("rule", rule));
  if (!is_connected())
    std::fprintf(stderr, "  %2d. %.*s\n", number, static_cast<int>(text.size()), text.data());
}

void check(bool ok, std::string_view sentence, std::source_location where) {
  ++asked;
  if (!ok) broke_rule(expected(sentence), where);
}

void check(bool ok, std::string_view rule, std::string_view sentence, std::source_location where) {
  ++asked;
  if (ok) return;
  if (detail::watcher == nullptr)
    return broke_rule_at(expected(sentence), where.file_name(), where.line(), rule);
  // The explorer reads it after the execution, whose memory is gone by then.
  static std::array<char, 128> kept;
  kept[rule.copy(kept.data(), kept.size() - 1)] = '\0';
  const RuleScope scope(kept.data());
  broke_rule(expected(sentence), where);
}

void broke_rule(std::string_view sentence, std::source_location where) {
  if (detail::watcher != nullptr)
    return tell_watcher(sentence, where, detail::Rule::check);
  broke_rule_at(sentence, where.file_name(), where.line());
}

void detail::broke_history(std::string_view sentence, std::source_location where) {
  if (watcher != nullptr) return tell_watcher(sentence, where, Rule::history);
  broke_rule_at(sentence, where.file_name(), where.line());
}

void broke_rule_in_step(std::string_view sentence) {
  if (detail::watcher != nullptr)
    return tell_watcher(sentence, std::source_location(), detail::Rule::check);
  broke_rule_at(sentence, place_file, place_line);
}

}  // namespace testkit
