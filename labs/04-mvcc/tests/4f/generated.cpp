// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: random sequences on latches and on group commit, and what the operations cost.
#include <patina/mvcc/group_commit.hpp>
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/mvcc/latch_world.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <bit>

using namespace testkit;
using patina::mvcc::GroupCommit;
namespace storage = patina::storage;

struct LatchModel : LatchWorld {
  struct Known {
    std::size_t number;
    unsigned keys;  // a bit for each of `names`
    std::unique_ptr<Holder> task;
  };
  const Holder::Keys names = {"", "k", std::string("k\0", 2), std::string(70, 'x') + "1",
                              std::string(70, 'x') + "2"};
  std::vector<Known> tasks;
  std::size_t started = 0;

  void acquire(Dice& dice) {
    if (tasks.size() == 80) return;
    std::string text = numbered("task ", started) + " asks for the keys {";
    Holder::Keys keys;
    unsigned bits = 0;
    for (std::size_t left = dice.size(dice.one_in(8) ? 20 : 3); left > 0; --left) {
      const std::size_t key = dice.below(names.size());
      keys.push_back(names[key]);
      bits |= 1U << key;
      text += numbered(" ", key);
    }
    const bool is_wide = bits == 31;  // it meets all others anyway, so hashing changes nothing
    for (std::size_t i = 0; is_wide && i < 70; ++i) keys.push_back(numbered("a", i));
    step(text + (is_wide ? " }, and 70 others" : " }"));
    tasks.push_back({started++, bits, std::make_unique<Holder>(executor, latches, keys)});
  }
  void drop_at(std::size_t at) {
    step(numbered("drop task ", tasks[at].number));
    tasks.erase(tasks.begin() + static_cast<std::ptrdiff_t>(at));
  }
  void drop(Dice& dice) {
    for (std::size_t left = 1 + dice.below(2); left > 0 && !tasks.empty(); --left)
      drop_at(dice.one_in(2) ? 0 : dice.below(tasks.size()));
    step("run the tasks");
    executor.run_until_stalled();
  }
  void compare() const {
    unsigned held = 0;
    unsigned asked_alone = 0;
    std::array<bool, 32> is_awaited{};  // by the set of keys
    for (const auto& [number, keys, task] : tasks) {
      if (task->holds()) {
        check((held & keys) == 0, "no two tasks hold the same key");
        check((asked_alone & keys) == 0 && !is_awaited[keys], "store.first-come",
              "no task gets a key before one that asked for it earlier");
        held |= keys;
      } else {
        is_awaited[keys] = true;
        if (std::has_single_bit(keys)) asked_alone |= keys;
      }
    }
    for (std::size_t pass = 0; pass < names.size(); ++pass)
      for (unsigned keys = 0; keys < 32; ++keys)
        if ((held & keys) != 0 && std::exchange(is_awaited[keys], false)) held |= keys;
    check(is_awaited == std::array<bool, 32>{},
          "a task waits only for a holder, or for a task that itself waits for one");
  }
};

TEST_CASE("4f.29 In any sequence, a key has one holder, and no task waits in vain", "[4f.29]") {
  check_sequences<LatchModel>({&LatchModel::acquire, &LatchModel::drop}, 4000);
}

// An engine that remembers only its last write, in which each row has its last change.
struct Writes : storage::Engine {
  using Rows = std::map<std::pair<storage::Family, std::string>, std::optional<std::string>>;
  Rows written;
  bool is_full = false;
  patina::VirtualTime time;
  patina::InTurn disk;
  patina::Executor executor{time};
  GroupCommit commit{*this, disk};

  std::unique_ptr<storage::View> view() const override { return nullptr; }
  GroupCommit::Outcome write(const storage::Batch& batch) override {
    written.clear();
    for (const auto& [family, key, value] : batch.changes()) written[{family, key}] = value;
    if (is_full) return patina::unexpected(storage::EngineError{"full", true});
    return {};
  }
  patina::JoinHandle<GroupCommit::Outcome> start(storage::Batch batch) {
    auto task = executor.spawn(commit.write(std::move(batch)));
    executor.run_until_stalled();
    return task;
  }
  void put(int i) {
    storage::Batch batch;
    batch.put(storage::Family::data, numbered("k", i), "value");
    start(std::move(batch)).detach();
  }
  void finish_all() {
    for (; disk.size() > 0; executor.run_until_stalled()) disk.run_one();
  }
};

