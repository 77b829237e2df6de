// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/batcher.hpp>

#include <patina/async/beside.hpp>
#include <patina/async/patience.hpp>
#include <patina/executor.hpp>
#include <server/resp/shared_submission.hpp>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>
#include <utility>

namespace patina::resp {
namespace {

constexpr std::chrono::seconds slow_batch_time{1};

Task<void> borrow_and_run(Batch& batch, const std::vector<SharedSubmission>& taken) {
  std::vector<aliases::RefMut<Submission>> guards;
  std::vector<Submission*> borrowed;
  guards.reserve(taken.size());
  borrowed.reserve(taken.size());
  for (const SharedSubmission& shared : taken)
    borrowed.push_back(&*guards.emplace_back(shared.borrow_mut()));
  co_await batch.run(borrowed);
}

}  // namespace

// One batch of a lane, and what becomes of its submissions.
struct Batcher::Round {
  const LaneId& lane;
  Queue taken;
  Queue kept = {};  // submissions that stay for the lane's next batch
  Time now{};
  bool has_progress = false;
  bool is_locked = false;  // the batch has met another transaction's lock
};

Batcher::Batcher(mvcc::Service& service, Executor& executor, ScanCursors& cursors,
                 ClusterCommands& cluster)
    : context_{service, executor, cursors, cluster} {}
Batcher::~Batcher() = default;

Task<void> Batcher::run(SharedSubmission shared) {
  const Time now = co_await time_now();
  // The pointer `done` is used after the borrow below has ended, when a Batch may have borrowed the
  // submission. That is safe, because a Batch never touches this field.
  cluster::Signal* done = nullptr;
  {
    const auto submission = shared.borrow_mut();
    PATINA_ASSERT(submission->count > 0, "a submission has a command");
    submission->replies.clear();
    submission->contended_since.reset();
    submission->contended_keys.clear();
    submission->arrived = submission->accounted_until = now;
    submission->lock_wait = {};
    done = &submission->done;
    LaneId lane = lane_of(*submission);
    const bool may_share = slow_batches_ == 0 && now >= unshared_until_;
    if (may_share && submission->count > 1 && lane.regions.size() > 1) lane = shared_lane();
    enqueue(std::move(lane), shared);
    if (submission->abandonment && !std::exchange(is_sweeping_, true))
      context_.executor.spawn(sweep_lanes()).detach();
  }
  co_await done->wait();
}

// The id of the lane that all multi-region pipelines share. It cannot collide with another lane's
// id, because no other id lists a region twice.
Batcher::LaneId Batcher::shared_lane() { return {{0, 0}, ""}; }

Batcher::LaneId Batcher::lane_of(const Submission& submission) const {
  LaneId id;
  const bool has_key_lanes = !lanes_.empty() && lanes_.begin()->first.regions.empty();
  const ParsedCommand& first = submission.commands.front();
  if (has_key_lanes && first.row->writes && first.keys.size() == 1) {
    id.key = first.keys.front();
    if (lanes_.contains(id)) return id;
    id.key.clear();
  }
  for (std::size_t i = 0; i < submission.count; ++i) {
    for (const std::string_view key : submission.commands[i].keys) {
      const std::uint64_t region = region_of_ ? region_of_(key) : 0;
      const auto place = std::ranges::lower_bound(id.regions, region);
      if (place == id.regions.end() || *place != region) id.regions.insert(place, region);
    }
  }
  return id;
}

void Batcher::enqueue(LaneId id, SharedSubmission submission) {
  const auto [lane, is_new] = lanes_.try_emplace(std::move(id));
  lane->second.push_back(std::move(submission));
  if (is_new) context_.executor.spawn(drive(lane->first)).detach();
}

void Batcher::disperse(Queue& submissions) {
  for (const SharedSubmission& shared : std::exchange(submissions, {})) {
    const auto each = shared.borrow();
    enqueue(lane_of(*each), shared);
  }
}

// If a batch over several regions is slow, one of them may have no leader. The shared lane is then
// split up, so that pipelines that do not need that region can go on.
Task<void> Batcher::watch_for_delay(bool& is_slow) {
  co_await sleep_for(slow_batch_time);
  is_slow = true;
  ++slow_batches_;
  if (const auto lane = lanes_.find(shared_lane()); lane != lanes_.end()) disperse(lane->second);
}

Task<void> Batcher::lock_contended_keys(Batch& batch, const Queue& waiting) const {
  std::set<std::string> keys;
  Time deadline = Time::max();
  for (const SharedSubmission& shared : waiting) {
    const auto each = shared.borrow();
    keys.insert(each->contended_keys.begin(), each->contended_keys.end());
    const Time since = each->contended_since.value_or(each->arrived);
    deadline = std::min<Time>(deadline, since + context_.options.patience);
  }
  co_await batch.locks().acquire(keys, deadline);
}

Task<void> Batcher::run_round(Round& round, Batch& batch) {
  Queue& waiting = lanes_.at(round.lane);
  const bool takes_locks = round.lane.regions.empty() && !round.lane.is_of_readers;
  if (takes_locks) co_await lock_contended_keys(batch, waiting);
  const Time now = co_await time_now();
  drop_abandoned(round.lane, now);
  if (takes_locks) granted_.insert(round.lane);
  round.taken = std::exchange(waiting, {});
  if (round.lane.regions.size() < 2) co_return co_await borrow_and_run(batch, round.taken);
  bool is_slow = false;
  co_await beside(borrow_and_run(batch, round.taken), watch_for_delay(is_slow));
  slow_batches_ -= is_slow ? 1 : 0;
}

// After a conflict in the shared lane, its pipelines move to the lanes of their own regions.
// Smaller batches are less likely to conflict.
void Batcher::after_shared_setback(Round& round) {
  if (++shared_setbacks_ > 1) unshared_until_ = round.now + slow_batch_time;
  for (const SharedSubmission& shared : round.taken) {
    const auto each = shared.borrow_mut();
    each->replies.clear();
  }
  disperse(round.taken);
}

Task<void> Batcher::drive(LaneId id) {
  using std::chrono::milliseconds;
  Queue& waiting = lanes_.at(id);
  const bool is_shared = id == shared_lane();
  milliseconds backoff{0};
  for (Time now = co_await time_now(); !waiting.empty(); now = co_await time_now()) {
    Round round{id, {}};
    Batch batch(context_, now < large_values_until_ ? 0 : 16);
    co_await run_round(round, batch);
    round.now = co_await time_now();
    batch.locks().release();
    end_grant(id, round.now);
    if (batch.has_met_large_value()) large_values_until_ = round.now + std::chrono::seconds(10);
    if (batch.outcome() == Batch::Outcome::committed) {
      if (is_shared) shared_setbacks_ = 0;
      after_commit(round, batch);
    } else if (is_shared && batch.outcome() == Batch::Outcome::contended) {
      after_shared_setback(round);
    } else if (batch.outcome() == Batch::Outcome::contended) {
      after_contention(round, batch, backoff > milliseconds(0));
    } else {
      std::ranges::move(std::exchange(waiting, {}), std::back_inserter(round.taken));
      after_failure(round, batch);
      if (is_shared) disperse(round.kept);
    }
    std::ranges::move(waiting, std::back_inserter(round.kept));
    waiting = std::move(round.kept);
    // After a conflict, pause only briefly: another writer has just committed, and a long pause
    // would only let that writer win again.
    const milliseconds pause = std::min(backoff, milliseconds(round.is_locked ? 64 : 2));
    backoff = round.has_progress ? milliseconds(0) : 2 * pause + milliseconds(1);
    if (!round.has_progress && pause > milliseconds(0) && !waiting.empty())
      co_await sleep_for(pause);
  }
  lanes_.erase(id);
}

void Batcher::after_commit(Round& round, const Batch& batch) {
  for (std::size_t i = 0; i < round.taken.size(); ++i) {
    const SharedSubmission& shared = round.taken[i];
    const auto each = shared.borrow_mut();
    const Batch::Stop& stop = batch.stop(i);
    if (!each->replies.empty() || stop.reason == Batch::Stop::Reason::too_large) {
      round.has_progress = true;
      each->done.set();
    } else if (stop.reason == Batch::Stop::Reason::locked) {
      round.is_locked = true;
      wait_for_key(round, shared, *each, stop.key,
                   error("UNREACHABLE " + stop.key + " stays locked"));
    } else {
      each->account(round.now, false);
      round.kept.push_back(shared);
    }
  }
}

// After a first write conflict, the same batch runs again. After a repeated conflict or a lock, the
// commands that write the contended keys move to those keys' lanes.
void Batcher::after_contention(Round& round, const Batch& batch, bool is_repeated) {
  round.is_locked = batch.has_met_lock();
  std::set<std::string_view> keys;
  if (is_repeated || round.is_locked)
    keys.insert(batch.contended_keys().begin(), batch.contended_keys().end());
  for (const SharedSubmission& shared : round.taken) {
    const auto each = shared.borrow_mut();
    const std::size_t ran = std::exchange(each->replies, {}).size();
    std::optional<std::string> first;
    for (std::size_t i = 0; i < std::min(ran, each->count) && !first; ++i) {
      const std::vector<std::string_view>& own = each->commands[i].keys;
      const auto key = std::ranges::find_if(own, [&](auto name) { return keys.contains(name); });
      if (key == own.end() || !each->commands[i].row->writes) continue;
      if (i == 0) first = *key;
      if (i > 0) each->count = i;
    }
    if (first)
      wait_for_key(round, shared, *each, *first, batch.error());
    else if (round.lane.is_of_readers)
      enqueue(lane_of(*each), shared);  // a lock that blocks writers may not block a reader
    else
      round.kept.push_back(shared);
  }
}

// Handles a batch that failed or was refused. If the batch got no answer, submissions that have
// already waited long fail too, because in another batch they would probably wait as long again.
void Batcher::after_failure(Round& round, const Batch& batch) const {
  round.has_progress = true;
  for (const SharedSubmission& shared : round.taken) {
    const auto each = shared.borrow_mut();
    const std::size_t ran = std::exchange(each->replies, {}).size();
    if (batch.outcome() == Batch::Outcome::failed) {
      if (batch.may_have_committed() && ran > 0) {
        each->replies.assign(ran, batch.error());
      } else if (each->is_given_up(round.now)) {
        each->replies.assign(1, abandoned_reply());
      } else if (round.now - each->arrived >= context_.options.patience / 2) {
        each->replies.assign(each->count, batch.error_if_not_run());
      } else {
        round.kept.push_back(shared);
        continue;
      }
    }
    each->done.set();
  }
}

void Batcher::wait_for_key(Round& round, const SharedSubmission& shared, Submission& submission,
                           const std::string& key, const std::string& last_error) {
  LaneId lane{{}, key, !submission.commands.front().row->writes};
  submission.account(round.now, round.is_locked && lane == round.lane);
  if (!submission.contended_since)
    submission.contended_since = lane == round.lane ? submission.arrived : round.now;
  if (submission.contended_keys.insert(key).second && submission.contended_keys.size() > 1)
    submission.contended_since = round.now;  // a conflict on a new key restarts the timeout
  if (round.now - *submission.contended_since >= context_.options.patience) {
    submission.replies.push_back(last_error);
    submission.done.set();
  } else if (lane == round.lane) {
    round.kept.push_back(shared);
  } else {
    enqueue(std::move(lane), shared);
  }
}

}  // namespace patina::resp
