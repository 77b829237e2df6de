// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/teacher_records.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/given_reference.hpp>
#include <grader/engine/submission/source_text.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

constexpr const char* solution_marker = "// BEGIN SOLUTION";
constexpr std::size_t given_statements_min = 10;  // fewer could match by chance

// Splits the code at each semicolon and brace, and returns a short checksum of each piece. Pieces
// that call not_implemented() are skipped.
std::set<std::string> statements_of(const std::string& text) {
  constexpr std::size_t checksum_digits = 8;
  const std::string source = unspliced(as_source(text));
  std::set<std::string> statements;
  Sha256 hash;
  bool is_stub = false;
  Lexer lexer(source);
  while (const Token token = lexer.next()) {
    if (!token.is_code()) continue;
    hash.add(token.text);
    is_stub = is_stub || token.text == "not_implemented";
    if (token.text != ";" && token.text != "{" && token.text != "}") continue;
    if (!is_stub) statements.insert(hash.hex().substr(0, checksum_digits));
    hash = Sha256();
    is_stub = false;
  }
  return statements;
}

// Returns the line that records a partly solved file of a handout: the file's path, and the
// checksums of the statements that the starter lacks. Returns "" if there are too few such
// statements.
std::string line_of_given_part(const Starter& starter, const std::string& handed) {
  std::set<std::string> given = statements_of(handed);
  for (const std::string& statement : statements_of(starter.text)) given.erase(statement);
  if (given.size() < given_statements_min) return "";
  return fmt::format("{} {}", starter.path, fmt::join(given, " "));
}

// Does `text` contain the statements that were given away? A tenth may be missing, because a
// workshop's participant may have edited a line next to the stubs.
bool has_given_part(const std::set<std::string>& remembered, const std::string& place,
                    const std::string& text) {
  for (const std::string& line : remembered) {
    if (!line.starts_with(place + " ")) continue;
    const std::set<std::string> own = statements_of(text);
    std::vector<std::string> lacking = listed_words(line.substr(place.size()));
    const std::size_t given = lacking.size();
    std::erase_if(lacking, [&](const std::string& statement) { return own.contains(statement); });
    if (lacking.size() * 10 <= given) return true;
  }
  return false;
}

// Empty if the solutions are not here, or if the file has nothing for the learner to write.
std::string checksum_of_reference(const Course& course, const Task& task, const std::string& file) {
  const std::filesystem::path path = course.root / "solutions" / course.lab_of(task).folder / file;
  if (!std::filesystem::is_regular_file(path)) return "";
  const std::string text = read_text(path);
  return has(text, solution_marker) ? checksum_of_code(text) : "";
}

bool is_given_reference(const Course& course, const Task& task, const std::string& file,
                        const std::string& text) {
  const auto gives_it = [&](const Assignment& one) { return one.given.contains(task.id); };
  if (std::ranges::any_of(course.syllabus.assignments, gives_it) &&
      checksum_of_code(text) == checksum_of_reference(course, task, file))
    return true;
  // Handouts never contain the marker. A file that has it was copied from solutions/, as when a
  // teacher tries out the grader on the reference, so it is not reported.
  if (has(text, solution_marker)) return false;
  const std::set<std::string> remembered = recorded_lines(course.root, given_code_record);
  return remembered.contains(checksum_of_code(text)) ||
         has_given_part(remembered, "labs/" + course.lab_of(task).folder + "/" + file, text);
}

}  // namespace

// A line of the record is the checksum of a whole file, or comes from line_of_given_part().
void remember_given(const Course& course, const std::map<std::string, std::string>& handed) {
  std::set<std::string> added;
  for (const Lab& lab : course.labs) {
    for (const Starter& starter : derive_starters(course.root, lab)) {
      if (starter.regions.empty() || !handed.contains(starter.path)) continue;
      const std::string& text = handed.at(starter.path);
      const std::string whole = checksum_of_code(read_text(course.root / starter.solution));
      const std::string line =
          checksum_of_code(text) == whole ? whole : line_of_given_part(starter, text);
      if (!line.empty()) added.insert(line);
    }
  }
  record_lines(course.root, given_code_record, added);
}

void note_given_reference(const Course& course, const std::vector<const Test*>& tests,
                          Submission& submission) {
  std::set<const Task*> tasks;
  for (const Test* test : tests) tasks.insert(&course.task_of(*test));
  Receipt& receipt = submission.receipt;
  for (const Task* task : tasks) {
    for (const std::string& file : task->files) {
      const auto handed = submission.files.find("labs/" + course.lab_of(*task).folder + "/" + file);
      if (handed == submission.files.end()) continue;
      if (!is_given_reference(course, *task, file, handed->second)) continue;
      receipt.notes.push_back(say("syllabus.given-back", receipt.taken[handed->first], task->id));
      if (receipt.problem.empty()) receipt.problem = "given";
    }
  }
}

}  // namespace grader
