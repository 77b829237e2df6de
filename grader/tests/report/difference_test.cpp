// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of how a report marks the place in which two long values differ.
#include <grader/report/terminal/difference.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include <string>

using namespace grader;

namespace {

std::string rows_around(const std::string& middle) {
  return "{ apple@50, apple@40, apple@30, " + middle + "cherry@30, cherry@20, cherry@10 }";
}

}  // namespace

TEST_CASE("The word in which two long values differ is marked in both") {
  const auto marked = difference_of(rows_around("pear@25, "), rows_around("pear@35, "));
  const MarkedDifference excerpts = marked.value_or(MarkedDifference());
  CHECK(excerpts.expected == "...40, apple@30, >>pear@25,<< cherry@30, ch...");
  CHECK(excerpts.actual == "...40, apple@30, >>pear@35,<< cherry@30, ch...");
}

TEST_CASE("The place of a missing item is marked") {
  const auto marked = difference_of(rows_around("cherry@40, "), rows_around(""));
  const MarkedDifference excerpts = marked.value_or(MarkedDifference());
  CHECK(excerpts.expected == "...40, apple@30, >>cherry@40, <<cherry@30, che...");
  CHECK(excerpts.actual == "...40, apple@30, >><<cherry@30, che...");
}

TEST_CASE("Values that are short, equal or different throughout get no marks") {
  CHECK_FALSE(difference_of("{ 1, 2, 3, 4, 5 }", "{ 1, 2, 3, 4, 6 }").has_value());
  CHECK_FALSE(difference_of(rows_around(""), rows_around("")).has_value());
  CHECK_FALSE(difference_of(std::string(60, 'a'), std::string(60, 'b')).has_value());
}

TEST_CASE("The marks cut no character in two, wherever the values differ") {
  std::string text;
  for (int i = 0; i < 40; ++i) text += "事";
  for (std::size_t at = 0; at < text.size(); at += 3) {
    for (const char* const other : {"二", "下", ""}) {  // same first byte; same last byte; deleted
      const auto marked = difference_of(text, std::string(text).replace(at, 3, other));
      const MarkedDifference excerpts = marked.value_or(MarkedDifference());
      CHECK_NOTHROW(nlohmann::json(excerpts.expected + excerpts.actual).dump());
      CHECK(excerpts.actual.find(other, excerpts.actual.find(">>")) < excerpts.actual.size());
    }
  }
}
