// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Session: the conversation with one client of a node.
//
// Interface:
//   Session session(service, executor, cursors, cluster, password, budget, ids)
//                                    a null password or budget: there is none. The sessions of a
//                                    node share `ids`
//   co_await session.run(words)      the reply to one command
//   session.is_over()                the client has sent QUIT
//   session.is_autocommit()          a data command would run at once, as a transaction of its own
//   session.protocol()               RESP2, until HELLO chooses another
//   session.transaction()            the start timestamp of the last command's; 0: it had none
//   session.refuse(sentence)         the reply to a command that the server could not read in
//   co_await session.expire_in_time()   between commands: frees a transaction once it is too old
//   session.take_over(words), release()   around run(): the budget counts the command, and then
//                                    its reply until the caller has counted that
//   session.abandon_by(abandonment)  its retries stop waiting for locks once that gives up
//   ClusterCommands                  answers the commands about the cluster, such as STATUS
//
// Each single command is a serializable transaction, and so is everything from MULTI to EXEC.
// After a conflict these run again, because the client has not seen any result yet. In a TXN
// (explicit_transactions.hpp) the client sees results, so only the client can begin again. Errors
// that Redis does not have begin with a word that no client library retries by itself:
//   CONFLICT       nothing has happened: begin again
//   UNDETERMINED   no answer came: it may have happened, or may still happen
//   UNREACHABLE    nothing has happened: too few nodes answer
//   NOMEMORY       nothing has happened: the node is short of memory (memory_budget.hpp)
//   NOTXN          nothing has happened: this connection has no transaction with that id
//   RESTORING      nothing has happened: a restore is unfinished
//   ABANDONED      nothing has happened: the client has ended its input (abandonment.hpp)
// A MULTI expires after transaction_age_max. Its commands then fail until the client ends it, so
// that none of them commits by itself. For the same reason, commands on keys fail after a BEGIN
// without TXN, until the client sends ROLLBACK, COMMIT, RESET or TXN BEGIN.
// A WATCH expires as well, and its EXEC then replies with null.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/transaction.hpp>
#include <server/client/open_transactions.hpp>
#include <server/resp/connection_state.hpp>
#include <server/resp/data_commands.hpp>
#include <server/resp/explicit_transactions.hpp>
#include <server/resp/watch.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {
class ClusterService;
}

namespace patina::resp {

class Abandonment;

class ClusterCommands {
 public:
  virtual ~ClusterCommands() = default;
  virtual Task<std::string> status() = 0;                // for people
  virtual std::string info() = 0;                        // as Redis' INFO: lines of name:value
  virtual Task<std::string> split(std::string key) = 0;  // a reply
  // The node that leads the region of `key`, by its number; 0: this node knows none.
  virtual std::int64_t leader(const std::string& key) const = 0;
  // Why requests get no answer, as far as this node knows: who is missing. Empty: it doesn't.
  virtual std::string missing() const = 0;
  // Where sessions register their transactions; null: the cluster does not track them.
  virtual cluster::OpenTransactions* open_transactions() { return nullptr; }
  // For batch gets and for retries under locks; null: commands do without them.
  virtual cluster::ClusterService* cluster_service() { return nullptr; }
  // A reply: OK once the node is out of all Raft groups, and an error that begins with PENDING
  // while it is being moved out. Any other error is final.
  virtual Task<std::string> remove_node(std::uint64_t id);
  // A reply: OK if a node may be stopped now, and otherwise an error that begins with PENDING.
  // In place of OK it may be a bulk string that warns of the stop.
  virtual Task<std::string> ready();
  // A reply within a second: OK if this node can serve, and otherwise UNREACHABLE.
  virtual Task<std::string> health();
  // A reply: the commit index of each Raft group, as in "0:17 1:4031".
  virtual Task<std::string> log_positions();
  // The reply to QUERY (server/query/). The arguments are the session's, and outlive the task.
  virtual Task<std::string> query(const Words& words, mvcc::Service& service, Footprint& footprint,
                                  Protocol protocol);
};

class Session {
 public:
  Session(mvcc::Service& service, Executor& executor, ScanCursors& cursors,
          ClusterCommands& cluster, const access::Password* password = nullptr,
          std::shared_ptr<MemoryBudget> budget = nullptr,
          std::shared_ptr<TransactionIds> ids = std::make_shared<TransactionIds>());

