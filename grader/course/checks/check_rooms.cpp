// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the layering of #include lines. The docs of the grader and of the server each have a table
// with a column "May know", and that table is the only list of their folders. A row names a folder
// (a `Room` in this file), and the folders whose headers its files may include. Those are named by
// the last part of their path, such as "os". A subfolder without a row belongs to its parent.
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
};

constexpr LayerTable grader_layers = {"docs/architecture.md", "", "grader/",
                                      "(grader|labs|solutions|patina|server|testkit)/.*", false};
constexpr LayerTable server_layers = {
    "docs/database.md", "labs/05-cluster/", "labs/05-cluster/server/",
    "labs/05-cluster/(server|apps|testkit|patina/fleet)/.*", true};

struct Room {
  std::string folder;  // "grader/engine/os/"
  std::string name;    // "os"
  std::string place;   // "page:line" of the folder's row in the table
  std::set<std::string> may_know;
};

const Room* room_named(const std::vector<Room>& rooms, const std::string& name) {
  for (const Room& room : rooms)
    if (room.name == name) return &room;
  return nullptr;
}

// Returns the innermost room that contains the file `path`, or null if there is none.
const Room* room_around(const std::vector<Room>& rooms, const std::string& path) {
  const Room* found = nullptr;
  for (const Room& room : rooms)
    if (path.starts_with(room.folder) && (found == nullptr || room.folder > found->folder))
      found = &room;
  return found;
}

std::vector<Room> read_rooms(const LayerTable& table, const std::string& page,
                             CheckReport& report) {
  static const Pattern heading(R"(\| *(?:Room|Folder|Module) *\|.*\| *May know *\|\s*)");
  static const Pattern row(R"(\| *\[?`((?:[\w-]+/)*([\w-]+)/)`(?:\]\S+)? *\|.*\|([^|]*)\|\s*)");
  static const Pattern name(R"(all (?:rooms|folders|modules)|[^ ,]+)");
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
      rooms.push_back({table.folder + (*cells)[1], (*cells)[2], place, {}});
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

void check_rows(const fs::path& root, const std::vector<Room>& rooms, CheckReport& report) {
  for (const Room& room : rooms) {
    if (!fs::is_directory(root / room.folder))
      report.add(room.place, say("check.room-gone", room.folder));
    for (const std::string& name : room.may_know)
      if (room_named(rooms, name) == nullptr)
        report.add(room.place, say("check.room-unknown", name));
    const std::string cycle = chain_between(rooms, room, room);
    if (!cycle.empty()) report.add(room.place, say("check.room-cycle", cycle));
  }
}

// Why a file of `room` may not include `header`; empty if it may.
std::string objection_to(const LayerTable& table, const std::vector<Room>& rooms, const Room& room,
                         const std::string& header) {
  const Room* const other = room_around(rooms, header);
  if (other == nullptr) return say("check.room-outside", header, table.page);
  if (other == &room || room.may_know.contains(other->name)) return "";
  const std::string back = chain_between(rooms, *other, room);
  if (back.empty()) return say("check.room-include", header, room.name, other->name, table.page);
  return say("check.room-include-cycle", header, room.name, other->name, back);
}

void check_includes(const fs::path& root, const LayerTable& table, const std::vector<Room>& rooms,
                    const fs::path& file, CheckReport& report) {
  static const Pattern include(R"(\s*#\s*include\s*([<"])([^>"]+)[>"].*\s*)");
  const Pattern ours(table.ours);
  const std::string path = file.generic_string();
  const Room* const room = room_around(rooms, path);
  if (room == nullptr) return report.add(path, say("check.room-none", table.page));
  const std::vector<std::string> lines = lines_of(read_text(root / file));
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const auto found = has(lines[at], "include") ? include.match(lines[at]) : std::nullopt;
    if (!found) continue;
    const fs::path beside = file.parent_path() / (*found)[2];
    const bool is_beside = (*found)[1] == "\"" && fs::exists(root / beside);
    const fs::path header =
        (is_beside ? beside : fs::path(table.include_root + (*found)[2])).lexically_normal();
    if (!ours.matches(header.generic_string())) continue;
    const std::string objection = objection_to(table, rooms, *room, header.generic_string());
    if (!objection.empty()) report.add(path + ":" + std::to_string(at + 1), objection);
  }
}

void check_layers(const Course& course, const LayerTable& table, CheckReport& report) {
  if (!fs::exists(course.root / table.page)) {
    report.notes.push_back(say("check.no-rooms", table.page));
    return;
  }
  const std::vector<Room> rooms = read_rooms(table, read_text(course.root / table.page), report);
  if (rooms.empty()) return report.add(table.page, say("check.room-table"));
  check_rows(course.root, rooms, report);
  // The top-level folders to check, such as "grader/engine". Each of their subfolders needs a row.
  std::set<std::string> tops;
  const std::string folder = table.folder;
  for (const Room& room : rooms)
    tops.insert(table.covers_folder ? folder
                                    : room.folder.substr(0, room.folder.find('/', folder.size())));
  for (const std::string& top : tops)
    for (const fs::path& path : files_under(course.root / top)) {
      const fs::path file = path.lexically_relative(course.root);
      const bool is_test = table.covers_folder && has(file.generic_string(), "/tests/");
      if (is_source(file) && !is_test) check_includes(course.root, table, rooms, file, report);
    }
}

}  // namespace

void check_rooms(const Course& course, CheckReport& report) {
  check_layers(course, grader_layers, report);
  if (fs::exists(course.root / server_layers.folder)) check_layers(course, server_layers, report);
}

}  // namespace grader
