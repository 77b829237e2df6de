// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/noted_view.hpp>

#include <testkit/mvcc/row_events.hpp>
#include <testkit/notes.hpp>

#include <deque>
#include <utility>

namespace testkit::mvcc {
namespace {

// Records the lookups of one view for the report. Consecutive lookups are merged into one event,
// which shows only the last few of them.
class LookupLog {
 public:
  explicit LookupLog(std::shared_ptr<std::optional<Lookup>> last) : last_(std::move(last)) {}

  void add(Lookup lookup) {
    if (!is_newest_row_event(event_)) {
      series_ = std::make_shared<Series>();
      event_ = note_row_event([series = series_] { return series->text(); });
    }
    *last_ = lookup;
    if (++series_->count > Series::told_max) series_->told.pop_back();
    series_->told.push_front(std::move(lookup));
  }

 private:
  struct Series {
    static constexpr std::size_t told_max = 6;

    std::string text() const {
      std::string lines;
      for (const Lookup& lookup : told) lines += lookup_text(lookup) + "\n";
      if (count > told.size()) lines += std::to_string(count - told.size()) + " earlier lookups";
      return lines;
    }

    std::deque<Lookup> told;  // the newest first
    std::size_t count = 0;
  };

  std::shared_ptr<std::optional<Lookup>> last_;
  std::shared_ptr<Series> series_;
  std::uint64_t event_ = 0;
};

class NotedCursor final : public patina::storage::Cursor {
 public:
  NotedCursor(std::unique_ptr<Cursor> cursor, patina::storage::Family family, LookupLog& log)
      : cursor_(std::move(cursor)), family_(family), log_(&log) {}

  void seek(std::string_view key) override {
    cursor_->seek(key);
    note("seek", key);
  }
  void seek_before(std::string_view key) override {
    cursor_->seek_before(key);
    note("seek_before", key);
  }
  void seek_last() override {
    cursor_->seek_last();
    note("seek_last", std::nullopt);
  }
  void next() override {
    cursor_->next();
    note("next", std::nullopt);
  }
  void previous() override {
    cursor_->previous();
    note("previous", std::nullopt);
  }
  bool is_valid() const override { return cursor_->is_valid(); }
  std::string_view key() const override { return cursor_->key(); }
  std::string_view value() const override { return cursor_->value(); }

 private:
  void note(const char* call, std::optional<std::string_view> key) {
    if (!keeps_notes()) return;
    Lookup lookup{call, family_, std::optional<std::string>(key), std::nullopt};
    if (is_valid()) lookup.found.emplace(cursor_->key(), cursor_->value());
    log_->add(std::move(lookup));
  }

  std::unique_ptr<Cursor> cursor_;
  patina::storage::Family family_;
  LookupLog* log_;
};

class NotedView final : public patina::storage::View {
 public:
  NotedView(std::unique_ptr<View> view, std::shared_ptr<std::optional<Lookup>> last)
      : view_(std::move(view)), log_(std::move(last)) {}

  std::optional<std::string> get(patina::storage::Family family,
                                 std::string_view key) const override {
    std::optional<std::string> value = view_->get(family, key);
    if (!keeps_notes()) return value;
    Lookup lookup{"get", family, std::string(key), std::nullopt};
    if (value) lookup.found.emplace(key, *value);
    log_.add(std::move(lookup));
    return value;
  }
  std::unique_ptr<patina::storage::Cursor> cursor(patina::storage::Family family) const override {
    return std::make_unique<NotedCursor>(view_->cursor(family), family, log_);
  }
  std::optional<patina::storage::EngineError> failure() const override { return view_->failure(); }

 private:
  std::unique_ptr<View> view_;
  mutable LookupLog log_;
};

}  // namespace

std::unique_ptr<patina::storage::View> with_noted_lookups(
    std::unique_ptr<patina::storage::View> view, std::shared_ptr<std::optional<Lookup>> last) {
  if (!keeps_notes()) return view;
  return std::make_unique<NotedView>(std::move(view), std::move(last));
}

}  // namespace testkit::mvcc
