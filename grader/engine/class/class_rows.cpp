// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_rows.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/tally.hpp>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t note_bytes_max = 300;
constexpr std::size_t reasons_max = 3;
constexpr std::size_t report_name_bytes_max = 200;

// A refusal says more than a compiler, which may stumble over what was refused.
std::string note_of(const std::vector<const TestResult*>& tests) {
  for (const Verdict verdict : {Verdict::grader_error, Verdict::refused, Verdict::build})
    for (const TestResult* test : tests)
      if (test->verdict == verdict) return cut_bytes(one_line(test->message), note_bytes_max);
  return "";
}

// Two names that print alike are still two.
std::string report_of(const HandedIn& submission, const std::string& name) {
  const std::string part = cut_bytes(name, report_name_bytes_max);
  return part == submission.name ? part + ".txt" : part + "-" + submission.key() + ".txt";
}

bool is_same_score(const ClassRow& a, const ClassRow& b) {
  return a.score == b.score && a.bonus == b.bonus && a.tasks == b.tasks;
}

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

std::string why(const ClassRow& from, const ClassRow& to) {
  const std::string verdicts = verdicts_that_changed(from, to);
  if (from.submission != to.submission) return say("class.why-again", verdicts);
  return verdicts.empty() ? say("class.why-weights") : say("class.why-course", verdicts);
}

std::string total_of(const ClassRow& row) {
  const bool has_bonus = !row.bonus.empty() && row.bonus != "0";
  return has_bonus ? row.score + "+" + row.bonus : row.score;
}

}  // namespace

ClassRow row_of(const JudgedHandedIn& judged) {
  const LabResult& lab = judged.judgement.run.labs.front();
  ClassRow row;
  row.name = one_line(printable(judged.from.name));
  row.report = report_of(judged.from, row.name);
  row.submission = judged.judgement.submission;
  row.hints = judged.judgement.hints;
  row.note = note_of(tests_of(judged.judgement.run));
  for (const TestResult* test : tests_of(judged.judgement.run)) {
    row.verdicts[test->id] = to_string(test->verdict);
    if (test->verdict == Verdict::grader_error) return row;  // no score is better than a wrong one
  }
  row.score = lab.score.text();
  row.max = lab.max.text();
  row.bonus = lab.bonus.text();
  for (const TaskResult& task : lab.tasks)
    row.tasks.push_back({task.id, task.score.text(), task.max.text()});
  return row;
}

Publication publish(const ClassRows& published, const ClassRows& judged, bool is_agreed) {
  Publication now{judged, {}, {}};
  const auto keep = [&](const std::string& key, const ClassRow& old) {
    now.rows[key] = old;
    now.held.insert(key);
  };
  for (const auto& [key, old] : published) {
    const auto found = judged.find(key);
    if (old.score.empty()) continue;
    if (found != judged.end() && found->second.score.empty()) {  // the grader failed this time
      keep(key, old);
      continue;
    }
    if (found != judged.end() && is_same_score(old, found->second)) continue;
    now.changes.push_back(found == judged.end()
                              ? ScoreChange{old.name, total_of(old), "", say("class.why-absent")}
                              : ScoreChange{old.name, total_of(old), total_of(found->second),
                                            why(old, found->second)});
    if (!is_agreed) keep(key, old);
  }
  const auto by_name = [](const ScoreChange& a, const ScoreChange& b) { return a.name < b.name; };
  std::sort(now.changes.begin(), now.changes.end(), by_name);
  return now;
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TaskScore, id, score, max)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassRow, name, report, submission, score, max, bonus, tasks,
                                   verdicts, note, hints)

ClassRows read_rows(const std::filesystem::path& file, const Lab& lab) {
  if (!std::filesystem::exists(file)) return {};
  const auto json = nlohmann::json::parse(read_text(file), nullptr, false);
  if (!json.is_object() || json.value("format", 0) != 1 || json.value("lab", "") != lab.id)
    throw UsageError(say("class.bad-record", file.string()));
  return json.at("rows").get<ClassRows>();
}

void write_rows(const std::filesystem::path& file, const Lab& lab, const ClassRows& rows) {
  write_text(file, nlohmann::json{{"format", 1}, {"lab", lab.id}, {"rows", rows}}.dump(1) + "\n");
}

}  // namespace grader
