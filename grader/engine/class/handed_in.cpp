// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/export_names.hpp>
#include <grader/engine/class/handed_in.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/unpack.hpp>
#include <grader/engine/submission/written_file.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <map>
#include <tuple>

namespace grader {
namespace fs = std::filesystem;
namespace {

// A dummy passphrase is given, because bsdtar would prompt forever on an encrypted archive. The
// archive's own permissions are overridden, because they could stop us reading or removing a
// folder.
constexpr const char* unpack_export_script = R"(
bsdtar_on /tmp/export -xf - -C "$1" --passphrase - --no-same-owner --no-same-permissions
status=$?
chmod -R u+rwX "$1"
exit $status
)";

std::vector<fs::path> entries_handed_in(const fs::path& folder, const fs::path& out) {
  static const Pattern of_a_desktop(R"(\.[^]*|__MACOSX|Thumbs\.db|desktop\.ini)");
  std::error_code error;
  std::vector<fs::path> found;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    const fs::path inside = out.lexically_relative(fs::absolute(at->path()).lexically_normal());
    const bool holds_results = !inside.empty() && *inside.begin() != "..";
    if (!of_a_desktop.matches(at->path().filename().string()) && !holds_results)
      found.push_back(at->path());
  }
  if (error) throw UsageError(say("intake.no-folder", folder.string(), error.message()));
  std::sort(found.begin(), found.end());
  return found;
}

// Canvas adds a number to a file name that a student has used before: "box-1.hpp", "lab1.tar-2.gz".
// But students number their own files too: "part-1.md" and "part-2.md", or the pages of a scan.
bool is_reupload(const std::string& later, const std::string& earlier) {
  static const Pattern numbered(R"((.*)-\d+(\.[^.]*))");
  const auto without_number = [](const std::string& file) {
    const auto found = numbered.match(file);
    return found ? (*found)[1] + (*found)[2] : file;
  };
  if (later == earlier || is_picture(later)) return later == earlier;
  return without_number(later) == (is_document(later) ? earlier : without_number(earlier));
}

// A folder may hold two downloads, one unpacked over the other. Of the same file in both, the one
// that is not late counts, since Canvas removes the mark after an extension.
auto age_of_entry(const ExportEntry& entry) {
  return std::tuple(entry.attempt, entry.upload, !entry.is_late, entry.path);
}

bool supersedes(const ExportEntry& later, const ExportEntry& entry) {
  if (!later.is_work || age_of_entry(later) <= age_of_entry(entry)) return false;
  if (later.attempt != entry.attempt || later.is_late != entry.is_late) return true;
  return entry.platform == "canvas" && is_reupload(later.file, entry.file);
}

// Returns the ending that the feedback file's name needs, so that the platform delivers the file to
// this student. Canvas renames a feedback file after the submitted file, so the feedback for an
// archive must be a zip. Moodle before version 4.1 wrote and expected an underscore at the end of a
// folder's name.
std::string reply_for(const ExportEntry& entry) {
  if (!entry.is_importable) return "";
  if (entry.platform == "moodle") {
    const bool has_underscore = has(entry.path.filename().string(), "_assignsubmission_file_");
    return "_" + entry.id + "_assignsubmission_file" + (has_underscore ? "_" : "") + "/report.txt";
  }
  if (entry.platform != "canvas") return "";
  const std::size_t first_digit =
      std::min(entry.upload.find_first_not_of('0'), entry.upload.size() - 1);
  return "_" + entry.id + "_" + entry.upload.substr(first_digit) +
         (is_archive_name(entry.file) ? "_report.zip" : "_report.txt");
}

// Converts Blackboard's "2026-10-01-09-15-00" to "2026-10-01 09:15:00".
std::string time_of_attempt(std::string attempt) {
  attempt.at(10) = ' ';
  attempt.at(13) = attempt.at(16) = ':';
  return attempt;
}

// Two downloads may hold the same file of Canvas, under another student's name or without the mark
// "late". The copy that does not count must not supersede other files either.
std::vector<ExportEntry> without_repeated_files(const std::vector<ExportEntry>& entries) {
  std::vector<ExportEntry> kept;
  for (const ExportEntry& entry : entries) {
    const auto is_later_copy = [&](const ExportEntry& other) {
      return other.upload == entry.upload && age_of_entry(other) > age_of_entry(entry);
    };
    if (entry.platform != "canvas" || !entry.is_work ||
        std::ranges::none_of(entries, is_later_copy))
      kept.push_back(entry);
  }
  return kept;
}

