// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Stage: one real node of a cluster, node 1. The test plays the others, so it decides who says
// what, and when.
//
//   Stage stage(run);                node 1 begins without a replica
//   stage.bring(state)               node 2 sends the rows of a region; false: node 1 refuses them
//   stage.append(group, ...)         node 2 leads the region, and sends entries of its log
//   stage.ask(question)              node 2 asks; the reply, if there is one within a second
//   stage.begin_to_ask(question)     the same, without waiting
//   stage.members = ...              what node 2 answers if node 1 asks who the members are.
//                                    Until there is something, it does not answer
//   stage.questions                  how often node 1 has asked that
//   stage.heard                      Raft messages of node 1
//   stage.missing                    the groups for which node 1 has answered no_such_group
//   stage.say_missing(group, from)   another node answers so
//   stage.pages                      how many pages of snapshots node 1 has sent
//   stage.follows = true             the others vote for node 1, and answer its messages
//   stage.restart()                  node 1 crashes, loses what was not synced, and is back
//   stage.has(group), last_of(group), row(key)     what node 1 has
// Thread rule: one thread.
#pragma once

#include <patina/cluster/calls.hpp>
#include <patina/cluster/command.hpp>
#include <patina/cluster/region_rows.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <server/pd/replica_planner.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/members.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using namespace patina::cluster;
namespace raft = patina::raft;

// A region as of an entry of its log.
struct RegionState {
  Region region;
  raft::LastEntry last;
  raft::Configuration members;
  patina::storage::Batch rows;
};

// Either the real node, or one that the test plays.
struct Actor {
  std::unique_ptr<Member> member;
  std::unique_ptr<Calls> calls;
  Executor* executor = nullptr;
  patina::Driver* driver = nullptr;
};

class Stage {
  sim::Run& run_;

 public:
  explicit Stage(sim::Run& run, std::function<void(NodeConfig&)> tune = {})
      : run_(run), nodes_(run.world(), [this, tune](Surroundings& around, Executor& executor) {
          return start(around, executor, tune);
        }) {
    for (int i = 0; i < 4; ++i) nodes_.add();
  }

  std::vector<Region> regions;  // as the map knows them: all led by node 2
  std::optional<raft::Configuration> members;
  int questions = 0;
  std::vector<raft::Message> heard;
  std::vector<GroupId> missing;
  int pages = 0;
  std::optional<Directive> advice;  // for a region that node 1 leads, once
  bool follows = false;
  raft::Index follows_to{1000};  // but has no later entries

  bool bring(const RegionState& state) {
    const std::optional<Reply> reply = ask(page_of(state));
    testkit::check(reply.has_value(), "node 1 answers");
    return std::holds_alternative<Noted>(*reply);
  }
  TakePage page_of(const RegionState& state) {
    raft::Message m = message(raft::MessageType::install_snapshot, state.last.term);
    m.snapshot = std::make_shared<const raft::Snapshot>(
        raft::Snapshot{state.last.index, state.last.term, state.members, {}});
    m.is_last = true;
    ByteWriter writer;
    put(writer, m);
    return {state.region.group,
            ++transfers_,
            0,
            true,
            state.region,
            patina::storage::encode(state.rows),
            std::move(writer).take()};
  }

  // `before`: the entry before the first. `commit`: all up to here are committed.
  void append(GroupId group, raft::LastEntry before, std::vector<raft::Entry> entries,
              raft::Index commit) {
    raft::Message m = message(raft::MessageType::append_entries, entries.back().term);
    m.log_index = before.index;
    m.log_term = before.term;
    m.entries = std::move(entries);
    m.commit = commit;
    tell(group, m);
  }

  void tell(GroupId group, const raft::Message& message) {
    ByteWriter item;
    item.byte(patina::cluster::detail::raft_message);
    item.number(group.value());
    put(item, message);
    nodes_.act(message.from, [&](Actor& actor) { actor.calls->tell(one, std::move(item).take()); });
    run_.world().run_for(100ms);
  }

  void say_missing(GroupId group, NodeId from) {
    ByteWriter item;
    item.byte(patina::cluster::detail::no_such_group);
    item.number(group.value());
    nodes_.act(from, [&](Actor& actor) { actor.calls->tell(one, std::move(item).take()); });
    run_.world().run_for(100ms);
  }

  std::optional<Reply> ask(Question question) {
    const Asked reply = begin_to_ask(std::move(question));
    run_.world().run_until([&] { return reply->has_value(); }, 1100ms);
    return *reply;
  }
  // The reply will be in it.
  using Asked = std::shared_ptr<std::optional<Reply>>;
  Asked begin_to_ask(Question question) {
    const auto reply = std::make_shared<std::optional<Reply>>();
    const auto asking = [](Actor& actor, std::string bytes, Asked answer) -> Task<void> {
      const auto got = co_await actor.calls->call(one, std::move(bytes), actor.driver->now() + 1s);
      if (got.has_value()) *answer = from_bytes<Reply>(got.value());
    };
    nodes_.act(two, [&](Actor& actor) {
      actor.executor->spawn(asking(actor, to_bytes(question), reply)).detach();
    });
    return reply;
  }

