// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: random sequences of calls on a GroupCommit: batches are added, disk writes finish or fail,
// and the GroupCommit is destroyed.
#include <testkit/catch.hpp>
#include <testkit/mvcc/write_world.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
namespace storage = patina::storage;

static const Reach reach("4f group commit",
                         {"write", "write an empty batch", "drop a task", "end a write", "close"},
                         // These combinations cannot occur: a destroyed GroupCommit can't be
                         // called, and an idle one has no task and no write.
                         {{"write", "closed"},
                          {"write an empty batch", "closed"},
                          {"close", "closed"},
                          {"drop a task", "idle"},
                          {"end a write", "idle"}});

struct CommitModel : LastWriteWorld {
  using Handle = patina::JoinHandle<GroupCommit::Outcome>;
  struct Group {
    Rows rows;
    std::vector<Handle> tasks;
  };
  std::deque<Group> groups;  // the group that is being written, and the next one
  // The tasks that must get an error. After a failed write, "the engine is good for nothing"
  // (engine.hpp), so later batches need not be passed to the engine, but their tasks get an error.
  // So do tasks that are waiting when the GroupCommit is destroyed.
  std::vector<Handle> refused;
  std::vector<Handle> empty_ones;  // tasks with empty batches; they may finish without a write
  bool has_failed = false;

  Kinds kinds() const {
    return {{"idle", disk.jobs.empty()},
            {"a write is under way", !disk.jobs.empty()},
            {"written, and not yet reported", disk.is_work_done},
            {"batches wait", groups.size() == 2},
            {"several tasks wait", groups.size() == 2 && groups[1].tasks.size() > 1},
            {"no task is left for a write", !groups.empty() && groups[0].tasks.empty()},
            {"a write has failed", has_failed},
            {"closed", !commit}};
  }

  // Creates a new GroupCommit if the old one was destroyed. Returns false if that has to wait,
  // because the old one's write is still in progress.
  bool open() {
    if (commit || !disk.jobs.empty()) return commit.has_value();
    step("open a new GroupCommit, on an engine that works");
    commit.emplace(*this, disk);
    is_full = false;
    has_failed = false;
    return true;
  }

  static std::string draw_change(Dice& dice, storage::Batch& batch) {
    const storage::Family family = storage::families[dice.below(3)];
    const std::string key = numbered("k", dice.size(1000));
    const std::size_t bytes = dice.size(100'000);
    bytes == 0 ? batch.erase(family, key) : batch.put(family, key, std::string(bytes, 'v'));
    return (bytes == 0 ? "erase " : numbered("put ", bytes) + " bytes at ") + key + " in " +
           std::string(name_of(family));
  }

  void add(Dice& dice) {
    if (!open()) return;
    storage::Batch batch;
    std::string text = draw_change(dice, batch);
    while (dice.one_in(5)) text += ", " + draw_change(dice, batch);
    const bool is_dropped = dice.one_in(5);
    step(text + (is_dropped ? ", and drop the task" : ""));
    reach.count("write", *this);
    if (has_failed) return refused.push_back(start(std::move(batch)));
    if (groups.size() < 2) groups.emplace_back();
    for (const auto& [family, key, value] : batch.changes())
      groups.back().rows[{family, key}] = value;
    Handle task = start(std::move(batch));
    if (!is_dropped) groups.back().tasks.push_back(std::move(task));
  }

  // Writes an empty batch. The contract does not say whether a group that has only empty batches is
  // written, so the model could not predict the next disk write. To avoid that case, this function
  // adds a non-empty batch to the waiting group, or finishes all writes.
  void add_empty(Dice& dice) {
    if (!open()) return;
    step("write an empty batch");
    reach.count("write an empty batch", *this);
    empty_ones.push_back(start({}));
    if (groups.size() == 1) add(dice);
    if (groups.empty() && !has_failed) finish_all();
  }

  // The contract: "A batch is written once its task was polled, whatever becomes of the task."
  void drop(Dice& dice) {
    std::vector<Handle>& tasks = groups.empty() ? refused : groups[dice.below(groups.size())].tasks;
    if (tasks.empty()) return;
    const std::size_t at = dice.below(tasks.size());
    const bool is_written = !groups.empty() && &tasks == &groups[0].tasks;
    step(numbered("drop task ", at) + (is_written ? " of this write" : " of those that wait"));
    reach.count("drop a task", *this);
    tasks.erase(tasks.begin() + static_cast<std::ptrdiff_t>(at));
    executor.run_until_stalled();
  }

  void work(Dice& dice) {
    if (disk.jobs.empty() || disk.is_work_done) return;
    is_full = has_failed || dice.one_in(10);
    step(is_full ? "the engine fails to write" : "the engine writes");
    for (std::size_t i = 0; !groups.empty() && i < groups[0].tasks.size(); ++i)
      check(!groups[0].tasks[i].is_finished(), "store.durable-first", "a task waits for its write");
    disk.do_work();
  }

  void finish(Dice& dice) {
    if (disk.jobs.empty()) return;
    reach.count("end a write", *this);
    work(dice);
    step("the executor hears of it");
    const Rows rows = written;
    disk.run_one();
    executor.run_until_stalled();
    check(commit || disk.jobs.empty(), "store.closed", "no new write begins");
    if (groups.empty()) return;
    const bool has_all_keys = std::ranges::equal(rows, groups[0].rows, {}, &Rows::value_type::first,
                                                 &Rows::value_type::first);
    check(rows == groups[0].rows, has_all_keys ? "store.in-order" : "store.one-sync",
          "it has all batches that waited, in order");
    for (Handle& task : groups[0].tasks) {
      REQUIRE(task.is_finished());
      const GroupCommit::Outcome outcome = executor.block_on(std::move(task));
      check(outcome ? !is_full : is_full && outcome.error().is_full, "a task gets that outcome");
    }
    has_failed = is_full;
    if (has_failed) refuse_waiting();
    groups.pop_front();
  }

  void refuse_waiting() {
    if (groups.size() < 2) return;
    for (Handle& task : groups[1].tasks) refused.push_back(std::move(task));
    groups.pop_back();
  }

  // The contract: "After the GroupCommit is destroyed no new write begins. Tasks that still wait
  // get an error."
  void close(Dice& dice) {
    if (!commit || !dice.one_in(2)) return;
    step_about("store.closed", "destroy the GroupCommit");
    reach.count("close", *this);
    commit.reset();
    executor.run_until_stalled();
    refuse_waiting();
  }

  void compare() {
    const std::size_t writes_min = groups.empty() ? 0 : 1;
    const std::size_t writes_max = has_failed ? 1 : writes_min;
    check(disk.jobs.size() >= writes_min && disk.jobs.size() <= writes_max, "store.one-sync",
          "one write is under way while there is a batch for it, and otherwise none");
    if (!disk.jobs.empty()) return;
    for (const Handle& task : std::exchange(empty_ones, {}))
      check(task.is_finished(), "the task of an empty batch gets an answer");
    const RuleScope scope(commit ? "store.own-outcome" : "store.closed");
    for (Handle& task : std::exchange(refused, {})) {
      REQUIRE(task.is_finished());
      check(!executor.block_on(std::move(task)), "a task whose batch is not written gets an error");
    }
  }
};

TEST_CASE("4f.30 In any sequence, a write takes all waiting batches, and answers their tasks",
          "[4f.30]") {
  using M = CommitModel;
  check_sequences<M>({&M::add, &M::finish, &M::add_empty, &M::drop, &M::work, &M::close}, 4000);
}
