// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/memory_engine.hpp>

namespace patina::storage {

class MemoryEngine::MemoryCursor final : public Cursor {
 public:
  explicit MemoryCursor(const Rows& rows) : rows_(rows), at_(rows.end()) {}

  void seek(std::string_view key) override { at_ = rows_.lower_bound(key); }
  void seek_before(std::string_view key) override { step_back(rows_.lower_bound(key)); }
  void seek_last() override { step_back(rows_.end()); }
  void next() override {
    PATINA_ASSERT(is_valid(), "next() needs a cursor that stands on a row");
    ++at_;
  }
  void previous() override {
    PATINA_ASSERT(is_valid(), "previous() needs a cursor that stands on a row");
    step_back(at_);
  }

  bool is_valid() const override { return at_ != rows_.end(); }
  std::string_view key() const override {
    PATINA_ASSERT(is_valid(), "key() needs a cursor that stands on a row");
    return at_->first;
  }
  std::string_view value() const override {
    PATINA_ASSERT(is_valid(), "value() needs a cursor that stands on a row");
    return at_->second;
  }

 private:
  void step_back(Rows::const_iterator from) {
    at_ = from == rows_.begin() ? rows_.end() : std::prev(from);
  }

  const Rows& rows_;
  Rows::const_iterator at_;
};

class MemoryEngine::MemoryView final : public View {
 public:
  MemoryView(std::mutex& mutex, Maps maps) : mutex_(mutex), maps_(std::move(maps)) {}
  // Releases the maps under the mutex. write() changes a map in place if no View shares it, and the
  // mutex orders that change after all of this View's reads.
  ~MemoryView() override {
    const std::lock_guard lock(mutex_);
    maps_ = {};
  }
  MemoryView(const MemoryView&) = delete;
  MemoryView& operator=(const MemoryView&) = delete;

  std::optional<std::string> get(Family family, std::string_view key) const override {
    const Rows& rows = *maps_[static_cast<std::size_t>(family)];
    const auto found = rows.find(key);
    return found == rows.end() ? std::nullopt : std::optional(found->second);
  }
  std::unique_ptr<Cursor> cursor(Family family) const override {
    return std::make_unique<MemoryCursor>(*maps_[static_cast<std::size_t>(family)]);
  }

 private:
  std::mutex& mutex_;
  Maps maps_;
};

MemoryEngine::MemoryEngine()
    : maps_{std::make_shared<Rows>(), std::make_shared<Rows>(), std::make_shared<Rows>()} {}
MemoryEngine::~MemoryEngine() = default;

std::unique_ptr<View> MemoryEngine::view() const {
  const std::lock_guard lock(mutex_);
  return std::make_unique<MemoryView>(mutex_, maps_);
}

Result<void, EngineError> MemoryEngine::write(const Batch& batch) {
  const std::lock_guard lock(mutex_);
  for (const Change& change : batch.changes()) {
    Rows& rows = own(change.family);
    if (change.value)
      rows.insert_or_assign(change.key, *change.value);
    else
      rows.erase(change.key);
  }
  return {};
}

MemoryEngine::Rows& MemoryEngine::own(Family family) {
  std::shared_ptr<Rows>& rows = maps_[static_cast<std::size_t>(family)];
  if (rows.use_count() > 1) rows = std::make_shared<Rows>(*rows);
  return *rows;
}

}  // namespace patina::storage