  bool is_over() const { return is_over_; }
  mvcc::Timestamp transaction() const { return transaction_; }

  Protocol protocol() const { return connection_.protocol(); }
  bool is_admitted() const { return connection_.admission().is_admitted(); }
  bool is_autocommit() const {
    return is_admitted() && connection_.has_database() && !queue_ && !has_bare_begin_;
  }
  bool can_expire() const { return next_deadline().has_value(); }
  std::size_t bytes_held() const { return footprint_.bytes() + explicit_.bytes(); }

  void take_over(const Words& words) { footprint_.begin_command(kept_bytes() + bytes_of(words)); }
  Task<std::string> run(Words words);
  std::string refuse(const std::string& sentence);
  void release() { footprint_.end_command(kept_bytes()); }

  Task<void> expire_in_time();
  void drop_transactions() { explicit_.clear(); }  // after the task of run() was dropped
  void name_client(std::string address) { explicit_.name_client(std::move(address)); }
  void abandon_by(Abandonment* abandonment) { abandonment_ = abandonment; }

 private:
  using Outcome = Result<void, mvcc::Unreachable>;
  using Body = std::function<Task<Outcome>(DataScope&)>;  // of a transaction; runs in each attempt
  using Failure = std::optional<std::string>;             // the reply of one that has not committed

  struct Replies {
    std::string joined;
    ConnectionState connection;  // as the commands leave it
    bool is_watch_broken = false;
  };

  std::size_t kept_bytes() const { return queued_bytes_ + watch_.bytes(); }
  std::optional<Time> next_deadline() const;
  std::string unreachable(const mvcc::Unreachable& why) const;
  std::string abort_multi(const std::string& sentence);
  std::string reject(const Words& words, const std::string& sentence);
  void note_select(const Words& words);
  std::optional<std::string> key_refusal(const CommandRow& row);
  void register_transaction();
  void end_transaction();
  void expire_if_due(Time now);
  Task<std::string> get(const std::string& key);
  Task<DataReply> get_once(const std::string& key);
  // With `validating`, the transaction runs on that service.
  Task<Failure> transact(const Body& body, ValidatingService* validating = nullptr);
  Task<Failure> attempt(mvcc::Transaction& transaction, const Body& body,
                        ValidatingService* validating);
  Task<std::string> run_alone(const Words& words);
  Task<std::string> flush_all();
  Task<std::string> run_session(std::string_view name, Words words);
  Task<std::string> run_explicit(Words words);
  Task<std::string> watch(const Words& words);
  std::string multi(Time now);
  std::string queue(Words words);
  Task<std::string> exec();
  Task<Outcome> run_queue(DataScope& scope, const std::vector<Words>& commands,
                          ValidatingService& validating, Replies& replies);
  std::string reset();
  Task<std::string> run_cluster(std::string_view name, const Words& words, Protocol protocol);

  mvcc::Service& service_;
  ScanCursors& cursors_;
  ClusterCommands& cluster_;
  std::shared_ptr<MemoryBudget> budget_;
  Abandonment* abandonment_ = nullptr;
  ConnectionState connection_;
  mvcc::TransactionOptions options_;
  mvcc::Timestamp transaction_;              // of the last command
  std::optional<std::vector<Words>> queue_;  // between MULTI and EXEC
  std::optional<cluster::OpenTransaction> entry_;  // of the transaction that runs
  Footprint footprint_;
  Watch watch_;
  ExplicitTransactions explicit_;
  Time deadline_{};               // of queue_
  std::size_t queued_bytes_ = 0;  // in memory
  std::size_t queued_payload_bytes_ = 0;
  std::size_t last_get_bytes_ = 0;
  bool has_expired_ = false;
  bool is_queue_bad_ = false;
  bool has_queued_select_0_ = false;  // and no other SELECT since
  bool has_bare_begin_ = false;
  bool is_over_ = false;
};

}  // namespace patina::resp
