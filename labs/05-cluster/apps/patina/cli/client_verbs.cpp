// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one-shot verbs: one command to one node, its whole answer on standard output, as it is.
#include "connect.hpp"
#include "node/guards.hpp"
#include "options.hpp"
#include "stubs.hpp"

#include <patina/try.hpp>
#include <server/query/statement.hpp>
#include <server/query/table_text.hpp>
#include <server/resp/client.hpp>

#include <chrono>
#include <iostream>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace patina::app {
namespace {

using resp::Reply;

void print(const Reply& reply) {
  if (reply.kind == Reply::Kind::number) std::cout << reply.number << "\n";
  if (reply.kind == Reply::Kind::text || reply.kind == Reply::Kind::word)
    std::cout << reply.text << "\n";
  for (const Reply& each : reply.list) print(each);
}

bool may_change_data(const std::vector<std::string>& words) {
  const std::string& name = words.front();
  if (name != "QUERY")
    return name != "GET" && name != "RANGE" && name != "SNAPSHOT" && name != "STATUS";
  const auto statement = sql::parse(words);
  return statement.has_value() && !std::holds_alternative<sql::Select>(statement.value());
}

std::optional<Reply> run_until_final(resp::Client& client, const std::vector<std::string>& words) {
  for (std::string shown;; std::this_thread::sleep_for(std::chrono::seconds(1))) {
    std::optional<Reply> reply = client.run(words);
    if (!reply || !reply->is_error() || !reply->text.starts_with("PENDING")) return reply;
    if (reply->text != shown) std::cerr << "waiting:" << reply->text.substr(7) << "\n";
    shown = reply->text;
  }
}

Result<Reply, CommandFailure> reply_to(resp::Client& client, const std::string& server,
                                       const std::vector<std::string>& words) {
  std::optional<Reply> reply = run_until_final(client, words);
  if (reply && reply->is_error()) return unexpected(failure_of(*reply));
  if (reply) return std::move(*reply);
  if (!client.trouble().empty())
    return unexpected(CommandFailure{exit_failed, server + ": " + client.trouble()});
  if (may_change_data(words))
    return unexpected(CommandFailure{exit_failed,
                                     "UNDETERMINED the node has not answered: this may have "
                                     "happened, or may still happen. Check before you repeat it"});
  return unexpected(CommandFailure{exit_unreachable, "the node has gone without an answer"});
}

// Prints the keys from `begin` to `end` (empty: no end) as of one timestamp, a page at a time. It
// stops early if the output fails, which main() reports.
Result<int, CommandFailure> print_snapshot(resp::Client& client, const std::string& server,
                                           std::string begin, const std::string& end) {
  const auto is_wanted = [&end](const std::string& key) { return end.empty() || key < end; };
  PATINA_TRY(const Reply snapshot, reply_to(client, server, {"SNAPSHOT", "OPEN"}));
  while (is_wanted(begin) && std::cout.good()) {
    PATINA_TRY(const Reply page,
               reply_to(client, server, {"SNAPSHOT", "READ", snapshot.text, begin}));
    if (page.list.size() % 2 != 1)
      return unexpected(CommandFailure{exit_failed, "the node's reply is no page of a snapshot"});
    for (std::size_t i = 1; i < page.list.size() && is_wanted(page.list[i].text); i += 2) {
      print(page.list[i]);
      print(page.list[i + 1]);
    }
    if (page.list.front().kind == Reply::Kind::nothing) break;
    begin = page.list.front().text;
  }
  return exit_done;
}

// A node has a limited number of snapshots, so a range that fits into one reply takes none.
Result<int, CommandFailure> print_range(resp::Client& client, const std::string& server,
                                        const std::string& begin, const std::string& end) {
  constexpr std::size_t rows_max = 1000;
  const auto rows = reply_to(client, server, {"RANGE", begin, end, std::to_string(rows_max)});
  const auto is_error = [&rows](const char* name) { return rows.error().what.starts_with(name); };
  const bool may_be_too_large = rows.has_value() ? rows->list.size() == 2 * rows_max
                                                 : is_error("ERR") || is_error("NOMEMORY");
  if (may_be_too_large) return print_snapshot(client, server, begin, end);
  if (!rows.has_value()) return unexpected(rows.error());
  print(rows.value());
  return exit_done;
}

Result<int, CommandFailure> print_answer(resp::Client& client, const std::string& server,
                                         const std::vector<std::string>& words) {
  const std::string& name = words.front();
  if (name == "RANGE" && words.size() < 4)  // there is no limit
    return print_range(client, server, words.size() > 1 ? words[1] : "",
                       words.size() > 2 ? words[2] : "");
  PATINA_TRY(const Reply reply, reply_to(client, server, words));
  if (reply.kind == Reply::Kind::nothing) return exit_failed;  // there is no such key
  if (name == "QUERY" && reply.kind == Reply::Kind::list)
    std::cout << sql::table_text(reply) << "\n";
  else if (name == "STATUS")
    std::cout << reply.text;
  else
    print(reply);
  return exit_done;
}

}  // namespace

int run_client(const ClientOptions& options, const std::vector<std::string>& words) {
  const auto guards = read_guards(options.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  auto client = connect_to_node(options, guards.value(), std::chrono::seconds(30));
  if (!client.has_value()) return complain(client.error().code, client.error().what);
  const auto code = print_answer(client.value(), options.server, words);
  return code.has_value() ? code.value() : complain(code.error().code, code.error().what);
}

}  // namespace patina::app
