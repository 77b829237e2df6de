// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/pipeline.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/batcher.hpp>
#include <server/resp/session.hpp>

#include <algorithm>
#include <utility>

namespace patina::resp {

Pipeline::Pipeline(Session& session, Batcher& batcher, std::shared_ptr<MemoryBudget> budget)
    : session_(session), batcher_(batcher), share_(std::move(budget)), window_(Batch::keys_max) {}

// Only the last command can be one for the Session, which may change how later ones are to be read.
bool Pipeline::wants_more() const {
  const auto& commands = queue_->commands;
  return commands.empty() || (commands.back().row != nullptr && commands.size() < Batch::keys_max &&
                              bytes_ < 2 * Batch::bytes_max && share_.fits(bytes_));
}

void Pipeline::push(Words words) {
  ParsedCommand& command = queue_->commands.emplace_back();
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

// A lone GET needs no timestamp and has nobody to wait for, so the Session is faster.
std::size_t Pipeline::batchable_count() const {
  const auto& commands = queue_->commands;
  const std::size_t count = commands.size() - (commands.back().row == nullptr ? 1 : 0);
  if (count == 0) return 0;
  const ParsedCommand& first = commands.front();
  if (count == 1 && first.row->name == "GET") return 0;
  if (has_read_large_value_ && needs_values(*first.row, first.words)) return 0;
  return std::min(count, window_);
}

Task<Pipeline::Replies> Pipeline::step() {
  const std::size_t count = batchable_count();
  if (count == 0) co_return co_await run_alone();
  queue_->count = count;
  queue_->protocol = session_.protocol();
  co_await batcher_.run(queue_);
  Replies replies = std::move(queue_->replies);
  if (replies.empty()) co_return co_await run_alone();
  window_ = std::clamp<std::size_t>(2 * (replies.size() < count ? replies.size() : window_), 16,
                                    Batch::keys_max);
  const Time ended = co_await time_now();
  for (const std::string& reply : replies) {
    if (is_heard()) {
      Served served = begin_served(queue_->commands.front().words);
      served.transaction = queue_->transaction;
      tell(std::move(served), queue_->arrived, ended, reply);
    }
    pop();
  }
  co_return replies;
}

Task<Pipeline::Replies> Pipeline::run_alone() {
  const bool reads = queue_->commands.front().row != nullptr;
  Words words = std::move(queue_->commands.front().words);
  session_.take_over(words);  // before a waiting client can take the bytes
  pop();
  share_.resize(bytes_);
  Replies replies;
  if (words.empty()) {
    replies.push_back(session_.refuse(refusal_));
    co_return replies;
  }
  Served served = is_heard() ? begin_served(words) : Served();
  const Time begun = co_await time_now();
  std::string reply = co_await session_.run(std::move(words));
  const Time ended = co_await time_now();
  if (reads) has_read_large_value_ = reply.size() > BatchService::value_bytes_max;
  served.transaction = session_.transaction();
  if (is_heard()) tell(std::move(served), begun, ended, reply);
  replies.push_back(std::move(reply));
  co_return replies;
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

void Pipeline::pop() {
  bytes_ -= queue_->commands.front().bytes;
  queue_->commands.pop_front();
}

}  // namespace patina::resp
