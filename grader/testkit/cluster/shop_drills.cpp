// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/shop_drills.hpp>

#include <patina/base/random.hpp>
#include <patina/timer.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/heap_growth.hpp>

#include <algorithm>
#include <functional>
#include <set>

namespace testkit::oncall {
namespace {

using namespace std::chrono_literals;

std::string value_for(const mvcc::Get& get) { return get.key + " at " + to_string(get.at); }

// A fake store. A read returns a different value for each key and timestamp. For detecting write
// conflicts, every key counts as last written at `written`.
struct DrillStore final : mvcc::Service {
  Task<TimestampReply> timestamp() override {
    co_await patina::sleep_for(1ms);
    const auto age_ms = static_cast<std::uint64_t>((time.now() - began) / 1ms);
    co_return mvcc::make_timestamp(1'700'000'000'000 + age_ms);
  }

  Task<Reply> call(mvcc::Request request) override {
    ++requests;
    co_await patina::sleep_for(delay());
    ++answers;
    co_return answer(request);
  }

  Reply answer(const mvcc::Request& request) {
    if (const auto* const get = std::get_if<mvcc::Get>(&request))
      return mvcc::Answer(mvcc::Get::Answer{value_for(*get), {}});
    const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request);
    if (prewrite == nullptr) return mvcc::Answer(mvcc::Scan::Answer{});
    mvcc::Prewrite::Answer outcome;
    if (prewrite->start > written || commits.contains(prewrite->start)) {
      commits.insert(prewrite->start);
      if (std::exchange(loses_next_commit, false))
        return patina::unexpected(mvcc::Unreachable{"the answer is lost"});
      outcome.committed = mvcc::computed_after(prewrite->start);
    } else {
      outcome.conflict = {prewrite->primary, written, written + 1};
    }
    return mvcc::Answer(std::move(outcome));
  }

  std::function<std::chrono::milliseconds()> delay = [] { return 1ms; };
  int requests = 0;
  int answers = 0;
  mvcc::Timestamp written;
  std::set<mvcc::Timestamp> commits;  // the start timestamps of the committed transactions
  bool loses_next_commit = false;     // the commit succeeds, but its answer is lost
  patina::VirtualTime time;
  const patina::Time began = time.now();
};

// A client that calls a DrillStore through a single one of the learner's layers.
struct DrillClient {
  mvcc::Timestamp begin() { return executor.block_on(layer->timestamp()).value(); }
  Reply call(mvcc::Request request) { return executor.block_on(layer->call(std::move(request))); }

  bool commits_after_rival(mvcc::Timestamp start, const std::string& key) {
    store.written = executor.block_on(store.timestamp()).value();
    const Reply reply =
        call(mvcc::Prewrite{start, key, {{mvcc::LockKind::put, key, "v"}}, 3000, true});
    return reply.has_value() && std::get<mvcc::Prewrite::Answer>(reply.value()).committed;
  }

  NoTelemetry telemetry;
  DrillStore store;
  std::unique_ptr<mvcc::Service> layer;
  Executor executor{store.time};
};

// Fails the test and returns false unless `reply` has the value that belongs to the read `get`.
bool expect_own_answer(const mvcc::Get& get, const Reply& reply, std::source_location where) {
  std::string seen = "an error";
  if (reply.has_value())
    seen = std::get<mvcc::Get::Answer>(reply.value()).value.value_or("nothing");
  if (seen == value_for(get)) return true;
  check(false, "a read of " + value_for(get) + " gets its own answer; actual: " + seen, where);
  return false;
}

constexpr int crowd_size = 400;

bool read_as_crowd(DrillClient& client, mvcc::Timestamp start, std::source_location where) {
  std::vector<std::pair<mvcc::Get, patina::JoinHandle<Reply>>> reads;
  for (int i = 0; i < crowd_size; ++i) {
    const mvcc::Get get{"k" + std::to_string(i), start, {}};
    reads.emplace_back(get, client.executor.spawn(client.layer->call(get)));
  }
  for (auto& [get, reply] : reads)
    if (!expect_own_answer(get, client.executor.block_on(std::move(reply)), where)) return false;
  return true;
}

// Checks that the late answer to an abandoned read does not reach another reader. First, 400 reads
// are abandoned. Then 400 groups (crowds) of 400 readers read, one group after another, and one
// late answer arrives while each group waits. This catches a layer that hands out slots for answers
// round-robin from a pool of up to 150,000: some waiting reader then has the same slot as the late
// answer. The test still has at most 800 reads open at a time.
void drill_late_answers(const Layers& layers, std::source_location where) {
  step("drill: 400 readers give up, and their answers arrive while crowds of others read", where);
  DrillClient client;
  DrillStore& store = client.store;
  client.layer = layers.hedged_reads(store, client.executor, client.telemetry);
  const auto time_until_crowd = [&](int crowd) {
    const auto left = store.began + 1s + crowd * 20ms - store.time.now();
    return std::max(0ms, std::chrono::duration_cast<std::chrono::milliseconds>(left));
  };
  for (int crowd = 0; crowd < crowd_size; ++crowd) {
    store.delay = [&, crowd] { return time_until_crowd(crowd) + 5ms; };
    const mvcc::Get get{"abandoned", client.begin(), {}};
    static_cast<void>(client.executor.block_on(patina::timeout(1ms, client.layer->call(get))));
  }
  store.delay = [] { return 10ms; };
  for (int crowd = 0; crowd < crowd_size; ++crowd) {
    const mvcc::Timestamp start = client.begin();
    client.executor.block_on(patina::sleep_for(time_until_crowd(crowd)));
    if (!read_as_crowd(client, start, where)) return;
    if (store.answers == crowd_size) return;  // this layer cancels abandoned reads entirely
  }
}

void drill_overload(const Layers& layers, std::source_location where) {
  step("drill: 400 readers wait for an overloaded cluster, whose answers take 10 s", where);
  DrillClient client;
  client.layer = layers.hedged_reads(client.store, client.executor, client.telemetry);
  client.store.delay = [] { return 10s; };
  if (!read_as_crowd(client, client.begin(), where)) return;
  check(client.store.requests <= 2 * crowd_size, "oncall.gain",
        "400 reads cost at most 800 requests; actual: " + std::to_string(client.store.requests),
        where);
}

}  // namespace

