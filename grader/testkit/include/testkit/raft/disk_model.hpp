// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Shared code for the tests of 3h in which several Readies are being written at the same time.
//
// Interface:
//   Log          the State of a follower. A test changes its log, takes Readies, and confirms
//                writes
//   DiskModel    a model for check_sequences: it changes a Log, and tracks which entries the
//                learner's code must report as written to disk
// This header is compiled only into test programs, because it calls the learner's rules.
// Thread rule: one thread.
#pragma once

#include <patina/raft/raft.hpp>
#include <testkit/catch.hpp>
#include <testkit/raft/messages.hpp>
#include <testkit/raft/noted_readies.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace testkit::raft::on_disk {

// A follower's state, with helpers that change its log. The helpers call the same functions as the
// learner's Raft code does.
struct Log {
  Log() : state(config()) { state.writes.begin(Term{}, Index{}); }

  static Config config() {
    Config config;
    config.id = NodeId{1};
    config.configuration = voters_up_to(3);
    config.features = patina::raft::features_up_to('h');
    return config;
  }

  // Removes the entries from index `first` on, and appends one entry for each of these terms.
  void replace(std::uint64_t first, const std::vector<std::uint64_t>& terms) {
    note_parts("from index ", first, " on, the log now has entries of the terms ", terms);
    if (Index{first} <= state.log.last()) patina::raft::truncate_log(state, Index{first});
    for (const Entry& each : raft::log(first, terms)) patina::raft::append_to_log(state, each);
  }
  std::uint64_t take() {
    const Ready ready = noted_readies::take_ready(state);
    noted_readies::on_ready_taken(state, ready);
    return ready.number;
  }
  void persist(std::uint64_t number) { noted_readies::on_written(state, number); }
  std::uint64_t written() const { return noted_readies::written_index(state).value(); }

  patina::raft::State state;
};

inline const Reach disk_reach("3h disk",
                              {"append", "replace", "install a snapshot", "a new term",
                               "take a Ready", "compact", "confirm", "confirm an old Ready"},
                              {{"confirm", "no Ready is out"}});

// For each entry, the model records the number of the Ready that writes it (its "writer"). The
// entry counts as written once that Ready is on disk.
struct DiskModel {
  Log log;
  std::vector<std::uint64_t> writers;  // the writers of entries 1, 2, ..., even compacted ones
  std::uint64_t term_writer = 0;
  std::uint64_t taken = 0;
  std::uint64_t confirmed = 0;
  std::uint64_t install_writer = 0;

  // The entries that the node starts with are already on disk, so their writer is 0.
  explicit DiskModel(Dice& dice) : writers(dice.size(6), 0) {
    if (writers.empty()) return;
    const std::size_t base = dice.size(writers.size());
    step(numbered("the node starts in term 2, with the log up to ", writers.size()) +
         numbered(" on disk, compacted up to ", base));
    patina::raft::State& state = log.state;
    if (base > 0) {
      state.snapshot = snapshot({base, 1}, voters_up_to(3), "state");
      state.log.reset(Index{base}, Term{1});
      state.commit_index = state.handed_index = state.applied_index = Index{base};
    }
    log.replace(base + 1, std::vector<std::uint64_t>(writers.size() - base, 1));
    state.log.mark_written();
    state.current_term = Term{2};
    state.persistence.begin({Term{2}, {}, state.commit_index}, state.log.last());
    state.writes = {};
    state.writes.begin(Term{2}, state.log.last());
  }

  Kinds kinds() const {
    return {{"no Ready is out", confirmed == taken},
            {"several Readies are out", confirmed + 1 < taken},
            {"entries are not handed out", !writers.empty() && writers.back() > taken},
            {"a leader's snapshot is not handed out", install_writer > taken},
            {"a leader's snapshot is being written",
             confirmed < install_writer && install_writer <= taken},
            {"the term is not on disk", term_writer > confirmed},
            {"the log is compacted", log.state.log.base().index > Index{}}};
  }

  std::uint64_t commit() const { return log.state.commit_index.value(); }
  std::uint64_t term() const { return log.state.current_term.value(); }

