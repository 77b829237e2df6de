// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/raft/noted_node.hpp>

#include <testkit/notes.hpp>

#include "node_picture.hpp"
#include "node_traffic.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace testkit::raft {

// Declared here because including print.hpp would also include Catch2.
std::string_view name_of(patina::raft::Refusal refusal);

namespace {

namespace core = patina::raft;
using SharedPicture = std::shared_ptr<const NodePicture>;

// One input of a node, together with the state changes and outputs that the input caused. They are
// collected until the next event or test step is noted.
struct NodeReaction {
  static constexpr std::size_t outputs_max = 5;

  void add(std::string output) {
    if (++output_count <= outputs_max) outputs.push_back(std::move(output));
  }

  std::string text() const {
    std::string lines = "node " + to_string(before->status.id) + " " + input;
    if (ticks > 0) lines += ticks == 1 ? "gets a tick" : "gets " + std::to_string(ticks) + " ticks";
    if (after == nullptr) return lines + "\n  and has not returned from that";
    const std::string changes = change_text(*before, *after);
    if (!changes.empty()) lines += "\n  changes " + changes;
    if (changes.empty() && is_message)
      lines += before->status.role == core::Role::leader
                   ? "\n  no change of term, log, commit, match_index or next_index"
                   : "\n  no change of role, term, vote, log or commit";
    for (const std::string& output : outputs) lines += "\n  " + output;
    if (output_count > outputs_max)
      lines += "\n  and " + std::to_string(output_count - outputs_max) + " more";
    return lines;
  }

  std::string input;
  std::uint64_t ticks = 0;
  bool is_message = false;
  SharedPicture before;
  SharedPicture after;  // null while the node works on the input
  std::vector<std::string> outputs;
  std::size_t output_count = 0;
};

std::string writes_in_note(const core::Ready& ready) {
  std::string text;
  if (ready.hard_state)
    text += ", term " + to_string(ready.hard_state->term) + " vote " +
            to_string(ready.hard_state->vote) + " commit " + to_string(ready.hard_state->commit);
  if (ready.snapshot != nullptr) text += ", a snapshot of " + to_string(ready.snapshot->index);
  if (!ready.append.is_empty())
    text += ", entries " + to_string(ready.append.first) + ".." + to_string(ready.append.last);
  if (text.empty()) return text;
  return "Ready " + std::to_string(ready.number) +
         (ready.must_sync ? " writes and syncs" : " writes") + text.substr(1);
}

class NotedNode final : public core::Node {
 public:
  NotedNode(std::unique_ptr<Node> node, const core::Config& config)
      : node_(std::move(node)), traffic_(config) {
    look();
    name_ = "node " + to_string(picture_->status.id);
    show();
  }

  void tick() override {
    traffic_.on_tick();
    if (!keeps_notes()) return node_->tick();
    if (!is_newest_event(event_) || reaction_->ticks == 0 || reaction_->output_count > 0) begin("");
    ++reaction_->ticks;
    reaction_->after = nullptr;
    const core::Glance before = node_->glance();
    node_->tick();
    if (node_->glance() == before && !traffic_.shows_time())
      reaction_->after = picture_;
    else
      end();
  }
  void step(const core::Message& message) override {
    if (!keeps_notes()) return node_->step(message);
    begin("gets " + traffic_.text_of(message));
    reaction_->is_message = true;
    traffic_.on_received(message, node_->glance().term);
    node_->step(message);
    end();
  }
  core::Proposed propose(std::span<const core::Bytes> commands) override {
    begin("is asked to append " + traffic_.text_of(commands));
    return end(node_->propose(commands));
  }
  void read_index(std::uint64_t context) override {
    traffic_.show_rounds();
    begin("is asked for read " + std::to_string(context));
    node_->read_index(context);
    end();
  }
  core::Proposed change(const core::Configuration& configuration) override {
    begin("is asked to change to " + std::string(configuration.encode().view()));
    return end(node_->change(configuration));
  }
  core::Proposed transfer(core::NodeId to) override {
    begin("is asked to hand its leadership to node " + to_string(to));
    return end(node_->transfer(to));
  }
  void compact(core::Index index, core::Bytes data) override {
    begin("is asked to compact its log up to " + to_string(index));
    node_->compact(index, std::move(data));
    end();
  }

