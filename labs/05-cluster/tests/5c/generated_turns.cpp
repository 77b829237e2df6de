// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: random Readys, turns and syncs. First comes the contract in turn.hpp as a model, and then the
// generator of its inputs.
#include <testkit/by_field.hpp>
#include <testkit/cluster/drawn_records.hpp>

using namespace testkit;
using namespace testkit::cluster;

// What a turn writes and hands out, as encoded records.
struct TurnContents {
  std::vector<std::string> write;
  std::vector<std::string> apply;
  std::vector<std::pair<GroupId, ReadState>> reads;

  // The log gets the snapshot, the entries and the hard state, in this order. Only the leader's
  // snapshot is installed, and only the group's own one keeps the log.
  void add(GroupNode from, const Ready& ready) {
    if (ready.snapshot)
      write.push_back(encode_record({from.group, KeptSnapshot{ready.snapshot, !ready.is_install}}));
    for (Index i = ready.append.first; i <= ready.append.last; ++i)
      write.push_back(encode_record({from.group, from.node->entry(i)}));
    if (ready.hard_state) write.push_back(encode_record({from.group, *ready.hard_state}));

    if (ready.is_install)
      apply.push_back(encode_record({from.group, KeptSnapshot{ready.snapshot}}));
    for (Index i = ready.committed.first; i <= ready.committed.last; ++i)
      apply.push_back(encode_record({from.group, from.node->entry(i)}));
    for (const ReadState& read : ready.reads) reads.emplace_back(from.group, read);
  }

  void compare_with(const Turn& turn) const {
    TurnContents actual;
    for (const LogRecord& record : turn.write) actual.write.push_back(encode_record(record));
    check(actual.write == write, "log.write-order",
          "turn.write has the records of all Readys in order");

    const RuleScope scope("log.hand-out");
    for (const auto& [id, install, entries, its_reads] : turn.apply) {
      check(install || !entries.empty() || !its_reads.empty(), "turn.apply has no empty item");
      if (install) actual.apply.push_back(encode_record({id, KeptSnapshot{install}}));
      for (const Entry& each : entries) actual.apply.push_back(encode_record({id, each}));
      for (const ReadState& read : its_reads) actual.reads.emplace_back(id, read);
    }
    check(actual.apply == apply, "turn.apply has all installs and committed entries in order");
    check(actual.reads == reads, "turn.apply has all reads in order");
  }
};

struct TurnModel {
  struct Known {
    Ready ready;
    std::uint64_t earliest = 0;  // the sync of this turn may release it; 0: it needs none
    std::uint64_t latest = 0;    // the sync of this turn must release it
  };
  struct Group {
    ScriptedNode node;
    std::vector<Known> readys;
    std::size_t taken = 0;
    std::size_t released = 0;
    std::uint64_t needs_turn = 0;  // that took its last Ready with must_sync

    bool has_ready() const {
      return taken < readys.size() && (!node.is_one_at_a_time || taken <= node.on_disk().size());
    }
    bool is_waiting() const { return released < taken; }
  };

  Turns turns;
  std::map<GroupId, Group> groups;
  std::uint64_t last_turn = 0;
  std::uint64_t turn_on_disk = 0;
  std::vector<std::uint64_t> syncs = {0};  // the turns that have asked for one
  std::multiset<std::string> due;          // messages

  void take(const std::vector<GroupNode>& given) {
    step(numbered("take turn ", ++last_turn) + numbered(", groups: ", given.size()));
    const Turn turn = turns.take(given);
    REQUIRE(turn.number == last_turn);
    if (turn.must_sync) syncs.push_back(turn.number);

    TurnContents expected;
    for (const GroupNode& each : given) take_readys(each, turn, expected);
    expected.compare_with(turn);
    check_released(turn.send);
    const bool waits =
        std::ranges::any_of(groups, [](const auto& each) { return each.second.is_waiting(); });
    check(waits || !turn.must_sync, "log.no-wait", "must_sync is false if nothing waits");
  }

  // A Ready waits if it needs a sync, or if an earlier one of its group waits. Its `now` messages
  // never wait.
  void take_readys(GroupNode each, const Turn& turn, TurnContents& expected) {
    Group& group = groups[each.group];
    check(!group.node.has_ready(), "log.all-readys", "the turn takes every Ready");
    bool waits = group.is_waiting();
    while (group.has_ready()) {
      Known& known = group.readys[group.taken++];
      if (known.ready.must_sync) {
        check(turn.must_sync, "the turn asks for the sync that a Ready needs");
        group.needs_turn = turn.number;
        waits = true;
      }
      known.earliest = group.needs_turn;
      if (waits) known.latest = syncs.back();
      expected.add(each, known.ready);
      for (const Message& now : known.ready.now) due.insert(show(each.group, now));
    }
  }

  // All turns up to this one are on disk.
  void synced(std::uint64_t turn) {
    step(numbered("synced: turn ", turn));
    turn_on_disk = std::max(turn_on_disk, turn);
    check_released(turns.synced(turn));
  }

