// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Flusher: writes committed rows from memory into SQLite, many at a time, and not in the loop.
//
// Interface:
//   Flusher flusher(rows, sqlite, log, background, notes)
//   flusher.flush()               begins a flush; if one is running, another one follows it
//   co_await flusher.flushed()    waits until all current rows are durable in SQLite; false: an
//                                 error
//   flusher.ingest(rows, notes, done)   the next flush also replaces a range of rows, and then
//                                 calls `done`, before anything else can see the result
//   flusher.on_done(function)     calls it after each flush: the log may be cut then
//
// `notes` says how far each group is applied. It is stored in the same transaction as the rows, so
// a restart knows from which entry on to apply again. The log is synced first, because SQLite must
// not contain rows whose entries the log could lose.
// Invariants: one flush at a time, and none after an error.
// Thread rule: the executor's thread; the Offload writes to SQLite.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/oneshot.hpp>
#include <patina/storage/layered_engine.hpp>
#include <patina/storage/sqlite_engine.hpp>
#include <patina/task.hpp>
#include <server/wal/node_log.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace patina::cluster {

class Flusher {
 public:
  using Notes = std::function<storage::Notes()>;

  Flusher(storage::LayeredEngine& rows, storage::SqliteEngine& sqlite, NodeLog& log,
          Offload& background, Notes notes);
  Flusher(const Flusher&) = delete;
  Flusher& operator=(const Flusher&) = delete;

  void on_done(std::function<void()> done) { done_ = std::move(done); }
  const std::optional<storage::EngineError>& failure() const { return failure_; }

  void flush();
  Task<bool> flushed();
  // REQUIRES: until `done`, nobody reads or writes a row of the range.
  void ingest(storage::Ingest rows, const storage::Notes& notes, std::function<void()> done);

 private:
  struct Ingests {
    std::vector<storage::Ingest> rows;
    storage::Notes notes;
    std::vector<std::function<void()>> done;
  };

  struct Job {
    std::shared_ptr<const storage::Layer> rows;
    storage::Notes notes;
    LogSync log;
    std::optional<storage::EngineError> failure;
    Ingests ingests;

    void run(storage::SqliteEngine& sqlite) {
      log.run();
      if (!log.is_done()) {
        failure = storage::EngineError{"the log could not be synced", false};
        return;
      }
      const auto written = sqlite.write_layer(*rows, notes, ingests.rows);
      if (!written.has_value()) failure = written.error();
    }
  };

  void end(Job& job);

  // Between two flushes no View holds SQLite's log: it can begin anew, and stays short. The
  // flushed rows are freed there too, which would stall the loop for milliseconds.
  void begin_checkpoint(std::shared_ptr<const storage::Layer> flushed);

  storage::LayeredEngine& rows_;
  storage::SqliteEngine& sqlite_;
  NodeLog& log_;
  Offload& background_;
  Notes notes_;
  std::function<void()> done_;
  Ingests ingests_;                           // for the next flush
  std::vector<OneshotSender<bool>> waiting_;  // for a flush that has not begun
  std::vector<OneshotSender<bool>> told_;     // for the one under way
  std::optional<storage::EngineError> failure_;
  bool is_flushing_ = false;
  bool is_wanted_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace patina::cluster
