// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "filmed_run.hpp"

namespace testkit::attack {

namespace {

constexpr int frames_max = 8;

std::int64_t number_of(auto strong) { return static_cast<std::int64_t>(strong.value()); }

Record message_record(std::string_view type, const raft::Message& message) {
  return Record(type)
      .add("type", name_of(message.type))
      .add("from", number_of(message.from))
      .add("to", number_of(message.to))
      .add("term", number_of(message.term))
      .add("index", number_of(message.log_index))
      .add("log_term", number_of(message.log_term))
      .add("granted", message.is_granted)
      .add("entries", std::ssize(message.entries))
      .add("text", describe(message));
}

}  // namespace

void FilmedRun::begin_film() {
  records_.clear();
  frames_ = 0;
  take_frame(nullptr);
}

std::vector<Record> FilmedRun::end_film() {
  take_frame(nullptr);
  return std::exchange(records_, {});
}

// The field "log" lists the entries as TERM=VALUE, for example "1= 1=x". Only a client's command
// has a value, and a value contains no spaces.
Record FilmedRun::node_record(std::string_view type, std::uint64_t id) {
  const raft::Glance now = nodes()[id].glance();
  std::string log;
  for (const raft::Entry& entry : nodes()[id].entries()) {
    log += (log.empty() ? "" : " ") + to_string(entry.term) + "=";
    if (entry.kind == patina::raft::EntryKind::command) log += entry.data.view();
  }
  return Record(type)
      .add("id", static_cast<std::int64_t>(id))
      .add("role", name_of(now.role))
      .add("term", number_of(now.term))
      .add("vote", number_of(now.vote))
      .add("votes", 1 + std::ssize(votes_[{raft::NodeId{id}, now.term}]))
      .add("snapshot", number_of(now.base.index))
      .add("log", log)
      .add("commit", number_of(now.commit))
      .add("away", nodes().away.contains(id));
}

void FilmedRun::on_sent(const raft::Message& message) {
  WatchedRun::on_sent(message);
  if (frames_ > 0) records_.push_back(message_record("sent", message));
}

void FilmedRun::on_lost(const raft::Message& message) { note_fate("loss", message); }

void FilmedRun::on_arrival(const raft::Message& message) {
  note_fate("arrival", message);
  if (message.type == raft::MessageType::vote_response && message.is_granted)
    votes_[{message.to, message.term}].insert(message.from);
}

void FilmedRun::after_input(const raft::Solo& node) {
  WatchedRun::after_input(node);
  if (frames_ > 0) records_.push_back(node_record("after", node.config().id.value()));
  if (node.reads.empty()) return;
  records_.push_back(Record("read")
                         .add("node", number_of(node.config().id))
                         .add("index", number_of(node.reads.back().index))
                         .add("refused", node.reads.back().is_refused));
}

// Records a frame. `leaving` is null, or a message that has left the queue of messages in flight
// (the tray) but has not arrived yet. The frame still shows it.
void FilmedRun::take_frame(const raft::Message* leaving) {
  ++frames_;
  records_.emplace_back("frame");
  for (std::uint64_t id = 1; id <= nodes().size(); ++id)
    records_.push_back(node_record("node", id));
  if (leaving != nullptr) records_.push_back(message_record("message", *leaving));
  for (const raft::Message& message : nodes().tray())
    records_.push_back(message_record("message", message));
  left_in_wave_ = nodes().tray().size();
}

void FilmedRun::note_fate(std::string_view fate, const raft::Message& message) {
  if (frames_ == 0) return;
  if (left_in_wave_ > 0)
    --left_in_wave_;
  else if (frames_ < frames_max)
    take_frame(&message);
  records_.push_back(message_record(fate, message));
}

}  // namespace testkit::attack
