// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/sheet_files.hpp>
#include <grader/report/printable.hpp>

#include <cassert>

namespace grader {
namespace fs = std::filesystem;
namespace {

bool is_sheet_name(const std::string& name) {
  const std::string lower = in_lower_case(name);
  return lower.starts_with("decisions") && lower.ends_with(".csv");
}

std::set<std::string> file_names_in(const fs::path& folder) {
  std::set<std::string> names;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder))
    if (!entry.is_directory()) names.insert(entry.path().filename().string());
  return names;
}

std::map<int, fs::path> backups_by_number(const fs::path& folder) {
  constexpr std::size_t digits_max = 8;
  std::map<int, fs::path> found;
  std::error_code absent;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder / "backups", absent)) {
    const std::string name = entry.path().filename().string();
    const bool is_number = name.find_first_not_of("0123456789") == std::string::npos;
    if (entry.is_directory() && is_number && name.size() <= digits_max)
      found[std::stoi(name)] = entry.path();
  }
  return found;
}

}  // namespace

SheetFiles read_sheets(const fs::path& folder, const std::string& encoding) {
  SheetFiles files;
  for (const std::string& name : file_names_in(folder)) {
    if (!is_sheet_name(name)) continue;
    const CsvRow headings = {"learner", "id",   "decision",         "adjust",
                             "remark",  "note", stamp_heading(name)};
    CsvTable titles;
    CsvTable table = read_table(folder / name, encoding, headings, &titles);
    files.sheets.push_back({one_line(name), std::move(table), titles.size()});
    files.bytes[name] = read_text(folder / name);
  }
  return files;
}

SheetNames taken_sheet_names(const fs::path& folder) {
  SheetNames names;
  for (const std::string& name : file_names_in(folder)) names.insert(in_lower_case(name));
  for (const auto& [number, backup] : backups_by_number(folder))
    for (const std::string& name : file_names_in(backup)) names.insert(in_lower_case(name));
  return names;
}

void create_sheet(const fs::path& folder, const Sheet& sheet) {
  assert(is_sheet_name(sheet.name));
  assert(!fs::exists(folder / sheet.name));
  write_synced(folder / sheet.name, csv_of(sheet.table));
}

void back_up_sheets(const fs::path& folder, const SheetFiles& files) {
  const std::map<int, fs::path> backups = backups_by_number(folder);
  const int next = backups.empty() ? 1 : backups.rbegin()->first + 1;
  for (const auto& [name, bytes] : files.bytes) {
    fs::path last;
    for (const auto& [number, backup] : backups)
      if (fs::is_regular_file(backup / name)) last = backup / name;
    if (last.empty() || read_text(last) != bytes)
      write_synced(folder / "backups" / std::to_string(next) / name, bytes);
  }
}

std::vector<std::string> stray_sheets(const fs::path& folder) {
  constexpr std::uintmax_t examined_bytes_max = 16U << 20U;
  std::vector<std::string> strays;
  for (const std::string& name : file_names_in(folder)) {
    const std::string lower = in_lower_case(name);
    if (is_sheet_name(name) || name.starts_with('.') || name.starts_with('~')) continue;
    if (name.ends_with(".csv.new")) continue;  // write_synced() was stopped
    std::error_code unreadable;
    const bool is_table =
        lower.ends_with(".csv") && fs::file_size(folder / name, unreadable) <= examined_bytes_max;
    if (has(lower, "decisions") || (is_table && has(read_text(folder / name), "upload (decisions")))
      strays.push_back(say("class.sheet-stray", one_line(name)));
  }
  return strays;
}

}  // namespace grader
