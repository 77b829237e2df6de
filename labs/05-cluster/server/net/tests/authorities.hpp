// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Authorities of a test, each in a temporary folder of its own.
//
// Interface:
//   Authority authority; authority.give("node 1 of test")    credentials with a certificate for it
//   Trusting(files)                                          credentials of a careless stranger
#pragma once

#include <server/net/authority.hpp>
#include <server/net/openssl.hpp>
#include <server/net/openssl_session.hpp>

#include <catch2/catch.hpp>

#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>

namespace patina {

class Authority {
 public:
  Authority() {
    char name[] = "/tmp/patina-tls-XXXXXX";
    REQUIRE(::mkdtemp(name) != nullptr);
    folder = name;
  }
  ~Authority() { std::filesystem::remove_all(folder); }
  Authority(const Authority&) = delete;
  Authority& operator=(const Authority&) = delete;

  access::CredentialFiles files(const std::string& name) const {
    const std::string file = folder + "/" + name;
    if (!std::filesystem::exists(file + ".pem")) REQUIRE(access::certify(folder, name, name) == "");
    return {file + ".pem", file + ".key", folder + "/authority.pem"};
  }
  std::unique_ptr<access::Credentials> give(const std::string& name) const {
    auto credentials = access::read_credentials(files(name));
    REQUIRE(credentials.has_value());
    return std::move(credentials.value());
  }
  std::string folder;
};

// Trusts everybody, and has a certificate of any authority, or none.
struct Trusting final : access::Credentials {
  explicit Trusting(const access::CredentialFiles& files = {})
      : context(access::detail::new_context()) {
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_NONE, nullptr);
    if (!files.has_any()) return;
    SSL_CTX_use_certificate_chain_file(context.get(), files.certificate.c_str());
    SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM);
  }
  std::unique_ptr<access::TlsSession> begin(access::Side side) const override {
    return std::make_unique<access::detail::OpenSslSession>(context.get(), side);
  }
  const std::string& name() const override { return nobody; }
  access::detail::Context context;
  std::string nobody;
};

}  // namespace patina
