// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Credentials and sessions (tls.hpp) by OpenSSL 3. The library of given code has them only if the
// build has found OpenSSL.
//
// Interface:
//   read_credentials(files)    Result: the credentials, or what is wrong with the files and what to
//                              do next
//
// Thread rule: as in tls.hpp.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>
#include <server/net/tls.hpp>

#include <memory>
#include <string>

namespace patina::access {

Result<std::unique_ptr<Credentials>, std::string> read_credentials(const CredentialFiles& files);

}  // namespace patina::access
