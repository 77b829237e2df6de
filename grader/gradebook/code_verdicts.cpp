// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/code_version.hpp>
#include <grader/gradebook/code_verdicts.hpp>

#include <fmt/format.h>

namespace grader {
namespace {

// Older graders leave these tables alone, so the file's version stays. `code` has one row for each
// list of paths that a task has had. Only versions up to 0.7.0 wrote to `judged`.
constexpr const char* code_schema = R"sql(
  CREATE TABLE IF NOT EXISTS judged(
    test TEXT PRIMARY KEY, files TEXT NOT NULL, at_s INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS code(
    task TEXT NOT NULL, paths TEXT NOT NULL, UNIQUE(task, paths));
  CREATE TABLE IF NOT EXISTS code_verdicts(
    test TEXT NOT NULL, digest TEXT NOT NULL, verdict TEXT NOT NULL, UNIQUE(test, digest));
)sql";

std::string digest_in(const std::string& version) { return version.substr(0, version.find('\n')); }

// `watch` judges every save, so only the newest rows of each task or test are kept.
void keep_newest(Database& database, const std::string& table, const std::string& column,
                 const std::string& id) {
  constexpr int versions_max = 100;
  const std::string rows = fmt::format("FROM {} WHERE {} = ?1", table, column);
  database
      .prepare(fmt::format("DELETE {0} AND rowid <= (SELECT rowid {0} ORDER BY rowid DESC "
                           "LIMIT 1 OFFSET {1})",
                           rows, versions_max))
      .bind(1, id)
      .step();
}

}  // namespace

void create_code_tables(Database& database) { database.run(code_schema); }

void record_code_verdicts(Database& database, const std::filesystem::path& root,
                          const TaskResult& task, const std::string& version) {
  const std::string digest = digest_in(version);
  // After a save during the run, nobody knows which of the two texts was compiled.
  const bool is_unchanged = CodeVersions(root).of(paths_in(version)) == version;
  database.prepare("INSERT OR REPLACE INTO code VALUES(?, ?)")
      .bind(1, task.id)
      .bind(2, version.substr(digest.size()))
      .step();
  keep_newest(database, "code", "task", task.id);
  for (const TestResult& test : task.tests) {
    if (!is_recorded(test.verdict)) continue;
    database.prepare("INSERT OR REPLACE INTO code_verdicts VALUES(?, ?, ?)")
        .bind(1, test.id)
        .bind(2, is_unchanged ? digest : "unknown")
        .bind(3, to_string(test.verdict))
        .step();
    keep_newest(database, "code_verdicts", "test", test.id);
  }
}

void add_code_verdicts(Database& database, const std::filesystem::path& root,
                       std::map<std::string, TestProgress>& tests) {
  Statement judged = database.prepare(
      "SELECT test FROM tests WHERE EXISTS(SELECT 1 FROM code_verdicts WHERE test = tests.test)");
  while (judged.step())
    if (const auto test = tests.find(judged.text(0)); test != tests.end())
      test->second.code = JudgedCode::other;
  CodeVersions now(root);
  Statement code = database.prepare("SELECT task, paths FROM code ORDER BY rowid");
  while (code.step()) {
    // The ids of a task's tests begin with its id and a dot. In ASCII, the slash follows the dot.
    Statement rows = database.prepare(
        "SELECT test, verdict FROM tests CROSS JOIN code_verdicts USING(test) "
        "WHERE tests.test > ?1 || '.' AND tests.test < ?1 || '/' AND digest = ?2");
    rows.bind(1, code.text(0)).bind(2, digest_in(now.of(paths_in(code.text(1)))));
    while (rows.step()) {
      const auto test = tests.find(rows.text(0));
      const auto verdict = verdict_of(rows.text(1));
      if (test == tests.end() || !verdict) continue;
      test->second.last = *verdict;
      test->second.code = JudgedCode::current;
    }
  }
}

// `attempts` still has the verdict of that run when a later run has replaced the one in `tests`.
void add_older_passes(Database& database, std::map<std::string, TestProgress>& tests) {
  if (database.number("SELECT count(*) FROM judged") == 0) return;
  Statement rows = database.prepare(
      "SELECT test, files, at_s, verdict FROM attempts CROSS JOIN judged USING(test, at_s) "
      "ORDER BY attempts.rowid");
  while (rows.step())
    if (const auto test = tests.find(rows.text(0)); test != tests.end())
      test->second.older_pass = {verdict_of(rows.text(3)) == Verdict::pass ? rows.text(1) : "",
                                 rows.number(2)};
}

}  // namespace grader
