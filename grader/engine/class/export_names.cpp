// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/export_names.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::uintmax_t blackboard_receipt_bytes_max = 1U << 20U;
constexpr std::size_t blackboard_line_bytes_max = 1000;

// Moodle replaces the underscores in a student's name by spaces, so any underscore is a separator.
// The id is optional, because Moodle's default group has none.
void read_moodle_name(ExportEntry& entry) {
  static const Pattern form(R"((.*?)(?:_(\d+))?_assignsubmission_([a-z0-9]+)(?:_([^]*))?)");
  const auto found = form.match(entry.file);
  if (!found) return;
  entry.platform = "moodle";
  entry.student = (*found)[1];
  entry.id = (*found)[2];
  entry.is_work = (*found)[3] == "file";
  entry.is_importable = !entry.id.empty();
  entry.file = (*found)[4];
}

// The user id and the file id are hard to find, because a student's name may end in a number, and a
// file's name may begin with one. If three numbers follow each other, the first is part of the
// student's name if it has at most two digits and the second has at least three. For example,
// "team_2_104_9001_box.hpp" is from "team_2", whose user id is 104.
std::optional<ExportEntry> read_canvas_name(ExportEntry entry) {
  static const std::string rest = R"(_(?:(\d+)_([^]+)|(?:text|link)\.html))";
  static const Pattern anonymous("()(LATE_)?(anon_[A-Za-z0-9]+)" + rest);
  static const Pattern numbered(R"(((?:(?!_\d).)*_\d\d?)_(LATE_)?(\d{3,}))" + rest);
  static const Pattern named(R"((.*?)_(LATE_|late_)?(\d+))" + rest);
  auto found = anonymous.match(entry.file);
  if (!found) found = numbered.match(entry.file);
  if (!found) found = named.match(entry.file);
  if (!found) return std::nullopt;
  entry.platform = "canvas";
  entry.id = (*found)[3];
  entry.student = (*found)[1].empty() ? entry.id : (*found)[1];
  entry.is_late = !(*found)[2].empty();
  entry.upload = fmt::format("{:0>20}", (*found)[4]);
  entry.is_work = !(*found)[4].empty();
  entry.is_importable = !entry.id.starts_with("anon_");
  entry.file = (*found)[5];
  return entry;
}

// An ordinary name such as "ada_2026_10_lab.zip" also matches Canvas' pattern. In a real export,
// all entries with one user id have the same student's name, and no two have the same file id. But
// a student's name may change between two downloads that are unpacked into one folder. So entries
// that break this rule are accepted too, if most entries keep it or the teacher has named Canvas.
void read_canvas_names(std::vector<ExportEntry>& entries, bool is_canvas) {
  std::map<ExportEntry*, ExportEntry> read;
  std::map<std::string, std::set<std::string>> names;              // by id
  std::map<std::tuple<std::string, bool, std::string>, int> uses;  // by id, lateness and file id
  for (ExportEntry& entry : entries) {
    if (!entry.platform.empty() || fs::is_directory(fs::symlink_status(entry.path))) continue;
    if (const auto one = read_canvas_name(entry)) {
      names[one->id].insert(one->student);
      if (one->is_work) ++uses[{one->id, one->is_late, one->upload}];
      read.emplace(&entry, *one);
    }
  }
  const auto is_regular = [&](const auto& entry) {
    const ExportEntry& one = entry.second;
    return names[one.id].size() == 1 && uses[{one.id, one.is_late, one.upload}] <= 1;
  };
  is_canvas = is_canvas || 2 * std::ranges::count_if(read, is_regular) > std::ssize(entries);
  for (const auto& entry : read)
    if (is_canvas || is_regular(entry)) *entry.first = entry.second;
}

