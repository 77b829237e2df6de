// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The table "May know" of docs/architecture.md is the only list of the grader's rooms. A row names
// a folder under grader/, and the rooms whose headers its files may include, each by the last word
// of its folder. A subfolder belongs to the room above it.
#include <grader/course/catalogue.hpp>
#include <grader/course/check.hpp>
#include <grader/course/pattern.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>

#include <set>

namespace grader {
namespace {

namespace fs = std::filesystem;

constexpr const char* rooms_page = "docs/architecture.md";

struct Room {
  std::string folder;  // "grader/engine/os/"
  std::string name;    // "os"
  std::string place;   // of its row
  std::set<std::string> may_know;
};

const Room* room_named(const std::vector<Room>& rooms, const std::string& name) {
  for (const Room& room : rooms)
    if (room.name == name) return &room;
  return nullptr;
}

// The innermost room around a file; null if there is none.
const Room* room_around(const std::vector<Room>& rooms, const std::string& path) {
  const Room* found = nullptr;
  for (const Room& room : rooms)
    if (path.starts_with(room.folder) && (found == nullptr || room.folder > found->folder))
      found = &room;
  return found;
}

std::vector<Room> read_rooms(const std::string& page, CheckReport& report) {
  static const Pattern heading(R"(\| *Room *\|.*\| *May know *\|\s*)");
  static const Pattern row(R"(\| *`((?:[\w-]+/)*([\w-]+)/)` *\|.*\|([^|]*)\|\s*)");
  static const Pattern name(R"(all rooms|[^ ,]+)");
  const std::vector<std::string> lines = lines_of(page);
  std::size_t at = 0;
  while (at < lines.size() && !heading.matches(lines[at])) ++at;
  std::vector<Room> rooms;
  for (at += 2; at < lines.size() && lines[at].starts_with('|'); ++at) {
    const std::string place = std::string(rooms_page) + ":" + std::to_string(at + 1);
    const auto cells = row.match(lines[at]);
    if (!cells) {
      report.add(place, say("check.room-row"));
    } else if (room_named(rooms, (*cells)[2]) != nullptr) {
      report.add(place, say("check.room-twice", (*cells)[2]));
    } else {
      rooms.push_back({"grader/" + (*cells)[1], (*cells)[2], place, {}});
      for (const Pattern::Found& known : name.all((*cells)[3]))
        rooms.back().may_know.insert(known[0]);
    }
  }
  for (Room& room : rooms) {
    if (room.may_know.erase("all rooms") == 0) continue;
    for (const Room& other : rooms)
      if (&other != &room) room.may_know.insert(other.name);
  }
  return rooms;
}

// How `source` knows `target`, directly or through others: "judge -> run -> os". Empty if it does
// not. A room in `seen` is not entered again, so the search ends in a table with cycles too.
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
std::string objection_to(const std::vector<Room>& rooms, const Room& room,
                         const std::string& header) {
  static const Pattern ours(R"((grader|labs|solutions|patina|server|testkit)/.*)");
  if (!ours.matches(header)) return "";
  const Room* const other = room_around(rooms, header);
  if (other == nullptr) return say("check.room-outside", header, rooms_page);
  if (other == &room || room.may_know.contains(other->name)) return "";
  const std::string back = chain_between(rooms, *other, room);
  if (back.empty()) return say("check.room-include", header, room.name, other->name, rooms_page);
  return say("check.room-include-cycle", header, room.name, other->name, back);
}

void check_includes(const fs::path& root, const std::vector<Room>& rooms, const fs::path& file,
                    CheckReport& report) {
  static const Pattern include(R"(\s*#\s*include\s*([<"])([^>"]+)[>"].*\s*)");
  const std::string path = file.generic_string();
  const Room* const room = room_around(rooms, path);
  if (room == nullptr) return report.add(path, say("check.room-none", rooms_page));
  const std::vector<std::string> lines = lines_of(read_text(root / file));
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const auto found = has(lines[at], "include") ? include.match(lines[at]) : std::nullopt;
    if (!found) continue;
    const fs::path beside = file.parent_path() / (*found)[2];
    const bool is_beside = (*found)[1] == "\"" && fs::exists(root / beside);
    const fs::path header = (is_beside ? beside : fs::path((*found)[2])).lexically_normal();
    const std::string objection = objection_to(rooms, *room, header.generic_string());
    if (!objection.empty()) report.add(path + ":" + std::to_string(at + 1), objection);
  }
}

}  // namespace

void check_rooms(const Course& course, CheckReport& report) {
  if (!fs::exists(course.root / rooms_page)) {
    report.notes.push_back(say("check.no-rooms", rooms_page));
    return;
  }
  const std::vector<Room> rooms = read_rooms(read_text(course.root / rooms_page), report);
  if (rooms.empty()) return report.add(rooms_page, say("check.room-table"));
  check_rows(course.root, rooms, report);
  std::set<std::string> tops;  // "grader/engine": a new folder in it needs a row
  for (const Room& room : rooms)
    tops.insert(room.folder.substr(0, room.folder.find('/', room.folder.find('/') + 1)));
  for (const std::string& top : tops)
    for (const fs::path& file : files_under(course.root / top))
      if (is_source(file))
        check_includes(course.root, rooms, file.lexically_relative(course.root), report);
}

}  // namespace grader
