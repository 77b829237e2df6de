// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/read_hunt.hpp>

namespace testkit::cluster {

void Traffic::before(const sim::Event& event) {
  if (event.kind == sim::EventKind::send && event.actor != event.other) ++messages;
}

Counted::Counted(sim::World& world, testkit::cluster::Nodes<Member>::Start start)
    : traffic(std::make_shared<Traffic>()),
      nodes(world, [start = std::move(start), traffic = traffic](Surroundings& around,
                                                                 Executor& executor) {
        auto member = start(around, executor);
        if (member->node() != nullptr)
          member->node()->on_served([traffic, id = around.id](const auto& served) {
            ++traffic->questions[id][std::string(served.kind)];
          });
        return member;
      }) {
  world.watch(*traffic);
}

Task<void> add_one(Member& member, Number& number) {
  auto begun = co_await Transaction::begin(member.node()->service());
  if (!begun.has_value()) co_return;
  const auto text = co_await begun.value().get("number");
  if (!text.has_value()) co_return;
  const std::int64_t next = std::stoll(text.value().value_or("0")) + 1;
  begun.value().put("number", std::to_string(next));
  const TransactionOutcome outcome = co_await begun.value().commit();
  if (outcome.kind == TransactionOutcome::Kind::committed)
    number.acknowledged = std::max(number.acknowledged, next);
}

Task<void> read_once(Member& member, Number& number) {
  const std::int64_t before = number.acknowledged;
  patina::mvcc::Get get{"number", patina::mvcc::newest, {}};
  const auto answer = co_await patina::mvcc::ask(member.node()->service(), std::move(get));
  if (!answer.has_value() || answer->blocker) co_return;
  ++number.reads;
  const std::string seen = answer->value.value_or("0");
  if (std::stoll(seen) >= before) co_return;
  const bool is_first = number.stale.empty();
  number.stale = "a client of node " + to_string(member.id()) + " reads " + seen + ", after " +
                 std::to_string(before) + " was acknowledged";
  if (is_first) testkit::step("a stale read: " + number.stale);
}

Task<void> writer(Member& member, Number& number) {
  while (!number.is_over) {
    if (!number.rests && number.cut_off != member.id()) co_await add_one(member, number);
    co_await patina::sleep_for(20ms);
  }
}

Task<void> reader(Member& member, Number& number) {
  while (!number.is_over) {
    if (!number.is_unread) co_await read_once(member, number);
    co_await patina::sleep_for(5ms);
  }
}

ReadHunt::ReadHunt(sim::Run& run, testkit::cluster::Nodes<Member>& nodes)
    : run_(run), nodes_(nodes) {}

void ReadHunt::begin() {
  for (const NodeId id : nodes_.ids())
    nodes_.act(id, [&](Member& member) {
      member.run(writer(member, number));
      for (int i = 0; i < 3; ++i) member.run(reader(member, number));
    });
  world().run_for(1s);
  testkit::check(number.acknowledged > 0, "clients get something done");
}

NodeId ReadHunt::leader() {
  NodeId agreed;
  const auto is_agreed = [&] {
    agreed = leader_at(nodes_.ids().front());
    return agreed != NodeId{} &&
           std::all_of(nodes_.ids().begin(), nodes_.ids().end(),
                       [&](NodeId each) { return leader_at(each) == agreed; });
  };
  testkit::check(world().run_until(is_agreed, 20s), "all nodes follow a leader");
  return agreed;
}

void ReadHunt::begin_lease() {
  number.is_unread = true;
  world().run_for(600ms);
  number.is_unread = false;
  world().run_for(50ms);
}

void ReadHunt::cut_off(NodeId node, sim::Duration time) {
  number.rests = true;  // let the writes in progress finish before the cut
  world().run_for(300ms);
  world().isolate(actor(node));
  number.rests = false;
  number.cut_off = node;
  world().run_for(time);
  world().heal();
  number.cut_off = NodeId{};
}

NodeId ReadHunt::leader_at(NodeId id) const {
  Member* const member = nodes_.find(id);
  if (member == nullptr || member->node() == nullptr) return {};
  for (const auto& group : member->node()->status().groups)
    if (group.group == patina::cluster::first_region) return group.raft.leader;
  return {};
}

}  // namespace testkit::cluster
