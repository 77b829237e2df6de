// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What clients ask of a store, and what it answers. A request and its answer have one name:
// Commit and Commit::Answer.
//
//   Get, Scan                    read at a timestamp (4b)
//   Prewrite, Commit             the two phases of a transaction (4c)
//   Rollback, CheckStatus,       what becomes of a transaction whose client is late or dead (4d)
//   Resolve, Heartbeat
//   CheckSecondaries             do all locks of an async commit exist (4h)
//   Hold, Release                lock a key before anything is written to it (4g)
//   Collect                      remove versions that nobody may read any more (4j)
//
// Each request may arrive twice, late, or after a request that was sent later. Networks do this,
// and clients repeat a request that got no answer. The rules say what is right then, too.
// Thread rule: value types.
#pragma once

#include <patina/mvcc/records.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace patina::mvcc {

// A lock that blocks a request, and its key.
struct Blocker {
  std::string key;
  Lock lock;
  friend bool operator==(const Blocker&, const Blocker&) = default;
};

// The value of a key at a timestamp. `passes` holds the start timestamps of transactions whose
// locks the reader may ignore: it knows that they commit after `at`, or never.
struct Get {
  std::string key;
  Timestamp at;
  std::vector<Timestamp> passes;

  struct Answer {
    std::optional<std::string> value;  // none: there is no such key at that timestamp
    std::optional<Blocker> blocker;    // then `value` says nothing yet
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// The keys from `begin` up to, and without, `end`; from the last to the first if is_backward.
struct Scan {
  std::string begin;
  std::optional<std::string> end;  // none: to the last key
  Timestamp at;
  std::uint64_t limit = 256;  // rows in one answer, blocked ones too
  bool is_backward = false;
  std::vector<Timestamp> passes;
  // Asks only which keys have changed after `since`, up to `at` (4i). None: an ordinary scan.
  std::optional<Timestamp> since = std::nullopt;

  struct Row {
    std::string key;
    std::string value;
    std::optional<Blocker> blocker;  // then `value` says nothing yet
    friend bool operator==(const Row&, const Row&) = default;
  };
  struct Answer {
    std::vector<Row> rows;
    bool has_more = false;  // there may be more rows after the last one
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

struct Mutation {
  LockKind kind{};
  std::string key;
  std::string value;  // of a put
  friend bool operator==(const Mutation&, const Mutation&) = default;
};

// First phase: lock the keys, and leave the new values with the locks. All of them or none.
struct Prewrite {
  Timestamp start;
  std::string primary;
  std::vector<Mutation> mutations;  // each key once
  std::uint64_t ttl_ms = 0;
  // These are all keys of the transaction: commit them at once, without locks, if nothing is in
  // the way.
  bool is_whole = false;
  // All keys but the primary one: the transaction is committed as soon as all of them are locked
  // (4h, async commit). None: it takes two phases.
  std::optional<std::vector<std::string>> secondaries = std::nullopt;
  Timestamp max_commit{};  // of an async commit: if it would be later, it takes two phases
  // Not 0: the transaction may hold some of the keys (4g), and has read them at this timestamp.
  Timestamp for_update{};

  // Somebody else has committed a key since `start`, or this transaction was rolled back on it.
  struct Conflict {
    std::string key;
    Timestamp with;       // start timestamp of the other transaction; `start` if rolled back
    Timestamp committed;  // when that was committed; `start` if rolled back
    friend bool operator==(const Conflict&, const Conflict&) = default;
  };
  struct Answer {
    std::vector<Blocker> blockers;     // locks of others: try again when they are gone
    std::optional<Conflict> conflict;  // the transaction can only be rolled back
    std::optional<Timestamp>
        committed;  // it was committed, at this timestamp: there is nothing left to do
    // Of an async commit: these keys are locked, and commit at this timestamp or later. None: it
    // takes two phases.
    std::optional<Timestamp> min_commit = std::nullopt;
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// Second phase: the locks become records at `commit`.
struct Commit {
  Timestamp start;
  Timestamp commit;
  std::vector<std::string> keys;

  enum class Outcome : std::uint8_t {
    committed,    // now or earlier
    rolled_back,  // a key has neither lock nor record of this transaction: it can't commit any more
    too_early,    // a reader was told that it commits at min_commit or later: take a new timestamp
  };
  struct Answer {
    Outcome outcome{};
    Timestamp min_commit;  // of too_early
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// The transaction will never be committed on these keys, whatever else arrives.
struct Rollback {
  Timestamp start;
  std::vector<std::string> keys;

  struct Answer {
    std::optional<Timestamp> committed;  // too late: it was committed then, and nothing has changed
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// What has become of a transaction? Asked of its primary key, by whoever met one of its locks.
struct CheckStatus {
  std::string primary;
  Timestamp start;   // of the transaction that is asked about
  Timestamp reader;  // a timestamp at which the caller wants to read past it; 0: it doesn't
  Timestamp now;     // a fresh timestamp: is the lock older than its time to live?
  // The lock that the caller met has outlived its own time to live. So if the primary key has
  // neither lock nor record, the client died before it came that far: roll back.
  bool is_overdue = false;
  bool is_two_phase = false;  // the caller knows that it is no async commit any more (4h)

