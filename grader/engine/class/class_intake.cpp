// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_intake.hpp>
#include <grader/engine/class/upload_files.hpp>
#include <grader/engine/submission/written_answers.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

Submission refused_for(const std::string& reason, const char* problem = "refused") {
  Submission refused;
  refused.refusal = reason;
  refused.receipt.problem = problem;
  return refused;
}

template <class Read>
Submission unless_unreadable(const std::vector<Upload>& uploads, const Read& read) {
  for (const Upload& upload : uploads) {
    const fs::file_status status = fs::symlink_status(upload.path);
    if (!fs::is_regular_file(status) && !fs::is_directory(status))
      return refused_for(say("intake.link", upload.path.filename().string()));
  }
  try {
    return read();
  } catch (const CourseError&) {  // a fault of the course or the machine, not of the upload
    throw;
  } catch (const std::exception& error) {
    return refused_for(error.what());
  }
}

// Adds these uploads to the submission as written answers only. No code in them is judged.
void add_as_written(const Course& course, const Assignment& assignment,
                    const std::vector<Upload>& uploads, Submission& submission) {
  Submission found = unless_unreadable(uploads, [&] {
    const std::vector<Entry> entries = read_uploads(uploads, [](std::string_view) { return true; });
    Submission written;
    take_answers(course, {&assignment}, entries, written);
    for (const Entry& entry : entries)
      if (entry.kind == Entry::Kind::broken) written.receipt.notes.push_back(entry.text);
    return written;
  });
  if (!found.refusal.empty()) found.receipt.notes.push_back(found.refusal);
  for (std::string& note : found.receipt.notes) submission.receipt.notes.push_back(std::move(note));
  for (WrittenFile& file : found.written) submission.written.push_back(std::move(file));
}

Submission code_of(const Course& course, const std::vector<const Test*>& tests,
                   const HandedIn& from) {
  if (from.uploads.empty()) return refused_for(say("class.no-files"), "nothing-found");
  return unless_unreadable(from.uploads,
                           [&] { return take_submission(course, tests, from.uploads); });
}

}  // namespace

Submission take_in_stored(const Course& course, const std::vector<const Test*>& tests,
                          const Assignment* assignment, const StoredUpload& upload,
                          const fs::path& folder) {
  HandedIn from;
  restore_files(folder, from);
  Submission submission = tests.empty() ? Submission() : code_of(course, tests, from);
  if (assignment == nullptr || assignment->written.empty()) return submission;
  if (tests.empty()) add_as_written(course, *assignment, from.uploads, submission);
  add_as_written(course, *assignment, from.typed, submission);
  for (const std::string& name : upload.superseded)
    submission.written.push_back({say("class.file-superseded", name), "unused", "", "", "", ""});
  return submission;
}

void store_copies(std::vector<WrittenFile>& files, const fs::path& folder) {
  for (WrittenFile& file : files) {
    const std::string bytes = std::move(file.bytes);
    file.bytes.clear();
    if (!file.copy.empty() && !fs::exists(folder / file.copy))
      write_synced(folder / file.copy, bytes);
  }
}

}  // namespace grader
