// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "console.hpp"

#include "moment.hpp"

#include <patina/base/not_implemented.hpp>
#include <patina/shell/words.hpp>

#include <limits>
#include <utility>

namespace kv {

using namespace patina::mvcc;
using patina::Result;
using patina::Task;

struct Console::Command {
  const char* name;
  std::size_t words_min, words_max;  // after the name
  const char* usage;
  const char* about;
  void (Console::*run)(const Words&);
  bool writes = false;
};

const std::vector<Console::Command>& Console::commands() {
  constexpr std::size_t many = std::numeric_limits<std::size_t>::max();
  static const std::vector<Command> all = {
      {"begin", 0, 0, "begin", "opens a transaction", &Console::begin, true},
      {"get", 1, 2, "get KEY [@TIME]", "prints a value, as it is or as it was", &Console::get},
      {"put", 2, 2, "put KEY VALUE", "sets a value", &Console::put, true},
      {"del", 1, 1, "del KEY", "removes a key", &Console::erase, true},
      {"scan", 0, 3, "scan [BEGIN [END]] [@TIME]", "prints keys from BEGIN up to, and without, END",
       &Console::scan},
      {"commit", 0, 1, "commit [@START]",
       "makes the transaction's changes, all or none; @START: of one that `lock` began",
       &Console::commit, true},
      {"rollback", 0, 0, "rollback", "forgets the transaction's changes", &Console::rollback, true},
      {"history", 1, 1, "history KEY", "prints the lock and all versions of a key",
       &Console::history},
      {"lanes", 0, many, "lanes [KEY...]", "draws locks and versions, a column a key",
       &Console::lanes},
      {"bytes", 1, many, "bytes KEY...", "prints the bytes of keys and versions as they sort",
       &Console::bytes},
      {"example", 0, 0, "example", "writes some versions to look at", &Console::example, true},
      {"lock", 2, many, "lock KEY VALUE ...",
       "locks keys for a transaction whose client then says nothing more", &Console::lock, true},
      {"check", 1, 1, "check KEY", "does what others do about a lock that they meet",
       &Console::check, true},
      {"wait", 1, 1, "wait SECONDS", "lets time pass", &Console::wait},
      {"crowd", 1, 1, "crowd CLIENTS", "lets so many clients commit at once, and counts writes",
       &Console::crowd, true},
      {"help", 0, 0, "help", "prints this; `quit` ends the program", &Console::help},
  };
  return all;
}

bool Console::run(const std::string& line) {
  auto words = patina::shell::split_words(line);
  if (!words.has_value()) return fail(words.error()), true;
  if (words->empty() || words->front().starts_with('#')) return true;
  const std::string name = words->front();
  if (name == "quit" && words->size() == 1) return false;
  words->erase(words->begin());
  for (const Command& command : commands())
    if (command.name == name) return run(command, *words), true;
  fail("There is no command " + patina::shell::quoted(name) + ". `help` lists them.");
  return true;
}

void Console::run(const Command& command, const Words& words) {
  if (words.size() < command.words_min || words.size() > command.words_max)
    return fail("It is written `" + std::string(command.usage) +
                "`. A text with blanks needs \"quotes\".");
  if (is_read_only_ && command.writes)
    return fail("This file can only be read here, because other nodes hold the same rows.");
  try {
    (this->*command.run)(words);
  } catch (const patina::not_implemented_error& undone) {
    fail(std::string("Not yet: ") + undone.what() +
         ". With the reference's code: ./grade play 04 kv --tree solutions");
    transaction_.reset();
  }
}

void Console::end_input() {
  if (!transaction_) return;
  transaction_.reset();
  fail("The open transaction was not committed, so none of its changes were made.");
}

void Console::begin(const Words&) {
  if (transaction_) return fail("A transaction is open already: end it with commit or rollback.");
  auto begun = executor_.block_on(Transaction::begin(service_));
  if (!begun.has_value()) return fail(begun.error().why);
  transaction_.emplace(std::move(*begun));
  print_("begun " + told(transaction_->start()));
}

void Console::get(const Words& words) {
  if (words.size() == 2 || is_read_only_) {
    const auto at = words.size() == 2 ? past_moment(words[1]) : now();
    return at ? get_past(words[0], *at) : void();
  }
  in_transaction(false, [&](Transaction& transaction) -> Task<Tried> {
    const auto value = co_await transaction.get(words[0]);
    if (!value.has_value()) co_return patina::unexpected(value.error());
    print_(*value ? patina::shell::quoted(**value) : "There is no such key.");
    co_return Tried();
  });
}

void Console::put(const Words& words) {
  in_transaction(true, [&](Transaction& transaction) -> Task<Tried> {
    transaction.put(words[0], words[1]);
    co_return Tried();
  });
}

void Console::erase(const Words& words) {
  in_transaction(true, [&](Transaction& transaction) -> Task<Tried> {
    transaction.erase(words[0]);
    co_return Tried();
  });
}

void Console::scan(const Words& words) {
  const bool is_past = !words.empty() && words.back().starts_with('@');
  const std::size_t bounds = words.size() - (is_past ? 1 : 0);
  if (bounds > 2) return fail("A scan has a BEGIN and an END; a moment begins with @.");
  Range range(bounds == 0 ? "" : words[0]);
  if (bounds == 2) range.end = words[1];
  if (is_past || is_read_only_) {
    const auto at = is_past ? past_moment(words.back()) : now();
    return at ? scan_past(range, *at) : void();
  }
  in_transaction(false, [&](Transaction& transaction) -> Task<Tried> {
    const auto pairs = co_await transaction.scan(range);
    if (!pairs.has_value()) co_return patina::unexpected(pairs.error());
    for (const Pair& pair : *pairs)
      print_(patina::shell::quoted(pair.key) + " " + patina::shell::quoted(pair.value));
    print_(std::to_string(pairs->size()) + (pairs->size() == 1 ? " key" : " keys"));
    co_return Tried();
  });
}

void Console::commit(const Words& words) {
  if (words.size() == 1) {
    const auto start = past_moment(words[0]);
    return start ? commit_locked(*start) : void();
  }
  if (!transaction_) return fail("No transaction is open: `begin` opens one.");
  const TransactionOutcome outcome = executor_.block_on(transaction_->commit());
  transaction_.reset();
  tell(outcome);
}

void Console::rollback(const Words&) {
  if (!transaction_) return fail("No transaction is open: `begin` opens one.");
  transaction_.reset();
  print_("rolled back");
}

void Console::help(const Words&) {
  for (const Command& command : commands()) {
    const std::string usage = command.usage;
    print_(usage + std::string(28 - usage.size(), ' ') + command.about);
  }
}

void Console::in_transaction(bool writes, const Body& body) {
  if (transaction_) {
    const auto done = executor_.block_on(body(*transaction_));
    if (!done.has_value()) fail(done.error().why);
    return;
  }
  const auto outcome = executor_.block_on(transact(service_, body));
  if (!outcome.has_value()) return fail(outcome.error().why);
  if (writes) tell(*outcome);
}

void Console::tell(const TransactionOutcome& outcome) {
  if (outcome.kind == TransactionOutcome::committed)
    print_("committed " + told(outcome.at));
  else if (outcome.kind == TransactionOutcome::conflict)
    fail("Nothing was changed: another transaction was first at " +
         patina::shell::quoted(outcome.key) + ".");
  else
    fail("It may be committed or not: " + outcome.why + ".");
}

void Console::fail(const std::string& why) {
  print_(why);
  exit_code_ = 1;
  if (transaction_) has_broken_transaction_ = true;
}

}  // namespace kv
