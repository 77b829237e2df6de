// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/flusher.hpp>

namespace patina::cluster {

Flusher::Flusher(storage::LayeredEngine& rows, storage::SqliteEngine& sqlite, NodeLog& log,
                 Offload& background, Notes notes)
    : rows_(rows), sqlite_(sqlite), log_(log), background_(background), notes_(std::move(notes)) {}

void Flusher::flush() {
  if (failure_) return;
  if (is_flushing_) {
    is_wanted_ = true;
    return;
  }
  is_flushing_ = true;
  is_wanted_ = false;
  told_.swap(waiting_);
  const auto job = std::make_shared<Job>(
      Job{rows_.freeze(), notes_(), log_.begin_sync(), {}, std::exchange(ingests_, {})});
  for (const auto& [name, note] : job->ingests.notes) job->notes[name] = note;
  const std::weak_ptr<bool> alive = alive_;
  background_.start([job, &sqlite = sqlite_] { job->run(sqlite); },
                    [this, alive, job] {
                      if (!alive.expired()) end(*job);
                    });
}

Task<bool> Flusher::flushed() {
  auto [sender, receiver] = oneshot<bool>();
  waiting_.push_back(std::move(sender));
  flush();
  const auto is_done = co_await receiver;
  co_return is_done.has_value() && is_done.value();
}

void Flusher::ingest(storage::Ingest rows, const storage::Notes& notes,
                     std::function<void()> done) {
  ingests_.rows.push_back(std::move(rows));
  for (const auto& [name, note] : notes) ingests_.notes[name] = note;
  if (done) ingests_.done.push_back(std::move(done));
  flush();
}

void Flusher::end(Job& job) {
  failure_ = job.failure;
  if (!failure_) {
    rows_.flushed();
    for (const auto& done : job.ingests.done) done();
  }
  for (auto& sender : std::exchange(told_, {}))
    static_cast<void>(std::move(sender).send(!failure_.has_value()));
  if (done_) done_();
  if (!failure_) begin_checkpoint(std::move(job.rows));
}

void Flusher::begin_checkpoint(std::shared_ptr<const storage::Layer> flushed) {
  const auto failure = std::make_shared<std::optional<storage::EngineError>>();
  const std::weak_ptr<bool> alive = alive_;
  background_.start(
      [failure, flushed = std::move(flushed), &sqlite = sqlite_]() mutable {
        flushed.reset();
        if (const auto done = sqlite.checkpoint(); !done.has_value()) *failure = done.error();
      },
      [this, alive, failure] {
        if (alive.expired()) return;
        is_flushing_ = false;
        failure_ = *failure;
        if (failure_ && done_) done_();
        if (is_wanted_) flush();
      });
}

}  // namespace patina::cluster
