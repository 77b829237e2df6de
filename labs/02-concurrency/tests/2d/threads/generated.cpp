// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d: pools, scopes and pipelines of many sizes.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/pauses.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/lend.hpp>
#include <patina/par.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/scope.hpp>

using namespace testkit;
using patina::call;

static patina::rt::atomic<std::size_t> jobs_run{0};
static void count_job() { ++jobs_run; }

static void join_chain(std::size_t depth) {
  if (depth == 0) throw std::runtime_error("the end of the chain");
  patina::join(call(join_chain, depth - 1), count_job);
}

static void spawn_chain(patina::Lent<patina::Scope> scope, std::size_t depth) {
  if (depth > 1) scope->spawn(spawn_chain, scope, depth - 1);
  count_job();
}

static void use_pool(std::size_t items) {
  patina::Pool& pool = patina::Pool::current();
  patina::parallel_for(0, pool.size(), [](std::size_t) {
    count_job();
    check(eventually([] { return jobs_run >= patina::Pool::current().size(); }), "pool.overlap",
          "as many items as workers run at the same time");
  });
  const auto kept = patina::par(0, items).filter([](std::size_t i) { return i % 1024 < 700; });
  std::vector<std::size_t> expected;
  for (std::size_t i = 0; i < items; ++i)
    if (i % 1024 < 700) expected.push_back(i);
  check(kept.collect() == expected && kept.reduce(0, [](auto a, auto b) { return a + b; }) ==
                                          std::reduce(expected.begin(), expected.end()),
        "pool.order-kept", "collect and reduce give what a plain loop gives");
  patina::parallel_for(0, items, [](std::size_t) { count_job(); });
  for (std::size_t i = 0; i < items; ++i) pool.spawn(count_job);
}

TEST_CASE("2d.39 With any number of workers, jobs and items, each job runs once", "[2d.39]") {
  Dice dice(seed());
  for (const std::size_t workers : {1, 2, 3, 5, 9, 34}) {
    const std::size_t items = workers == 1 ? 66'000 : dice.size(5000 / workers);
    const std::size_t depth = 1100 / workers;
    step(numbered("run loops, jobs, nested joins and a scope; threads: ", workers));
    jobs_run = 0;
    std::optional<patina::Pool> pool(workers);
    pool->install(call(use_pool, items));
    CHECK_THROWS_AS(pool->install(call(join_chain, depth)), std::runtime_error);
    for (std::size_t i = 0; i < items; ++i) pool->spawn(count_job);
    pool.reset();
    patina::scope([&](auto& scope) { scope.spawn(spawn_chain, patina::lend(scope), workers); });
    REQUIRE(jobs_run.load() == 2 * workers + 3 * items + depth);
  }
  const RuleScope memory("sync.bounded-memory");
  patina::Pool pool(1);
  const auto job = [] { patina::Pool::current().spawn(count_job); };
  const auto round = [&](int) { pool.install([] { patina::join(decltype(job)(), count_job); }); };
  check_no_growth("install, join and spawn", round, 3);  // the worker's malloc has a cache
}
