// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node shows of itself: metrics, JSON and log lines, which stay what they are whatever the
// keys of clients hold.
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/seeing/scrape.hpp>
#include <patina/storage/memory_engine.hpp>
#include <server/observability/exposition.hpp>
#include <server/observability/flame_graph.hpp>
#include <server/observability/json.hpp>
#include <server/observability/log_line.hpp>
#include <server/observability/request_book.hpp>
#include <server/observability/rows_audit.hpp>

#include <catch2/catch.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace patina::seeing;
using namespace std::chrono_literals;

TEST_CASE("Text from outside can't leave the place where it is shown") {
  const std::string wild = "<b a=\"1\" b='2'>&\\\n\x01\xff\xc3\xa9";
  CHECK(html_text(wild) ==
        "&lt;b a=&quot;1&quot; b=&#39;2&#39;&gt;&amp;\\\n\xef\xbf\xbd"
        "\xef\xbf\xbd\xc3\xa9");
  CHECK(json_text(wild) == "\"<b a=\\\"1\\\" b='2'>&\\\\\\u000a\\u0001\xef\xbf\xbd\xc3\xa9\"");
  CHECK(label_text(wild) == "<b a=\\\"1\\\" b='2'>&\\\\\\n\x01\xef\xbf\xbd\xc3\xa9");
}

TEST_CASE("A long key is cut off where it is shown") {
  CHECK(shown_key("city") == "city");
  CHECK(shown_key(std::string(65, 'k')) == std::string(64, 'k') + "...");
}

TEST_CASE("JSON is made of its parts") {
  CHECK(json::object(
            {{"a", json::number(-1)}, {"b", json::list({json::text("x"), json::nothing()})}}) ==
        R"({"a":-1,"b":["x",null]})");
  CHECK(json::object({}) == "{}");
}

TEST_CASE("Seconds are exact, and have no exponent") {
  CHECK(seconds_text(100us) == "0.0001");
  CHECK(seconds_text(10s) == "10");
  CHECK(seconds_text(1ns) == "0.000000001");
  CHECK(seconds_text(2500ms) == "2.5");
}

TEST_CASE("A histogram's time counts in the first bucket that is no shorter") {
  Histogram times;
  for (const Passed passed : {Passed(0), Passed(100us), Passed(101us), Passed(11s)})
    times.add(passed);
  CHECK(times.counts().front() == 2);
  CHECK(times.counts()[1] == 1);
  CHECK(times.counts().back() == 1);
  CHECK(times.count() == 4);
}

TEST_CASE("Metrics are written as Prometheus reads them") {
  Exposition metrics;
  metrics.begin("jobs_total", Exposition::counter, "Jobs that are done");
  metrics.add({}, 17);
  metrics.add({{"key", "a\"b"}, {"node", "1"}}, 2);
  metrics.begin("job_seconds", Exposition::histogram, "How long a job takes");
  Histogram times;
  times.add(100us);
  times.add(20s);
  metrics.add({{"kind", "x"}}, times);
  const std::string text = std::move(metrics).take();
  CHECK(text.find("# HELP jobs_total Jobs that are done\n"
                  "# TYPE jobs_total counter\n"
                  "jobs_total 17\n"
                  "jobs_total{key=\"a\\\"b\",node=\"1\"} 2\n"
                  "# HELP job_seconds How long a job takes\n"
                  "# TYPE job_seconds histogram\n"
                  "job_seconds_bucket{kind=\"x\",le=\"0.0001\"} 1\n") == 0);
  CHECK(text.find("job_seconds_bucket{kind=\"x\",le=\"10\"} 1\n"
                  "job_seconds_bucket{kind=\"x\",le=\"+Inf\"} 2\n"
                  "job_seconds_sum{kind=\"x\"} 20.0001\n"
                  "job_seconds_count{kind=\"x\"} 2\n") != text.npos);
}

