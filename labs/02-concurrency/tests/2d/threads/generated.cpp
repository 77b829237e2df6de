// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d: pools, scopes and pipelines of many sizes.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/pauses.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/lend.hpp>
#include <patina/par.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/scope.hpp>

#include <array>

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

constexpr std::array<std::string_view, 3> loop_names = {"parallel_for", "reduce", "collect"};
static const Reach reach("2d loops", {loop_names.begin(), loop_names.end()});

struct Loop {
  std::size_t way = 0;  // an index into loop_names
  std::size_t first = 0;
  std::size_t items = 0;
  std::size_t kept_of_1024 = 700;
  std::optional<std::size_t> thrower{};
  bool is_reversed = false;  // The range's `last` is before its `first`.
  bool is_outside = false;
  PATINA_UNSAFE_SEND(Loop, true);

  Kinds kinds() const {
    return {{"no items", items == 0},
            {"last before first", is_reversed},
            {"fewer items than workers", items > 0 && items < patina::Pool::current().size()},
            {"several items in a piece", items > 64 * patina::Pool::current().size()},
            {"the largest indices", first > 1000},
            {"an item throws", thrower.has_value()},
            {"a filter would keep nothing", kept_of_1024 == 0},
            {"outside of a pool", is_outside}};
  }
};

static Loop loop;                                       // constant while a loop runs
static patina::rt::atomic<unsigned>* visits = nullptr;  // a visit counter for each item

// Each item is mapped to the function x -> 3 x + item, and reduce composes these functions.
// Composition is associative but not commutative, so a wrong order gives a wrong result. A function
// a x + b is stored with a in the high 32 bits and b in the low 32 bits.
constexpr std::uint64_t identity = std::uint64_t{1} << 32;
static std::uint64_t compose(std::uint64_t left, std::uint64_t right) {
  const std::uint64_t factor = (left >> 32) * (right >> 32);
  return factor << 32 | static_cast<std::uint32_t>(left * (right >> 32) + right);
}
static std::uint64_t function_of(std::size_t item) { return 3 * identity + item; }
static bool is_kept(std::uint64_t function) { return function % 1024 < loop.kept_of_1024; }

static std::uint64_t visit_item(std::size_t index) {
  const std::size_t item = index - loop.first;
  if (item >= loop.items) throw std::out_of_range("a loop visits an index outside of its range");
  ++visits[item];
  if (item == loop.thrower) throw std::runtime_error("an item throws");
  return function_of(item);
}

// Returns true iff the parallel loop gives the same result as a sequential loop.
static bool gives_plain_result() {
  const std::size_t last = loop.is_reversed ? loop.first - 1 : loop.first + loop.items;
  if (loop.way == 0) {
    patina::parallel_for(loop.first, last, [](std::size_t i) { visit_item(i); });
    return true;
  }
  std::vector<std::uint64_t> expected;
  std::uint64_t composed = identity;
  for (std::size_t item = 0; item < loop.items; ++item)
    if (is_kept(function_of(item)))
      composed = compose(composed, expected.emplace_back(function_of(item)));
  const auto kept = patina::par(loop.first, last).map(visit_item).filter(is_kept);
  return loop.way == 1 ? kept.reduce(identity, compose) == composed : kept.collect() == expected;
}

// "Each function is called once for each item that reaches it ...; if one throws, the exception
// reaches the caller when all started work has ended."
static void run_loop(Loop drawn) {
  loop = drawn;
  reach.count(loop_names[loop.way], loop);
  std::vector<patina::rt::atomic<unsigned>> counts(loop.items);
  visits = counts.data();
  try {
    check(gives_plain_result(), "pool.order-kept", "the result is that of a plain loop");
    check(!loop.thrower, "pool.first-exception", "the exception of an item reaches the caller");
  } catch (const std::runtime_error&) {
    check(loop.thrower.has_value(), "pool.first-exception", "only an item throws");
  }
  bool is_once = true;
  for (const auto& count : counts) is_once = is_once && (loop.thrower ? count <= 1 : count == 1);
  check(is_once, "pool.order-kept", "a function is called once for each item");
}

static void run_drawn_loop(patina::Pool& pool, Dice& dice) {
  Loop drawn{.way = dice.below(loop_names.size()), .is_outside = dice.one_in(4)};
  drawn.is_reversed = dice.one_in(8);
  if (!drawn.is_reversed) drawn.items = dice.size(dice.one_in(3) ? 1000 : 8);
  drawn.first = dice.one_in(4) ? SIZE_MAX - drawn.items : 1 + dice.size(100);
  drawn.kept_of_1024 = dice.one_in(4) ? 0 : dice.below(1025);
  if (drawn.items > 0 && dice.one_in(3)) drawn.thrower = dice.below(drawn.items);
  step(std::string(loop_names[drawn.way]) + numbered(" from ", drawn.first) +
       (drawn.is_reversed ? ", which is past the end" : numbered("; items: ", drawn.items)) +
       (drawn.thrower ? numbered("; one throws: ", *drawn.thrower) : "") +
       (drawn.is_outside ? "; outside of a pool" : ""));
  if (drawn.is_outside) return run_loop(drawn);
  pool.install(call(run_loop, drawn));
}

// A wait that fails takes seconds, so no item waits once a check has failed.
static bool is_waiting_over() {
  return jobs_run >= patina::Pool::current().size() || broken_rules() > 0;
}

static void use_pool(std::size_t items) {
  patina::Pool& pool = patina::Pool::current();
  patina::parallel_for(0, pool.size(), [](std::size_t) {
    count_job();
    check(eventually(is_waiting_over), "pool.overlap",
          "as many items as workers run at the same time");
  });
  for (std::size_t way = 0; way < loop_names.size(); ++way) run_loop({.way = way, .items = items});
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
    REQUIRE(jobs_run.load() == 2 * workers + 2 * items + depth);
  }
  for (const std::size_t workers : {1, 2, 5}) {
    step(numbered("run random loops; workers: ", workers));
    patina::Pool pool(workers);
    for (int i = 0; i < 100 && broken_rules() == 0; ++i) run_drawn_loop(pool, dice);
  }
  const RuleScope memory("sync.bounded-memory");
  patina::Pool pool(1);
  const auto job = [] { patina::Pool::current().spawn(count_job); };
  const auto round = [&](int) { pool.install([] { patina::join(decltype(job)(), count_job); }); };
  check_no_growth("install, join and spawn", round, 3);  // allow for the worker's malloc cache
}
