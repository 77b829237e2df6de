// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/held_decisions.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/engine/class/publication.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t reasons_max = 3;

std::string verdicts_that_changed(const ClassRow& from, const ClassRow& to) {
  std::vector<std::string> found;
  for (const auto& [test, verdict] : to.verdicts) {
    const auto old = from.verdicts.find(test);
    if (old == from.verdicts.end())
      found.push_back(say("class.why-new", test, verdict));
    else if (old->second != verdict)
      found.push_back(say("class.why-verdict", test, old->second, verdict));
  }
  for (const auto& [test, verdict] : from.verdicts)
    if (!to.verdicts.contains(test)) found.push_back(say("class.why-gone", test));
  const std::size_t more = found.size() - std::min(found.size(), reasons_max);
  found.resize(found.size() - more);
  if (more > 0) found.push_back(say("class.why-more", more));
  return fmt::format("{}", fmt::join(found, ", "));
}

bool has_other_answer(const ClassRow& from, const ClassRow& to) {
  return !from.written_max.empty() && !to.written_max.empty() &&
         answer_digest(from) != answer_digest(to);
}

bool brings_late_work(const ClassRow& from, const ClassRow& to) {
  if (!to.is_late) return false;
  if (from.submission != to.submission || has_other_answer(from, to)) return true;
  return from.is_provisional() && !to.is_provisional() && (from.review == "late" || !from.is_late);
}

bool needs_consent(const ClassRow& from, const ClassRow& to) {
  if (brings_late_work(from, to)) return true;
  if (from.is_provisional()) return false;
  // The assignment's written parts have changed. The teacher must then consent in two cases:
  // - the row already has a grade;
  // - the row was only waiting for the points of a part that has now been removed. It would get
  //   its first grade, and the teacher has to see the new maximum first.
  if (from.written_maxima != to.written_maxima)
    return !from.needs_review() ||
           (!to.needs_review() && to.written_parts().size() < from.written_parts().size());
  return to.is_provisional() || from.score != to.score || from.bonus != to.bonus ||
         from.tasks != to.tasks || from.max != to.max;
}

// Explains how the upload or the tests caused the change. Empty if they did not.
std::string cause_of_change(const ClassRow& from, const ClassRow& to) {
  const std::string verdicts = verdicts_that_changed(from, to);
  if (from.submission != to.submission)
    return say(to.is_late ? "class.why-late-version" : "class.why-again",
               verdicts.empty() ? say("class.why-same") : verdicts);
  if (brings_late_work(from, to)) return say("class.why-late");
  if (!verdicts.empty()) return say("class.why-course", verdicts);
  return from.tasks != to.tasks ? say("class.why-weights") : "";
}

std::string change_of_part(const ClassRow& from, const ClassRow& to, std::size_t part) {
  const int old_max = from.written_max_of(part);
  const int max = to.written_max_of(part);
  if (max == old_max) return "";
  const char* const other = max == 0 ? "class.why-part-gone" : "class.why-part-max";
  const std::string words = say(old_max == 0 ? "class.why-part-new" : other, old_max, max);
  const bool has_several = from.written_maxima.size() > 1 || to.written_maxima.size() > 1;
  return has_several ? say("class.why-part", to.part_name(part), words) : words;
}

ScoreChange change_between(const ClassRow& from, const ClassRow& to) {
  std::vector<std::string> causes = {cause_of_change(from, to)};
  const std::size_t parts = std::max(from.written_maxima.size(), to.written_maxima.size());
  for (std::size_t part = 0; part < parts; ++part) causes.push_back(change_of_part(from, to, part));
  if (has_other_answer(from, to)) causes.push_back(say("class.why-answer"));
  if (to.review == "given" && from.review != to.review) causes.push_back(say("class.why-given"));
  if (to.review == other_tests_review && from.review != to.review)
    causes.push_back(say("class.why-other-tests"));
  std::erase(causes, "");
  if (causes.empty() && from.held.empty()) causes.push_back(say("class.why-same"));
  std::string why = fmt::format("{}", fmt::join(causes, "; "));
  if (from.max != to.max && !from.max.empty()) why = say("class.why-max", why, from.max, to.max);
  if (!to.decision.score.empty() && !why.empty()) why = say("class.why-overridden", why, to.score);
  ScoreChange change{to.label(), grade_words(from), grade_words(to), why};
  change.is_late = brings_late_work(from, to);
  if (from.held.empty()) return change;
  change.outdated = fmt::format("{}.", fmt::join(from.held, "; "));
  if (!why.empty()) change.outdated += " " + say("class.held-change", why);
  return change;
}

// Late work that first appears after grades were published needs the teacher's consent. To get that
// effect, this function adds it to `published` as a row without a grade. publish() then sees its
// grade as a change, and holds it back like any other change.
ClassRows with_late_newcomers(ClassRows published, const ClassRows& judged) {
  if (published.empty()) return published;
  for (const auto& [key, row] : judged) {
    const auto old = published.find(key);
    const bool is_new =
        old == published.end() || (old->second.review == "late" && old->second.is_provisional());
    if (!is_new || !row.is_late || !row.review.empty()) continue;
    if (old != published.end() && !old->second.held.empty()) continue;
    published[key] = row;
    published[key].review = "late";
  }
  return published;
}

}  // namespace

Publication publish(const ClassRows& published, const ClassRows& judged,
                    const std::set<std::string>& agreed) {
  Publication now{judged, {}};
  for (const auto& entry : with_late_newcomers(published, judged)) {
    const std::string& key = entry.first;
    const ClassRow& old = entry.second;
    const ClassRow* const fresh = judged.contains(key) ? &judged.at(key) : nullptr;
    const auto hold = [&](const std::string& why) {
      ClassRow& row = now.rows[key] = old;
      row.pending = why;
      row.pending_files.clear();
      if (fresh != nullptr && has_other_answer(old, *fresh)) row.pending_files = fresh->files;
      // Canvas matches feedback to the latest upload, even if the grade is for an earlier one.
      if (fresh != nullptr) row.reply_to = fresh->reply_to;
    };
    const auto propose = [&](ScoreChange change) {
      change.is_held = !agreed.contains(key);
      if (change.is_held)
        hold(
            say(change.to.empty() ? "class.pending-gone" : "class.pending", change.to, change.why));
      now.changes.push_back(std::move(change));
    };
    const bool is_frozen =
        old.decision.word == "keep" && (fresh == nullptr || fresh->submission != old.submission);
    if (!old.held.empty()) {
      const bool is_judged = fresh != nullptr && !is_frozen && !fresh->score.empty();
      now.changes.push_back(change_between(old, is_judged ? *fresh : old));
      now.changes.back().is_held = true;
      hold(say("class.pending-held", now.changes.back().outdated));
    } else if (is_frozen) {
      hold(say("class.pending-frozen"));
    } else if (fresh == nullptr) {
      if (!old.is_provisional())
        propose({old.label(), grade_words(old), "", say("class.why-absent")});
    } else if (fresh->score.empty()) {
      if (!old.score.empty() || old.review == "late") hold(say("class.pending-fault"));
    } else if (needs_consent(old, *fresh)) {
      propose(change_between(old, *fresh));
    }
    if (now.rows.contains(key)) now.rows.at(key).exported = old.exported;
  }
  const auto by_name = [](const ScoreChange& a, const ScoreChange& b) { return a.name < b.name; };
  std::sort(now.changes.begin(), now.changes.end(), by_name);
  return now;
}

}  // namespace grader
