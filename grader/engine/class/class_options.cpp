// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_options.hpp>
#include <grader/engine/class/roster.hpp>
#include <grader/engine/class/upload_store.hpp>
#include <grader/engine/class/worksheet.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

// The last second that is on time, in the form of HandedIn::time.
std::string deadline_in(const std::string& due) {
  static const Pattern form(R"((\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])))"
                            R"((?:[ T]((?:[01]\d|2[0-3]):[0-5]\d))?)");
  const auto found = form.match(due);
  if (!found) throw UsageError(say("class.bad-due", due));
  return (*found)[1] + " " + ((*found)[2].empty() ? "23:59" : (*found)[2]) + ":59";
}

// The name stands in a heading, which must survive any spreadsheet's encoding.
void check_graders(const std::string& list) {
  static const Pattern word("[a-z][a-z0-9]{0,29}");
  for (const std::string& name : listed_words(in_lower_case(list)))
    if (!word.matches(name) || name == "drop" || name == "published")
      throw UsageError(say("class.bad-sheet-name", name));
}

// An older export lacks the grades that were changed on the platform since.
void replace_table(const std::string& file, CsvTable table, CsvTable& remembered,
                   std::int64_t& saved) {
  const std::int64_t time = std::filesystem::last_write_time(file).time_since_epoch().count();
  if (!remembered.empty() && saved != 0 && time < saved && table != remembered)
    throw UsageError(say("class.table-older", file));
  remembered = std::move(table);
  saved = time;
}

}  // namespace

void remember_options(const TermOptions& options, ClassSettings& settings) {
  check_graders(options.sheet);
  if (settings.assignment.empty())
    settings.assignment =
        in_lower_case(fmt::format("{}", fmt::join(listed_words(options.what), "+")));
  if (!options.platform.empty() && options.platform != settings.platform) {
    settings.platform = options.platform;
    settings.column.clear();
    settings.worksheet.clear();
  }
  if (!options.column.empty()) {
    if (settings.platform.empty()) throw UsageError(say("class.for-missing"));
    settings.column = options.column;
  }
  if (!options.due.empty()) settings.due = deadline_in(options.due);
  if (!options.roster.empty())
    replace_table(options.roster, read_table(options.roster, options.encoding, roster_headings),
                  settings.roster, settings.roster_saved);
  const std::string heading = import_heading(import_plan(options, settings));
  CsvTable& sheet = settings.worksheet;
  if (!options.worksheet.empty()) {
    if (settings.platform != "moodle") throw UsageError(say("class.worksheet-alone"));
    if (!std::filesystem::exists(options.worksheet))
      throw UsageError(say("class.no-worksheet", options.worksheet));
    replace_table(options.worksheet, read_worksheet(options.worksheet, heading, options.encoding),
                  sheet, settings.worksheet_saved);
  }
  if (!sheet.empty() && column_in(sheet.front(), heading) == sheet.front().size())
    throw UsageError(say("class.bad-worksheet", heading));
}

ImportPlan import_plan(const TermOptions& options, const ClassSettings& settings) {
  return {settings.platform, options.what,       options.title,
          settings.column,   settings.worksheet, settings.roster};
}

std::vector<std::string> mark_download(const TermOptions& options, const ClassSettings& settings,
                                       std::vector<HandedIn>& submissions) {
  bool has_times = false;
  Learners learners;
  for (HandedIn& one : submissions) {
    has_times = has_times || !one.time.empty();
    if (options.has_written_parts && one.is_typed_late) one.is_late = true;
    if (!settings.due.empty() && one.time > settings.due) one.is_late = true;
    learners[one.key()] = learner_of(one);
  }
  if (has_times && settings.due.empty()) throw UsageError(say("class.due-missing"));
  if (!has_times && !options.due.empty()) throw UsageError(say("class.due-useless"));
  const bool is_moodle = std::ranges::count(submissions, "moodle", &HandedIn::platform) > 0;
  if (!is_moodle && settings.platform != "moodle") return {};
  if (settings.worksheet.empty()) throw UsageError(say("class.worksheet-missing"));
  const Worksheet sheet(settings.worksheet, import_heading(import_plan(options, settings)),
                        learners);
  std::vector<std::string> unlisted;
  std::vector<HandedIn> listed;
  for (HandedIn& one : submissions) {
    if (one.platform != "moodle" || sheet.mark(learners.at(one.key()), one))
      listed.push_back(std::move(one));
    else
      unlisted.push_back(learners.at(one.key()).label());
  }
  if (listed.empty()) throw UsageError(say("class.worksheet-nobody", unlisted.front()));
  submissions = std::move(listed);
  return unlisted;
}

std::optional<HandedIn> attempt_on_time(const ClassSettings& settings, const HandedIn& submission) {
  if (!submission.is_late) return std::nullopt;
  for (HandedIn attempt : submission.earlier) {
    if (attempt.is_late || (!settings.due.empty() && attempt.time > settings.due)) continue;
    attempt.name = submission.name;  // which is in UTF-8
    return attempt;
  }
  return std::nullopt;
}

}  // namespace grader
