// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Roster: all that a room remembers. It is in SQLite before a request is answered, so a host that
// is killed comes back as it was.
//
// Interface:
//   Roster roster(file)                 makes the join code if the room is new
//   roster.join(name)                   a Refusal for a name that is taken or is no plain text
//   roster.by_token(token), by_id(id)   null: there is none
//   roster.save(guest), remove(id)
//   roster.setting(name), set(name, value)    the room's own; "" if it was never set
// Invariant: guests() is in the order of joining.
// Thread rule: one thread.
#pragma once

#include <grader/gradebook/database.hpp>
#include <grader/workshop/http.hpp>

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace grader::workshop {

struct Standing {
  std::string verdict, rule;
  bool operator==(const Standing&) const = default;
};

struct Guest {
  std::int64_t id = 0;
  std::string token, name;
  std::map<std::string, Standing> tests = {};
  std::int64_t hand_at_s = 0;  // when it was raised; 0: it is down
  TokenBucket requests{80, 160};
};

class Roster {
 public:
  static constexpr std::size_t guests_max = 300;
  static constexpr std::size_t name_characters_max = 24;

  explicit Roster(const std::filesystem::path& file);

  [[nodiscard]] const std::map<std::int64_t, Guest>& guests() const { return guests_; }
  Guest& join(const std::string& name);
  void rename(Guest& guest, const std::string& name);
  Guest* by_token(const std::string& token);
  Guest* by_id(std::int64_t id);
  void save(const Guest& guest);
  void remove(std::int64_t id);

  [[nodiscard]] std::string setting(const std::string& name) const;
  void set(const std::string& name, const std::string& value);

 private:
  void require_name(const std::string& name, std::int64_t own_id) const;

  Database database_;
  std::map<std::int64_t, Guest> guests_;
  std::map<std::string, std::string> settings_;
};

std::string random_word(std::size_t length);  // of letters and digits that nobody confuses
bool is_same_secret(const std::string& known, const std::string& given);  // in constant time

}  // namespace grader::workshop
