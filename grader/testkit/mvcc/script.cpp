// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/script.hpp>

#include <testkit/mvcc/decoded.hpp>

namespace testkit::mvcc {

Command::Command(const std::string& line) {
  std::istringstream input(line);
  input >> verb >> transaction;
  for (std::string word; input >> word;) {
    const std::size_t equals = std::min(word.find('='), word.size());
    if (word.starts_with("--"))
      options[word.substr(2, equals - 2)] = word.substr(std::min(equals + 1, word.size()));
    else
      words.push_back(word);
  }
}

patina::mvcc::Timestamp Command::commit() const {
  return moment(transaction.substr(std::min(transaction.find('@') + 1, transaction.size())));
}

std::string Command::option(const std::string& name, const std::string& otherwise) const {
  const auto found = options.find(name);
  return found == options.end() ? otherwise : found->second;
}

std::uint64_t Command::number(const std::string& name, std::uint64_t otherwise) const {
  return has(name) ? std::strtoull(options.at(name).c_str(), nullptr, 10) : otherwise;
}

std::vector<patina::mvcc::Mutation> Command::mutations() const {
  std::vector<patina::mvcc::Mutation> all;
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    if (equals == word.npos)
      all.push_back({patina::mvcc::LockKind::erase, word.substr(word.starts_with("-")), ""});
    else
      all.push_back({patina::mvcc::LockKind::put, word.substr(0, equals),
                     long_text(word.substr(equals + 1))});
  }
  return all;
}

patina::mvcc::Timestamp Command::moment(const std::string& word) {
  if (word == "newest") return patina::mvcc::newest;
  return patina::mvcc::Timestamp{std::strtoull(word.c_str(), nullptr, 10)};
}

std::string words_of(patina::storage::Family family, std::string_view value) {
  if (family == patina::storage::Family::data) return short_text(value);
  if (family == patina::storage::Family::write)
    return describe(decoded(patina::mvcc::decode_record, "encode(Record)", value));
  const patina::mvcc::Lock lock = decoded(patina::mvcc::decode_lock, "encode(Lock)", value);
  std::string text = describe(lock).substr(5) + ", primary " + lock.primary + ", lives " +
                     std::to_string(lock.ttl_ms) + " ms";
  // A new lock's min_commit may be start + 1, or start + 2, which is the next timestamp that a
  // client can get. Both are correct, so only a later min_commit is shown.
  if (lock.min_commit > lock.start + 2) text += ", commits behind a reader";
  return text;
}

Rows rows_of(const patina::storage::View& view, patina::storage::Family family) {
  Rows rows;
  const auto cursor = view.cursor(family);
  for (cursor->seek(""); cursor->is_valid(); cursor->next()) {
    std::string name;
    if (family == patina::storage::Family::lock) {
      name = printable(decoded(patina::mvcc::decode_key, "encode_key", cursor->key()));
    } else {
      const auto version = decoded(patina::mvcc::decode_version, "encode_version", cursor->key());
      name = printable(version.key) + " @" + to_string(version.at);
    }
    rows.emplace_back(std::move(name), words_of(family, cursor->value()));
  }
  return rows;
}

void show_changes(patina::storage::Family family, const Rows& before, const Rows& after,
                  Lines& shown) {
  static constexpr const char* names[] = {"data   ", "lock   ", "write  "};
  const std::string name = names[static_cast<std::size_t>(family)];
  const auto show = [&](char mark, const std::string& row) {
    shown.push_back("  " + std::string(1, mark) + " " + name + row);
  };
  const auto found_in = [](const Rows& rows, const std::string& key) {
    return std::find_if(rows.begin(), rows.end(),
                        [&](const auto& row) { return row.first == key; });
  };
  for (const auto& [key, text] : before)
    if (found_in(after, key) == after.end()) show('-', key);
  for (const auto& [key, text] : after) {
    const auto old = found_in(before, key);
    if (old == before.end() || old->second != text)
      show(old == before.end() ? '+' : '~', key + ": " + text);
  }
}

std::string add_rows(ScriptStore& store, const Command& command) {
  using patina::storage::Family;
  patina::storage::Batch batch;
  const patina::mvcc::Timestamp start = command.start();
  const std::vector<patina::mvcc::Mutation> mutations = command.mutations();
  for (const auto& [kind, key, value] : mutations) {
    const bool is_put = kind == patina::mvcc::LockKind::put;
    const bool is_long = value.size() > patina::mvcc::short_value_bytes_max;
    const auto kept = is_put && !is_long ? std::optional(value) : std::nullopt;
    if (is_long) batch.put(Family::data, patina::mvcc::encode_version(key, start), value);
    if (!command.has_commit()) {
      const patina::mvcc::Lock lock{kind,      command.option("primary", mutations[0].key),
                                    start,     command.number("ttl", 1000),
                                    start + 1, kept};
      batch.put(Family::lock, patina::mvcc::encode_key(key), encode(lock));
      continue;
    }
    const auto written = is_put ? patina::mvcc::RecordKind::put : patina::mvcc::RecordKind::erase;
    batch.put(Family::write, patina::mvcc::encode_version(key, command.commit()),
              encode(patina::mvcc::Record{written, start, kept}));
  }
  static_cast<void>(store.engine.write(batch));
  return "";
}

std::string add_rollbacks(ScriptStore& store, const Command& command) {
  patina::storage::Batch batch;
  for (const std::string& key : command.words)
    batch.put(
        patina::storage::Family::write, patina::mvcc::encode_version(key, command.start()),
        encode(patina::mvcc::Record{patina::mvcc::RecordKind::rollback, command.start(), {}}));
  static_cast<void>(store.engine.write(batch));
  return "";
}

ScriptPlayer::ScriptPlayer(Verbs verbs) : verbs_(std::move(verbs)) {
  verbs_.insert({{"wrote", add_rows}, {"locked", add_rows}, {"undid", add_rollbacks}});
}

Lines ScriptPlayer::play(const std::string& line) {
  const Command command(line);
  const auto verb = verbs_.find(command.verb);
  if (verb == verbs_.end() && command.verb != "rows")
    return {"  no such command: see testkit/mvcc/script.hpp"};
  Lines shown;
  const std::vector<Rows> before = command.verb == "rows" ? std::vector<Rows>(3) : all_rows();
  if (verb != verbs_.end())
    if (std::string answer = verb->second(store_, command); !answer.empty())
      shown.push_back("  " + std::move(answer));
  const std::vector<Rows> after = all_rows();
  for (const patina::storage::Family family : patina::storage::families) {
    const auto i = static_cast<std::size_t>(family);
    show_changes(family, before[i], after[i], shown);
  }
  return shown;
}

std::vector<Rows> ScriptPlayer::all_rows() const {
  std::vector<Rows> all;
  for (const patina::storage::Family family : patina::storage::families)
    all.push_back(rows_of(*store_.view(), family));
  return all;
}

Play script_player(Verbs verbs) {
  return [player = std::make_shared<ScriptPlayer>(std::move(verbs))](const std::string& command) {
    return player->play(command);
  };
}

}  // namespace testkit::mvcc
