// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/session.hpp>

#include <patina/mvcc/transact.hpp>

#include <charconv>

namespace patina::resp {

Task<std::string> ClusterCommands::remove_node(std::uint64_t) {
  co_return error("ERR this cluster cannot remove nodes");
}

Session::Session(mvcc::Service& service, Executor& executor, ScanCursors& cursors,
                 ClusterCommands& cluster, const access::Password* password)
    : service_(service), cursors_(cursors), cluster_(cluster), admission_(password) {
  options_.background = &executor;
}

Task<std::string> Session::run(Words words) {
  transaction_ = open_ ? open_->start() : mvcc::Timestamp{};
  if (auto refusal = admission_.refusal(words)) co_return *refusal;
  if (auto trouble = complaint(words)) {
    if (queue_) is_queue_bad_ = true;
    co_return error(*trouble);
  }
  const CommandRow& row = *find_command(words.front());
  if (row.kind == CommandKind::session) co_return co_await run_session(row.name, std::move(words));
  if (row.kind == CommandKind::cluster) co_return co_await run_cluster(row.name, std::move(words));
  if (queue_) co_return queue(std::move(words));
  if (open_) {
    const auto reply = co_await run_data(*open_, std::move(words), cursors_);
    co_return reply.has_value() ? reply.value() : unreachable(reply.error());
  }
  if (row.name == "GET") co_return co_await get(words[1]);
  std::vector<Words> one;
  one.push_back(std::move(words));
  Replies replies = co_await run_together(std::move(one));
  co_return replies.trouble ? *replies.trouble : replies.each.front();
}

std::string Session::unreachable(const mvcc::Unreachable& why) const {
  const std::string missing = cluster_.missing();
  return error("UNREACHABLE " + (missing.empty() ? why.why : missing));
}

// The newest value needs no timestamp. Only where a lock is in the way a transaction must look.
Task<std::string> Session::get(std::string key) {
  if (key.size() > key_bytes_max) co_return nothing();
  mvcc::Get question{key, mvcc::newest, {}};
  auto answer = co_await mvcc::ask(service_, std::move(question));
  if (!answer.has_value()) co_return unreachable(answer.error());
  if (!answer->blocker) co_return maybe(answer->value);
  auto transaction = co_await mvcc::Transaction::begin(service_, options_);
  if (!transaction.has_value()) co_return unreachable(transaction.error());
  transaction_ = transaction->start();
  auto value = co_await transaction->get(std::move(key));
  co_return value.has_value() ? maybe(value.value()) : unreachable(value.error());
}

Task<Session::Replies> Session::run_together(std::vector<Words> commands) {
  Replies replies;
  const auto body = [&](mvcc::Transaction& transaction) {
    return run_all(transaction, commands, replies.each);
  };
  const auto outcome = co_await mvcc::transact(service_, body, options_);
  if (!outcome.has_value())
    replies.trouble = unreachable(outcome.error());
  else if (outcome->kind == mvcc::TransactionOutcome::conflict)
    replies.trouble = error("CONFLICT others were faster, each time: " + outcome->key);
  else if (outcome->kind == mvcc::TransactionOutcome::undetermined)
    replies.trouble = error("UNDETERMINED " + outcome->why);
  co_return replies;
}

Task<Result<void, mvcc::Unreachable>> Session::run_all(mvcc::Transaction& transaction,
                                                       const std::vector<Words>& commands,
                                                       std::vector<std::string>& replies) {
  replies.clear();
  transaction_ = transaction.start();
  for (const Words& words : commands) {
    auto reply = co_await run_data(transaction, words, cursors_);
    if (!reply.has_value()) co_return unexpected(reply.error());
    replies.push_back(std::move(reply.value()));
  }
  co_return {};
}

std::string Session::queue(Words words) {
  for (const std::string& word : words) queued_bytes_ += word.size();
  if (queued_bytes_ > Parser::bytes_max) {
    is_queue_bad_ = true;
    return error("ERR a transaction has at most " + std::to_string(Parser::bytes_max) + " bytes");
  }
  queue_->push_back(std::move(words));
  return simple("QUEUED");
}

Task<std::string> Session::run_session(std::string_view name, Words words) {
  if (name == "MULTI") co_return multi();
  if (name == "EXEC") co_return co_await exec();
  if (name == "DISCARD") {
    if (!queue_) co_return error("ERR DISCARD without MULTI");
    queue_.reset();
    co_return simple("OK");
  }
  if (name == "BEGIN") co_return co_await begin();
  if (name == "COMMIT") co_return co_await commit();
  if (name == "ROLLBACK") {
    if (!open_) co_return error("ERR ROLLBACK without BEGIN");
    open_.reset();
    co_return simple("OK");
  }
  co_return small_talk(name, words);
}

std::string Session::multi() {
  if (queue_) return error("ERR MULTI calls can not be nested");
  if (open_) return error("ERR a transaction is open: COMMIT or ROLLBACK it first");
  queue_.emplace();
  queued_bytes_ = 0;
  is_queue_bad_ = false;
  return simple("OK");
}

Task<std::string> Session::exec() {
  if (!queue_) co_return error("ERR EXEC without MULTI");
  std::vector<Words> commands = *std::exchange(queue_, std::nullopt);
  if (is_queue_bad_) co_return error("EXECABORT Transaction discarded because of previous errors.");
  if (commands.empty()) co_return list({});
  Replies replies = co_await run_together(std::move(commands));
  co_return replies.trouble ? *replies.trouble : list(replies.each);
}

Task<std::string> Session::begin() {
  if (open_ || queue_) co_return error("ERR a transaction is open already");
  auto transaction = co_await mvcc::Transaction::begin(service_, options_);
  if (!transaction.has_value()) co_return unreachable(transaction.error());
  transaction_ = transaction->start();
  open_.emplace(std::move(transaction.value()));
  co_return simple("OK");
}

Task<std::string> Session::commit() {
  if (!open_) co_return error("ERR COMMIT without BEGIN");
  mvcc::Transaction transaction = std::move(*open_);
  open_.reset();
  const mvcc::TransactionOutcome outcome = co_await transaction.commit();
  if (outcome.kind == mvcc::TransactionOutcome::conflict)
    co_return error("CONFLICT " + outcome.key + " was changed by another transaction: begin again");
  if (outcome.kind == mvcc::TransactionOutcome::undetermined)
    co_return error("UNDETERMINED " + outcome.why);
  co_return simple("OK");
}

std::string Session::small_talk(std::string_view name, const Words& words) {
  if (name == "PING") return words.size() > 1 ? bulk(words[1]) : simple("PONG");
  if (name == "ECHO") return bulk(words[1]);
  if (name == "QUIT") {
    is_over_ = true;
    return simple("OK");
  }
  if (name == "SELECT")
    return words[1] == "0" ? simple("OK") : error("ERR DB index is out of range");
  if (name == "AUTH") return admission_.auth(words);
  if (name == "HELLO") return hello(words);
  if (name == "COMMAND") return command(words);
  if (name == "CONFIG") return config(words);
  const std::string what = upper(words[1]);  // of CLIENT
  if (what == "SETNAME" || what == "SETINFO") return simple("OK");
  if (what == "GETNAME") return nothing();
  return error("ERR unknown subcommand '" + words[1].substr(0, 128) + "'");
}

std::string Session::hello(const Words& words) {
  if (words.size() > 1 && words[1] != "2")
    return error("NOPROTO unsupported protocol version: this server speaks version 2");
  if (auto trouble = admission_.hello(words)) return *trouble;
  return list({bulk("server"), bulk("patina"), bulk("version"), bulk("7.0.0"), bulk("proto"),
               number(2), bulk("mode"), bulk("standalone"), bulk("role"), bulk("master")});
}

std::string Session::command(const Words& words) {
  if (words.size() > 1 && upper(words[1]) == "COUNT")
    return number(static_cast<std::int64_t>(std::size(command_table)));
  return list({});
}

// What redis-benchmark asks for before it begins.
std::string Session::config(const Words& words) {
  if (upper(words[1]) != "GET" || words.size() != 3)
    return error("ERR this server is set up by flags: see patina node --help");
  if (words[2] == "save") return list({bulk("save"), bulk("")});
  if (words[2] == "appendonly") return list({bulk("appendonly"), bulk("yes")});
  return list({});
}

Task<std::string> Session::run_cluster(std::string_view name, Words words) {
  if (name == "STATUS") co_return bulk(co_await cluster_.status());
  if (name == "INFO") co_return bulk(cluster_.info());
  if (name == "REMOVE") {
    std::uint64_t id = 0;
    const char* const end = words[1].data() + words[1].size();
    if (std::from_chars(words[1].data(), end, id).ptr != end || id == 0)
      co_return error("ERR REMOVE takes the id of a node, a number from 1");
    co_return co_await cluster_.remove_node(id);
  }
  if (name == "LEADER") co_return number(cluster_.leader(words[1]));
  co_return co_await cluster_.split(words[1]);
}

}  // namespace patina::resp
