// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/execute.hpp>

#include <patina/mvcc/async_lock.hpp>
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/compiled_rules.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/scan.hpp>
#include <patina/storage/strict_view.hpp>

namespace patina::mvcc {

std::optional<CheckStatus::Answer> is_no_primary(const storage::View& view,
                                                 const CheckStatus& asked) {
  const std::optional<Lock> lock = lock_on(view, asked.primary);
  if (!lock || lock->start != asked.start || lock->primary == asked.primary) return std::nullopt;
  CheckStatus::Answer answer;
  answer.state = CheckStatus::State::live;
  answer.ttl_ms = lock->ttl_ms;
  return answer;
}

Done execute(const storage::View& view, const Request& request, Timestamp newest_read) {
  struct Rules {
    const storage::View& view;
    Timestamp newest_read;

    Done operator()(const Get& get) const {
      if (auto blocker = newest_blocker(view, get))
        return {{}, Get::Answer{std::nullopt, std::move(blocker)}};
      return {{}, read(view, get)};
    }
    Done operator()(const Scan& scan) const {
      return {{}, scan.since ? compiled::changes(view, scan) : read(view, scan)};
    }
    Done operator()(const Prewrite& asked) const {
      if (asked.for_update != Timestamp{})
        return done(compiled::prewrite_held(view, asked, newest_read));
      return done(asked.secondaries ? compiled::prewrite_async(view, asked, newest_read)
                                    : prewrite(view, asked, newest_read));
    }
    Done operator()(const Commit& asked) const { return done(commit(view, asked)); }
    Done operator()(const Rollback& asked) const { return done(compiled::rollback(view, asked)); }
    Done operator()(const CheckStatus& asked) const {
      if (auto answer = is_no_primary(view, asked)) return {{}, std::move(*answer)};
      const bool is_async = !asked.is_two_phase && is_async_on(view, asked.primary, asked.start);
      return done(is_async ? compiled::check_async(view, asked)
                           : compiled::check_status(view, asked));
    }
    Done operator()(const Resolve& asked) const { return done(compiled::resolve(view, asked)); }
    Done operator()(const Heartbeat& asked) const {
      Step<Heartbeat::Answer> step = compiled::heartbeat(view, asked);
      step.batch = keep_secondaries(view, step.batch);
      return done(std::move(step));
    }
    Done operator()(const CheckSecondaries& asked) const {
      return done(compiled::check_secondaries(view, asked));
    }
    Done operator()(const Hold& asked) const { return done(compiled::hold(view, asked)); }
    Done operator()(const Release& asked) const { return done(compiled::release(view, asked)); }
    Done operator()(const Collect& asked) const { return done(compiled::collect(view, asked)); }
  };
  try {
    const storage::StrictView strict(view);
    return std::visit(Rules{strict, newest_read}, request);
  } catch (const storage::StrictView::Failed&) {
    const auto blank = []<class Asked>(const Asked&) { return Answer(typename Asked::Answer{}); };
    return {{}, std::visit(blank, request)};
  }
}

std::vector<std::string> keys_of(const Request& request) {
  struct Keys {
    using List = std::vector<std::string>;
    List operator()(const Get&) const { return {}; }
    List operator()(const Scan&) const { return {}; }
    List operator()(const Prewrite& asked) const {
      List keys;
      for (const Mutation& mutation : asked.mutations) keys.push_back(mutation.key);
      return keys;
    }
    List operator()(const Commit& asked) const { return asked.keys; }
    List operator()(const Rollback& asked) const { return asked.keys; }
    List operator()(const CheckStatus& asked) const { return {asked.primary}; }
    List operator()(const Resolve& asked) const { return asked.keys; }
    List operator()(const Heartbeat& asked) const { return {asked.primary}; }
    List operator()(const CheckSecondaries& asked) const { return asked.keys; }
    List operator()(const Hold& asked) const { return {asked.key}; }
    List operator()(const Release& asked) const { return asked.keys; }
    // Collect needs no latches: concurrent writes are newer than the safepoint, and Collect does
    // not touch such versions.
    List operator()(const Collect&) const { return {}; }
  };
  return std::visit(Keys{}, request);
}

Timestamp timestamp_of(const Request& request) {
  Timestamp at;
  if (const Get* const get = std::get_if<Get>(&request)) at = get->at;
  if (const Scan* const scan = std::get_if<Scan>(&request)) at = scan->at;
  // A CheckStatus counts as a read, because its answer may allow the reader to ignore a lock, even
  // a pessimistic one (4g).
  if (const CheckStatus* const asked = std::get_if<CheckStatus>(&request)) at = asked->reader;
  // A read at `newest` asks for the latest committed value, and needs no stable snapshot. It must
  // not raise newest_read, because `newest` is the largest timestamp, and no commit could get a
  // later one.
  return at == newest ? Timestamp{} : at;
}

Timestamp safepoint_of(const Request& request) {
  const Collect* const asked = std::get_if<Collect>(&request);
  return asked != nullptr ? asked->safepoint : Timestamp{};
}

std::optional<std::string> refusal(const Request& request, Timestamp safepoint) {
  if (safepoint == Timestamp{}) return std::nullopt;
  // Garbage collection removes the records of old deletions, so a scan for the changes since a time
  // before the safepoint could miss a deletion.
  const Scan* const scan = std::get_if<Scan>(&request);
  const bool misses_changes = scan != nullptr && scan->since && *scan->since < safepoint;
  if (!misses_changes && !compiled::is_too_late(request, safepoint)) return std::nullopt;
  return "versions from before @" + to_string(safepoint) + " are gone";
}

std::optional<Timestamp> computed_by(const Answer& answer) {
  const auto* const told = std::get_if<Prewrite::Answer>(&answer);
  if (told == nullptr) return std::nullopt;
  return told->committed ? told->committed : told->min_commit;
}

}  // namespace patina::mvcc
