// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rules of replicas that come and leave (membership.hpp), each in the one situation that
// needs it. server/tests/mutants has a mutant for each.
#include <testkit/cluster/stage.hpp>

#include <testkit/catch.hpp>

using namespace testkit::cluster;
using raft::Index;
using raft::Term;
using sim::simulate;
using testkit::check;
using testkit::step;

namespace {

constexpr GroupId group{7};
const Region region{group, {"a", "z"}, Epoch{1}};
const raft::Configuration with_node_1{{NodeId{1}, NodeId{2}, NodeId{3}}, {}, {}};
const raft::Configuration without_node_1{{NodeId{2}, NodeId{3}, NodeId{4}}, {}, {}};

// Entries of term 3.
raft::Entry no_op(std::uint64_t index) {
  return {Index{index}, Term{3}, {}, raft::EntryKind::no_op};
}
raft::Entry split_at_m(std::uint64_t index) {
  const Command split{Epoch{1}, Divide{"m", GroupId{8}}};
  return {Index{index}, Term{3}, encode(split), raft::EntryKind::command};
}
raft::Entry write(std::uint64_t index, const patina::storage::Batch& rows, Epoch epoch = Epoch{1}) {
  return {Index{index}, Term{3}, encode(Command{epoch, WriteRows{rows}}), raft::EntryKind::command};
}

patina::storage::Batch row_of(const std::string& key) {
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::lock, patina::mvcc::encode_key(key), "a lock");
  return batch;
}

// A region after an entry of term 3. Node 1 is a member.
RegionState as_of(std::uint64_t index, const Region& of = region,
                  patina::storage::Batch rows = {}) {
  return {of, {Index{index}, Term{3}}, with_node_1, std::move(rows)};
}

bool names_members(const std::optional<Reply>& reply) {
  return reply && std::holds_alternative<raft::Configuration>(*reply);
}

// A node with a long log asks for the vote of term 9.
bool votes_for(Stage& stage, std::uint64_t candidate) {
  raft::Message ask = Stage::message(raft::MessageType::request_vote, Term{9}, NodeId{candidate});
  ask.log_index = Index{100};
  ask.log_term = Term{8};
  stage.heard.clear();
  stage.tell(group, ask);
  return std::any_of(stage.heard.begin(), stage.heard.end(), [&](const raft::Message& m) {
    return m.type == raft::MessageType::vote_response && m.to == ask.from && m.is_granted;
  });
}

}  // namespace

TEST_CASE("A replica that comes back has all that it had acknowledged") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    stage.regions = {region};
    stage.members = without_node_1;
    const RegionState old = as_of(5);
    check(stage.bring(old), "the region comes to node 1, as of entry 5");
    stage.append(group, old.last, {no_op(6), no_op(7)}, Index{5});
    check(stage.last_of(group) == Index{7}, "node 1 acknowledges entry 7");
    check(stage.leaves(group), "it learns that it is no member any more, and leaves");
    run.world().run_for(1s);
    step("rows come that were on their way for long");
    check(!stage.bring(old), "node 1 refuses a state without entry 7");
    stage.restart();
    check(!stage.bring(old), "also after a restart");
    check(stage.bring(as_of(9)), "newer rows are welcome");
  });
}

TEST_CASE("A replica that was added again does not leave because of a late answer") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    stage.regions = {region};
    check(stage.bring(as_of(5)), "the region comes");
    const auto has_asked = [&] { return stage.questions == 1; };
    check(run.world().run_until(has_asked, 10s), "it hears nothing, and asks who the members are");
    step("the answer is on its way for long. Meanwhile node 1 is added again");
    stage.append(group, {Index{5}, Term{3}}, {no_op(6)}, Index{5});
    stage.members = without_node_1;
    run.world().run_for(100ms);
    stage.members = with_node_1;
    run.world().run_for(1s);
    check(stage.last_of(group) == Index{6}, "it stays, with the entry that it acknowledged");
  });
}

TEST_CASE("A replica does not leave while newer rows arrive") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    stage.regions = {region};
    stage.members = with_node_1;
    run.world().set_network({.delay_min = 0us, .delay_max = 0us});
    check(stage.bring(as_of(5)), "the region comes");
    run.world().run_for(4s - 100us - run.world().now());
    check(stage.questions == 1, "it hears nothing, and asks each second who the members are");
    step("rows arrive, and before they are on disk, it asks again");
    stage.begin_to_ask(stage.page_of(as_of(9)));
    stage.members = without_node_1;
    run.world().run_for(200us);
    check(stage.questions == 2, "it has an answer");
    stage.members = with_node_1;
    run.world().run_for(1s);
    check(stage.last_of(group) == Index{9}, "it stays, with the new rows");
  });
}

TEST_CASE("Of two states that arrive at once, one comes") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    run.world().set_network({.delay_min = 0us, .delay_max = 0us});
    step("the right half of a region, and the whole region as it was before the split");
    const Region right{GroupId{8}, {"m", "z"}, Epoch{2}};
    stage.begin_to_ask(stage.page_of(as_of(9, right)));
    const RegionState old = as_of(5, region, row_of("p"));
    stage.begin_to_ask(stage.page_of(old));
    run.world().run_for(1s);
    check(stage.has(right.group) && !stage.has(group), "the right half comes, and nothing else");
    step("the left half, and the same as it was earlier");
    const Region left{group, {"a", "m"}, Epoch{2}};
    stage.begin_to_ask(stage.page_of(as_of(9, left)));
    stage.begin_to_ask(stage.page_of(as_of(7, left, row_of("b"))));
    run.world().run_for(1s);
    check(stage.last_of(group) == Index{9} && !stage.row("b"), "it comes with the rows of entry 9");
  });
}

