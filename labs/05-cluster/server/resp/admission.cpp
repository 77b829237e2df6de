// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/admission.hpp>

namespace patina::resp {

Admission::Admission(const access::Password* password)
    : password_(password), is_admitted_(password == nullptr) {}

std::optional<std::string> Admission::refusal(const Words& words) const {
  if (is_admitted_) return std::nullopt;
  const std::string name = upper(words.front());
  if (name == "AUTH" || name == "HELLO" || name == "QUIT" || name == "RESET") return std::nullopt;
  return error("NOAUTH Authentication required.");
}

std::string Admission::auth(const Words& words) {
  if (password_ == nullptr && words.size() == 2)
    return error(
        "ERR AUTH <password> called without any password configured for the default user. Are "
        "you sure your configuration is correct?");
  const bool is_default = words.size() == 2 || words[1] == "default";
  return is_default && admit(words.back()) ? simple("OK") : wrong();
}

std::optional<std::string> Admission::hello(const Words& words) {
  for (std::size_t i = 2; i + 2 < words.size(); ++i) {
    if (upper(words[i]) != "AUTH") continue;
    if (words[i + 1] != "default" || !admit(words[i + 2])) return wrong();
    break;
  }
  if (is_admitted_) return std::nullopt;
  return error(
      "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO "
      "AUTH <user> <pass> option can be used to authenticate the client and select the "
      "RESP protocol version at the same time");
}

bool Admission::admit(std::string_view said) {
  if (password_ != nullptr && !password_->is(said)) return false;
  is_admitted_ = true;
  return true;
}

std::string Admission::wrong() {
  return error("WRONGPASS invalid username-password pair or user is disabled.");
}

}  // namespace patina::resp
