// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/noted_engine.hpp>

#include <patina/storage/memory_engine.hpp>
#include <testkit/mvcc/noted_view.hpp>
#include <testkit/mvcc/row_events.hpp>
#include <testkit/mvcc/row_words.hpp>
#include <testkit/notes.hpp>

#include <optional>
#include <utility>
#include <vector>

namespace testkit {

struct NotedEngine::Contents {
  patina::storage::MemoryEngine engine;
  // The old contents of the rows that the last write touched. Only the test's thread uses this.
  std::optional<std::vector<patina::storage::Change>> before;
  std::optional<mvcc::Lookup> lookup;  // the last lookup since the last write

  std::string key_of_interest() const {
    if (lookup && lookup->key) return *lookup->key;
    if (lookup && lookup->found) return lookup->found->first;
    return before && !before->empty() ? before->front().key : "";
  }
};

NotedEngine::NotedEngine() : contents_(std::make_shared<Contents>()) {}
NotedEngine::~NotedEngine() = default;

std::unique_ptr<patina::storage::View> NotedEngine::view() const {
  show();
  return mvcc::with_noted_lookups(peek(), {contents_, &contents_->lookup});
}

NotedEngine::Written NotedEngine::write(const patina::storage::Batch& batch) {
  if (keeps_notes()) {
    // `old` must be closed before the write below. Otherwise the engine would copy its rows.
    const auto old = peek();
    contents_->lookup.reset();
    auto& before = contents_->before.emplace();
    for (const patina::storage::Change& change : batch.changes())
      before.push_back({change.family, change.key, old->get(change.family, change.key)});
    mvcc::note_row_event([batch] { return mvcc::batch_text(batch); });
    show();
  }
  return contents_->engine.write(batch);
}

std::unique_ptr<patina::storage::View> NotedEngine::peek() const {
  return contents_->engine.view();
}

NotedEngine::Written NotedEngine::set_up(const patina::storage::Batch& batch) {
  if (keeps_notes()) {
    contents_->before.reset();
    contents_->lookup.reset();
  }
  return contents_->engine.write(batch);
}

void NotedEngine::show() const {
  if (!keeps_notes()) return;
  note_state("rows", [contents = contents_] {
    std::string rows =
        mvcc::rows_text(*contents->engine.view(), contents->before, contents->key_of_interest());
    if (!contents->lookup) return rows;
    return "The last lookup, in the " + mvcc::lookup_text(*contents->lookup) + "\n" + rows;
  });
}

}  // namespace testkit
