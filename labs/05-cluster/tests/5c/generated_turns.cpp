// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: random Readys, turns and syncs. This file first has a model of the contract in turn.hpp, and
// then the generator of the inputs.
#include <testkit/by_field.hpp>
#include <testkit/cluster/drawn_readys.hpp>
#include <testkit/reach.hpp>

using namespace testkit;
using namespace testkit::cluster;

// What a turn writes and hands out, as encoded records.
struct TurnContents {
  std::vector<std::string> write;
  std::vector<std::string> apply;
  std::vector<std::pair<GroupId, ReadState>> reads;

  // The log gets the snapshot, the entries and the hard state, in this order. A snapshot from the
  // leader is installed and replaces the log. A snapshot that the group took itself keeps the log.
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
    std::uint64_t earliest = 0;  // the first turn whose sync may release the Ready; 0 if none
    std::uint64_t latest = 0;    // the turn whose sync must release it at the latest
  };
  struct Group {
    ScriptedNode node;
    std::vector<Known> readys;
    std::size_t taken = 0;
    std::size_t released = 0;
    std::uint64_t needs_turn = 0;  // the turn that took the group's last Ready with must_sync

    bool has_ready() const {
      return taken < readys.size() && (!node.is_one_at_a_time || taken <= node.on_disk().size());
    }
    bool is_waiting() const { return released < taken; }
  };

  Turns turns;
  std::map<GroupId, Group> groups;
  std::uint64_t last_turn = 0;
  std::uint64_t turn_on_disk = 0;
  std::vector<std::uint64_t> syncs = {0};  // the turns that have requested a sync
  std::multiset<std::string> due;          // the messages that must be sent now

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

  // A Ready must wait for a sync if it has must_sync, or if an earlier Ready of its group is
  // waiting. The messages in its field `now` are sent at once in any case.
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

  // Reports that all turns up to and including `turn` are on disk.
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

// The state of one group at the start of a call of take() or synced().
struct GroupState {
  const TurnModel& model;
  const TurnModel::Group& group;
  bool is_replaced;

  Kinds kinds() const {
    const auto is_other_waiting = [&](const auto& each) {
      return &each.second != &group && each.second.is_waiting();
    };
    const bool waits = group.is_waiting();
    return {
        {"nothing was taken yet", group.taken == 0},
        {"all is released", group.taken > 0 && !waits},
        {"a Ready waits", waits},
        {"Readys wait for several syncs",
         waits && group.readys[group.released].earliest != group.needs_turn},
        {"only other groups wait", !waits && std::ranges::any_of(model.groups, is_other_waiting)},
        {"several Readys are to come", group.readys.size() > group.taken + 1},
        {"one Ready at a time", group.node.is_one_at_a_time},
        {"a new node for a known group", is_replaced}};
  }
};

// Measures which operations the test runs in which kinds of state. Each name from "must_sync" on is
// a call of take() that finds this field set in the group's next Ready ("nothing": no field).
static const Reach reach("5c turns", {"synced", "synced for an earlier turn", "synced again",
                                      "take without the group", "take with the group", "must_sync",
                                      "snapshot", "is_install", "append", "hard_state", "committed",
                                      "reads", "now", "after_persist", "nothing"});

struct TurnGenerator {
  using Groups = decltype(TurnModel::groups);

  TurnModel model;
  std::map<GroupId, LogEnds> logs;
  std::map<GroupId, std::vector<Groups::node_type>> former_nodes;
  std::size_t groups_max;
  DrawnIds ids;

  explicit TurnGenerator(Dice& dice)
      : groups_max(1 + dice.size(dice.one_in(2) ? 2 : 300)), ids(dice) {}

  GroupState state_of(GroupId id) const {
    return {model, model.groups.at(id), former_nodes.contains(id)};
  }

  void make_ready(Dice& dice) {
    const GroupId id{ids[dice.below(groups_max)] - 1};
    if (dice.one_in(8)) replace_node(id);
    TurnModel::Group& group = model.groups[id];
    if (group.readys.empty()) {
      group.node.is_one_at_a_time = dice.one_in(3);
      const Index first{draw_number(dice) - 1};
      logs[id] = {first, first};
    }
    const Ready& ready = draw_ready(group.node, logs[id], dice);
    std::string text = numbered("group ", id.value()) + " has a Ready with {";
    for (const char* const field : fields_of(ready)) text.append(" ").append(field);
    step(text + " }");
    group.readys.push_back({ready});
  }

  // Simulates a replica that is removed and recreated. The contract says "Nothing stays of a Ready
  // that was released". So persisted() must go to the new node, whose Readys are numbered from 1.
  void replace_node(GroupId id) {
    const auto found = model.groups.find(id);
    if (found == model.groups.end() || found->second.is_waiting()) return;
    step(numbered("another node takes the place of group ", id.value()));
    former_nodes[id].push_back(model.groups.extract(found));
  }

  void take(Dice& dice) {
    std::vector<GroupNode> given;
    for (auto& [id, group] : model.groups) {
      const bool is_left_out = dice.one_in(8);
      reach.count(is_left_out ? "take without the group" : "take with the group", state_of(id));
      if (is_left_out) continue;
      given.push_back({id, &group.node});
      if (!group.has_ready()) continue;
      for (const char* const field : fields_of(group.readys[group.taken].ready))
        reach.count(field, state_of(id));
    }
    // The contract: "Groups are handled in the order in which they were given", which may be any.
    if (dice.one_in(2))
      for (std::size_t left = given.size(); left > 1; --left)
        std::swap(given[left - 1], given[dice.below(left)]);
    model.take(given);
  }

  // Reports the sync of a turn, usually a recent one. Syncs may be reported twice, and out of
  // order.
  void sync(Dice& dice) {
    const std::size_t last = model.syncs.size() - 1;
    const std::uint64_t turn = model.syncs[last - dice.size(last)];
    if (turn == 0) return;
    const char* operation = turn == model.syncs.back() ? "synced" : "synced for an earlier turn";
    if (turn <= model.turn_on_disk) operation = "synced again";
    for (const auto& [id, group] : model.groups) reach.count(operation, state_of(id));
    model.synced(turn);
  }

  void compare() const {}
};

TEST_CASE("5c.35 In any sequence, a Ready is written once, and released by its sync", "[5c.35]") {
  using Draw = TurnGenerator;
  check_sequences<Draw>({&Draw::make_ready, &Draw::take, &Draw::sync}, 4000, Shrink::numbers);
}