  enum class State : std::uint8_t {
    live,         // under way; with `ttl_ms` and `min_commit` of its lock
    committed,    // at `commit`
    rolled_back,  // earlier, or by this request
    unknown,      // neither lock nor record on the primary key yet, and not overdue
  };
  struct Answer {
    State state{};
    Timestamp commit;
    std::uint64_t ttl_ms = 0;
    Timestamp min_commit;  // above `reader` if one was named: it may pass the locks
    // Live by async commit (4h): if these keys are locked too, it is committed.
    std::optional<std::vector<std::string>> secondaries = std::nullopt;
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// Do all locks of an async commit exist (4h)? Asked of its other keys, by whoever met one of them.
struct CheckSecondaries {
  Timestamp start;
  std::vector<std::string> keys;
  // Its client counts as dead. So a key without a lock is rolled back, and never gets one.
  bool is_overdue = false;

  // Of several keys the last of these states counts that one of them has.
  enum class State : std::uint8_t {
    locked,       // all keys: the transaction commits at `commit` or later
    missing,      // a key has neither lock nor record yet
    two_phase,    // a key has an ordinary lock: the primary key decides
    rolled_back,  // a key was, earlier or by this request: so the transaction is
    committed,    // at `commit`
  };
  struct Answer {
    State state{};
    Timestamp commit;
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// What two answers about different keys of one transaction say together.
inline CheckSecondaries::Answer both(const CheckSecondaries::Answer& one,
                                     const CheckSecondaries::Answer& other) {
  if (one.state != other.state) return one.state > other.state ? one : other;
  return one.commit > other.commit ? one : other;
}

// Does to the locks of a transaction on these keys what was decided on its primary key. A key that
// has no lock of that transaction stays as it is.
struct Resolve {
  Timestamp start;
  std::optional<Timestamp> commit;  // none: it was rolled back
  std::vector<std::string> keys;

  struct Answer {
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// The client is alive: the lock on the primary key lives at least `ttl_ms` from `start` on.
struct Heartbeat {
  std::string primary;
  Timestamp start;
  std::uint64_t ttl_ms = 0;

  struct Answer {
    std::optional<std::uint64_t>
        ttl_ms;  // of the lock now; none: there is none of this transaction
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// Locks a key before anything is written to it: from here to the end of the transaction nobody else
// changes it (4g).
struct Hold {
  Timestamp start;
  std::string key;
  Timestamp for_update;      // a fresh timestamp: of an older one a newer commit is told
  std::uint64_t ttl_ms = 0;  // the lock lives so long, from `for_update` on

  // Who waits for whom, and for which key.
  struct Wait {
    Timestamp waiter;
    Timestamp holder;
    std::string key;
    friend bool operator==(const Wait&, const Wait&) = default;
  };
  enum class Outcome : std::uint8_t {
    held,      // with the `value`, which nobody else can change now
    blocked,   // by the lock of somebody else: ask again when it has gone
    changed,   // at `committed`, after `for_update`: ask again with a fresh timestamp
    ended,     // the transaction is being committed on this key, or it has ended there
    deadlock,  // whoever has the key waits for this transaction, as `cycle` tells
  };
  struct Answer {
    Outcome outcome{};
    std::optional<std::string> value;  // of held; none: there is no such key
    std::optional<Blocker> blocker;    // of blocked
    Timestamp committed;               // of changed
    std::vector<Wait> cycle;  // of deadlock: each waits for the next, the last for the first
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// The transaction needs these keys no more. Only held locks go: what was prewritten stays.
struct Release {
  Timestamp start;
  std::vector<std::string> keys;

  struct Answer {
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

// Removes versions that nobody may read any more, in three steps. Each goes over all keys, a page
// at a time, and begins when the one before has ended (4j).
struct Collect {
  enum class Step : std::uint8_t {
    close,   // from now on nobody reads before `safepoint`, and nobody who began before it writes
    locks,   // tells the locks of transactions that began at or before it, so that they are settled
    remove,  // removes the rows that no read at or after `safepoint` needs
  };
  Step step{};
  Timestamp safepoint;
  std::string begin;               // go on here
  std::optional<std::string> end;  // the first key after the range; none: to the last key
  std::uint64_t limit = 1024;      // look at about so many rows

  struct Answer {
    std::optional<std::string> next;  // where to go on; none: the step has ended
    std::vector<Blocker> locks;
    std::uint64_t removed = 0;  // records
    friend bool operator==(const Answer&, const Answer&) = default;
  };
};

using Request = std::variant<Get, Scan, Prewrite, Commit, Rollback, CheckStatus, Resolve, Heartbeat,
                             CheckSecondaries, Hold, Release, Collect>;
using Answer =
    std::variant<Get::Answer, Scan::Answer, Prewrite::Answer, Commit::Answer, Rollback::Answer,
                 CheckStatus::Answer, Resolve::Answer, Heartbeat::Answer, CheckSecondaries::Answer,
                 Hold::Answer, Release::Answer, Collect::Answer>;

}  // namespace patina::mvcc
