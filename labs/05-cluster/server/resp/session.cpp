// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/session.hpp>

#include <server/resp/explicit_mode.hpp>
#include <server/resp/keyspace_commands.hpp>
#include <server/resp/snapshot_command.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>
#include <charconv>

namespace patina::resp {
namespace {

// These commands control a transaction or the connection, so they run at once even inside MULTI.
bool is_never_queued(std::string_view name) {
  return name == "MULTI" || name == "EXEC" || name == "DISCARD" || name == "WATCH" ||
         name == "QUIT" || name == "RESET";
}

// The letters that a command begins with, in capitals: "BEGIN" for "begin;" or "BEGIN WORK".
std::string first_verb(const Words& words) {
  const std::string word = upper(std::string_view(words.front()).substr(0, 16));
  const std::size_t begin = std::min(word.find_first_not_of(" \t"), word.size());
  return word.substr(begin, word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ", begin) - begin);
}

constexpr const char* transaction_form =
    "TXN BEGIN replies with an id. Then send TXN id SET key value, and so on, and TXN id COMMIT";

}  // namespace

Task<std::string> ClusterCommands::remove_node(std::uint64_t) {
  co_return error("ERR this cluster cannot remove nodes");
}

Task<std::string> ClusterCommands::ready() {
  co_return error("ERR this cluster does not know how far its replicas are");
}

Task<std::string> ClusterCommands::health() {
  co_return error("ERR this cluster has no health check");
}

Task<std::string> ClusterCommands::log_positions() {
  co_return error("ERR this cluster does not know how far its logs are");
}

Task<std::string> ClusterCommands::query(const Words&, mvcc::Service&, Footprint&, Protocol) {
  co_return error("ERR this cluster runs no queries");
}

Session::Session(mvcc::Service& service, Executor& executor, ScanCursors& cursors,
                 ClusterCommands& cluster, const access::Password* password,
                 std::shared_ptr<MemoryBudget> budget, std::shared_ptr<TransactionIds> ids)
    : service_(service),
      cursors_(cursors),
      cluster_(cluster),
      budget_(std::move(budget)),
      connection_(password),
      footprint_(budget_),
      explicit_({service, executor, cluster, cursors, connection_, budget_, std::move(ids)},
                footprint_) {
  options_.background = &executor;
}

Task<std::string> Session::run(Words words) {
  if (queue_ && !has_expired_) expire_if_due(co_await time_now());
  take_over(words);
  transaction_ = {};
  note_select(words);
  if (auto refusal = connection_.admission().refusal(words)) co_return *refusal;
  if (is_word(words.front(), "TXN")) co_return co_await run_explicit(std::move(words));
  const CommandRow* const known = find_command(words.front());
  if (auto refusal = known != nullptr ? key_refusal(*known) : std::nullopt) co_return *refusal;
  if (is_locking_read(words) && !queue_) co_return misplaced_locking_read();
  if (auto trouble = complaint(words)) co_return reject(words, *trouble);
  const CommandRow& row = *known;
  if ((row.name == "QUERY" || row.name == "SNAPSHOT") && !is_autocommit())
    co_return abort_multi("ERR " + std::string(row.name) +
                          " is a transaction of its own: end this one first");
  if (queue_ && (row.name == "SPLIT" || row.name == "REMOVE"))  // EXEC could not undo them
    co_return abort_multi("ERR Command not allowed inside a transaction");
  if (queue_ && !is_never_queued(row.name))
    co_return has_expired_ ? expired_reply() : queue(std::move(words));
  if (row.kind == CommandKind::session) co_return co_await run_session(row.name, std::move(words));
  if (row.kind == CommandKind::cluster) co_return co_await run_cluster(row.name, words, protocol());
  if (row.name == "GET") co_return co_await get(words[1]);
  if (row.name.starts_with("FLUSH") && is_valid_flush(words)) co_return co_await flush_all();
  co_return co_await run_alone(words);
}

Task<std::string> Session::run_explicit(Words words) {
  if (queue_)
    co_return explicit_.refuse(
        words, abort_multi("ERR TXN is not allowed inside MULTI: use a pipeline without MULTI"));
  if (words.size() > 1 && is_word(words[1], "BEGIN")) has_bare_begin_ = false;
  co_return co_await explicit_.run(std::move(words), transaction_);
}

// Many clients ignore a failed SELECT, and would then use the wrong database. So any SELECT of a
// database other than 0 blocks commands on keys, however it fails, and even while it is only
// queued.
void Session::note_select(const Words& words) {
  if (words.size() < 2 || !is_word(words.front(), "SELECT")) return;
  if (words[1] != "0") connection_.leave_database();
  has_queued_select_0_ = queue_ && words[1] == "0";
}

// Refuses a command on keys while the client is mistaken about the state of its connection. The
// refusal fails a whole MULTI, so that no part of it commits.
std::optional<std::string> Session::key_refusal(const CommandRow& row) {
  std::optional<std::string> sentence =
      has_queued_select_0_ ? std::nullopt : connection_.refusal(row);
  if (has_bare_begin_ && uses_keys(row))
    sentence =
        "ERR this connection's BEGIN was refused, so the command has not run: send ROLLBACK, or "
        "begin with TXN BEGIN";
  if (!sentence) return std::nullopt;
  if (row.name == "WATCH") watch_.fail();
  return abort_multi(*sentence);
}

// Refuses an unknown or malformed command. An EXEC with arguments is refused too, but still ends
// its transaction.
std::string Session::reject(const Words& words, const std::string& sentence) {
  const std::string verb = first_verb(words);
  if (verb == "BEGIN" || verb == "START") {
    has_bare_begin_ = has_bare_begin_ || !queue_;
    return abort_multi(std::string("ERR no transaction has begun: ") + transaction_form);
  }
  if (verb == "COMMIT" || verb == "ROLLBACK") {
    if (!queue_ && std::exchange(has_bare_begin_, false) && verb == "ROLLBACK") return simple("OK");
    return abort_multi("ERR " + verb +
                       " needs a transaction's id, and has done nothing: " + transaction_form);
  }
  if (!is_word(words.front(), "EXEC")) return abort_multi(sentence);
  end_transaction();
  watch_.clear();
  return error("EXECABORT Transaction discarded because of:" + sentence.substr(sentence.find(' ')));
}

// The command may have been a write of any transaction of this connection, so all of them fail.
std::string Session::refuse(const std::string& sentence) {
  explicit_.fail_all(error(sentence));
  return abort_multi(sentence);
}

// Returns an error reply. Inside MULTI the later EXEC will fail, so the queue is freed now.
std::string Session::abort_multi(const std::string& sentence) {
  if (queue_) {
    is_queue_bad_ = true;
    queue_.emplace();
    queued_bytes_ = 0;
  }
  return error(sentence);
}

Task<std::string> Session::run_session(std::string_view name, Words words) {
  if (name == "MULTI") co_return multi(co_await time_now());
  if (name == "EXEC") co_return co_await exec();
  if (name == "DISCARD") {
    if (!queue_) co_return error("ERR DISCARD without MULTI");
    end_transaction();
  }
  if (name == "DISCARD" || name == "UNWATCH") {
    watch_.clear();
    co_return simple("OK");
  }
  if (name == "WATCH") co_return co_await watch(words);
  if (name == "RESET") co_return reset();
  if (name == "QUIT") {
    is_over_ = true;
    co_return simple("OK");
  }
  co_return connection_.run(name, words);
}

std::string Session::reset() {
  explicit_.clear();
  end_transaction();
  watch_.clear();
  connection_.reset();
  has_bare_begin_ = false;
  return simple("RESET");
}

Task<std::string> Session::run_cluster(std::string_view name, const Words& words,
                                       Protocol protocol) {
  if (name == "QUERY") co_return co_await cluster_.query(words, service_, footprint_, protocol);
  if (name == "SNAPSHOT") co_return co_await run_snapshot(words, cluster_, footprint_, protocol);
  if (name == "STATUS") co_return bulk(co_await cluster_.status());
  if (name == "HEALTH") co_return co_await cluster_.health();
  if (name == "READY") {
    const bool explains = words.size() > 1;
    if (explains && !is_word(words[1], "EXPLAIN")) co_return error(detail::syntax_error);
    const std::string reply = co_await cluster_.ready();
    co_return explains || reply.starts_with('-') ? reply : simple("OK");
  }
  if (name == "INFO") co_return verbatim(cluster_.info(), protocol);
  if (name == "REMOVE") {
    std::uint64_t id = 0;
    const char* const end = words[1].data() + words[1].size();
    if (std::from_chars(words[1].data(), end, id).ptr != end || id == 0)
      co_return error("ERR REMOVE takes the id of a node, a number from 1");
    co_return co_await cluster_.remove_node(id);
  }
  if (words[1].size() > key_bytes_max)
    co_return error("ERR a key has at most " + std::to_string(key_bytes_max) + " bytes");
  if (name == "LEADER") co_return number(cluster_.leader(words[1]));
  co_return co_await cluster_.split(words[1]);
}

}  // namespace patina::resp
