// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Session that runs WATCH, MULTI and EXEC.
#include <server/resp/session.hpp>

#include <server/client/read_ahead.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>
#include <iterator>

namespace patina::resp {

// A client may already have pipelined MULTI and EXEC after a WATCH. So if the WATCH fails, that
// EXEC fails too.
Task<std::string> Session::watch(const Words& words) {
  if (queue_) co_return error("ERR WATCH inside MULTI is not allowed");
  Footprint::Refusal refusal = footprint_.keep_commands();
  if (std::ranges::any_of(words, [](const auto& key) { return key.size() > key_bytes_max; }))
    refusal = detail::too_long("key", key_bytes_max);
  Outcome outcome;
  if (!refusal) outcome = co_await watch_.add(words, service_, cluster_.open_transactions());
  if (!refusal && outcome.has_value()) co_return simple("OK");
  watch_.fail();
  co_return refusal ? error(*refusal) : unreachable(outcome.error());
}

std::string Session::multi(Time now) {
  if (queue_) return error("ERR MULTI calls can not be nested");
  queue_.emplace();
  deadline_ = now + cluster::transaction_age_max;
  return simple("OK");
}

std::string Session::queue(Words words) {
  for (const std::string& word : words) queued_payload_bytes_ += word.size();
  if (queued_payload_bytes_ > Parser::bytes_max)
    return abort_multi("ERR a transaction has at most " + std::to_string(Parser::bytes_max) +
                       " bytes");
  if (is_queue_bad_) return simple("QUEUED");
  if (const Footprint::Refusal refusal = footprint_.keep_commands()) return abort_multi(*refusal);
  queued_bytes_ += sizeof(Words) + bytes_of(words);
  queue_->push_back(std::move(words));
  return simple("QUEUED");
}

Task<std::string> Session::exec() {
  if (!queue_) co_return error("ERR EXEC without MULTI");
  const std::vector<Words> commands = std::move(*queue_);
  Failure failure;
  if (is_queue_bad_) failure = error("EXECABORT Transaction discarded because of previous errors.");
  if (has_expired_) failure = expired_reply();
  end_transaction();
  ValidatingService validating(service_, *options_.background, budget_);
  Replies replies{"", connection_};
  const Body body = [&](DataScope& scope) {
    return run_queue(scope, commands, validating, replies);
  };
  if (!failure && (watch_.is_active() || !commands.empty()))
    failure = co_await transact(body, &validating);
  watch_.clear();
  if (failure) co_return std::move(*failure);
  if (replies.is_watch_broken) co_return no_list(protocol());
  connection_ = std::move(replies.connection);
  co_return list_of(commands.size(), std::move(replies.joined));
}

Task<Session::Outcome> Session::run_queue(DataScope& scope, const std::vector<Words>& commands,
                                          ValidatingService& validating, Replies& replies) {
  replies = {"", connection_};
  if (watch_.is_active()) {
    const auto has_changed = co_await watch_.has_changed(scope.transaction, service_, validating);
    if (!has_changed.has_value()) co_return unexpected(has_changed.error());
    replies.is_watch_broken = has_changed.value();
    if (replies.is_watch_broken) co_return {};
  }
  std::vector<std::string_view> keys;
  for (const Words& words : commands)
    std::ranges::copy(keys_read_by(words), std::back_inserter(keys));
  cluster::ReadAhead ahead(scope.entry, std::move(keys));
  for (const Words& words : commands) {
    const CommandRow& row = *find_command(words.front());
    std::string reply;
    if (row.kind == CommandKind::data) {
      DataReply result = co_await run_data(scope, words);
      if (!result.has_value()) co_return unexpected(std::move(result.error()));
      reply = std::move(result.value());
    } else if (row.kind == CommandKind::cluster) {
      reply = co_await run_cluster(row.name, words, scope.protocol);
    } else {
      reply = row.name == "UNWATCH" ? simple("OK") : replies.connection.run(row.name, words);
      scope.protocol = replies.connection.protocol();
    }
    if (row.kind != CommandKind::data) scope.may_reply(reply.size());
    if (scope.refusal || (entry_ && entry_->is_too_old())) break;
    replies.joined = std::move(replies.joined) + std::move(reply);
  }
  co_return {};
}

}  // namespace patina::resp
