// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Admission: has this client said the password? Its sentences are Redis' own, which libraries look
// for (redis.io/docs/latest/commands/auth and .../hello).
//
// Interface:
//   Admission admission(password)    null: there is none, and everybody is welcome
//   admission.refusal(words)         the reply to a command that comes too early, or nothing
//   admission.auth(words)            the reply to AUTH [default] PASSWORD
//   admission.hello(words)           what is wrong with HELLO 2 [AUTH default PASSWORD]; or nothing
//
// The only user is `default`. Who fails may try again.
// Thread rule: the executor's thread.
#pragma once

#include <server/net/password.hpp>
#include <server/resp/command_table.hpp>
#include <server/resp/reply.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace patina::resp {

class Admission {
 public:
  explicit Admission(const access::Password* password);

  std::optional<std::string> refusal(const Words& words) const;

  bool is_admitted() const { return is_admitted_; }

  void reset() { is_admitted_ = password_ == nullptr; }

  std::string auth(const Words& words);

  std::optional<std::string> hello(const Words& words);

 private:
  bool admit(std::string_view said);
  static std::string wrong();

  const access::Password* password_;
  bool is_admitted_;
};

}  // namespace patina::resp