TEST_CASE("Metrics can be read again from their text") {
  Exposition metrics;
  metrics.begin("size", Exposition::gauge, "of keys");
  const std::string key = "a\\n\n\"},x=\"{ ";
  metrics.add({{"key", key}}, -3);
  const auto scrape = read_scrape(std::move(metrics).take());
  REQUIRE(scrape);
  CHECK(scrape->value("size", {{"key", key}}) == -3);
  CHECK(scrape->all("other").empty());
}

TEST_CASE("Times behind values are left out, and what is no metric is none") {
  const auto scrape = read_scrape("a 1.5e3 1395066363000\n\n# a comment\nb{x=\"1\",} +Inf\n");
  REQUIRE(scrape);
  CHECK(scrape->value("a") == 1500);
  CHECK(scrape->value("b", {{"x", "1"}}) > 1e300);
  for (const char* const bad : {"a", "a x", "a{b=\"c} 1", "a{b} 1", "{} 1", "a{b=\"c\" 1"})
    CHECK_FALSE(read_scrape(bad));
}

TEST_CASE("A log line is one line, for people and for programs") {
  const LogLine line{"node 2 says:\nno", {{"key", "a b"}, {"ms", "7"}}};
  const std::uint64_t now = 1'798'050'256'123;
  CHECK(time_text(0) == "1970-01-01T00:00:00.000Z");
  CHECK(as_text(line, now) == time_text(now) + " node 2 says: no  key=\"a b\" ms=7");
  CHECK(as_json(line, now) ==
        "{\"time\":\"" + time_text(now) +
            "\",\"what\":\"node 2 says:\\u000ano\",\"key\":\"a b\",\"ms\":\"7\"}");
}

TEST_CASE("A book keeps the last slow requests, and counts all") {
  RequestBook book("2-", 10ms);
  const auto ended = [&book](Passed took) {
    Request request;
    request.kind = "GET";
    request.took = took;
    request.has_failed = took > 1s;
    return book.take(request, 5);
  };
  CHECK(ended(9ms) == nullptr);
  REQUIRE(ended(10ms) != nullptr);
  CHECK(book.slow().front().id == "2-2");
  for (std::size_t i = 0; i < RequestBook::slow_max; ++i) static_cast<void>(ended(2s));
  CHECK(book.slow().size() == RequestBook::slow_max);
  CHECK(book.slow().front().id == "2-52");
  CHECK(book.slow().back().id == "2-3");
  CHECK(book.kinds().at("GET").times.count() == 52);
  CHECK(book.kinds().at("GET").failed == 50);
}

TEST_CASE("A profile is written as lines, and read again") {
  const Profile profile = {{{"main", "operator new"}, 2}, {{"main"}, 1}};
  CHECK(as_lines(profile) == "main 1\nmain;operator new 2\n");
  CHECK(read_profile(as_lines(profile)) == profile);
  CHECK(samples_in(profile) == 3);
  for (const char* const bad : {"main", "main x", " 3", "main 3x"}) CHECK_FALSE(read_profile(bad));
}

TEST_CASE("The name of a function is shown without what makes it long") {
  CHECK(short_name("main") == "main");
  CHECK(short_name("a::Node::turn(a::Node::turn()::_Z.Frame*) [clone .actor]") == "a::Node::turn");
  CHECK(short_name("std::map<int, std::less<int> >::find(int) const") == "std::map::find");
  CHECK(short_name("(anonymous namespace)::f(int)::{lambda(char)#1}::operator()(char) const") ==
        "f::{lambda#1}::call");
}