HandedIn joined_entries(const std::vector<ExportEntry>& entries) {
  const ExportEntry& last = *std::ranges::max_element(entries, {}, age_of_entry);
  HandedIn one;
  one.name = last.student;
  one.platform = last.platform;
  one.id = last.id;
  one.is_importable = last.is_importable;
  for (const ExportEntry& entry : entries) {
    // An entry that is not a file upload is text that the student typed. Blackboard is the
    // exception: there it is a receipt.
    if (!entry.is_work && entry.platform != "blackboard") {
      one.typed.push_back({entry.path.filename().string(), entry.path});
      one.is_typed_late = one.is_typed_late || entry.is_late;
    }
    if (!entry.is_work) continue;
    if (std::any_of(entries.begin(), entries.end(),
                    [&](const ExportEntry& other) { return supersedes(other, entry); })) {
      one.superseded.push_back(entry.path.filename().string());
      continue;
    }
    one.uploads.push_back({entry.file, entry.path});
    one.is_late = one.is_late || entry.is_late;
    if (entry.platform == "blackboard") one.time = time_of_attempt(entry.attempt);
    one.order = std::max(one.order, entry.platform == "canvas" ? entry.upload : one.time);
    if (one.reply_to.empty() || FileName(entry.file).is_cxx() || entry.file.ends_with(".zip"))
      one.reply_to = reply_for(entry);
  }
  return one;
}

// The last attempt, with those before it.
HandedIn attempts_of(std::vector<ExportEntry> entries) {
  HandedIn one = joined_entries(entries);
  for (HandedIn attempt = one; !attempt.superseded.empty();) {
    std::erase_if(entries, [&](const ExportEntry& entry) {
      return std::ranges::count(attempt.uploads, entry.path, &Upload::path) > 0 ||
             (entry.is_late && !entry.is_work);
    });
    attempt = joined_entries(entries);
    one.earlier.push_back(attempt);
  }
  return one;
}

HandedIn plain_entry(const fs::path& path) {
  HandedIn one;
  one.name = path.filename().string();
  one.uploads.push_back({one.name, path});
  return one;
}

fs::path lock_of_export(const fs::path& scratch) {
  fs::create_directories(scratch);
  fs::permissions(scratch, fs::perms::owner_all);
  return scratch / "export.lock";
}

}  // namespace

std::string key_of_entry(const std::string& name) {
  Sha256 hash;
  hash.add(name);
  return hash.hex().substr(0, 16);
}

std::string HandedIn::key() const {
  return key_of_entry(platform.empty() ? name : platform + "/" + (id.empty() ? name : id));
}

std::vector<HandedIn> handed_in(const fs::path& folder, const fs::path& out, EntryNames names) {
  std::vector<HandedIn> found;
  std::map<std::pair<std::string, std::string>, std::vector<ExportEntry>> students;
  for (const ExportEntry& entry : read_export_names(entries_handed_in(folder, out), names)) {
    if (entry.platform.empty())
      found.push_back(plain_entry(entry.path));
    else
      students[{entry.platform, entry.id.empty() ? entry.student : entry.id}].push_back(entry);
  }
  for (const auto& [who, entries] : students)
    found.push_back(attempts_of(without_repeated_files(entries)));
  if (found.empty()) throw UsageError(say("class.empty", folder.string()));
  std::sort(found.begin(), found.end(), [](const HandedIn& a, const HandedIn& b) {
    return std::tie(a.name, a.id) < std::tie(b.name, b.id);
  });
  return found;
}

UnpackedExport::UnpackedExport(const fs::path& archive, const fs::path& scratch)
    : top_(scratch / "export"), lock_(lock_of_export(scratch)) {
  fs::remove_all(top_);
  fs::create_directory(top_);
  top_ = fs::canonical(top_);
  os::View view;
  view.covers = {{"/tmp/export", fs::canonical(archive)}};
  view.writable = {top_};
  os::Command command;
  command.sandbox = os::sandbox_words(view);
  command.arguments = {"sh", "-c", std::string(bsdtar_on) + unpack_export_script, "sh",
                       top_.string()};
  command.environment = {"LC_ALL=C.UTF-8"};
  const os::Completed done = os::run_process(command);
  if (done.status == 0 && !entries_handed_in(top_, {}).empty()) return;
  fs::remove_all(top_);
  if (done.status == 0) throw UsageError(say("class.empty", archive.string()));
  throw UsageError(say("class.not-unpacked", archive.string(),
                       one_line(done.output.substr(0, done.output.find('\n')))));
}

UnpackedExport::~UnpackedExport() {
  std::error_code ignored;
  fs::remove_all(top_, ignored);
}

fs::path UnpackedExport::folder() const {
  const std::vector<fs::path> entries = entries_handed_in(top_, {});
  const bool is_wrapped = entries.size() == 1 && fs::is_directory(fs::symlink_status(entries[0])) &&
                          read_export_names(entries)[0].platform.empty();
  return is_wrapped ? entries[0] : top_;
}

}  // namespace grader
