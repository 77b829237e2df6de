// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How a measurement is read from the output of a bench's program.
#include <grader/engine/bench/bench_sides.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <filesystem>
#include <map>
#include <string>

using namespace grader;

TEST_CASE("A measurement is read from the JSON between whatever else was printed") {
  const std::string json =
      "{\n\"context\": {},\n\"benchmarks\": [{\"items_per_second\": 5e8, "
      "\"name\": \"x\", \"allocations\": 3}]\n}";
  REQUIRE(parse_measurement("***WARNING*** CPU scaling\n" + json + "\n"));
  CHECK(parse_measurement(json)->ns == Approx(2.0));
  CHECK(parse_measurement(json)->numbers.at("allocations") == 3);
  CHECK_FALSE(parse_measurement("terminate called"));
  CHECK_FALSE(parse_measurement("{\n\"benchmarks\": []}"));
}

TEST_CASE("A warning in the middle of the JSON does not cost the measurement") {
  const TempFolder folder;
  folder.write("bench", R"sh(#!/bin/sh
[ "$1" != --benchmark_list_tests ] || exec echo row/ours
printf '{\n"benchmarks": ['
echo '--benchmark_min_time should have a suffix' >&2
echo '{"items_per_second": 5e8}]}'
)sh");
  std::filesystem::permissions(folder / "bench", std::filesystem::perms::owner_all);
  const auto measured = Sides(folder / "bench", {}).measure("row", "ours");
  REQUIRE(measured);
  CHECK(measured->ns == Approx(2.0));
}

TEST_CASE("A peer of another language prints a number, and below it what it counted") {
  CHECK(parse_lines("12.5\n")->ns == Approx(12.5));
  const auto measured = parse_lines("8000.25\nmessages 8.0\nallocations 19\n");
  REQUIRE(measured);
  CHECK(measured->ns == Approx(8000.25));
  CHECK(measured->numbers == std::map<std::string, double>{{"messages", 8}, {"allocations", 19}});
  CHECK_FALSE(parse_lines("panic: no"));
}