void drill_reads(const Layers& layers, std::source_location where) {
  step("drill: answers take from 1 ms to a minute, and so does the patience of readers", where);
  patina::base::Random random(seed());
  DrillClient client;
  client.layer = layers.hedged_reads(client.store, client.executor, client.telemetry);
  client.store.delay = [&] { return 1ms * (1 << random.below(17)); };
  mvcc::Timestamp start = client.begin();
  for (int i = 0; i < 3000; ++i) {
    if (random.chance(1, 2)) start = client.begin();
    const mvcc::Get get{random.chance(1, 2) ? "a" : "b", start, {}};
    const auto patience = client.store.delay();
    const auto reply = client.executor.block_on(patina::timeout(patience, client.layer->call(get)));
    if (reply.has_value() && !expect_own_answer(get, reply.value(), where)) return;
  }

  step("drill: after a quiet hour, the first answer to a read is late", where);
  client.executor.block_on(patina::sleep_for(1h));
  client.store.delay = [next = 600ms]() mutable { return std::exchange(next, 1ms); };
  const patina::Time asked = client.store.time.now();
  static_cast<void>(client.call(mvcc::Get{"a", client.begin(), {}}));
  check(client.store.time.now() - asked <= 250ms, "oncall.gain", "reads are still hedged", where);
  drill_late_answers(layers, where);
  drill_overload(layers, where);
}

void drill_commits(const Layers& layers, std::source_location where) {
  step("drill: two transactions read, and stay open while 40,000 others come and go", where);
  DrillClient client;
  client.layer = layers.commit_retry(client.store, client.telemetry);
  const auto begin_and_read = [&] {
    const mvcc::Timestamp start = client.begin();
    static_cast<void>(client.call(mvcc::Get{"a", start, {}}));
    return start;
  };
  const mvcc::Timestamp getter = begin_and_read();
  const mvcc::Timestamp scanner = client.begin();
  static_cast<void>(client.call(mvcc::Scan{"a", {}, scanner, 1, false, {}}));
  const auto traffic = [&] {
    for (int i = 0; i < 10; ++i) {
      begin_and_read();
      client.begin();
    }
    client.executor.block_on(patina::sleep_for(10s));
  };
  // Warm up: bytes_leaked_by() calls `traffic` about 1,000 times. The resulting 10,000 transactions
  // with a read and 10,000 without one must be enough to fill any table that the layer has.
  bytes_leaked_by(traffic);
  check(bytes_leaked_by(traffic) < 8, "oncall.gain",
        "the layer's memory stops growing within 10,000 transactions", where);
  for (const mvcc::Timestamp start : {getter, scanner, begin_and_read()})
    check(!client.commits_after_rival(start, "a"),
          "a transaction does not overwrite a change that it has not seen", where);
  check(client.commits_after_rival(client.begin(), "a"), "oncall.gain",
        "a blind write to any key is still retried", where);

  step("drill: the answer to a retry is lost, and the client repeats its Prewrite", where);
  client.store.commits.clear();
  client.store.loses_next_commit = true;
  const mvcc::Timestamp writer = client.begin();
  bool is_committed = client.commits_after_rival(writer, "a");
  if (!is_committed) is_committed = client.commits_after_rival(writer, "a");
  check(is_committed && client.store.commits.size() == 1, "the write commits once", where);
}

}  // namespace testkit::oncall
