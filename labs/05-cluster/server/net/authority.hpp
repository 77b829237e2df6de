// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An authority for one cluster, in a folder: for tests, and for clusters that have no other one.
//
// Interface:
//   certify(folder, file, name)   writes file.pem and file.key for this name; an empty string, or
//                                 what went wrong
//   certify(..., hosts)           a node's certificate is also for these host names and addresses
//   renew(folder, hosts)          Result: the files whose certificates it has signed again
//   expiry_of(file)               when the first certificate in a PEM file expires
//
// A node's certificate is always valid for localhost, 127.0.0.1 and ::1 (subjectAltName); a
// client's is valid for no host. Renewal keeps each key, name and host, so old and new certificates
// accept each other, and nodes can be restarted one by one. It also renews the authority if that
// would expire before the new certificates.
// The authority itself is authority.pem and authority.key, made when they are missing. Whoever has
// authority.key can let others into the cluster: it belongs on no node.
// Certificates are of X.509 version 3, for a key on the curve P-256, and are good for days_valid.
// The authority is good for authority_days_valid.
// Needs OpenSSL 3 (openssl.hpp).
// Thread rule: one program at a time works in a folder.
#pragma once

#include <server/net/openssl.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patina::access {

inline constexpr long days_valid = 825;
inline constexpr long authority_days_valid = 7305;  // 20 years

std::string certify(const std::string& folder, const std::string& file, const std::string& name,
                    const std::vector<std::string>& hosts = {});

Result<std::vector<std::string>, std::string> renew(const std::string& folder,
                                                    const std::vector<std::string>& hosts);

std::optional<std::chrono::sys_seconds> expiry_of(const std::string& file);

}  // namespace patina::access
