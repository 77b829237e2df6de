// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/session.hpp>

#include <server/resp/keyspace_commands.hpp>
#include <server/resp/snapshot_command.hpp>
#include <server/resp/transaction_errors.hpp>

#include <charconv>

namespace patina::resp {
namespace {

// These commands control a transaction or the connection, so they run at once even inside MULTI.
bool is_never_queued(std::string_view name) {
  return name == "MULTI" || name == "EXEC" || name == "DISCARD" || name == "WATCH" ||
         name == "BEGIN" || name == "COMMIT" || name == "ROLLBACK" || name == "QUIT" ||
         name == "RESET";
}

}  // namespace

Task<std::string> ClusterCommands::remove_node(std::uint64_t) {
  co_return error("ERR this cluster cannot remove nodes");
}

Task<std::string> ClusterCommands::ready() {
  co_return error("ERR this cluster does not know how far its replicas are");
}

Task<std::string> ClusterCommands::explain_ready() { return ready(); }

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
                 std::shared_ptr<MemoryBudget> budget)
    : service_(service),
      cursors_(cursors),
      cluster_(cluster),
      connection_(password),
      footprint_(budget),
      explicit_({service, executor, cluster, footprint_, std::move(budget),
                 std::bind_front(&Session::run_in, this)}) {
  options_.background = &executor;
}

Task<std::string> Session::run(Words words) {
  if (queue_ && !has_expired_) expire_if_due(co_await time_now());
  take_over(words);
  transaction_ = explicit_.start();
  note_select(words);
  if (auto refusal = connection_.admission().refusal(words)) co_return *refusal;
  if (auto refusal = database_refusal(words)) co_return *refusal;
  if (is_locking_read(words) && !queue_) co_return co_await explicit_.run(std::move(words));
  if (auto trouble = complaint(words)) co_return reject(words, *trouble);
  const CommandRow& row = *find_command(words.front());
  if ((row.name == "QUERY" || row.name == "SNAPSHOT") && !is_autocommit())
    co_return refuse("ERR " + std::string(row.name) +
                     " is a transaction of its own: end this one first");
  if (queue_ && (row.name == "SPLIT" || row.name == "REMOVE"))  // EXEC could not undo them
    co_return refuse("ERR Command not allowed inside a transaction");
  if (queue_ && !is_never_queued(row.name))
    co_return has_expired_ ? expired_reply() : queue(std::move(words));
  if (row.kind == CommandKind::session) co_return co_await run_session(row.name, std::move(words));
  if (row.kind == CommandKind::cluster) co_return co_await run_cluster(row.name, words, protocol());
  if (explicit_.is_open()) co_return co_await explicit_.run(std::move(words));
  if (row.name == "GET") co_return co_await get(words[1]);
  if (row.name.starts_with("FLUSH") && is_valid_flush(words)) co_return co_await flush_all();
  co_return co_await run_alone(words);
}

// Many clients ignore a failed SELECT, and would then use the wrong database. So any SELECT of a
// database other than 0 blocks commands on keys, however it fails, and even while it is only
// queued.
void Session::note_select(const Words& words) {
  if (words.size() < 2 || !is_word(words.front(), "SELECT")) return;
  if (words[1] != "0") connection_.leave_database();
  has_queued_select_0_ = queue_ && words[1] == "0";
}

// The refusal fails the whole transaction, so that no part of it commits.
std::optional<std::string> Session::database_refusal(const Words& words) {
  if (connection_.has_database() || has_queued_select_0_) return std::nullopt;
  const CommandRow* const row = find_command(words.front());
  const auto sentence = row != nullptr ? connection_.refusal(*row) : std::nullopt;
  if (!sentence) return std::nullopt;
  if (explicit_.is_open()) return explicit_.fail(error(*sentence));
  if (row->name == "WATCH") watch_.fail();
  return refuse(*sentence);
}

// Refuses a malformed command. An EXEC with arguments is refused too, but still ends its
// transaction.
std::string Session::reject(const Words& words, const std::string& sentence) {
  if (!is_word(words.front(), "EXEC") || explicit_.is_open()) return refuse(sentence);
  end_transaction();
  watch_.clear();
  return error("EXECABORT Transaction discarded because of:" + sentence.substr(sentence.find(' ')));
}

// Returns an error reply. Inside MULTI the later EXEC will fail, so the queue is freed now.
std::string Session::refuse(const std::string& sentence) {
  // TRYAGAIN means that the server has skipped the command without reading it. The command may have
  // been a write, so the open transaction must fail.
  if (explicit_.is_open() && sentence.starts_with("TRYAGAIN"))
    return explicit_.fail(error(sentence));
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
  if (name == "BEGIN") co_return co_await begin(std::move(words));
  if (name == "COMMIT") co_return co_await explicit_.commit();
  if (name == "ROLLBACK") co_return co_await explicit_.rollback();
  if (name == "RESET") co_return co_await reset();
  if (name == "QUIT") {
    is_over_ = true;
    co_return simple("OK");
  }
  co_return connection_.run(name, words);
}

Task<std::string> Session::reset() {
  if (explicit_.is_open()) static_cast<void>(co_await explicit_.rollback());
  end_transaction();
  watch_.clear();
  connection_.reset();
  co_return simple("RESET");
}

Task<std::string> Session::run_cluster(std::string_view name, const Words& words,
                                       Protocol protocol) {
  if (name == "QUERY") co_return co_await cluster_.query(words, service_, footprint_, protocol);
  if (name == "SNAPSHOT") co_return co_await run_snapshot(words, cluster_, footprint_, protocol);
  if (name == "STATUS") co_return bulk(co_await cluster_.status());
  if (name == "HEALTH") co_return co_await cluster_.health();
  if (name == "READY") {
    if (words.size() == 1) co_return co_await cluster_.ready();
    if (is_word(words[1], "EXPLAIN")) co_return co_await cluster_.explain_ready();
    co_return error(detail::syntax_error);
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