struct CommitModel : Writes {
  struct Group {
    Rows rows;
    std::vector<patina::JoinHandle<GroupCommit::Outcome>> tasks;
  };
  std::deque<Group> groups;  // the one that is being written, and the next

  void add(Dice& dice) {
    if (is_full) return;
    if (groups.size() < 2) groups.emplace_back();
    const storage::Family family = storage::families[dice.below(3)];
    const std::string key = numbered("k", dice.size(1000));
    const std::size_t bytes = dice.size(100'000);
    const bool is_dropped = dice.one_in(5);
    step((bytes == 0 ? "erase " : numbered("put ", bytes) + " bytes at ") + key + " in " +
         std::string(name_of(family)) + (is_dropped ? ", and drop the task" : ""));
    storage::Batch batch;
    bytes == 0 ? batch.erase(family, key) : batch.put(family, key, std::string(bytes, 'v'));
    groups.back().rows[{family, key}] = batch.changes()[0].value;
    auto task = start(std::move(batch));
    if (!is_dropped) groups.back().tasks.push_back(std::move(task));
  }
  void finish(Dice& dice) {
    if (groups.empty() || is_full) return;
    is_full = dice.one_in(30);
    step(is_full ? "the write fails" : "the write ends");
    for (const auto& task : groups[0].tasks) REQUIRE(!task.is_finished());
    disk.run_one();
    executor.run_until_stalled();
    check(written == groups[0].rows, "store.one-sync", "it has all batches that waited, in order");
    for (auto& task : groups[0].tasks) {
      REQUIRE(task.is_finished());
      const GroupCommit::Outcome outcome = executor.block_on(std::move(task));
      check(outcome ? !is_full : is_full && outcome.error().is_full, "a task gets that outcome");
    }
    groups.pop_front();
  }
  void compare() const {
    if (!is_full) REQUIRE(disk.size() == (groups.empty() ? 0 : 1));
  }
};

TEST_CASE("4f.30 In any sequence, a write takes all waiting batches, and answers their tasks",
          "[4f.30]") {
  check_sequences<CommitModel>({&CommitModel::add, &CommitModel::finish}, 4000);
}

TEST_CASE("4f.31 A request gets no slower with more held keys or waiting batches", "[4f.31]") {
  check_work([](Meter& meter) {
    LatchWorld world;
    std::deque<Holder> holders;
    Holder::Keys keys;
    meter.each("acquire a key", [&](int i) {
      keys.push_back(numbered("k", i));
      holders.emplace_back(world.executor, world.latches, Holder::Keys{keys.back()});
    });
    meter.each("release a key", [&](int i) { holders[i].drop(); });
    meter.all("acquire many keys", [&] { Holder(world.executor, world.latches, keys).drop(); });
    Writes writes;
    meter.each("add a batch", [&](int i) { writes.put(i); });
    meter.all("write the group", [&] { writes.finish_all(); });
  });
}

TEST_CASE("4f.32 A store keeps nothing of released keys and written batches", "[4f.32]") {
  LatchWorld world;
  const Holder lasting(world.executor, world.latches, {"held"});
  const auto contend = [&](const std::string& key) {
    Holder first(world.executor, world.latches, {key});
    const Holder second(world.executor, world.latches, {key});
    const Holder third(world.executor, world.latches, {key, "held"});
    first.let_go();
  };
  check_no_growth("tasks contend for one key", [&](int) { contend("k"); });
  const auto with_new_key = [&](int i) { contend(numbered("k", i) + std::string(400, 'x')); };
  check_no_growth("tasks contend for a new key of 400 bytes", with_new_key, 200);
  const auto give_up = [&](int i) {
    Holder(world.executor, world.latches, {numbered("a", i) + std::string(400, 'x'), "held"})
        .drop();
  };
  check_no_growth("a task asks for a new key and a held one, and is dropped", give_up, 200);
  Writes writes;
  check_no_growth("write a batch", [&](int i) {
    writes.put(i);
    if (i % 3 == 2) writes.finish_all();
  });
}