  void change_term(Dice&) {
    disk_reach.count("a new term", *this);
    ++log.state.current_term;
    step(numbered("the term becomes ", term()));
    term_writer = taken + 1;
  }

  void receive(Dice& dice) {
    const std::size_t kept = writers.size() - dice.size(writers.size() - commit());
    const std::size_t count = 1 + dice.below(4);
    disk_reach.count(kept < writers.size() ? "replace" : "append", *this);
    if (kept < writers.size() || term() == 0) change_term(dice);
    // A leader also sends entries of earlier terms, so the new entries may have an old term. This
    // covers the case of an entry that is replaced and then comes back (the ABA problem).
    const std::uint64_t lowest =
        std::max<std::uint64_t>(log.state.log.known_term(Index{kept}).value(), 1);
    std::uint64_t their_term = dice.one_in(2) ? lowest : term();
    if (log.state.log.matches(Index{kept + 1}, Term{their_term})) their_term = term();
    step(numbered("the log gets new entries ", kept + 1) + numbered(" to ", kept + count) +
         numbered(", of term ", their_term));
    log.replace(kept + 1, std::vector<std::uint64_t>(count, their_term));
    writers.resize(kept);
    writers.resize(kept + count, taken + 1);
  }

  // A snapshot that conflicts with existing entries must come from a new leader, so the term
  // changes first. A snapshot beyond the end of the log conflicts with nothing, so the term can
  // stay.
  void install_snapshot(Dice& dice) {
    disk_reach.count("install a snapshot", *this);
    const std::uint64_t index = commit() + 1 + dice.below(4);
    if (index <= writers.size() || term() == 0) change_term(dice);
    install_writer = taken + 1;
    step(numbered("install a snapshot of entry ", index));
    patina::raft::on_install_snapshot(
        log.state, install(2, term(), snapshot({index, term()}, voters_up_to(3), "state")));
    writers.assign(index, taken + 1);
  }

  void take(Dice&) {
    disk_reach.count("take a Ready", *this);
    step(numbered("hand out Ready ", ++taken));
    log.take();
  }

  void compact(Dice& dice) {
    disk_reach.count("compact", *this);
    log.state.commit_index = Index{commit() + dice.below(writers.size() - commit() + 1)};
    take(dice);
    step(numbered("apply and compact the entries up to ", commit()));
    log.state.applied_index = log.state.commit_index;
    patina::raft::compact_log(log.state, log.state.commit_index, Bytes("state"));
  }

  void confirm(Dice& dice) {
    if (taken == 0) return;
    const std::uint64_t number = taken - dice.size(taken - 1);
    disk_reach.count(number > confirmed ? "confirm" : "confirm an old Ready", *this);
    step(numbered("the disk confirms Ready ", number));
    log.persist(number);
    confirmed = std::max(confirmed, number);
  }

  // Checks whether a message of this type is held back until the disk write has finished. The rule
  // is: "Messages wait as in 3c, but the term counts only once it is on disk."
  void check_waiting(MessageType type, bool waits) const {
    const auto is_right = [&](bool is_granted) {
      return patina::raft::waits_for_write(log.state, answer(type, 1, term(), is_granted)) == waits;
    };
    if (is_right(false) && is_right(true)) return;
    check(false, "raft.async-says-what-is-written",
          std::string(name_of(type)) + (waits ? " waits for the disk" : " does not wait") +
              (term_writer > confirmed ? " while the term is not on disk"
                                       : " once the term is on disk"));
  }

  void compare() const {
    const auto on_disk = static_cast<std::uint64_t>(
        std::upper_bound(writers.begin(), writers.end(), confirmed) - writers.begin());
    REQUIRE(log.written() == on_disk);
    for (const MessageType type :
         {MessageType::chunk_response, MessageType::append_entries, MessageType::install_snapshot})
      check_waiting(type, term_writer > confirmed);
    for (const MessageType type :
         {MessageType::request_vote, MessageType::vote_response, MessageType::append_response})
      check_waiting(type, true);
    for (const MessageType type : {MessageType::pre_vote, MessageType::pre_vote_response})
      check_waiting(type, false);
    if (term_writer > confirmed) check_waiting(MessageType::timeout_now, true);
  }
};

}  // namespace testkit::raft::on_disk
