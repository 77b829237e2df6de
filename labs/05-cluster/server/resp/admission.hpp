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
  explicit Admission(const access::Password* password)
      : password_(password), is_admitted_(password == nullptr) {}

  std::optional<std::string> refusal(const Words& words) const {
    if (is_admitted_) return std::nullopt;
    const std::string name = upper(words.front());
    if (name == "AUTH" || name == "HELLO" || name == "QUIT") return std::nullopt;
    return error("NOAUTH Authentication required.");
  }

  std::string auth(const Words& words) {
    if (password_ == nullptr && words.size() == 2)
      return error(
          "ERR AUTH <password> called without any password configured for the default user. Are "
          "you sure your configuration is correct?");
    const bool is_default = words.size() == 2 || words[1] == "default";
    return is_default && admit(words.back()) ? simple("OK") : wrong();
  }

  std::optional<std::string> hello(const Words& words) {
    for (std::size_t i = 2; i + 2 < words.size(); ++i) {
      if (upper(words[i]) != "AUTH") continue;
      if (words[i + 1] != "default" || !admit(words[i + 2])) return wrong();
      break;
    }
    if (is_admitted_) return std::nullopt;
    return error(
        "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO "
        "<proto> AUTH <user> <pass> option can be used to authenticate the client and select the "
        "RESP protocol version at the same time");
  }

 private:
  bool admit(std::string_view said) {
    if (password_ != nullptr && !password_->is(said)) return false;
    is_admitted_ = true;
    return true;
  }
  static std::string wrong() {
    return error("WRONGPASS invalid username-password pair or user is disabled.");
  }

  const access::Password* password_;
  bool is_admitted_;
};

}  // namespace patina::resp
