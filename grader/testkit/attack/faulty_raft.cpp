// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SPOILER: this file gives away the bugs of Rafts 5 to 8, which task 3j asks you to find.
#include "faulty_raft.hpp"

#include <set>
#include <utility>

namespace testkit::attack {

namespace {

using namespace patina::raft;

enum class Bug {
  none,
  forgets_vote,
  counts_vote_twice,
  compares_logs_by_length,
  reads_without_quorum,
  leaves_entries_unsynced,
  counts_old_vote,
  ignores_previous_term,
  leaves_vote_unsynced,
};

class FaultyRaft final : public Node {
 public:
  FaultyRaft(Bug bug, const Config& config, const Restored& restored)
      : bug_(bug), node_(raft::make_node(config, restored)), written_(restored.hard_state) {}

  void step(const Message& received) override {
    Message message = received;
    const bool is_vote = message.type == MessageType::vote_response;
    if (bug_ == Bug::counts_vote_twice && is_vote) credit_new_voter(message);
    if (bug_ == Bug::counts_old_vote && is_vote && message.is_granted)
      message.term = std::max(message.term, glance().term);
    if (bug_ == Bug::compares_logs_by_length && message.type == MessageType::request_vote)
      message.log_term = glance().last.term;
    if (bug_ == Bug::ignores_previous_term && message.type == MessageType::append_entries)
      match_previous_term(message);
    node_->step(message);
  }

  void read_index(std::uint64_t context) override {
    const Glance now = glance();
    if (bug_ == Bug::reads_without_quorum && now.role == Role::leader && now.commit != Index{} &&
        entry(now.commit).term == now.term)
      return reads_.push_back({context, now.commit, false});
    node_->read_index(context);
  }

  bool has_ready() const override { return !reads_.empty() || node_->has_ready(); }

  Ready ready() override {
    if (!reads_.empty()) {
      // A Ready that only answers reads. It has the number 0, which the wrapped node never uses, so
      // persisted() knows not to pass that number on.
      Ready answers;
      answers.reads = std::exchange(reads_, {});
      return answers;
    }
    Ready next = node_->ready();
    const HardState before = std::exchange(written_, next.hard_state.value_or(written_));
    if (written_.term != before.term) return next;
    if (bug_ == Bug::leaves_entries_unsynced) next.must_sync = written_.vote != before.vote;
    if (bug_ == Bug::leaves_vote_unsynced) next.must_sync = !next.append.is_empty();
    return next;
  }

  void persisted(std::uint64_t number) override {
    if (number != 0) node_->persisted(number);
  }

  void tick() override { node_->tick(); }
  Proposed propose(std::span<const Bytes> commands) override { return node_->propose(commands); }
  Proposed change(const Configuration& wanted) override { return node_->change(wanted); }
  Proposed transfer(NodeId to) override { return node_->transfer(to); }
  void applied(Index index) override { node_->applied(index); }
  void compact(Index index, Bytes data) override { node_->compact(index, std::move(data)); }
  const Entry& entry(Index index) const override { return node_->entry(index); }
  Status status() const override { return node_->status(); }
  Glance glance() const override { return node_->glance(); }

 private:
  // Imitates a candidate that counts votes in an integer and not in a set of voters: a duplicate
  // vote is rewritten so that it seems to come from a node that has not answered yet.
  void credit_new_voter(Message& vote) {
    if (counted_.emplace(vote.term, vote.from).second || !vote.is_granted) return;
    const Status now = status();
    for (const NodeId voter : now.configuration.voters) {
      if (voter == now.id || !counted_.emplace(vote.term, voter).second) continue;
      vote.from = voter;
      return;
    }
  }

  // Makes the follower's check of the previous entry pass although that entry has an older term
  // than the leader expects. A newer term is still rejected, because the log asserts that its terms
  // never decrease.
  void match_previous_term(Message& append) const {
    if (append.log_index != Index{} && append.log_index <= glance().last.index)
      append.log_term = std::min(append.log_term, entry(append.log_index).term);
  }

  const Bug bug_;
  const std::unique_ptr<Node> node_;
  HardState written_;
  std::set<std::pair<Term, NodeId>> counted_;
  std::vector<ReadState> reads_;
};

}  // namespace

std::unique_ptr<raft::Node> make_faulty_raft(int number, const raft::Config& config,
                                             raft::Restored restored) {
  const auto bug = static_cast<Bug>(number);
  if (bug == Bug::forgets_vote) restored.hard_state.vote = no_node;
  return std::make_unique<FaultyRaft>(bug, config, restored);
}

const char* bug_of(int number) {
  static constexpr const char* bugs[] = {
      "a node does not restore its vote after a restart",
      "a candidate counts the votes that arrive, and not the nodes that sent them",
      "a voter compares logs by their length, and not by their last terms",
      "a leader answers a read without asking a majority whether it still leads",
      "a node acknowledges entries that it has not synced",
      "a candidate counts a vote of an earlier term",
      "a follower checks the index of the previous entry, but overlooks an older term there",
      "a vote is synced only if the term changes with it",
  };
  return bugs[number - 1];
}

}  // namespace testkit::attack
