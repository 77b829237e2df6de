// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/attack/attack_run.hpp>

#include "../raft/run_lanes.hpp"
#include "../raft/script_words.hpp"
#include "watched_run.hpp"

namespace testkit::attack {

namespace {

class Attack final : public WatchedRun {
 public:
  explicit Attack(int raft_number) : WatchedRun(raft_number, attacked_features()) {}

  AttackRun play_all(const Script& script) {
    for (const auto& [text, line] : script.commands) {
      if (is_over()) break;
      lanes_.add("step", {}, "line " + std::to_string(line) + ": " + text);
      begin(raft::Command(text));
      for (const std::string& effect : run_.effects.emplace_back(play(text)))
        if (!is_over() &&
            (effect.starts_with("  nothing") || effect.find(": read ") != effect.npos))
          lanes_.add("step", {}, "(" + effect.substr(2) + ")");
    }
    if (harm()) run_.harm = harm()->text;
    run_.is_cut_short = is_cut_short();
    run_.moments = lanes_.moments();
    return run_;
  }

 private:
  struct Sent {
    raft::Message message;
    bool is_under_way = true;
  };

  void begin(const raft::Command& command) {
    const raft::NodeId node{command.number(0)};
    const std::string& name = command.verb;
    if (name == "campaign" || name == "beat" || name == "tick") lanes_.add("timer", node);
    if (name == "propose") lanes_.add("note", node, "a client writes");
    if (name == "read") lanes_.add("note", node, "a client reads");
  }

  void on_sent(const raft::Message& message) override {
    if (is_over()) return;
    lanes_.send(message.from, message);
    sent_.push_back({message});
    WatchedRun::on_sent(message);
  }

  void on_lost(const raft::Message& message) override { lanes_.lose(take_number(message)); }

  void on_arrival(const raft::Message& message) override {
    lanes_.deliver(take_number(message), message);
  }

  void after_input(const raft::Solo& node) override {
    lanes_.change(raft::lane_text(node.glance(), node.entries()));
    WatchedRun::after_input(node);
  }

  void after_restart(const raft::Solo& node) override {
    if (is_over()) return;
    lanes_.add("crash", node.config().id);
    lanes_.add("restart", node.config().id);
    after_input(node);
  }

  // Finds a message in sent_, and returns its position, counted from 1. Among equal messages it
  // takes the oldest one that is still in flight. If none is in flight, the message is a duplicate,
  // and the newest one is taken.
  std::int64_t take_number(const raft::Message& message) {
    std::size_t number = 0;
    for (std::size_t i = 0; i < sent_.size(); ++i) {
      if (sent_[i].message != message) continue;
      number = i + 1;
      if (std::exchange(sent_[i].is_under_way, false)) break;
    }
    return static_cast<std::int64_t>(number);
  }

  raft::Lanes lanes_;
  std::vector<Sent> sent_;
  AttackRun run_;
};

// Returns the first line of `effects` that occurs less often in `others`, or not at all.
std::string own_effect(const Lines& effects, const Lines& others) {
  for (const std::string& effect : effects)
    if (std::ranges::count(effects, effect) > std::ranges::count(others, effect))
      return effect.substr(2);
  return "";
}

std::string difference(const Lines& faulty, const Lines& right) {
  const std::string of_faulty = own_effect(faulty, right);
  const std::string of_right = own_effect(right, faulty);
  if (of_faulty.empty() && of_right.empty()) return "A right Raft does the same in another order.";
  if (of_right.empty())
    return "Only this Raft: " + of_faulty + "\nA right Raft does nothing in its place.";
  if (of_faulty.empty())
    return "Only a right Raft: " + of_right + "\nThis Raft does nothing in its place.";
  return "Only this Raft: " + of_faulty + "\nOnly a right Raft: " + of_right;
}

}  // namespace

std::string why_harmless(const Script& script, const AttackRun& faulty, const AttackRun& right) {
  for (std::size_t i = 0; i < faulty.effects.size(); ++i) {
    if (faulty.effects[i] == right.effects[i]) continue;
    const auto& [text, line] = script.commands[i];
    return "The bug shows after `" + text + "` in line " + std::to_string(line) +
           ", but does no harm yet.\n" + difference(faulty.effects[i], right.effects[i]);
  }
  return "The bug does not show: in this run, a right Raft does exactly the same.";
}

AttackRun play_attack(const Script& script, int raft_number) {
  return Attack(raft_number).play_all(script);
}

}  // namespace testkit::attack
