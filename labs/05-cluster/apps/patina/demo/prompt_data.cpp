// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The demo's commands that read and write data, either on their own or in a terminal's transaction.
#include "prompt.hpp"

#include <patina/shell/words.hpp>
#include <server/query/table_text.hpp>

#include <chrono>
#include <string>

namespace patina::app {

using resp::Reply;

// Keeps the current connection if it is open. Otherwise it connects to the next node that is up.
bool Prompt::connect() {
  static constexpr std::chrono::seconds patience{45};  // longer than a wait for a lock
  if (at_->client.is_open()) return true;
  for (int tries = 0; tries < nodes_.count(); ++tries) {
    at_->connected_to = at_->connected_to % nodes_.count() + 1;
    if (nodes_.is_up(at_->connected_to) &&
        at_->client.connect("127.0.0.1", nodes_.redis_port(at_->connected_to), patience))
      return true;
  }
  return false;
}

std::optional<Reply> Prompt::ask(const Words& words) {
  if (!connect()) return std::nullopt;
  return at_->client.run(words);
}

// A transaction lives on the node where it began, and is lost if that node dies. The user's next
// commands were meant for that transaction, so they must not run outside it. They are refused until
// the user types begin or rollback.
bool Prompt::has_lost_transaction(const std::string& verb) {
  if (at_->is_open && !at_->client.is_open()) {
    at_->is_open = false;
    at_->is_lost = true;
  }
  if (!at_->is_lost) return false;
  if (verb == "begin" || verb == "rollback") {
    at_->is_lost = false;
    if (verb == "rollback") say("OK");
    return verb == "rollback";
  }
  for (const char* const part : {"get", "put", "del", "scan", "query", "commit"}) {
    if (verb != part) continue;
    complain("node " + std::to_string(at_->connected_to) +
             " is down, so your transaction was aborted and wrote nothing. Type begin to "
             "try again, or rollback to go on without it");
    return true;
  }
  return false;
}

bool Prompt::run_on_data(Words words, std::string_view text) {
  if (words.front() == "abort") words.front() = "rollback";
  const std::string verb = words.front();
  if (has_lost_transaction(verb)) return true;
  const auto is = [&](std::string_view name, std::size_t count) {
    return verb == name && words.size() == count;
  };
  if (is("get", 2) || is("get", 4)) {
    send(words, &Prompt::show_value);
  } else if (is("put", 3)) {
    send({"SET", words[1], words[2]}, &Prompt::tell);
  } else if (is("del", 2)) {
    send(words, &Prompt::show_deleted);
  } else if (verb == "scan" && words.size() <= 3) {
    words.front() = "RANGE";
    send(words, &Prompt::show_keys);
  } else if (verb == "query" && words.size() > 1) {
    text.remove_prefix(text.find(verb) + verb.size());  // as it was typed, with SQL's own quotes
    send({verb, words.size() == 2 ? words[1] : std::string(text)}, &Prompt::show_table);
  } else if (is("begin", 1) || is("begin", 2)) {
    const Answer reply = ask(words);
    if (reply && !reply->is_error()) at_->is_open = true;
    tell(reply);
  } else if (is("commit", 1) || is("rollback", 1)) {
    at_->is_open = false;
    send(words, verb == "commit" ? &Prompt::show_commit : &Prompt::tell);
  } else {
    return false;
  }
  return true;
}

void Prompt::show_value(const Answer& reply) {
  if (!reply || reply->is_error()) return tell(reply);
  say(reply->kind == Reply::Kind::nothing ? "(no such key)" : shell::quoted(reply->text));
}

void Prompt::show_deleted(const Answer& reply) {
  if (!reply || reply->kind != Reply::Kind::number) return tell(reply);
  say(reply->number > 0 ? "OK" : "(no such key)");
}

void Prompt::show_keys(const Answer& reply) {
  if (!reply || reply->is_error()) return tell(reply);
  for (std::size_t i = 0; i + 1 < reply->list.size(); i += 2)
    say(shell::quoted(reply->list[i].text) + " = " + shell::quoted(reply->list[i + 1].text));
  if (reply->list.empty()) say("(no keys)");
}

void Prompt::show_table(const Answer& reply) {
  if (!reply || reply->kind != Reply::Kind::list) return tell(reply);
  say(sql::table_text(*reply));
}

void Prompt::show_commit(const Answer& reply) {
  if (reply) return tell(reply);
  complain("the outcome is undetermined: the commit got no reply. Read its keys to find out");
}

}  // namespace patina::app
