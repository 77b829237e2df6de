// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Guards: what a node has against strangers: credentials, a password, both or nothing.
//
// Interface:
//   Guards guards(credentials, password)    either may be missing
//   guards.kinds()                          what there is, for objection() (port.hpp)
//   guards.credentials(), .password()       null: there is none
//   guards.begin(side)                      a TLS session, or null
// Thread rule: a value type.
#pragma once

#include <server/net/password.hpp>
#include <server/net/port.hpp>
#include <server/net/tls.hpp>

#include <memory>
#include <optional>
#include <utility>

namespace patina::access {

class Guards {
 public:
  Guards() = default;
  Guards(std::unique_ptr<Credentials> credentials, std::optional<Password> password)
      : credentials_(std::move(credentials)), password_(std::move(password)) {}

  Guard kinds() const { return {credentials_ != nullptr, password_.has_value()}; }
  const Credentials* credentials() const { return credentials_.get(); }
  const Password* password() const { return password_ ? &*password_ : nullptr; }
  std::unique_ptr<TlsSession> begin(Side side) const {
    return credentials_ ? credentials_->begin(side) : nullptr;
  }

 private:
  std::unique_ptr<Credentials> credentials_;
  std::optional<Password> password_;
};

}  // namespace patina::access
