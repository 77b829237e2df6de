// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/shown_rows.hpp>

namespace testkit::mvcc {

ShownRows::ShownRows(patina::storage::Engine& engine, WordsOfMoment words_of)
    : engine_(engine), words_of_(std::move(words_of)) {
  patina::storage::Batch all;
  const auto view = engine.view();
  for (const patina::storage::Family family : patina::storage::families) {
    const auto cursor = view->cursor(family);
    for (cursor->seek(""); cursor->is_valid(); cursor->next())
      all.put(family, std::string(cursor->key()), std::string(cursor->value()));
  }
  remember(all);
}

patina::Result<void, patina::storage::EngineError> ShownRows::write(
    const patina::storage::Batch& batch) {
  auto written = engine_.write(batch);
  if (written.has_value()) remember(batch);
  return written;
}

sim::Lane ShownRows::lane() const {
  using patina::storage::Family;
  std::map<std::string, std::string> keys;
  const auto view = rows_.view();
  const auto locks = view->cursor(Family::lock);
  for (locks->seek(""); locks->is_valid(); locks->next()) {
    const auto key = patina::mvcc::decode_key(locks->key());
    const auto lock = patina::mvcc::decode_lock(locks->value());
    if (key && lock)
      add(keys[*key], "locked by " + words_of_(lock->start) + ": " +
                          std::string(name_of(lock->kind)) + value(lock->short_value));
  }
  std::map<std::string, std::size_t> versions;
  const auto records = view->cursor(Family::write);
  for (records->seek(""); records->is_valid(); records->next()) {
    const auto version = patina::mvcc::decode_version(records->key());
    const auto record = patina::mvcc::decode_record(records->value());
    if (version && record && ++versions[version->key] <= versions_max)
      add(keys[version->key], std::string(name_of(record->kind)) + value(record->short_value) +
                                  " " + words_of_(version->at));
  }
  sim::Lane lane;
  for (auto& [key, words] : keys) lane.emplace_back("key " + key, std::move(words));
  return lane;
}

void ShownRows::add(std::string& words, const std::string& more) {
  words += (words.empty() ? "" : ", ") + more;
}

std::string ShownRows::value(const std::optional<std::string>& value) {
  if (!value) return "";
  std::string text = value->size() > value_bytes_max
                         ? ".." + value->substr(value->size() - value_bytes_max)
                         : *value;
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c == ',' || c == ';'; }, '.');
  return " " + text;
}

}  // namespace testkit::mvcc
