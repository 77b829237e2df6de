// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d under the explorer: random trees of jobs, joins and scopes, on pools of several sizes.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>

#include <patina/pool.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/mutex.hpp>
#include <patina/scope.hpp>

#include <array>

using namespace testkit;
using patina::call;

// Needs no lock, because the explorer runs one thread at a time.
static std::size_t leaves_left = 0;
static std::size_t leaves_at_gate = 0;
static patina::rt::mutex* leaf_gate = nullptr;  // while it is locked, half of the leaves wait

static void run_leaves(std::size_t count, std::uint64_t drawn) {
  if (count == 1 && drawn % 2 == 0) {
    ++leaves_at_gate;
    const std::lock_guard passing(*leaf_gate);
    --leaves_at_gate;
  }
  if (count == 1) return static_cast<void>(--leaves_left);
  Dice dice(drawn);
  const std::size_t left = 1 + dice.below(count - 1);
  const std::uint64_t next = dice.next();
  if (dice.one_in(2)) {
    patina::join(call(run_leaves, left, next), call(run_leaves, count - left, next + 1));
  } else {
    patina::Pool::current().spawn(run_leaves, left, next);
    run_leaves(count - left, next + 1);
  }
}

static void play_jobs(Dice dice, std::size_t length) {
  leaves_left = leaves_at_gate = 0;
  patina::rt::mutex gate;
  leaf_gate = &gate;
  std::optional<patina::Pool> pool(1 + dice.size(4));
  step(numbered("make a pool of ", pool->size()));
  for (std::size_t i = 0; i < length; ++i) {
    const std::size_t count = 1 + dice.size(4);
    const bool waits = dice.one_in(2);
    step(numbered(waits ? "install a tree of " : "spawn a tree of ", count) + " jobs");
    leaves_left += count;
    gate.lock();
    patina::rt::thread caller([&, drawn = dice.next()] {
      if (waits) pool->install(call(run_leaves, count, drawn));
      if (!waits) pool->spawn(run_leaves, count, drawn);
    });
    if (dice.one_in(2)) {
      step("block some of the jobs, and wait until all other threads sleep");
      explore::await_sleep_of_others();
      check(leaves_at_gate == std::min(leaves_left, pool->size()), "pool.no-lost-wakeup",
            "no worker is idle while a job has not begun");
    }
    gate.unlock();
    caller.join();
  }
  pool.reset();
  check(leaves_left == 0, "pool.runs-once", "each job has run once when the pool is gone");
}

struct Thrown {
  std::size_t node;
};

// A node of a tree of calls. It runs its children through join, a pool or a scope.
struct Node {
  Node(Dice its_dice, std::size_t its_size, patina::Pool* its_pool, bool it_throws)
      : dice(its_dice), size(its_size), pool(its_pool), throws(it_throws) {}

  Dice dice;
  std::size_t size;    // the number of nodes to make in its subtree
  patina::Pool* pool;  // the pool on which it must run; null if it runs on no worker
  bool throws;
  const patina::Scope* scope = nullptr;  // the scope whose body or thread this node is, or null
  bool is_left_side = false;             // true for the first function of a join
  patina::rt::cell<int> runs{0};         // The explorer checks this for data races.
  bool has_ended = false;
  int thread = -1;
};

// The state of one execution. Jobs of the first pool may wait for the second pool, but never the
// reverse, so two workers never deadlock.
struct Forest {
  std::optional<patina::Pool> second;
  std::optional<patina::Pool> first;
  // Jobs use these pointers, because an optional is already empty while its pool is destroyed.
  patina::Pool* first_pool = nullptr;
  patina::Pool* second_pool = nullptr;
  std::array<std::optional<Node>, 16> nodes;
  std::size_t count = 0;
  int running = 0;
  bool is_stopping = false;
};
static Forest* forest = nullptr;

// Workers open no scope here, because the scope's threads might wait for those workers. Threads
// outside a pool do not call join, because join would use Pool::shared(), which outlives one
// execution of the explorer. Test 2d.39 covers that case.
static const Reach pool_reach("2d on a worker", {"join", "install", "spawn"});
static const Reach caller_reach("2d outside", {"install", "spawn", "scope", "Scope::spawn"});

static std::size_t run_node(std::size_t index);

class NodeRun {
 public:
  explicit NodeRun(Node& node) : node_(node), dice_(node.dice) {}

  void run() {
    if (node_.size == 1) return;
    const std::size_t way = dice_.next() % 4;
    if (way == 0) return install();
    if (way == 1) return spawn();
    if (node_.pool != nullptr) return join();
    node_.scope != nullptr&& way == 2 ? spawn_thread() : open_scope();
  }

  Kinds kinds() const {
    const bool is_alone = forest->running == 1;
    if (node_.pool == nullptr)
      return {{"in a scope", node_.scope != nullptr},
              {"other calls run", !is_alone},
              {"the caller throws afterwards", node_.throws}};
    return {{"one worker", node_.pool->size() == 1},
            {"several workers", node_.pool->size() > 1},
            {"no other call runs", is_alone},
            {"in the left side of a join", node_.is_left_side},
            {"in a job from another pool", node_.pool != forest->first_pool},
            {"the caller throws afterwards", node_.throws},
            {"the pool is being destroyed", forest->is_stopping}};
  }

 private:
  void begin(std::string_view operation) const {
    begin_operation(node_.pool != nullptr ? pool_reach : caller_reach, operation, *this);
  }

  std::size_t add_child(std::size_t size, patina::Pool* pool, bool may_throw) {
    const Dice dice(dice_.next());
    const bool throws = may_throw && dice_.one_in(3);
    forest->nodes.at(forest->count).emplace(dice, size, pool, throws);
    return forest->count++;
  }
  static Node& at(std::size_t index) { return *forest->nodes[index]; }

