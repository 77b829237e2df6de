// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ConnectionState: what a client has set up on its connection, and the commands that need nothing
// else: PING, ECHO, TIME, SELECT, AUTH, HELLO, CLIENT, COMMAND and CONFIG.
//
// Interface:
//   ConnectionState state(password)    null: there is no password
//   state.run(name, words)             the reply to one of these commands
//   state.reset()                      resets the connection to RESP2, database 0, no name and no
//                                      authentication. It keeps its id
//   state.leave_database()             the client has asked for a database other than 0
//   state.refusal(row)                 after leave_database(), the error for a command on keys
//
// It is copyable, so that EXEC can run these commands on a copy, and keep the copy only if the
// transaction commits.
// REQUIRES: for run(), the command is well-formed (complaint(words) returns nothing), and `name` is
// the name in its CommandRow.
// Thread rule: the executor's thread.
#pragma once

#include <server/resp/admission.hpp>
#include <server/resp/command_table.hpp>
#include <server/resp/reply.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patina::resp {

class ConnectionState {
 public:
  explicit ConnectionState(const access::Password* password);

  [[nodiscard]] const Admission& admission() const { return admission_; }
  [[nodiscard]] Protocol protocol() const { return protocol_; }
  [[nodiscard]] bool has_database() const { return has_database_; }
  [[nodiscard]] std::optional<std::string> refusal(const CommandRow& row) const;

  void leave_database() { has_database_ = false; }
  std::string run(std::string_view name, const Words& words);
  void reset();

 private:
  std::string hello(const Words& words);
  std::string client(const Words& words);
  std::string set_name(const std::string& name);

  Admission admission_;
  Protocol protocol_ = Protocol::resp2;
  std::optional<std::string> name_;
  std::int64_t id_;
  bool has_database_ = true;
};

}  // namespace patina::resp