  bool has_ready() const override { return node_->has_ready(); }
  core::Ready ready() override {
    core::Ready next;
    take(next, [&] { next = node_->ready(); });
    return next;
  }
  void ready_into(core::Ready& used) override {
    take(used, [&] { node_->ready_into(used); });
  }
  void persisted(std::uint64_t number) override {
    if (!is_newest_event(event_))
      begin("hears that Ready " + std::to_string(number) + " is written");
    node_->persisted(number);
    end();
  }
  void applied(core::Index index) override {
    if (!is_newest_event(event_)) begin("hears that entry " + to_string(index) + " is applied");
    node_->applied(index);
    end();
  }

  const core::Entry& entry(core::Index index) const override { return node_->entry(index); }
  std::span<const core::Entry> entries(core::IndexRange range) const override {
    return node_->entries(range);
  }
  // status() and glance() call show(), so that the node which a check has just inspected comes
  // first in the report.
  core::Status status() const override {
    show();
    return node_->status();
  }
  core::Glance glance() const override {
    show();
    return node_->glance();
  }

 private:
  void look() {
    NodePicture picture = picture_of(*node_);
    picture.details = traffic_.details(*node_, picture.status);
    picture_ = std::make_shared<const NodePicture>(std::move(picture));
  }
  void show() const {
    if (keeps_notes())
      note_state(name_, [picture = picture_] { return state_text(*picture) + picture->details; });
  }

  void begin(std::string input) {
    if (!keeps_notes()) return;
    reaction_ = std::make_shared<NodeReaction>();
    reaction_->input = std::move(input);
    reaction_->before = picture_;
    event_ = note_event([reaction = reaction_] { return reaction->text(); });
    show();
  }
  void end() {
    if (!keeps_notes()) return;
    look();
    reaction_->after = picture_;
    show();
  }
  core::Proposed end(const core::Proposed& proposed) {
    if (keeps_notes() && !proposed.is_taken())
      reaction_->add("refuses: " + std::string(name_of(proposed.refusal)));
    end();
    return proposed;
  }

  template <class Fill>
  void take(const core::Ready& ready, const Fill& fill) {
    if (!keeps_notes()) return fill();
    if (!is_newest_event(event_)) begin("is asked for its Ready");
    fill();
    traffic_.on_sent(ready);
    for (const core::Message& message : ready.now)
      reaction_->add("sends " + traffic_.text_of(message));
    if (std::string writes = writes_in_note(ready); !writes.empty())
      reaction_->add(std::move(writes));
    for (const core::Message& message : ready.after_persist)
      reaction_->add((ready.must_sync ? "then sends " : "sends ") + traffic_.text_of(message));
    for (const core::ReadState& read : ready.reads)
      reaction_->add((read.is_refused ? "refuses read " : "answers read ") +
                     std::to_string(read.context) +
                     (read.is_refused ? "" : " at index " + to_string(read.index)));
    end();
  }

  std::unique_ptr<Node> node_;
  NodeTraffic traffic_;
  std::string name_;
  SharedPicture picture_;
  std::shared_ptr<NodeReaction> reaction_;
  std::uint64_t event_ = 0;  // the number that note_event() gave to `reaction_`
};

}  // namespace

std::unique_ptr<core::Node> with_notes(std::unique_ptr<core::Node> node,
                                       const core::Config& config) {
  if (!keeps_notes()) return node;
  return std::make_unique<NotedNode>(std::move(node), config);
}

}  // namespace testkit::raft