TEST_CASE("A flame graph has a box for each function, as wide as its share") {
  const Profile profile = {{{"main", "slow<x>"}, 900}, {{"main", "fast"}, 100}, {{"gone"}, 0}};
  const std::string picture = flame_graph(profile, "node 2 & co");
  CHECK(picture.find("<svg ") == 0);
  CHECK(picture.find("node 2 &amp; co") != picture.npos);
  CHECK(picture.find("<svg x=\"10.00%\" y=\"26\" width=\"90.00%\" height=\"18\">"
                     "<title>slow&lt;x&gt;: 900 of 1000 samples, 90.00%</title>") != picture.npos);
  CHECK(picture.find("gone") == picture.npos);
  CHECK(flame_graph({}, "nothing").find("<title>") == std::string::npos);
}

namespace {

using patina::mvcc::Timestamp;

patina::storage::Batch put(const std::string& key, std::uint64_t start, std::uint64_t commit,
                           std::optional<std::string> value = "v") {
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::write, patina::mvcc::encode_version(key, Timestamp{commit}),
            encode(patina::mvcc::Record{patina::mvcc::RecordKind::put, Timestamp{start},
                                        std::move(value)}));
  return batch;
}

std::vector<std::string> audit_of(const std::vector<patina::storage::Batch>& batches) {
  patina::storage::MemoryEngine engine;
  for (const auto& batch : batches) REQUIRE(engine.write(batch).has_value());
  return audit_rows(*engine.view(), "", 100).findings;
}

}  // namespace

TEST_CASE("An audit of rows finds each breach of their rules, and nothing in good rows") {
  CHECK(audit_of({put("a", 2, 4), put("a", 6, 8), put("b", 2, 4)}).empty());
  CHECK(audit_of({put("a", 2, 4), put("a", 2, 6)}) ==
        std::vector<std::string>{"key a: transaction 2 has two records"});
  CHECK(audit_of({put("a", 4, 4)}) ==
        std::vector<std::string>{"key a: transaction 4 was committed before it began"});
  CHECK(audit_of({put("a", 2, 4, std::nullopt)}) ==
        std::vector<std::string>{"key a: the record of transaction 2 has lost its long value"});
  patina::storage::Batch value;
  value.put(patina::storage::Family::data, patina::mvcc::encode_version("a", Timestamp{2}), "long");
  CHECK(audit_of({put("a", 2, 4, std::nullopt), value}).empty());
  CHECK(
      audit_of({value}) ==
      std::vector<std::string>{"key a: a long value of transaction 2 has neither record nor lock"});
}

TEST_CASE("The rows of a transaction are found page by page") {
  patina::storage::MemoryEngine engine;
  for (const char* const key : {"a", "b", "c"}) REQUIRE(engine.write(put(key, 2, 4)).has_value());
  const RowsPage first = rows_of(*engine.view(), Timestamp{2}, "", 2);
  CHECK(first.findings ==
        std::vector<std::string>{"key a: put, committed at 4", "key b: put, committed at 4"});
  REQUIRE(first.next == "c");
  const RowsPage second = rows_of(*engine.view(), Timestamp{2}, *first.next, 2);
  CHECK(second.findings.size() == 1);
  CHECK_FALSE(second.next);
  CHECK(rows_of(*engine.view(), Timestamp{4}, "", 9).findings.empty());
}

TEST_CASE("An audit takes a key with many versions in bounded steps, and misses none") {
  patina::storage::MemoryEngine engine;
  for (std::uint64_t start = 2; start <= 100; start += 2)
    REQUIRE(engine.write(put("hot", start, start + 1, std::nullopt)).has_value());
  for (const char* const key : {"a", "z"}) REQUIRE(engine.write(put(key, 4, 4)).has_value());
  std::vector<std::string> findings;
  Timestamp version = patina::mvcc::newest;
  for (std::optional<std::string> from = ""; from;) {
    const RowsPage page = audit_step(*engine.view(), *from, &version, 8);
    CHECK(page.rows <= 16);
    findings.insert(findings.end(), page.findings.begin(), page.findings.end());
    from = page.next;
  }
  CHECK(findings.size() == 52);
  CHECK(findings == audit_rows(*engine.view(), "", 100).findings);
}
