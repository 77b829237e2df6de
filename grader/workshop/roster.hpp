// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Roster: the persistent state of a room. Each change is written to SQLite before the request is
// answered, so a room whose process is killed restarts with the same state.
//
// Interface:
//   Roster roster(file)                      opens the database, and makes the join code if the
//                                            room is new
//   roster.join(name)                        adds a guest; throws a Refusal if the name is taken or
//                                            is not plain text
//   roster.by_token(token), by_id(id)        return the guest, or null if there is none
//   roster.save(guest), remove(id)           store a guest's changes; delete a guest
//   roster.setting(name), set(name, value)   read and write a setting of the room; it is "" if it
//                                            was never set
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
  std::int64_t hand_at_s = 0;  // when the guest raised a hand, or 0 if it is down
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

// Returns random letters and digits, without those that look alike, such as O and 0.
std::string random_word(std::size_t length);
bool is_same_secret(const std::string& known, const std::string& given);  // in constant time

}  // namespace grader::workshop
