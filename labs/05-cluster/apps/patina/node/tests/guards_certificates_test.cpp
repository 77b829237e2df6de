// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the certificates that `patina certify` makes and renews, and the warning before they
// expire.
#include "guards.hpp"

#include <server/net/tests/authorities.hpp>

#include <openssl/x509v3.h>
#include <catch2/catch.hpp>

#include <chrono>
#include <filesystem>
#include <string>

namespace patina::certificates {
namespace {

bool is_valid_for(const access::CredentialFiles& files, const char* host) {
  const Trusting own(files);
  X509* const certificate = SSL_CTX_get0_certificate(own.context.get());
  return X509_check_ip_asc(certificate, host, 0) == 1 ||
         X509_check_host(certificate, host, 0, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr) == 1;
}

}  // namespace

TEST_CASE("A node's certificate names its hosts, also after a renewal, and a client's names none") {
  const Authority authority;
  REQUIRE(access::certify(authority.folder, "node 1 of a", "node 1 of a", {"db1"}).empty());
  const auto node = authority.files("node 1 of a"), client = authority.files("client");
  const Authority foreign;
  std::filesystem::copy_file(foreign.files("x").certificate, authority.folder + "/foreign.pem");
  CHECK(access::renew(authority.folder, {"192.0.2.1"}).value() ==
        std::vector{client.certificate, node.certificate});
  for (const char* const host : {"localhost", "127.0.0.1", "::1", "db1", "192.0.2.1"}) {
    CHECK(is_valid_for(node, host));
    CHECK_FALSE(is_valid_for(client, host));
  }
  CHECK_FALSE(is_valid_for(node, "db2"));
  CHECK(access::read_credentials(node).has_value());
}

TEST_CASE("The authority outlives its certificates, and a node warns 30 days before an expiry") {
  const Authority authority;
  const auto files = authority.files("node 1 of a");
  CHECK(access::expiry_of(files.authority).value() - access::expiry_of(files.certificate).value() >
        std::chrono::years(15));
  CHECK(app::expiry_warning("a.pem", std::chrono::days(31)).empty());
  CHECK_THAT(app::expiry_warning("a.pem", std::chrono::days(30)),
             Catch::Contains("a.pem expires in 30 days") && Catch::Contains("--renew"));
  CHECK_THAT(app::expiry_warning("a.pem", std::chrono::days(-1)), Catch::Contains("has expired"));
}

}  // namespace patina::certificates