TEST_CASE("A region that has left a node is not born there by a late split") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    const Region right{GroupId{8}, {"m", "z"}, Epoch{2}};
    stage.regions = {right};
    stage.members = without_node_1;
    check(stage.bring(as_of(9, right)), "the right half comes");
    check(stage.leaves(right.group), "it leaves");
    run.world().run_for(1s);
    step("the whole region comes, as it was before the split, and then the split");
    check(stage.bring(as_of(5, region, row_of("p"))), "the region comes");
    stage.append(group, {Index{5}, Term{3}}, {split_at_m(6)}, Index{6});
    check(stage.last_of(group) == Index{6}, "node 1 has the split");
    check(!stage.has(right.group), "the right half, which had acknowledged entry 9, is not new");
    check(!stage.row("p"), "and its rows are gone");
  });
}

TEST_CASE("A region waits for its birth where its parent still has its keys") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    check(stage.bring(as_of(5)), "the region comes");
    const Region right{GroupId{8}, {"m", "z"}, Epoch{2}};
    step("its right half comes from a node that has the split. There, row p was deleted");
    static_cast<void>(stage.bring(as_of(2, right)));
    step("the region's log goes on: row p is written, and then comes the split");
    stage.append(group, {Index{5}, Term{3}}, {write(6, row_of("p")), split_at_m(7)}, Index{7});
    step("the right half's log goes on: row p is deleted");
    patina::storage::Batch no_p;
    no_p.erase(patina::storage::Family::lock, patina::mvcc::encode_key("p"));
    stage.append(right.group, {Index{1}, Term{1}}, {write(2, no_p, Epoch{2})}, Index{2});
    check(stage.last_of(right.group) == Index{2}, "the right half is here");
    check(!stage.row("p"), "row p stays deleted");
  });
}

TEST_CASE("A region that was born just before a crash is back at once with its log") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    check(stage.bring(as_of(5)), "the region comes");
    stage.append(group, {Index{5}, Term{3}}, {split_at_m(6)}, Index{6});
    stage.append(GroupId{8}, {Index{1}, Term{1}}, {no_op(2), no_op(3)}, Index{1});
    check(stage.last_of(GroupId{8}) == Index{3}, "the right half has acknowledged entry 3");
    run.world().isolate(1);
    stage.restart();
    check(stage.last_of(GroupId{8}) == Index{3}, "it has this entry, and needed no other node");
  });
}

TEST_CASE("A leader with a lease asks the others before it says who the members are") {
  simulate([](sim::Run& run) {
    Stage stage(run, [](NodeConfig& config) { config.has_leases = true; });
    stage.follows = true;
    check(stage.bring(as_of(5)), "the region comes");
    run.world().run_for(5s);
    check(names_members(stage.ask(AskMembers{group})),
          "node 1 leads, and says who the members are");
    const auto point = stage.ask(AskReadPoint{group, Epoch{1}, patina::mvcc::Timestamp{2000}});
    check(point && std::holds_alternative<ReadPoint>(*point), "it has a lease");
    step("nobody follows it any more");
    stage.follows = false;
    check(!names_members(stage.ask(AskMembers{group})), "it says nothing of members");
  });
}

TEST_CASE("A leader does not say who the members are while they change") {
  simulate([](sim::Run& run) {
    Stage stage(run);
    stage.follows = true;
    check(stage.bring(as_of(5)), "the region comes");
    run.world().run_for(5s);
    check(names_members(stage.ask(AskMembers{group})),
          "node 1 leads, and says who the members are");
    step("node 4 is added. The others answer, but their disks are slow");
    stage.follows_to = stage.last_of(group);
    using Kind = Instruction::Kind;
    stage.advice = {{Kind::add_learner, group, Epoch{1}, with_node_1, NodeId{4}, {}}, {}};
    run.world().run_for(3s);
    check(stage.last_of(group) == stage.follows_to + 1, "the change is not committed");
    check(!names_members(stage.ask(AskMembers{group})), "node 4 may have entries already");
  });
}

TEST_CASE("A node that has voted in a region remembers it when the region comes back") {
  sim::RunOptions options;
  options.world.disk.keeps_unsynced_in_part = false;
  simulate(options, [](sim::Run& run) {
    Stage stage(run);
    stage.regions = {region};
    const RegionState state = as_of(5);
    check(stage.bring(state), "the region comes");
    run.world().run_for(1s);  // for so long it gives no votes
    check(votes_for(stage, 2), "node 2 gets the vote of term 9");
    stage.members = without_node_1;
    check(stage.leaves(group), "the region leaves");
    run.world().run_for(1s);
    stage.restart();
    step("the region comes back. Node 1 crashes when the rows are on disk, and the log is not");
    stage.begin_to_ask(stage.page_of(state));
    check(run.world().run_until([&] { return stage.has(group); }, 1s), "the region comes");
    stage.restart();
    check(stage.has(group), "the region is there");
    check(!votes_for(stage, 3), "node 3 gets no vote of term 9");
    check(votes_for(stage, 2), "node 2 may ask again");
  });
}
