// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/drawings/show.hpp>
#include <grader/report/drawings/sim_overview.hpp>
#include <grader/tests/support/golden.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

Capsule run_with_timeline() {
  load_catalogue(PATINA_ROOT);
  Capsule capsule = read_capsule(tests::read_data("show/3c.04.jsonl"));
  capsule.timeline = {{0, "n1", "role=follower; term=0"},
                      {0, "client", ""},
                      {10, "n1", "role=leader; term=1"},
                      {20, "", "n1>n2 n1>n3 n2>n1 n3>n1"},
                      {30, "n1", "down"},
                      {40, "", ""},
                      {50, "", "n1>n2"}};
  return capsule;
}

std::string spans_of(const Overview& overview, const std::string& name) {
  std::string text;
  for (const OverviewRow& row : overview.rows)
    for (const OverviewSpan& span : row.spans)
      if (row.name == name)
        text += std::to_string(overview.times[span.begin]) + " " + span.words + "; ";
  return text;
}

}  // namespace

TEST_CASE("overview: it has terms, leaders, cuts and the failure, and no row for a client") {
  const Overview overview = overview_of(run_with_timeline());
  CHECK(spans_of(overview, "n1") == "0 follower, term 0; 10 leader, term 1; 30 down; ");
  CHECK(spans_of(overview, "cuts") == "20 n1 | n2 n3; 50 n1>n2; ");
  CHECK(overview.times[overview.rows.back().spans.front().end] == 40);
  CHECK(spans_of(overview, "client").empty());
  CHECK(overview.has_failed);
}

TEST_CASE("overview: a capsule keeps the timeline, and an older one shows its events") {
  Capsule capsule = run_with_timeline();
  CHECK(read_capsule(write_capsule(capsule)).timeline == capsule.timeline);
  capsule.timeline.clear();
  CHECK(has(spans_of(overview_of(capsule), "n1"), "leader, term 1"));
  CHECK(has(overview_section(capsule), "only the events below"));
}

TEST_CASE("overview: the page opens with it, and has it in words too") {
  const std::string page = show_page(run_with_timeline(), Course());
  REQUIRE(has(page, "<table"));
  CHECK(page.find("class=\"overview\"") < page.find("<table"));
  CHECK(has(page, "<li>n1: leader, term 1, from 0.010 ms to 0.030 ms</li>"));
}

TEST_CASE("overview: a timeline of any content harms nothing") {
  Capsule capsule = run_with_timeline();
  capsule.timeline = {{9'000'000'000'000'000'000, "<i>", "role=<i>; term="}, {-5, "", "> x <i>>"}};
  for (int i = 0; i < 20; ++i) capsule.timeline.push_back({0, "n" + std::to_string(i), "down"});
  const std::string section = overview_section(capsule);
  CHECK_FALSE(has(section, "<i>"));
  CHECK(has(section, "Rows left out: "));
  capsule.events.clear();
  capsule.timeline = {{0, "n1", ""}};
  CHECK(has(overview_section(capsule), "<svg"));
}
