// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/pipeline.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/abandoning_service.hpp>
#include <server/resp/batcher.hpp>
#include <server/resp/session.hpp>

#include <algorithm>
#include <utility>

namespace patina::resp {

Pipeline::Pipeline(Session& session, Batcher& batcher, std::shared_ptr<MemoryBudget> budget)
    : session_(session), batcher_(batcher), share_(std::move(budget)), window_(Batch::keys_max) {}

void Pipeline::abandon_by(std::shared_ptr<Abandonment> abandonment, AbandoningService& service) {
  abandonment_ = std::move(abandonment);
  abandoning_ = &service;
  session_.abandon_by(abandonment_.get());
  const auto queue = queue_.borrow_mut();
  queue->abandonment = abandonment_;
}

// Reading stops after a command for the Session, because such a command (AUTH or MULTI, for
// example) may change how later commands are handled.
bool Pipeline::wants_more() const {
  const auto queue = queue_.borrow();
  const auto& commands = queue->commands;
  return commands.empty() || (commands.back().row != nullptr && commands.size() < Batch::keys_max &&
                              bytes_ < 2 * Batch::bytes_max && share_.fits(bytes_));
}

bool Pipeline::is_empty() const {
  const auto queue = queue_.borrow();
  return queue->commands.empty();
}

std::size_t Pipeline::size() const {
  const auto queue = queue_.borrow();
  return queue->commands.size();
}

void Pipeline::push(Words words) {
  const auto queue = queue_.borrow_mut();
  ParsedCommand& command = queue->commands.emplace_back();
  command.words = std::move(words);
  command.bytes = bytes_of(command.words);
  if (!command.words.empty() && command.bytes <= command_bytes_max && session_.is_autocommit()) {
    const CommandRow* const row = find_command(command.words.front());
    if (row != nullptr && row->is_batchable && !complaint(command.words)) {
      command.keys = keys_of(*row, command.words);
      const auto is_key = [](std::string_view key) { return key.size() <= key_bytes_max; };
      if (!command.keys.empty() && command.keys.size() <= command_keys_max &&
          std::ranges::all_of(command.keys, is_key))
        command.row = row;
    }
  }
  if (command.row != nullptr) command.bytes += sizeof(ParsedCommand);
  bytes_ += command.bytes;
  share_.resize(bytes_);
}

// Returns how many commands go to the Batcher. A single GET does not, because in a lane it would
// wait for the syncs of other clients' writes.
std::size_t Pipeline::batchable_count() const {
  const auto queue = queue_.borrow();
  const auto& commands = queue->commands;
  const std::size_t count = commands.size() - (commands.back().row == nullptr ? 1 : 0);
  if (count == 0 || (abandonment_ && abandonment_->is_abandoned())) return 0;
  const ParsedCommand& first = commands.front();
  if (count == 1 && first.row->name == "GET") return 0;
  if (has_read_large_value_ && needs_values(*first.row, first.words)) return 0;
  return std::min(count, window_);
}

Task<Pipeline::Replies> Pipeline::step() {
  if (abandonment_) abandonment_->begin_step();
  const std::size_t count = batchable_count();
  if (count == 0) co_return co_await run_alone();
  {
    const auto queue = queue_.borrow_mut();
    queue->count = count;
    queue->protocol = session_.protocol();
  }
  co_await batcher_.run(queue_);
  const Time ended = co_await time_now();
  Replies replies = take_replies(count, ended);
  if (replies.empty()) co_return co_await run_alone();
  co_return replies;
}

Pipeline::Replies Pipeline::take_replies(std::size_t count, Time ended) {
  const auto queue = queue_.borrow_mut();
  Replies replies = std::move(queue->replies);
  if (replies.empty()) return replies;
  window_ = std::clamp<std::size_t>(2 * (replies.size() < count ? replies.size() : window_), 16,
                                    Batch::keys_max);
  for (const std::string& reply : replies) {
    if (is_heard()) {
      Served served = begin_served(queue->commands.front().words);
      served.transaction = queue->transaction;
      tell(std::move(served), queue->arrived, ended, reply);
    }
    pop(queue);
  }
  return replies;
}

Task<Pipeline::Replies> Pipeline::run_alone() {
  ParsedCommand command = pop(queue_.borrow_mut());
  const bool reads = command.row != nullptr;
  Words words = std::move(command.words);
  // Move the command's memory reservation from this pipeline to the session. The session reserves
  // before the pipeline releases, so that no waiting client can take the memory in between.
  session_.take_over(words);
  share_.resize(bytes_);
  Replies replies;
  if (words.empty()) {
    replies.push_back(session_.refuse(refusal_));
    co_return replies;
  }
  Served served = is_heard() ? begin_served(words) : Served();
  const Time begun = co_await time_now();
  std::string reply = co_await run_in_session(std::move(words));
  const Time ended = co_await time_now();
  if (reads) has_read_large_value_ = reply.size() > BatchService::value_bytes_max;
  served.transaction = session_.transaction();
  if (is_heard()) tell(std::move(served), begun, ended, reply);
  replies.push_back(std::move(reply));
  co_return replies;
}

Task<std::string> Pipeline::run_in_session(Words words) {
  return abandonment_ ? run_unless_abandoned(std::move(words)) : session_.run(std::move(words));
}

Task<std::string> Pipeline::run_unless_abandoned(Words words) {
  if (abandonment_->is_abandoned()) co_return abandoned_reply();
  auto attended = abandoning_->attend(abandonment_, session_.run(std::move(words)));
  std::string reply = co_await std::move(attended);
  co_return abandonment_->final_reply(std::move(reply));
}

void Pipeline::release() {
  share_.resize(bytes_);
  session_.release();
}

void Pipeline::tell(Served served, Time begun, Time ended, const std::string& reply) const {
  served.took = ended - begun;
  served.has_failed = reply.starts_with('-');
  (*hear_)(served);
}

ParsedCommand Pipeline::pop(const aliases::RefMut<Submission>& queue) {
  ParsedCommand command = std::move(queue->commands.front());
  queue->commands.pop_front();
  bytes_ -= command.bytes;
  return command;
}

}  // namespace patina::resp
