// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the layering of #include lines. The docs of the grader, the testkit and the server each
// have a table with a column "May know", and that table is the only list of their folders. A row
// names a folder (a `Room` in this file), and the folders whose headers its files may include.
// Those are named by the last part of their path, such as "os". A subfolder without a row belongs
// to its parent. A header that a row names in angle brackets belongs to that row, wherever it is.
#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>

#include <set>

namespace grader {
namespace {

namespace fs = std::filesystem;

struct LayerTable {
  const char* page;
  const char* include_root;  // the folder that #include <...> is relative to
  const char* folder;        // the folder that the table's rows are relative to
  const char* ours;          // a regex for the headers that the table restricts
  bool covers_folder;        // must every source in `folder`, except tests, belong to a row?
  // The base is a layer without a row. Every room may know it, and it may know no room.
  const char* base_name = "";
  const char* base_folder = "";  // the folder that contains both `folder` and the base
  const char* base_files = "";   // a regex for the paths of the base's files
  const char* headers = "";      // a folder of public headers, whose layout mirrors `folder`
};

constexpr LayerTable grader_layers = {"docs/architecture.md", "", "grader/",
                                      "(grader|labs|solutions|patina|server|testkit)/.*", false};
constexpr LayerTable testkit_layers = {.page = "grader/testkit/README.md",
                                       .include_root = "grader/",
                                       .folder = "grader/testkit/",
                                       .ours = "grader/testkit/.*",
                                       .covers_folder = true,
                                       .base_name = "core",
                                       .base_folder = "grader/testkit/",
                                       .base_files = "grader/testkit/[^/]*",
                                       .headers = "grader/testkit/include/testkit/"};
constexpr LayerTable server_layers = {
    .page = "docs/database.md",
    .include_root = "labs/05-cluster/",
    .folder = "labs/05-cluster/server/",
    .ours = "labs/05-cluster/(server|apps|testkit|patina/fleet)/.*",
    .covers_folder = true,
    .base_name = "given",
    .base_folder = "labs/05-cluster/",
    .base_files = "labs/05-cluster/(include|given)/.*"};

struct Room {
  std::string folder;  // "grader/engine/os/"
  std::string name;    // "os"
  std::string place;   // "page:line" of the folder's row in the table
  std::set<std::string> may_know;
  std::set<std::string> headers;  // those that the row names, as paths from the course's root
};

struct Layers {
  const LayerTable& table;
  std::vector<Room> rooms;
  Room base = {"", table.base_name, "", {}, {}};
  Pattern base_files{table.base_files};
  Pattern ours{table.ours};
};

const Room* room_named(const std::vector<Room>& rooms, const std::string& name) {
  for (const Room& room : rooms)
    if (room.name == name) return &room;
  return nullptr;
}

// Returns the innermost room that contains the file `path`, or null if there is none.
const Room* room_around(const Layers& layers, std::string path) {
  const std::string headers = layers.table.headers;
  if (!headers.empty() && path.starts_with(headers))
    path.replace(0, headers.size(), layers.table.folder);
  const Room* found = nullptr;
  for (const Room& room : layers.rooms) {
    if (room.headers.contains(path)) return &room;
    if (path.starts_with(room.folder) && (found == nullptr || room.folder > found->folder))
      found = &room;
  }
  return found == nullptr && layers.base_files.matches(path) ? &layers.base : found;
}

std::vector<Room> read_rooms(const LayerTable& table, const std::string& page,
                             CheckReport& report) {
  static const Pattern heading(R"(\| *(?:Room|Folder|Module) *\|.*\| *May know *\|\s*)");
  static const Pattern row(R"(\| *\[?`((?:[\w-]+/)*([\w-]+)/)`(?:\]\S+)? *\|.*\|([^|]*)\|\s*)");
  static const Pattern name(R"(all (?:rooms|folders|modules)|[^ ,]+)");
  static const Pattern header("`<([^>]+)>`");
  const std::vector<std::string> lines = lines_of(page);
  std::size_t at = 0;
  while (at < lines.size() && !heading.matches(lines[at])) ++at;
  std::vector<Room> rooms;
  for (at += 2; at < lines.size() && lines[at].starts_with('|'); ++at) {
    const std::string place = std::string(table.page) + ":" + std::to_string(at + 1);
    const auto cells = row.match(lines[at]);
    if (!cells) {
      report.add(place, say("check.room-row"));
    } else if (room_named(rooms, (*cells)[2]) != nullptr) {
      report.add(place, say("check.room-twice", (*cells)[2]));
    } else {
      rooms.push_back({table.folder + (*cells)[1], (*cells)[2], place, {}, {}});
      for (const Pattern::Found& named : header.all(lines[at]))
        rooms.back().headers.insert(table.include_root + named[1]);
      for (const Pattern::Found& known : name.all((*cells)[3]))
        rooms.back().may_know.insert(known[0].starts_with("all ") ? "all rooms" : known[0]);
    }
  }
  for (Room& room : rooms) {
    if (room.may_know.erase("all rooms") == 0) continue;
    for (const Room& other : rooms)
      if (&other != &room) room.may_know.insert(other.name);
  }
  return rooms;
}

// Returns a chain of allowed includes from `source` to `target`, such as "judge -> run -> os", or
// "" if there is none. A room in `seen` is not visited again, so the search also ends if the table
// has cycles.
std::string chain_between(const std::vector<Room>& rooms, const Room& source, const Room& target,
                          std::set<const Room*>& seen) {
  if (!seen.insert(&source).second) return "";
  if (source.may_know.contains(target.name)) return source.name + " -> " + target.name;
  for (const std::string& name : source.may_know) {
    const Room* const next = room_named(rooms, name);
    const std::string rest = next == nullptr ? "" : chain_between(rooms, *next, target, seen);
    if (!rest.empty()) return source.name + " -> " + rest;
  }
  return "";
}

std::string chain_between(const std::vector<Room>& rooms, const Room& source, const Room& target) {
  std::set<const Room*> seen;
  return chain_between(rooms, source, target, seen);
}

void check_rows(const fs::path& root, const Layers& layers, CheckReport& report) {
  const std::vector<Room>& rooms = layers.rooms;
  const std::string headers = layers.table.headers;
  for (const Room& room : rooms) {
    const fs::path inside = fs::path(room.folder).lexically_relative(layers.table.folder);
    const bool has_headers = !headers.empty() && fs::is_directory(root / headers / inside);
    if (!has_headers && !fs::is_directory(root / room.folder))
      report.add(room.place, say("check.room-gone", room.folder));
    for (const std::string& name : room.may_know)
      if (room_named(rooms, name) == nullptr)
        report.add(room.place, say("check.room-unknown", name));
    const std::string cycle = chain_between(rooms, room, room);
    if (!cycle.empty()) report.add(room.place, say("check.room-cycle", cycle));
  }
}

// Why a file of `room` may not include `header`; empty if it may.
std::string objection_to(const Layers& layers, const Room& room, const std::string& header) {
  const LayerTable& table = layers.table;
  const bool is_base = &room == &layers.base;
  const Room* const other = room_around(layers, header);
  if (other == nullptr) return is_base ? "" : say("check.room-outside", header, table.page);
  if (other == &room || other == &layers.base || room.may_know.contains(other->name)) return "";
  const std::string back =
      is_base ? other->name + " -> " + room.name : chain_between(layers.rooms, *other, room);
  if (back.empty()) return say("check.room-include", header, room.name, other->name, table.page);
  return say("check.room-include-cycle", header, room.name, other->name, back);
}

void check_includes(const fs::path& root, const Layers& layers, const fs::path& file,
                    CheckReport& report) {
  static const Pattern include(R"(\s*#\s*include\s*([<"])([^>"]+)[>"].*\s*)");
  const LayerTable& table = layers.table;
  const std::string path = file.generic_string();
  const Room* const room = room_around(layers, path);
  if (room == nullptr) return report.add(path, say("check.room-none", table.page));
  const std::vector<std::string> lines = lines_of(read_text(root / file));
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const auto found = has(lines[at], "include") ? include.match(lines[at]) : std::nullopt;
    if (!found) continue;
    const fs::path beside = file.parent_path() / (*found)[2];
    const bool is_beside = (*found)[1] == "\"" && fs::exists(root / beside);
    const fs::path header =
        (is_beside ? beside : fs::path(table.include_root + (*found)[2])).lexically_normal();
    if (!layers.ours.matches(header.generic_string())) continue;
    const std::string objection = objection_to(layers, *room, header.generic_string());
    if (!objection.empty()) report.add(path + ":" + std::to_string(at + 1), objection);
  }
}

