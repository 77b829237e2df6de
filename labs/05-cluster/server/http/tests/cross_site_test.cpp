// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/http/request.hpp>

#include <catch2/catch.hpp>

#include <string>

TEST_CASE("Another site may link to the page, but may not start a profile or an audit") {
  const auto is_served = [](const std::string& path, const std::string& site) {
    patina::http::RequestReader reader;
    reader.feed("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nSec-Fetch-Site: " + site +
                "\r\n\r\n");
    return reader.request().has_value();
  };
  CHECK(is_served("/", "cross-site"));
  CHECK(is_served("/debug/audit", "same-origin"));
  CHECK_FALSE(is_served("/debug/audit", "cross-site"));
  CHECK_FALSE(is_served("/%64ebug/profile", "cross-site"));
}
