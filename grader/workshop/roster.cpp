// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/roster.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/wire.hpp>

#include <algorithm>
#include <random>
#include <string_view>

namespace grader::workshop {
namespace {

// A name must not contain markup, control characters, or Unicode characters that change the
// direction of the text.
bool is_plain_name(const std::string& name) {
  std::size_t characters = 0;
  for (std::size_t at = 0; at < name.size(); ++characters) {
    const char32_t c = next_character(name, at);
    if (c < 0x20 || (c >= 0x7f && c < 0xa0) || c == '<' || c == '>') return false;
    if (c == 0x200e || c == 0x200f || (c >= 0x2028 && c <= 0x202f) || (c >= 0x2066 && c <= 0x2069))
      return false;
  }
  return characters <= Roster::name_characters_max &&
         name.find_first_not_of(' ') != std::string::npos;
}

}  // namespace

std::string random_word(std::size_t length) {
  static constexpr std::string_view letters = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";
  std::random_device entropy;
  std::uniform_int_distribution<std::size_t> draw(0, letters.size() - 1);
  std::string word;
  while (word.size() < length) word += letters[draw(entropy)];
  return word;
}

bool is_same_secret(const std::string& known, const std::string& given) {
  if (known.size() != given.size()) return false;
  int difference = 0;
  for (std::size_t i = 0; i < known.size(); ++i) difference |= known[i] ^ given[i];
  return difference == 0;
}

Roster::Roster(const std::filesystem::path& file) : database_(file, Access::read_write) {
  // Do not sync for each verdict, because on a busy disk the whole room would wait. The data still
  // survives kill -9, and a power cut loses only the last changes.
  database_.run(
      "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;"
      "CREATE TABLE IF NOT EXISTS settings(name TEXT PRIMARY KEY, value TEXT NOT NULL);"
      "CREATE TABLE IF NOT EXISTS guests(id INTEGER PRIMARY KEY AUTOINCREMENT, token TEXT NOT NULL,"
      "  name TEXT NOT NULL, tests TEXT NOT NULL DEFAULT '{}', hand_at_s INTEGER DEFAULT 0)");
  for (Statement row = database_.prepare("SELECT name, value FROM settings"); row.step();)
    settings_[row.text(0)] = row.text(1);
  for (Statement row = database_.prepare("SELECT id, token, name, tests, hand_at_s FROM guests");
       row.step();) {
    Guest guest{row.number(0), row.text(1), row.text(2), {}, row.number(4)};
    const Json tests = parse_object(row.text(3));
    for (const auto& [id, each] : tests.items())
      guest.tests[id] = {text_in(each, "verdict"), text_in(each, "rule")};
    guests_.emplace(guest.id, guest);
  }
  if (setting("code").empty()) set("code", random_word(6));
}

void Roster::require_name(const std::string& name, std::int64_t own_id) const {
  if (!is_plain_name(name)) throw Refusal(400, say("workshop.bad-name", name_characters_max));
  if (name == "NICK") throw Refusal(400, say("workshop.name-nick"));
  for (const auto& [id, other] : guests_)
    if (id != own_id && other.name == name) throw Refusal(409, say("workshop.name-taken"));
}

Guest& Roster::join(const std::string& name) {
  require_name(name, 0);
  if (guests_.size() >= guests_max) throw Refusal(403, say("workshop.full", guests_max));
  Guest guest{0, random_word(32), name};
  database_.prepare("INSERT INTO guests(token, name) VALUES(?, ?)")
      .bind(1, guest.token)
      .bind(2, name)
      .step();
  guest.id = database_.number("SELECT last_insert_rowid()");
  return guests_.emplace(guest.id, guest).first->second;
}

void Roster::rename(Guest& guest, const std::string& name) {
  require_name(name, guest.id);
  guest.name = name;
  save(guest);
}

Guest* Roster::by_token(const std::string& token) {
  for (auto& [id, guest] : guests_)
    if (is_same_secret(guest.token, token)) return &guest;
  return nullptr;
}

Guest* Roster::by_id(std::int64_t id) {
  const auto found = guests_.find(id);
  return found == guests_.end() ? nullptr : &found->second;
}

void Roster::save(const Guest& guest) {
  Json tests = Json::object();
  for (const auto& [id, each] : guest.tests)
    tests[id] = {{"verdict", each.verdict}, {"rule", each.rule}};
  const std::string text = dump(tests);
  database_.prepare("UPDATE guests SET name = ?, tests = ?, hand_at_s = ? WHERE id = ?")
      .bind(1, guest.name)
      .bind(2, text)
      .bind(3, guest.hand_at_s)
      .bind(4, guest.id)
      .step();
}

void Roster::remove(std::int64_t id) {
  database_.prepare("DELETE FROM guests WHERE id = ?").bind(1, id).step();
  guests_.erase(id);
}

std::string Roster::setting(const std::string& name) const {
  const auto found = settings_.find(name);
  return found == settings_.end() ? "" : found->second;
}

void Roster::set(const std::string& name, const std::string& value) {
  database_.prepare("INSERT OR REPLACE INTO settings VALUES(?, ?)")
      .bind(1, name)
      .bind(2, value)
      .step();
  settings_[name] = value;
}

}  // namespace grader::workshop
