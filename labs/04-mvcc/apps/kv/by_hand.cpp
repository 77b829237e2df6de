// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Commands that look into the rows, and those that send single requests: what each task of the lab
// adds can be seen as soon as it is done.
#include "bytes.hpp"
#include "console.hpp"
#include "crowd.hpp"
#include "history.hpp"
#include "lanes.hpp"
#include "moment.hpp"

#include <patina/mvcc/settle.hpp>
#include <patina/shell/words.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <utility>

namespace kv {

using namespace patina::mvcc;
using patina::storage::Family;

constexpr std::uint64_t silence_ms = 3000;  // after which a client counts as dead

std::optional<Timestamp> Console::now() {
  const auto now = executor_.block_on(service_.timestamp());
  if (now.has_value()) return *now;
  fail(now.error().why);
  return std::nullopt;
}

template <class Asked>
std::optional<typename Asked::Answer> Console::answer_to(Asked question) {
  auto answer = executor_.block_on(ask(service_, std::move(question)));
  if (answer.has_value()) return std::move(*answer);
  fail(answer.error().why);
  return std::nullopt;
}

std::optional<Timestamp> Console::past_moment(const std::string& word) {
  const std::optional<Timestamp> at = read_moment(word);
  if (!at) {
    fail("A moment is written @ and a number, as `history` prints it.");
    return std::nullopt;
  }
  // A read forces every commit after its timestamp: one in the far future would hide what follows.
  const std::optional<Timestamp> today = now();
  if (!today || *at <= *today) return today ? at : std::nullopt;
  fail("That moment has not come yet.");
  return std::nullopt;
}

void Console::get_past(const std::string& key, Timestamp at) {
  const auto answer = answer_to(Get{key, at, {}});
  if (!answer) return;
  if (answer->blocker) return fail("A transaction that is under way has locked the key.");
  print_(answer->value ? patina::shell::quoted(*answer->value) : "There was no such key.");
}

void Console::scan_past(const Range& range, Timestamp at) {
  std::size_t count = 0;
  for (Scan page{range.begin, range.end, at, 256, false, {}};;) {
    const auto answer = answer_to(page);
    if (!answer) return;
    for (const Scan::Row& row : answer->rows)
      print_(patina::shell::quoted(row.key) + " " +
             (row.blocker ? "is locked" : patina::shell::quoted(row.value)));
    count += answer->rows.size();
    if (!answer->has_more || answer->rows.empty()) break;
    page.begin = answer->rows.back().key + '\0';
  }
  print_(std::to_string(count) + (count == 1 ? " key" : " keys"));
}

void Console::bytes(const Words& words) { print(sorted_bytes(words)); }

// Rows as transactions would have left them, for a lab that has none yet.
void Console::example(const Words&) {
  const auto before = engine_.view();
  const auto rows = before->cursor(Family::write);
  rows->seek("");
  if (const auto failure = before->failure()) return fail(failure->what);
  if (rows->is_valid()) return fail("There are rows already.");
  const std::pair<const char*, const char*> puts[] = {
      {"apple", "green"}, {"pear", "yellow"}, {"apple", "red"}};
  patina::storage::Batch batch;
  for (const auto& [key, value] : puts) {
    const auto start = now(), at = now();
    if (!start || !at) return;
    batch.put(Family::write, encode_version(key, *at),
              encode(Record{RecordKind::put, *start, value}));
  }
  const auto written = engine_.write(batch);
  if (!written.has_value()) return fail(written.error().what);
  lanes({});
}

void Console::history(const Words& words) {
  const auto view = engine_.view();
  const std::vector<std::string> lines = told(history_of(*view, words[0]));
  if (const auto failure = view->failure()) return fail(failure->what);
  print(lines);
  if (lines.empty()) print_("Nothing was ever written there.");
}

void Console::lanes(const Words& words) {
  const auto view = engine_.view();
  const std::vector<std::string> lines = lanes_of(*view, words);
  if (const auto failure = view->failure()) return fail(failure->what);
  print(lines);
}

void Console::lock(const Words& words) {
  if (words.size() % 2 != 0) return fail("Each key needs a value.");
  const std::optional<Timestamp> start = now();
  if (!start) return;
  Prewrite request{*start, words[0], {}, silence_ms, false};
  for (std::size_t i = 0; i < words.size(); i += 2)
    request.mutations.push_back({LockKind::put, words[i], words[i + 1]});
  const auto answer = answer_to(std::move(request));
  if (!answer) return;
  if (answer->conflict)
    return fail("Nothing is locked: another transaction was first at " +
                patina::shell::quoted(answer->conflict->key) + ".");
  if (!answer->blockers.empty())
    return fail("Nothing is locked: " + patina::shell::quoted(answer->blockers[0].key) +
                " has the lock of the transaction that began " +
                told(answer->blockers[0].lock.start) + ".");
  print_("locked by a transaction that began " + told(*start));
}

void Console::commit_locked(Timestamp start) {
  const auto view = engine_.view();
  const auto locks = view->cursor(Family::lock);
  Commit request{start, {}, {}};
  for (locks->seek(""); locks->is_valid(); locks->next())
    if (const auto lock = decode_lock(locks->value()); lock && lock->start == start)
      request.keys.push_back(decode_key(locks->key()).value_or(""));
  if (const auto failure = view->failure()) return fail(failure->what);
  if (request.keys.empty()) return fail("No transaction that began then has locks.");
  const std::optional<Timestamp> at = now();
  if (!at) return;
  request.commit = *at;
  const auto answer = answer_to(std::move(request));
  if (!answer) return;
  if (answer->outcome != Commit::Outcome::committed)
    return fail("It cannot be committed at that moment.");
  print_("committed " + told(*at));
}

// What everybody does who meets a lock: settle.hpp does it for many at once.
void Console::check(const Words& words) {
  const auto view = engine_.view();
  const std::optional<Lock> lock = history_of(*view, words[0]).lock;
  if (const auto failure = view->failure()) return fail(failure->what);
  if (!lock) return print_("No lock is there.");
  const std::optional<Timestamp> today = now();
  if (!today) return;
  const bool is_overdue = time_left(lock->start, lock->ttl_ms, *today).count() == 0;
  const auto status = answer_to(CheckStatus{lock->primary, lock->start, {}, *today, is_overdue});
  if (!status) return;
  using State = CheckStatus::State;
  const std::string who = "The transaction that began " + told(lock->start);
  if (status->state == State::unknown) return print_(who + " has not locked its primary key yet.");
  if (status->state == State::live)
    return print_(who + " is under way. Its client may be silent for " +
                  std::to_string(time_left(lock->start, status->ttl_ms, *today).count()) +
                  " ms more.");
  const bool is_committed = status->state == State::committed;
  const auto followed =
      executor_.block_on(follow(service_, {Blocker{words[0], *lock}},
                                is_committed ? std::optional(status->commit) : std::nullopt));
  if (!followed.has_value()) return fail(followed.error().why);
  print_(is_committed ? who + " was committed " + told(status->commit) + ": this key follows."
                      : who + " is rolled back: its client is dead.");
}

void Console::wait(const Words& words) {
  const int seconds = words[0].size() == 1 ? words[0][0] - '0' : 0;
  if (seconds < 1 || seconds > 9) return fail("It waits for 1 to 9 seconds.");
  executor_.block_on(patina::sleep_for(std::chrono::seconds(seconds)));
}

void Console::crowd(const Words& words) {
  constexpr int clients_max = 1000;
  const int clients = words[0].size() < 5 ? std::atoi(words[0].c_str()) : 0;
  if (clients < 1 || clients > clients_max) return fail("A crowd is 1 to 1000 clients.");
  for (int client = 1; client <= clients; ++client)
    for (const History::Version& version : history_of(*engine_.view(), crowd_key(client)).versions)
      if (version.value && *version.value != crowd_value)
        return fail("The crowd would overwrite your key " + crowd_key(client) +
                    ". Try it in another file, or without one.");
  const Crowd crowd = run_crowd(executor_, service_, engine_, clients);
  print_(std::to_string(crowd.committed) + " transactions were committed by " +
         std::to_string(crowd.writes) + " writes. On a disk each write ends in one sync.");
}

}  // namespace kv
