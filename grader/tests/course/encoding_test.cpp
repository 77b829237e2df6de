// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>

#include <catch2/catch.hpp>

#include <string>

TEST_CASE("encoding: a byte order mark names the encoding, whatever the caller has named") {
  using namespace std::string_literals;
  for (const std::string& bytes : {"\xEF\xBB\xBF\xC3\xA9"s, "\xFF\xFE\xE9\0"s, "\xFE\xFF\0\xE9"s,
                                   "\xFF\xFE\0\0\xE9\0\0\0"s, "\0\0\xFE\xFF\0\0\0\xE9"s}) {
    CHECK(grader::to_utf8(bytes) == "\u00e9");
    CHECK(grader::to_utf8(bytes, "GBK") == "\u00e9");
  }
}

TEST_CASE("encoding: without a mark, bytes are UTF-8 unless the caller names an encoding") {
  CHECK(grader::to_utf8("") == "");
  CHECK(grader::to_utf8("\xD0\xBB") == "\u043b");
  CHECK(grader::to_utf8("\xD0\xBB", "GBK") == "\u8c22");
  CHECK(!grader::to_utf8("\xD5\xC5\xC8\xFD"));
  CHECK(!grader::to_utf8("\xD5", "GBK"));
  CHECK(!grader::to_utf8("text", "no such encoding"));
}

TEST_CASE("encoding: overlong forms, surrogates and cut characters are not UTF-8") {
  CHECK(grader::is_valid_utf8("a\u00e9\ufffd\U0010ffff"));
  for (const char* bytes :
       {"\xC0\xAF", "\xE0\x80\xAF", "\xED\xA0\x80", "\xF4\x90\x80\x80", "\xE6\x89"})
    CHECK(!grader::is_valid_utf8(bytes));
}
