// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/batch.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/client/cluster_service.hpp>
#include <server/resp/data_commands.hpp>
#include <server/resp/session.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>
#include <set>

namespace patina::resp {

Batch::Batch(const BatchContext& context, std::size_t reads_ahead)
    : context_(context),
      reads_ahead_(reads_ahead),
      service_(context.service, context.executor, context.options),
      locks_(context.cluster.cluster_service(), context.executor) {}

Task<void> Batch::run(Borrowed submissions) {
  stops_.resize(submissions.size());
  if (cluster::OpenTransactions* const all = context_.cluster.open_transactions())
    entry_.emplace(*all);
  auto transaction = co_await mvcc::Transaction::begin(service_, context_.options);
  if (!transaction.has_value()) {
    fail(transaction.error());
    co_return;
  }
  if (entry_) entry_->begun(transaction->start());
  locks_.pass_to(transaction->start());
  DataScope scope{transaction.value(), context_.cursors, footprint_, entry_ ? &*entry_ : nullptr};
  for (std::size_t i = 0; i < submissions.size() && !is_full(); ++i) {
    submissions[i]->transaction = transaction->start();
    scope.protocol = submissions[i]->protocol;
    co_await run_commands(scope, submissions.subspan(i), stops_[i]);
    if (outcome_ != Outcome::committed) co_return;
  }
  const Time now = co_await time_now();
  const auto is_given_up = [now](const Submission* each) { return each->is_given_up(now); };
  if (std::ranges::any_of(submissions, is_given_up)) {
    outcome_ = Outcome::contended;
    co_return;
  }
  const mvcc::TransactionOutcome outcome = co_await transaction->commit();
  conclude(outcome);
}

Task<void> Batch::run_commands(DataScope& scope, Borrowed rest, Stop& stop) {
  Submission& own = *rest.front();
  // True once this connection has written, or has read a write of the batch. Its later commands
  // must then count as happening at the commit (batch.hpp).
  bool is_at_commit = false;
  while (own.replies.size() < own.count && !is_full()) {
    const ParsedCommand& command = own.commands[own.replies.size()];
    const std::size_t written = keys_written(command);
    const bool reads = needs_values(*command.row, command.words);
    const bool is_misplaced =
        reads && written < command.keys.size() && (is_at_commit || written > 0);
    // A misplaced command must happen at the commit, but reads a key that the batch has not
    // written. It waits for the next batch, unless it may write its only key. Such a command runs
    // now. If it then writes nothing, it has had no effect, and its reply is dropped below.
    if (is_misplaced && !(command.row->writes && command.keys.size() == 1)) co_return;
    const auto is_missing = [this](std::string_view key) { return is_unread(key); };
    while (reads && std::ranges::any_of(command.keys, is_missing)) {
      co_await read(rest, scope.transaction.start());
      if (!has_values(command, stop)) co_return;
    }
    if (reads && !has_values(command, stop)) co_return;

    if (written == 0 && needs_validation(command)) {
      stop.reason = Stop::Reason::too_large;
      co_return;
    }
    const std::size_t written_before = footprint_.keys_written();
    scope.refusal.reset();
    footprint_.clear_reply();
    DataReply reply = co_await run_data(scope, command.words);
    if (!reply.has_value()) {
      fail(reply.error());
      co_return;
    }
    const bool has_written = footprint_.keys_written() > written_before;
    if (is_misplaced && !has_written) co_return;
    is_at_commit = is_at_commit || has_written || written > 0;
    keys_ += command.keys.size();
    reply_bytes_ += reply.value().size();
    own.replies.push_back(std::move(reply.value()));
  }
}

// The first call reads all keys, with one RPC for each region. Later calls read the keys that are
// left, a few at a time, with one RPC for each key.
Task<void> Batch::read(Borrowed rest, mvcc::Timestamp at) {
  cluster::ClusterService* const cluster = context_.cluster.cluster_service();
  const bool is_first =
      !std::exchange(has_read_, true) && cluster != nullptr && !cluster->has_follower_reads();
  std::vector<std::string_view> keys = keys_to_read(rest, is_first ? keys_max : reads_ahead_);
  if (!is_first || keys.size() == 1) co_return co_await service_.read_ahead(std::move(keys), at);
  auto values = co_await cluster->batch_get(std::move(keys), at, 2 * bytes_max);
  for (auto& [key, value] : values) service_.keep(key, std::move(value));
}

// Would the command write some of its keys and only read others, which allows write skew? A DEL
// does so only if some of its keys exist and some do not.
// REQUIRES: the command's keys have been read.
bool Batch::needs_validation(const ParsedCommand& command) const {
  if (!may_skew(*command.row, command.words)) return false;
  const auto exists = [this](std::string_view key) {
    return service_.find(key)->value.has_value();
  };
  return std::ranges::any_of(command.keys, exists) &&
         (command.row->name == "COPY" || !std::ranges::all_of(command.keys, exists));
}

bool Batch::is_full() const {
  return keys_ >= keys_max || std::max(footprint_.payload_bytes(), reply_bytes_) >= bytes_max ||
         (keys_ > 0 && service_.bytes_read() >= 4 * bytes_max);
}

std::size_t Batch::keys_written(const ParsedCommand& command) const {
  const auto is_written = [this](std::string_view key) { return footprint_.is_written(key); };
  return static_cast<std::size_t>(std::ranges::count_if(command.keys, is_written));
}

bool Batch::is_unread(std::string_view key) const {
  return !footprint_.is_written(key) && service_.find(key) == nullptr;
}

// Returns the unread keys of the next command, and of later commands that will probably run in this
// batch.
std::vector<std::string_view> Batch::keys_to_read(Borrowed rest, std::size_t ahead) const {
  std::set<std::string_view> seen;
  std::vector<std::string_view> keys;
  std::size_t room = 0;
  for (const Submission* const each : rest) {
    room += each == rest.front() ? 1 + ahead : 1;
    bool has_written = false;
    for (std::size_t i = each->replies.size(); i < each->count && keys.size() < room; ++i) {
      const ParsedCommand& command = each->commands[i];
      if (has_written && !command.row->writes) break;
      has_written = command.row->writes;
      if (!needs_values(*command.row, command.words)) continue;
      for (const std::string_view key : command.keys)
        if (keys.size() < room && is_unread(key) && seen.insert(key).second) keys.push_back(key);
    }
    if (keys_ + keys.size() >= keys_max) break;
  }
  return keys;
}

// Checks the command's keys that have been read so far. Returns false, and fills in `stop`, if one
// is locked, too large or unreachable.
bool Batch::has_values(const ParsedCommand& command, Stop& stop) {
  using State = BatchService::Read::State;
  std::size_t bytes = 0;
  for (const std::string_view key : command.keys) {
    const BatchService::Read* const read = service_.find(key);
    if (read == nullptr || footprint_.is_written(key)) continue;
    bytes += read->value ? read->value->size() : 0;
    if (read->state == State::found && bytes <= bytes_max) continue;
    if (read->state == State::unreachable) fail(read->error);
    stop.reason = read->state == State::locked ? Stop::Reason::locked : Stop::Reason::too_large;
    stop.key = key;
    return false;
  }
  return true;
}

void Batch::fail(const mvcc::Unreachable& why) {
  outcome_ = why.is_final ? Outcome::refused : Outcome::failed;
  error_ = error_if_not_run_ = unreachable_reply(context_.cluster, why);
}

void Batch::conclude(const mvcc::TransactionOutcome& outcome) {
  if (outcome.kind == mvcc::TransactionOutcome::committed) return;
  contended_keys_ = has_met_lock() ? service_.locked_keys() : std::vector{outcome.key};
  const std::string cause = has_met_lock() ? "CONFLICT another transaction keeps its lock on "
                                           : "CONFLICT others were faster, each time: ";
  const std::string holder = entry_ && has_met_lock() ? entry_->blocker_text() : "";
  error_ = failure_reply(context_.cluster, entry_ && !has_met_lock() ? &*entry_ : nullptr, outcome,
                         cause + contended_keys_.front() + holder);
  may_have_committed_ = outcome.kind == mvcc::TransactionOutcome::undetermined;
  if (may_have_committed_) {
    outcome_ = Outcome::failed;
    error_if_not_run_ = unreachable_reply(context_.cluster, {outcome.why});
  } else {
    outcome_ = entry_ && entry_->is_error_final ? Outcome::refused : Outcome::contended;
  }
}

}  // namespace patina::resp
