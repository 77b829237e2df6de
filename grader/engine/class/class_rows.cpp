// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_rows.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>
#include <grader/report/tally.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>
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

std::string file_name_of(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// What a teacher would not expect. The learner's report has the whole receipt.
std::string remarks_on(const JudgedHandedIn& judged) {
  const RunResult& run = judged.judgement.run;
  std::vector<std::string> remarks = {note_of(tests_of(run))};
  for (const std::string& note : run.receipt.notes)
    if (!has(remarks.front(), note)) remarks.push_back(cut_bytes(note, note_bytes_max));
  for (const auto& [place, name] : run.receipt.taken)
    if (file_name_of(place) != file_name_of(name))
      remarks.push_back(say("class.taken-for", name, file_name_of(place)));
  for (const TaskResult& task : run.labs.front().tasks)
    if (!task.own_base.empty())
      remarks.push_back(
          say("receipt.own-base", task.id, fmt::format("{}", fmt::join(task.own_base, ", "))));
  std::vector<std::string> missing;
  for (const std::string& place : run.receipt.missing) missing.push_back(file_name_of(place));
  if (!missing.empty() && !run.receipt.taken.empty())
    remarks.push_back(say("class.missing", fmt::format("{}", fmt::join(missing, ", "))));
  if (const auto& older = judged.from.superseded; !older.empty())
    remarks.push_back(say("class.superseded", fmt::format("{}", fmt::join(older, ", "))));
  std::erase(remarks, "");
  for (std::size_t i = 0; i + 1 < remarks.size(); ++i)
    if (!remarks[i].ends_with('.')) remarks[i] += '.';  // a compiler's words have no full stop
  return one_line(printable(fmt::format("{}", fmt::join(remarks, " "))));
}

// A last attempt that lacks files may have been meant to add to the one before.
std::string review_of(const JudgedHandedIn& judged) {
  const RunResult& run = judged.judgement.run;
  const std::string attention = attention_of(run);
  const bool is_partial = !judged.from.superseded.empty() && !run.receipt.missing.empty();
  return attention.empty() && is_partial ? "ambiguous" : attention;
}

// Two names that print alike are still two.
std::string report_of(const HandedIn& submission, const ClassRow& row) {
  const std::string id = submission.id.empty() ? "" : "_" + submission.id;
  std::string part = cut_bytes(row.name + one_line(printable(id)), report_name_bytes_max);
  std::replace(part.begin(), part.end(), '/', '_');
  return part == submission.name + id ? part + ".txt" : part + "-" + submission.key() + ".txt";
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
  if (row.needs_review()) return say("class.to-review", review_words(row));
  const bool has_bonus = !row.bonus.empty() && row.bonus != "0";
  return has_bonus ? row.score + "+" + row.bonus : row.score;
}

}  // namespace

ClassRow row_of(const JudgedHandedIn& judged) {
  const LabResult& lab = judged.judgement.run.labs.front();
  ClassRow row;
  row.name = one_line(printable(judged.from.name));
  row.platform = judged.from.platform;
  row.id = one_line(printable(judged.from.id));
  row.is_importable = judged.from.is_importable;
  row.is_late = judged.from.is_late;
  row.report = report_of(judged.from, row);
  row.submission = judged.judgement.submission;
  row.hints = judged.judgement.hints;
  row.note = remarks_on(judged);
  for (const TestResult* test : tests_of(judged.judgement.run)) {
    row.verdicts[test->id] = to_string(test->verdict);
    if (test->verdict == Verdict::grader_error) return row;  // no score is better than a wrong one
  }
  row.review = review_of(judged);
  row.score = lab.score.text();
  row.max = lab.max.text();
  row.bonus = lab.bonus.text();
  for (const TaskResult& task : lab.tasks)
    row.tasks.push_back({task.id, task.score.text(), task.max.text()});
  return row;
}

std::string review_words(const ClassRow& row) {
  return say("class.review-" + (row.score.empty() ? "grader-error" : row.review));
}

Publication publish(const ClassRows& published, const ClassRows& judged, bool is_agreed) {
  Publication now{judged, {}, {}};
  const auto keep = [&](const std::string& key, const ClassRow& old) {
    now.rows[key] = old;
    now.held.insert(key);
  };
  for (const auto& [key, old] : published) {
    const auto found = judged.find(key);
    if (old.needs_review()) continue;
    if (found != judged.end() && found->second.score.empty()) {  // the grader failed this time
      keep(key, old);
      continue;
    }
    if (found != judged.end() && is_same_score(old, found->second)) continue;
    now.changes.push_back(found == judged.end()
                              ? ScoreChange{old.label(), total_of(old), "", say("class.why-absent")}
                              : ScoreChange{old.label(), total_of(old), total_of(found->second),
                                            why(old, found->second)});
    if (!is_agreed) keep(key, old);
  }
  const auto by_name = [](const ScoreChange& a, const ScoreChange& b) { return a.name < b.name; };
  std::sort(now.changes.begin(), now.changes.end(), by_name);
  return now;
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TaskScore, id, score, max)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassRow, name, report, submission, score, max, bonus, tasks,
                                   verdicts, note, hints, platform, id, is_importable, is_late,
                                   review)

ClassRows read_rows(const std::filesystem::path& file, const Lab& lab) {
  if (!std::filesystem::exists(file)) return {};
  const auto json = nlohmann::json::parse(read_text(file), nullptr, false);
  if (!json.is_object() || json.value("format", 0) != 1 || json.value("lab", "") != lab.id)
    throw UsageError(say("class.bad-record", file.string()));
  ClassRows rows;
  for (const auto& [key, fields] : json.at("rows").items()) {
    nlohmann::json row = ClassRow();  // for the fields that an older grader has not written
    row.update(fields);
    rows[key] = row.get<ClassRow>();
  }
  return rows;
}

void write_rows(const std::filesystem::path& file, const Lab& lab, const ClassRows& rows) {
  write_text(file, nlohmann::json{{"format", 1}, {"lab", lab.id}, {"rows", rows}}.dump(1) + "\n");
}

}  // namespace grader
