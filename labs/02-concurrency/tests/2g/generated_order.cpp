// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g: random sequences of lock acquisitions in two LockOrders, compared with a model of the
// lock-order graph. An arrow is an edge of that graph, from a held lock to a wanted lock.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/lock_order.hpp>

#include <thread>

using namespace testkit;

namespace order_model {

using Place = std::source_location;

// Five source locations. The model identifies each by its line, so each needs a line of its own.
constexpr Place places[] = {
    Place::current(),  //
    Place::current(),  //
    Place::current(),  //
    Place::current(),  //
    Place::current(),  //
};
constexpr std::size_t locks_max = 7;

static const Reach reach("2g LockOrder", {"acquire", "acquired_by_trying", "release"},
                         {{"acquired_by_trying", "it holds this lock"},
                          {"release", "it holds nothing"}});

// One LockOrder, and the arrows that its graph must contain.
struct Graph {
  struct Arrow {
    unsigned held_since = 0;  // a line number; 0 if the arrow does not exist
    unsigned wanted_at = 0;
  };

  patina::LockOrder order;
  patina::LockId ids[locks_max]{};
  Arrow arrows[locks_max][locks_max]{};
  bool leads[locks_max][locks_max]{};  // is there a path of one or more arrows?

  std::size_t index_of(patina::LockId id) const {
    const auto index = static_cast<std::size_t>(std::find(ids, ids + locks_max, id) - ids);
    REQUIRE(index < locks_max);
    return index;
  }
  void draw(std::size_t held, std::size_t wanted, Arrow arrow) {
    if (arrows[held][wanted].held_since != 0) return;
    arrows[held][wanted] = arrow;
    for (std::size_t from = 0; from < locks_max; ++from)
      for (std::size_t to = 0; to < locks_max; ++to)
        if ((from == held || leads[from][held]) && (to == wanted || leads[wanted][to]))
          leads[from][to] = true;
  }
};

class Model {
 public:
  explicit Model(Dice& dice) : lock_count_(2 + dice.below(locks_max - 1)) {
    for (Graph& graph : graphs_)
      for (std::size_t i = 0; i < locks_max; ++i) graph.ids[i] = graph.order.add(numbered("", i));
  }
  Model(const Model&) = delete;
  Model& operator=(const Model&) = delete;
  ~Model() { release_all(); }

  void acquire(Dice& dice) {
    choose(dice);
    const Place where = places[dice.below(std::size(places))];
    announce("acquire", numbered(" in line ", where.line()));
    const auto inversion = graph().order.acquire(graph().ids[lock_], where);
    if (held(lock_) != 0)
      check(inversion.has_value(), "sync.held", "a lock that the thread holds gives an Inversion");
    else if (has_way_back())
      check(inversion.has_value(), "an arrow that closes a circle gives an Inversion");
    else
      check(!inversion, "there is no Inversion without a way back to a lock that the thread holds");
    if (inversion) return expect_places(*inversion, where);
    for (std::size_t other = 0; other < locks_max; ++other)
      if (held(other) != 0) graph().draw(other, lock_, {held(other), where.line()});
    holds_.since[order_][lock_] = where.line();
  }
  void acquire_by_trying(Dice& dice) {
    choose(dice);
    if (held(lock_) != 0) return;
    const Place where = places[dice.below(std::size(places))];
    announce("acquired_by_trying", numbered(" in line ", where.line()));
    graph().order.acquired_by_trying(graph().ids[lock_], where);
    holds_.since[order_][lock_] = where.line();
  }
  void release(Dice& dice) {
    choose(dice);
    if (held(lock_) == 0) return;
    announce("release", "");
    graph().order.release(graph().ids[lock_]);
    holds_.since[order_][lock_] = 0;
  }
  // Holding only two locks at a time adds one arrow at a time, which builds long paths in the
  // graph.
  void acquire_a_pair(Dice& dice) {
    step("release all locks");
    release_all();
    acquire(dice);
    acquire(dice);
  }
  // All threads share the graph, but each thread has its own set of held locks.
  void acquire_in_another_thread(Dice& dice) {
    if (!dice.one_in(4)) return;
    step("go on in a new thread");
    const Holds mine = std::exchange(holds_, {});
    std::thread([&] {
      for (int i = 0; i < 3; ++i) acquire(dice);
      release_all();
    }).join();
    step("that thread releases its locks and ends");
    holds_ = mine;
  }
  void compare() const {}

