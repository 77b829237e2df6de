// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/session.hpp>

#include <server/resp/transaction_errors.hpp>

#include <charconv>

namespace patina::resp {

Task<std::string> ClusterCommands::remove_node(std::uint64_t) {
  co_return error("ERR this cluster cannot remove nodes");
}

Session::Session(mvcc::Service& service, Executor& executor, ScanCursors& cursors,
                 ClusterCommands& cluster, const access::Password* password,
                 std::shared_ptr<MemoryBudget> budget)
    : service_(service),
      cursors_(cursors),
      cluster_(cluster),
      admission_(password),
      footprint_(budget),
      explicit_({service, executor, cluster, footprint_, std::move(budget),
                 std::bind_front(&Session::run_in, this)}) {
  options_.background = &executor;
}

Task<std::string> Session::run(Words words) {
  if (queue_ && !has_expired_) expire_if_due(co_await time_now());
  take_over(words);
  transaction_ = explicit_.start();
  if (auto refusal = admission_.refusal(words)) co_return *refusal;
  if (is_locking_read(words) && !queue_) co_return co_await explicit_.run(std::move(words));
  if (auto trouble = complaint(words)) co_return refuse(*trouble);
  const CommandRow& row = *find_command(words.front());
  if (row.kind == CommandKind::session) co_return co_await run_session(row.name, std::move(words));
  if (row.kind == CommandKind::cluster) co_return co_await run_cluster(row.name, std::move(words));
  if (has_expired_) co_return expired_reply();
  if (queue_) co_return queue(std::move(words));
  if (explicit_.is_open()) co_return co_await explicit_.run(std::move(words));
  if (row.name == "GET") co_return co_await get(words[1]);
  std::vector<Words> one;
  one.push_back(std::move(words));
  Replies replies = co_await run_together(std::move(one));
  co_return std::move(replies.trouble ? *replies.trouble : replies.joined);
}

// EXEC will fail, so the queue's memory can go now.
std::string Session::refuse(const std::string& sentence) {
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
    co_return simple("OK");
  }
  if (name == "BEGIN") co_return co_await begin(std::move(words));
  if (name == "COMMIT") co_return co_await explicit_.commit();
  if (name == "ROLLBACK") co_return co_await explicit_.rollback();
  co_return small_talk(name, words);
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
  if (words[1].size() > key_bytes_max)
    co_return error("ERR a key has at most " + std::to_string(key_bytes_max) + " bytes");
  if (name == "LEADER") co_return number(cluster_.leader(words[1]));
  co_return co_await cluster_.split(words[1]);
}

}  // namespace patina::resp