  void restart() {
    run_.world().crash(actor(one));
    run_.world().restart(actor(one));
    run_.world().run_for(1s);  // for so long it gives no votes
  }

  bool has(GroupId group) const { return status(group).has_value(); }
  raft::Index last_of(GroupId group) const {
    return has(group) ? status(group)->raft.last.index : raft::Index{};
  }
  std::optional<std::string> row(const std::string& key) const {
    std::optional<std::string> found;
    for_each_row(*node().view(), only(key),
                 [&found](auto, auto, std::string_view value) { found = std::string(value); });
    return found;
  }
  bool leaves(GroupId group) {
    return run_.world().run_until([&] { return !has(group); }, 10s);
  }

  static constexpr NodeId one{1}, two{2};

  static raft::Message message(raft::MessageType type, raft::Term term, NodeId from = two) {
    raft::Message m;
    m.type = type;
    m.from = from;
    m.to = one;
    m.term = term;
    return m;
  }

 private:
  Node& node() const { return *nodes_.find(one)->member->node(); }
  std::optional<GroupStatus> status(GroupId group) const {
    for (GroupStatus& each : node().status().groups)
      if (each.group == group) return std::move(each);
    return std::nullopt;
  }

  std::unique_ptr<Actor> start(Surroundings& around, Executor& executor,
                               const std::function<void(NodeConfig&)>& tune) {
    auto actor = std::make_unique<Actor>();
    actor->executor = &executor;
    actor->driver = &around.driver;
    if (around.id == one) {
      NodeConfig config = config_of(one, 4);
      config.voters = {NodeId{2}, NodeId{3}, NodeId{4}};
      config.planner = replica_planner();
      config.patience.attempt = 3s;
      if (tune) tune(config);
      actor->member = std::make_unique<Member>(around, executor, config);
      return actor;
    }
    actor->calls = std::make_unique<Calls>(around.transport, executor, around.driver);
    actor->calls->on_question([this](NodeId, std::string question, patina::Time) {
      return answer(from_bytes<Question>(question).value());
    });
    actor->calls->on_message([this, id = around.id, calls = actor->calls.get()](
                                 NodeId, const std::string& bytes) { take(id, *calls, bytes); });
    return actor;
  }

  Task<std::string> answer(Question question) {
    Reply reply = Noted{};
    if (const auto* const find = std::get_if<FindRegion>(&question)) {
      for (const Region& each : regions)
        if (each.keys.has(find->key)) reply = Route{each, two};
    } else if (std::holds_alternative<AskMembers>(question)) {
      ++questions;
      while (!members) co_await patina::sleep_for(10ms);
      reply = *members;
    } else if (std::holds_alternative<TakeTimestamps>(question)) {
      reply = patina::mvcc::Timestamp{1000};
    } else if (std::holds_alternative<DescribeRegion>(question)) {
      reply = Advice{std::exchange(advice, {})};
    } else if (std::holds_alternative<TakePage>(question)) {
      ++pages;
    }
    co_return to_bytes(reply);
  }

  void take(NodeId id, Calls& calls, const std::string& bytes) {
    ByteReader reader(bytes);
    while (!reader.is_at_end()) {
      const std::uint8_t kind = reader.byte();
      const GroupId group{reader.number()};
      if (kind == patina::cluster::detail::no_such_group) missing.push_back(group);
      if (kind != patina::cluster::detail::raft_message) continue;
      heard.push_back(get_message(reader));
      if (follows) follow(id, calls, group, heard.back());
    }
  }

  void follow(NodeId id, Calls& calls, GroupId group, const raft::Message& asked) {
    using Type = raft::MessageType;
    raft::Message m = message(Type::append_response, asked.term, id);
    m.is_granted = true;
    if (asked.type == Type::pre_vote) m.type = Type::pre_vote_response;
    if (asked.type == Type::request_vote) m.type = Type::vote_response;
    m.log_index = std::min(asked.log_index + asked.entries.size(), follows_to);
    m.round = asked.round;
    m.session = asked.session;
    ByteWriter item;
    item.byte(patina::cluster::detail::raft_message);
    item.number(group.value());
    put(item, m);
    calls.tell(one, std::move(item).take());
  }

  std::uint64_t transfers_ = 0;
  testkit::cluster::Nodes<Actor> nodes_;
};

}  // namespace testkit::cluster