  // Readys are released in order: persisted() is called, and the other messages are sent.
  void check_released(const std::vector<Outgoing>& messages) {
    for (auto& [id, group] : groups) {
      for (; group.released < group.node.on_disk().size(); ++group.released) {
        REQUIRE(group.node.on_disk()[group.released] == group.released + 1);
        const Known& known = group.readys.at(group.released);
        check(known.earliest <= turn_on_disk, "persisted() is called only for what is on disk");
        for (const Message& each : known.ready.after_persist) due.insert(show(id, each));
      }
      if (group.is_waiting())
        check(group.readys[group.released].latest > turn_on_disk, "log.no-wait",
              "no Ready waits in vain");
    }
    std::multiset<std::string> sent;
    for (const Outgoing& each : messages) sent.insert(show(each.group, each.message));
    const RuleScope scope(sent.size() < due.size() ? "log.no-wait" : "log.disk-first");
    REQUIRE(by_field(sent) == by_field(due));
    due.clear();
  }

  static std::string show(GroupId group, const Message& sent) {
    return numbered("group ", group.value()) + ": " + describe(sent);
  }
};

struct TurnGenerator {
  struct Progress {
    Index last;
    Index commit;
  };

  TurnModel model;
  std::map<GroupId, Progress> logs;
  std::size_t groups_max;
  DrawnIds ids;

  explicit TurnGenerator(Dice& dice)
      : groups_max(1 + dice.size(dice.one_in(2) ? 2 : 300)), ids(dice) {}

  static std::size_t draw_count(Dice& dice) {
    return dice.one_in(60) ? dice.size(1100) : dice.below(2);
  }

  static std::vector<Message> draw_messages(Dice& dice) {
    std::vector<Message> messages;
    for (std::size_t left = draw_count(dice); left > 0; --left)
      messages.push_back(message(static_cast<MessageType>(dice.below(9)), 1 + left % 3));
    return messages;
  }

  static const Ready& draw_ready(ScriptedNode& node, Progress& log, Dice& dice) {
    if (dice.one_in(4)) log.last = log.commit;  // a new leader replaces the rest
    std::vector<Entry> entries(draw_count(dice));
    for (Entry& each : entries) each = draw_entry(++log.last, dice);
    Ready& ready = node.next(entries);
    ready.must_sync = dice.one_in(3);
    if (dice.one_in(2)) ready.hard_state = draw_state(dice);
    if (dice.one_in(4)) {
      ready.snapshot = snapshot_up_to(log.commit);
      ready.is_install = dice.one_in(2);
    }
    if (dice.one_in(2)) {
      ready.committed = {log.commit + 1, log.last};
      log.commit = log.last;
    }
    ready.reads.resize(draw_count(dice));
    for (ReadState& read : ready.reads) read = {dice.below(4), log.last, dice.one_in(3)};
    ready.now = draw_messages(dice);
    ready.after_persist = draw_messages(dice);
    return ready;
  }

  // Shrinking leaves only the fields that matter.
  static std::string fields_of(const Ready& ready) {
    const std::pair<bool, const char*> parts[] = {
        {ready.must_sync, " must_sync"},
        {ready.snapshot != nullptr, " snapshot"},
        {ready.is_install, " is_install"},
        {ready.append.first <= ready.append.last, " append"},
        {ready.hard_state.has_value(), " hard_state"},
        {ready.committed.first <= ready.committed.last, " committed"},
        {!ready.reads.empty(), " reads"},
        {!ready.now.empty(), " now"},
        {!ready.after_persist.empty(), " after_persist"}};
    std::string text;
    for (const auto& [is_set, name] : parts)
      if (is_set) text += name;
    return "{" + text + " }";
  }

  void make_ready(Dice& dice) {
    const GroupId id{ids[dice.below(groups_max)] - 1};
    TurnModel::Group& group = model.groups[id];
    if (group.readys.empty()) {
      group.node.is_one_at_a_time = dice.one_in(3);
      const Index first{draw_number(dice) - 1};
      logs[id] = {first, first};
    }
    const Ready& ready = draw_ready(group.node, logs[id], dice);
    step(numbered("group ", id.value()) + " has a Ready with " + fields_of(ready));
    group.readys.push_back({ready});
  }

  void take(Dice& dice) {
    std::vector<GroupNode> given;
    for (auto& [id, group] : model.groups)
      if (!dice.one_in(8)) given.push_back({id, &group.node});
    if (dice.one_in(2)) std::reverse(given.begin(), given.end());
    model.take(given);
  }

  // Mostly a recent one. Syncs may be reported twice, and out of order.
  void sync(Dice& dice) {
    const std::size_t last = model.syncs.size() - 1;
    const std::uint64_t turn = model.syncs[last - dice.size(last)];
    if (turn != 0) model.synced(turn);
  }

  void compare() const {}
};

TEST_CASE("5c.35 In any sequence, a Ready is written once, and released by its sync", "[5c.35]") {
  using Draw = TurnGenerator;
  check_sequences<Draw>({&Draw::make_ready, &Draw::take, &Draw::sync}, 4000, Shrink::numbers);
}
