// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Engine: rows of bytes in order, in three families, on which all of lab 04 stands.
//
// Interface:
//   engine.view()        the rows as they are now, to read
//   engine.write(batch)  changes rows, all of the batch or nothing; durable when it has come back
//   view.get(family, key), view.cursor(family)
//   cursor.seek(key)     to the first row whose key is `key` or comes after it
//   cursor.seek_before(key)     to the last row whose key is before `key`
//   cursor.seek_last()   to the last row of all
//   cursor.next(), cursor.previous(), is_valid(), key(), value()
//
//   MemoryEngine         in memory: fast, forgetful, and the oracle in tests (memory_engine.hpp)
//   SqliteEngine         in a file of SQLite's (sqlite_engine.hpp)
//   LayeredEngine        the newest rows in memory, above another engine (layered_engine.hpp)
//
// Contract:
//   - keys are compared byte by byte, each as a number from 0 to 255, as memcmp does. If one key is
//     the beginning of another, it comes first;
//   - a View shows one moment, however long it lives: a write() after view() changes nothing in it.
//     The engine outlives its views;
//   - if a row can't be read from the disk, the View says so in failure(), and gives no rows from
//     then on. The code that answers clients checks failure() once, after the last read. A
//     cursor's value() may be the read that fails, but only in the family `data`: it is empty then.
// Thread rule: view() and what it gives belong to one thread; write() may run in one other.
#pragma once

#include <patina/result.hpp>
#include <patina/storage/batch.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace patina::storage {

// What the world did to a read or a write. After an error of write() the engine is good for
// nothing: each call says the error again.
struct EngineError {
  std::string what;      // a sentence: what was tried, and what came back
  bool is_full = false;  // the disk, which somebody can do something about
  // The bytes on the disk are wrong: a checksum does not match, or the file is corrupt or cut
  // short. Not an I/O error, and not a file that is foreign, newer or in use.
  bool is_damaged = false;
};

class Cursor {
 public:
  virtual ~Cursor() = default;

  virtual void seek(std::string_view key) = 0;
  virtual void seek_before(std::string_view key) = 0;
  virtual void seek_last() = 0;
  virtual void next() = 0;      // REQUIRES: is_valid()
  virtual void previous() = 0;  // REQUIRES: is_valid()

  virtual bool is_valid() const = 0;  // does it stand on a row? A new one does not
  // Of the row that it stands on, until the cursor moves. REQUIRES: is_valid()
  virtual std::string_view key() const = 0;
  virtual std::string_view value() const = 0;
};

class View {
 public:
  virtual ~View() = default;

  virtual std::optional<std::string> get(Family family, std::string_view key) const = 0;
  // REQUIRES of the caller: the View outlives the cursor.
  virtual std::unique_ptr<Cursor> cursor(Family family) const = 0;
  virtual std::optional<EngineError> failure() const { return std::nullopt; }
};

class Engine {
 public:
  virtual ~Engine() = default;

  virtual std::unique_ptr<View> view() const = 0;
  [[nodiscard]] virtual Result<void, EngineError> write(const Batch& batch) = 0;
};

}  // namespace patina::storage