  Kinds kinds() const {
    std::size_t count = 0, count_elsewhere = 0;
    bool has_arrow_back = false;
    for (std::size_t other = 0; other < locks_max; ++other) {
      count += held(other) != 0 ? 1 : 0;
      count_elsewhere += holds_.since[1 - order_][other] != 0 ? 1 : 0;
      has_arrow_back |= held(other) != 0 && graphs_[order_].arrows[lock_][other].held_since != 0;
    }
    return {{"it holds nothing", count == 0},
            {"it holds several locks", count > 1},
            {"it holds this lock", held(lock_) != 0},
            {"it holds a lock of the other order", count_elsewhere > 0},
            {"one arrow leads back", has_arrow_back},
            {"only several arrows lead back", has_way_back() && !has_arrow_back}};
  }

 private:
  struct Holds {
    unsigned since[2][locks_max]{};  // the line where each lock was taken; 0 if it is not held
  };

  Graph& graph() { return graphs_[order_]; }
  unsigned held(std::size_t lock) const { return holds_.since[order_][lock]; }

  void choose(Dice& dice) {
    lock_ = dice.below(lock_count_);
    order_ = dice.one_in(5) ? 1 : 0;
  }
  void announce(const char* call, const std::string& place) const {
    step(call + numbered(" lock ", lock_) + (order_ == 0 ? "" : " of the second order") + place);
    reach.count(call, *this);
  }
  bool has_way_back() const {
    for (std::size_t other = 0; other < locks_max; ++other)
      if (held(other) != 0 && graphs_[order_].leads[lock_][other]) return true;
    return false;
  }

  // If there are several cycles, an Inversion may name any of them.
  void expect_places(const patina::Inversion& inversion, Place where) {
    const auto& [now, before, text] = inversion;
    const std::size_t mine = graph().index_of(now.held);
    check(now.wanted == graph().ids[lock_] && now.wanted_at.line() == where.line(),
          "`now` names the wanted lock, and the place of this call");
    check(held(mine) != 0 && now.held_since.line() == held(mine),
          "`now` names a lock that the thread holds, and where it took that lock this time");
    check(before.held == now.wanted, "`before` is an arrow that starts at the wanted lock");
    if (mine == lock_) return;
    const std::size_t next = graph().index_of(before.wanted);
    const Graph::Arrow arrow = graph().arrows[lock_][next];
    check(arrow.held_since != 0 && (next == mine || graph().leads[next][mine]),
          "`before` is the first arrow of a way back to the held lock");
    check(
        before.held_since.line() == arrow.held_since && before.wanted_at.line() == arrow.wanted_at,
        "`before` names the places where its arrow was drawn first");
  }

  void release_all() {
    for (std::size_t order = 0; order < 2; ++order)
      for (std::size_t lock = 0; lock < locks_max; ++lock)
        if (std::exchange(holds_.since[order][lock], 0) != 0)
          graphs_[order].order.release(graphs_[order].ids[lock]);
  }

  std::size_t lock_count_;
  Graph graphs_[2];
  Holds holds_;            // the locks that the running thread holds
  std::size_t order_ = 0;  // the index of the LockOrder that the current call uses
  std::size_t lock_ = 0;
};

static void close_a_long_circle() {
  step("draw a chain through 300 locks, and close it");
  patina::LockOrder order;
  std::vector<patina::LockId> locks(300);
  for (patina::LockId& lock : locks) lock = order.add("link");
  for (std::size_t i = 1; i < locks.size(); ++i) {
    order.acquired_by_trying(locks[i - 1]);
    if (order.acquire(locks[i])) return check(false, "a chain is no circle");
    order.release(locks[i - 1]);
    order.release(locks[i]);
  }
  order.acquired_by_trying(locks.back());
  if (!order.acquire(locks.front())) return check(false, "a circle of any length is found");
  step("hold all 300 locks by trying, and want the one that was taken first");
  for (std::size_t i = 0; i + 1 < locks.size(); ++i) order.acquired_by_trying(locks[i]);
  if (!order.acquire(locks.back()))
    return check(false, "sync.held", "a thread may hold any number of locks");
  for (const patina::LockId lock : locks) order.release(lock);
}

}  // namespace order_model

TEST_CASE("2g.39 In any sequence of calls, exactly the circles are reported, with their places",
          "[2g.39]") {
  using M = order_model::Model;
  check_sequences<M>({&M::acquire_a_pair, &M::acquire, &M::acquire_by_trying, &M::release,
                      &M::acquire_in_another_thread},
                     9000, Shrink::numbers);
  if (broken_rules() == 0) order_model::close_a_long_circle();
}