// Parses Blackboard's file names, which begin with TITLE_USERNAME. Both parts may contain
// underscores. The receipt that Blackboard adds to each attempt states the username, and so shows
// where the title ends.
class BlackboardNames {
 public:
  explicit BlackboardNames(std::vector<ExportEntry>& entries) {
    static const Pattern form(R"((.+?_.+?)_([^_]+)_(\d{4}(?:-\d\d){5})(?:\.txt|_([^]+)))");
    // The word between the username and the time. Its translations are learned from the names of
    // the receipts.
    std::set<std::string> words = {"attempt"};
    for (const ExportEntry& entry : entries)
      if (const auto found = form.match(entry.file); found && (*found)[4].empty()) {
        words.insert((*found)[2]);
        read_receipt(entry.path, (*found)[1]);
      }
    for (ExportEntry& entry : entries)
      if (const auto found = form.match(entry.file); found && words.contains((*found)[2]))
        found_.emplace(&entry, *found);
  }

  void describe() const {
    for (const auto& [entry, found] : found_) {
      const auto known = students_.find(found[1]);
      const auto original = originals_.find(entry->file);
      entry->platform = "blackboard";
      entry->id = known != students_.end() ? known->second.id : username_in(found[1]);
      entry->student = known != students_.end() ? known->second.name : entry->id;
      entry->is_importable =
          !has(entry->id, " ") && (known == students_.end() || !known->second.is_group);
      entry->attempt = found[3];
      entry->is_work = !found[4].empty();
      entry->file = original != originals_.end() ? original->second : found[4];
    }
  }

 private:
  struct Named {
    std::string name;
    std::string id;
    bool is_group = false;
  };

  // A receipt's first line is "Name: Full Name (username)", or names a group. Each file then has
  // two lines: its original name, and its name in the export. The labels are in the course's
  // language.
  void read_receipt(const fs::path& file, const std::string& prefix) {
    static const Pattern person(R"([^:]*: *(.*?)(?: *\(([^()]+)\))?\s*)");
    static const Pattern labelled(R"(\t[^:]*: (.*?)\s*)");
    if (!fs::is_regular_file(fs::symlink_status(file))) return;
    if (fs::file_size(file) > blackboard_receipt_bytes_max) return;
    std::vector<std::string> lines = lines_of(read_text(file));
    for (std::string& line : lines) line.resize(std::min(line.size(), blackboard_line_bytes_max));
    if (const auto found = lines.empty() ? std::nullopt : person.match(lines.front())) {
      const bool is_group = (*found)[2].empty();
      const std::string& id = (*found)[is_group ? 1 : 2];
      if (prefix.ends_with("_" + id)) {
        students_[prefix] = {(*found)[1].empty() ? id : (*found)[1], id, is_group};
        titles_.insert(prefix.substr(0, prefix.size() - id.size()));
      }
    }
    for (std::size_t i = 1; i < lines.size(); ++i) {
      const auto original = labelled.match(lines[i - 1]);
      const auto here = labelled.match(lines[i]);
      if (original && here && (*here)[1].starts_with(file.stem().string() + "_"))
        originals_[(*here)[1]] = fs::path((*original)[1]).filename().string();
    }
  }

  // Finds the username for an entry that has no receipt. The title is taken from another receipt,
  // or failing that is the prefix that all entries have in common.
  std::string username_in(const std::string& prefix) const {
    for (const std::string& title : titles_)
      if (prefix.starts_with(title)) return prefix.substr(title.size());
    std::size_t end = prefix.rfind('_');
    for (const auto& [entry, found] : found_)
      while (end > prefix.find('_') && !found[1].starts_with(prefix.substr(0, end + 1)))
        end = prefix.rfind('_', end - 1);
    return prefix.substr(end + 1);
  }

  std::map<ExportEntry*, Pattern::Found> found_;
  std::map<std::string, Named> students_;         // by TITLE_USERNAME
  std::map<std::string, std::string> originals_;  // by the name in the export
  std::set<std::string> titles_;                  // each includes its trailing underscore
};

}  // namespace

std::vector<ExportEntry> read_export_names(const std::vector<fs::path>& entries, EntryNames names) {
  std::vector<ExportEntry> read(entries.size());
  for (std::size_t i = 0; i < entries.size(); ++i) {
    read[i].path = entries[i];
    read[i].file = entries[i].filename().string();
  }
  if (names == EntryNames::plain) return read;
  BlackboardNames(read).describe();
  for (ExportEntry& entry : read)
    if (entry.platform.empty()) read_moodle_name(entry);
  read_canvas_names(read, names == EntryNames::canvas);
  return read;
}

}  // namespace grader