void check_layers(const Course& course, const LayerTable& table, CheckReport& report) {
  if (!fs::exists(course.root / table.page)) {
    report.notes.push_back(say("check.no-rooms", table.page));
    return;
  }
  const Layers layers = {table, read_rooms(table, read_text(course.root / table.page), report)};
  if (layers.rooms.empty()) return report.add(table.page, say("check.room-table"));
  check_rows(course.root, layers, report);
  // The top-level folders to check, such as "grader/engine". Each of their subfolders needs a row.
  std::set<std::string> tops;
  const std::string folder = table.folder;
  for (const Room& room : layers.rooms)
    tops.insert(table.covers_folder ? table.base_folder
                                    : room.folder.substr(0, room.folder.find('/', folder.size())));
  for (const std::string& top : tops)
    for (const fs::path& path : files_under(course.root / top)) {
      const fs::path file = path.lexically_relative(course.root);
      const std::string name = file.generic_string();
      if (!is_source(file) || (table.covers_folder && has(name, "/tests/"))) continue;
      if (name.starts_with(folder) || layers.base_files.matches(name))
        check_includes(course.root, layers, file, report);
    }
}

}  // namespace

void check_rooms(const Course& course, CheckReport& report) {
  check_layers(course, grader_layers, report);
  for (const LayerTable* table : {&testkit_layers, &server_layers})
    if (fs::exists(course.root / table->folder)) check_layers(course, *table, report);
}

}  // namespace grader
