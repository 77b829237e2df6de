// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PeerFlow: the model of one peer in the generated test of flow control (3g).
//
// Interface:
//   take_agreement(node, reply), take_refusal(node, reply)   the leader gets the peer's answer
//   post(node, sent, is_heartbeat)    checks a message to the peer, and puts it into `network`
//   check_no_room_is_left(node)       call it after the last post(). Checks that the leader holds
//                                     back no entries that would fit into the peer's window
// Thread rule: one thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <utility>
#include <vector>

namespace testkit::raft {

// Counts the test's coverage (testkit/reach.hpp). The last argument lists a pair that cannot occur:
// an up-to-date rejection from a peer with an empty window. Such a peer has accepted all that it
// was sent, so any rejection from it is out of date.
inline const Reach flow_reach("3g flow",
                              {"propose", "a heartbeat", "an agreement", "a late agreement",
                               "a refusal", "a refusal that is out of date", "compact", "depose"},
                              {{"a refusal", "replicate, with an empty window"}});

// One peer, the network to it, and what the leader must know about it.
struct PeerFlow {
  struct Batch {
    Index last;
    std::uint64_t bytes = 0;
  };
  Follower follower;
  Index next;
  Index match = {};
  Index commit_told = {};  // the highest commit index sent in a commit-only message
  std::deque<Message> network = {};
  std::vector<Message> refusals = {};  // all rejections that the peer has sent
  std::deque<Batch> window = {};
  bool is_replicating = false;
  bool is_probe_out = false;
  bool is_snapshot_out = false;
  // True if an out-of-date acknowledgement has arrived while a probe was in flight. The code of
  // task 3b may take it for the answer to that probe, so the leader may send a second probe.
  bool may_probe_again = false;

  Kinds kinds(const Solo& node) const {
    const Glance now = node.glance();
    const bool do_entries_wait = next <= now.last.index;
    return {{"probe", !is_replicating && !is_snapshot_out},
            {"snapshot", is_snapshot_out},
            {"replicate, with an empty window", is_replicating && window.empty()},
            {"replicate, with messages in flight", !window.empty() && !do_entries_wait},
            {"replicate, with a full window", !window.empty() && do_entries_wait},
            {"the entry at next_index is compacted", next <= now.base.index},
            {"the peer is a learner", !node.config().configuration.is_voter(NodeId{follower.id})}};
  }

  void take_agreement(Solo& node, const Message& reply) {
    const Index index = reply.log_index;
    flow_reach.count(index > match || index + 1 >= next ? "an agreement" : "a late agreement",
                     kinds(node));
    step("deliver " + describe(reply));
    node.receive(reply);
    while (!window.empty() && window.front().last <= index) window.pop_front();
    match = std::max(match, index);
    may_probe_again = is_probe_out && index + 1 < next;
    if (index + 1 < next) return;
    next = index + 1;
    is_replicating = true;
    is_probe_out = is_snapshot_out = false;
  }

  // Returns true iff the rejection is not out of date, so that the leader must act on it.
  bool take_refusal(Solo& node, const Message& reply) {
    const Index index = reply.log_index;
    // The contract lets a leader act on two rejections or ignore them, so they are not delivered:
    // one at or after `next` outside a probe, and one of an earlier probe if `may_probe_again`.
    if (index >= next && !is_probe_out) return false;
    if (may_probe_again && index + 1 != next) return false;
    const bool counts = index > match && (!is_probe_out || index + 1 == next);
    flow_reach.count(counts ? "a refusal" : "a refusal that is out of date", kinds(node));
    step("deliver " + describe(reply));
    node.receive(reply);
    for (const auto& peer : node.status().peers)
      // The code of task 3b chooses the index to probe, so the model takes it from the node.
      if (counts && peer.id == reply.from) begin_probing(peer.next_index);
    return counts;
  }

  void begin_probing(Index from) {
    window.clear();
    next = from;
    is_replicating = is_probe_out = is_snapshot_out = may_probe_again = false;
  }

  bool fits(const Config& limits, std::uint64_t bytes) const {
    for (const Batch& each : window) bytes += each.bytes;
    return window.empty() ||
           (window.size() < limits.inflight_messages_max && bytes <= limits.inflight_bytes_max);
  }

  Batch fullest(Solo& node) const {
    const Index end =
        std::min(node.glance().last.index, next + node.config().message_entries_max - 1);
    Batch batch{next, node->entry(next).data.size()};
    while (batch.last < end) {
      const std::uint64_t bytes = batch.bytes + node->entry(batch.last + 1).data.size();
      if (bytes > node.config().message_bytes_max) break;
      batch = {batch.last + 1, bytes};
    }
    return batch;
  }

  // "Only a peer without messages in flight may get one extra message for [a new commit_index]."
  void check_extra(const Message& sent) {
    check(window.empty() && sent.commit > commit_told, "raft.few-messages",
          "a message without entries is a heartbeat, or tells a peer without messages in flight a "
          "new commit_index, once");
    commit_told = sent.commit;
  }

  void post(Solo& node, const Message& sent, bool is_heartbeat) {
    network.push_back(sent);
    step_about("raft.pipeline", "the leader sends " + describe(sent));
    if (sent.snapshot != nullptr) {
      begin_probing(sent.snapshot->index + 1);
      is_probe_out = is_snapshot_out = true;
      return;
    }
    REQUIRE(sent.log_index + 1 == next);
    if (sent.entries.empty() && !is_heartbeat) check_extra(sent);
    if (sent.entries.empty()) return;
    const Batch most = fullest(node);
    check(sent.entries.back().index <= most.last, "raft.few-messages",
          "a message keeps to message_entries_max and message_bytes_max");
    check(std::exchange(may_probe_again, false) || !is_probe_out, "raft.probe",
          "no more entries are sent until the peer has answered its probe or snapshot");
    is_probe_out = !is_replicating;
    if (is_probe_out) return;
    check(fits(node.config(), bytes_of(sent)), "raft.window",
          "the window, with this message, keeps to inflight_messages_max and inflight_bytes_max");
    check(sent.entries.back().index == most.last || !fits(node.config(), most.bytes),
          "raft.full-messages", "the message is full: it ends with entry " + to_string(most.last));
    window.push_back({sent.entries.back().index, bytes_of(sent)});
    next = window.back().last + 1;
  }

  void check_no_room_is_left(Solo& node) const {
    const Glance now = node.glance();
    if (!is_replicating || next <= now.base.index || next > now.last.index) return;
    check(!fits(node.config(), fullest(node).bytes), "raft.pipeline",
          numbered("node ", follower.id) +
              " is in replicate, so entries wait only if its window has no room for them");
  }
};

}  // namespace testkit::raft