  patina::Pool& draw_pool() {
    const bool is_second = node_.pool != nullptr && dice_.one_in(3);
    if (is_second) return *forest->second_pool;
    return node_.pool != nullptr ? *node_.pool : *forest->first_pool;
  }

  // "g is called even if f throws. Both have ended when join returns or throws; if both throw, the
  // caller gets the exception of f."
  void join() {
    begin("join");
    const std::size_t left_size = 1 + dice_.below(node_.size - 1);
    const std::size_t left = add_child(left_size, node_.pool, true);
    const std::size_t right = add_child(node_.size - left_size, node_.pool, true);
    at(left).is_left_side = true;
    try {
      const auto results = patina::join(call(run_node, left), call(run_node, right));
      check(results == std::pair(left, right) && !at(left).throws && !at(right).throws,
            "pool.join-both", "join returns both results, unless a side throws");
    } catch (const Thrown& thrown) {
      check(thrown.node == (at(left).throws ? left : right), "pool.first-exception",
            "join throws the exception of f, otherwise that of g");
    }
    check(has_run(left) && has_run(right), "pool.join-both", "both sides of a join have ended");
    check(at(left).thread == explore::this_thread_id(), "pool.join-both",
          "join calls f on the caller's thread");
  }

  // "If this thread is such a worker, calls f here. Returns what f returns, throws what f throws."
  void install() {
    begin("install");
    patina::Pool& pool = draw_pool();
    const std::size_t child = add_child(node_.size - 1, &pool, true);
    try {
      check(pool.install(call(run_node, child)) == child && !at(child).throws, "pool.install",
            "install returns what f returns");
    } catch (const Thrown& thrown) {
      check(thrown.node == child, "pool.install", "install throws what f throws");
    }
    check(has_run(child), "pool.install", "f has ended when install returns");
    check(&pool != node_.pool || at(child).thread == explore::this_thread_id(), "pool.install",
          "a worker of the pool calls f itself");
  }

  void spawn() {
    begin("spawn");
    patina::Pool& pool = draw_pool();
    pool.spawn(run_node, add_child(node_.size - 1, &pool, false));
  }

  // "When scope returns or throws, all of its threads have ended, and the caller sees everything
  // that they did. If the function or several threads throw, the caller gets the first exception."
  void open_scope() {
    begin("scope");
    const std::size_t thread_size = 1 + dice_.below(node_.size - 1);
    const std::size_t thread = add_child(thread_size, nullptr, true);
    const std::size_t body = add_child(node_.size - thread_size, nullptr, true);
    std::optional<std::size_t> thrower;
    try {
      patina::scope([&](patina::Scope& scope) {
        at(thread).scope = at(body).scope = &scope;
        scope.spawn(run_node, thread);
        run_node(body);
      });
    } catch (const Thrown& thrown) {
      thrower = thrown.node;
    }
    check_scope(at(body).scope, thrower);
  }

  static void check_scope(const patina::Scope* scope, std::optional<std::size_t> thrower) {
    bool has_thrower = false;
    check(!thrower || at(*thrower).scope == scope, "pool.first-exception",
          "a scope throws only the exception of its body or of one of its threads");
    for (std::size_t i = 0; i < forest->count; ++i) {
      if (at(i).scope != scope) continue;
      check(has_run(i), "pool.scope-ends", "all threads of a scope end before it does");
      has_thrower = has_thrower || at(i).throws;
      at(i).scope = nullptr;  // A later Scope may have the same address.
    }
    check(thrower || !has_thrower, "pool.first-exception", "a scope passes an exception on");
  }

  void spawn_thread() {
    begin("Scope::spawn");
    const std::size_t child = add_child(node_.size - 1, nullptr, true);
    at(child).scope = node_.scope;
    node_.scope->spawn(run_node, child);
  }

  static bool has_run(std::size_t index) {
    return at(index).has_ended && at(index).runs.get() == 1;
  }

  Node& node_;
  Dice dice_;
};

static std::size_t run_node(std::size_t index) {
  Node& node = *forest->nodes[index];
  node.thread = explore::this_thread_id();
  check(node.pool == nullptr || node.pool == &patina::Pool::current(), "pool.own-workers",
        "a job runs on a worker of the pool that it was given to");
  ++forest->running;
  NodeRun(node).run();
  --forest->running;
  node.runs.set(node.runs.get() + 1);
  node.has_ended = true;
  if (node.throws) step(numbered("throw in thread ", node.thread));
  if (node.throws) throw Thrown{index};
  return index;
}

static void play_tree(Dice dice, std::size_t length) {
  Forest trees;
  forest = &trees;
  trees.second_pool = &trees.second.emplace(1);
  trees.first_pool = &trees.first.emplace(1 + dice.below(3));
  step(numbered("make a pool of 1, and a pool of ", trees.first->size()));
  if (dice.one_in(2)) explore::await_sleep_of_others();
  trees.nodes[trees.count++].emplace(Dice(dice.next()), 2 + length, nullptr, false);
  run_node(0);
  step("destroy the pools");
  trees.is_stopping = true;
  trees.first.reset();
  trees.second.reset();
  for (std::size_t i = 0; i < trees.count; ++i)
    check(trees.nodes[i]->runs.get() == 1, "pool.runs-once",
          "each job has run once when the pool is gone");
}

TEST_CASE("2d.38 After any sequence of jobs, each has run once, and the workers sleep", "[2d.38]") {
  if (!explore_programs({.count = 60, .length_max = 4}, play_jobs)) return;
  explore_programs({.count = 300, .length_max = 5, .executions_each = 4}, play_tree);
}
