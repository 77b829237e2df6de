// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The demo's commands that read and write data, either on their own or in a terminal's transaction.
#include "prompt.hpp"

#include <patina/shell/words.hpp>
#include <server/query/table_text.hpp>
#include <server/resp/client_transaction.hpp>

#include <chrono>
#include <string>
#include <utility>

namespace patina::app {

using resp::Reply;

constexpr std::size_t scanned_keys_max = 100;  // the help text has this number too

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
  if (!at_->transaction.empty() && !at_->client.is_open()) {
    at_->transaction.clear();
    at_->loss = "node " + std::to_string(at_->connected_to) + " is down";
  }
  if (at_->loss.empty()) return false;
  if (verb == "begin" || verb == "rollback") {
    at_->loss.clear();
    if (verb == "rollback") say("OK");
    return verb == "rollback";
  }
  for (const char* const part : {"get", "put", "del", "scan", "query", "commit"}) {
    if (verb != part) continue;
    complain(at_->loss +
             ", so your transaction was aborted and wrote nothing. Type begin to "
             "try again, or rollback to go on without it");
    return true;
  }
  return false;
}

// After an error the user may begin again at once, without a rollback.
void Prompt::begin_transaction(Words words) {
  if (!at_->transaction.empty()) {
    if (!at_->has_error) return complain("a transaction is open already");
    static_cast<void>(ask(resp::in_transaction(std::exchange(at_->transaction, {}), {"ROLLBACK"})));
  }
  words.insert(words.begin(), "TXN");
  const Answer reply = ask(words);
  if (!reply || reply->is_error()) {
    at_->loss = "begin has failed";
    return tell(reply);
  }
  at_->transaction = reply->text;
  at_->has_error = false;
  say("OK");
}

void Prompt::end_transaction(const std::string& verb) {
  if (at_->transaction.empty()) return complain("no transaction is open: type begin to start one");
  send(resp::in_transaction(std::exchange(at_->transaction, {}), {verb}),
       verb == "commit" ? &Prompt::show_commit : &Prompt::tell);
}

bool Prompt::run_on_data(Words words, std::string_view text) {
  if (words.front() == "abort") words.front() = "rollback";
  const std::string verb = words.front();
  if (has_lost_transaction(verb)) return true;
  const auto is = [&](std::string_view name, std::size_t count) {
    return verb == name && words.size() == count;
  };
  const bool is_alone = at_->transaction.empty();
  const auto with_id = [&](const Words& command) {
    return is_alone ? command : resp::in_transaction(at_->transaction, command);
  };
  if (is("get", 2) || is("get", 4)) {
    send(with_id(words), &Prompt::show_value);
  } else if (is("put", 3)) {
    send(with_id({"SET", words[1], words[2]}), &Prompt::tell);
  } else if (is("del", 2)) {
    send(with_id(words), &Prompt::show_deleted);
  } else if (verb == "scan" && words.size() <= 3) {
    words.front() = "RANGE";
    words.resize(3);
    words.push_back(std::to_string(scanned_keys_max + 1));  // the last one shows that more follow
    send(with_id(words), &Prompt::show_keys);
  } else if (verb == "query" && !is_alone) {
    complain("a query is a transaction of its own: end this one first");
  } else if (verb == "query" && words.size() > 1) {
    text.remove_prefix(text.find(verb) + verb.size());  // as it was typed, with SQL's own quotes
    send({verb, words.size() == 2 ? words[1] : std::string(text)}, &Prompt::show_table);
  } else if (verb == "begin") {
    begin_transaction(words);
  } else if (is("commit", 1) || is("rollback", 1)) {
    end_transaction(verb);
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
  for (std::size_t i = 0; i + 1 < reply->list.size(); i += 2) {
    const std::string key = shell::quoted(reply->list[i].text);
    if (i == 2 * scanned_keys_max) return say("(more keys follow: scan from " + key + ")");
    say(key + " = " + shell::quoted(reply->list[i + 1].text));
  }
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
