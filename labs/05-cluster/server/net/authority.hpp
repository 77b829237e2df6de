// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An authority for one cluster, in a folder: for tests, and for clusters that have no other one.
//
// Interface:
//   certify(folder, file, name)   writes file.pem and file.key for this name; an empty string, or
//                                 what went wrong
//
// The authority itself is authority.pem and authority.key, made when they are missing. Whoever has
// authority.key can let others into the cluster: it belongs on no node.
// Certificates are of X.509 version 3, for a key on the curve P-256, and are good for days_valid.
// Needs OpenSSL 3 (openssl.hpp).
// Thread rule: one program at a time works in a folder.
#pragma once

#include <server/net/openssl.hpp>

#include <string>

namespace patina::access {

inline constexpr long days_valid = 825;

std::string certify(const std::string& folder, const std::string& file, const std::string& name);

}  // namespace patina::access
