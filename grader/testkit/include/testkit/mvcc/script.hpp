// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scripts of lab 04: requests to one store, and what each of them did to the three families.
//
// Interface:
//   Verbs verbs = script_reads();     the commands of 4b (script_reads.hpp); 4c and 4d have more
//   script_player(verbs)              carries out one command after the other, on an empty store
// Tests keep whole scripts by testkit/transcript.hpp. `./grade play 04 script FILE` plays them.
//
// Timestamps are plain numbers, and "20@30" is transaction 20 committed at 30. "a=x" puts x, and
// "-a" erases a; x*300 is a value of 300 letters. These commands are always there:
//   wrote 10@20 a=x -b       both stand there as transaction 10 committed them
//   locked 30 a=y --primary=b   transaction 30 has locked a; without --primary the first key is it
//   undid 24 a               transaction 24 was rolled back on a
//   rows                     all rows, as they are
// What is shown of a command: its answer, and each row that came (+), changed (~) or went (-).
//
// Is compiled only into programs with the code under judgement, which encodes and decodes the rows.
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/mvcc/requests.hpp>
#include <testkit/mvcc/noted_engine.hpp>
#include <testkit/mvcc/words.hpp>
#include <testkit/transcript.hpp>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace testkit::mvcc {

// "commit 20@30 a b --whole --ttl=3000"
struct Command {
  explicit Command(const std::string& line);

  patina::mvcc::Timestamp start() const { return moment(transaction); }
  patina::mvcc::Timestamp commit() const;
  bool has_commit() const { return transaction.find('@') != transaction.npos; }
  bool has(const std::string& option) const { return options.contains(option); }
  std::string option(const std::string& name, const std::string& otherwise) const;
  std::uint64_t number(const std::string& name, std::uint64_t otherwise) const;
  std::vector<patina::mvcc::Mutation> mutations() const;
  static patina::mvcc::Timestamp moment(const std::string& word);

  std::string verb;
  std::string transaction;  // the first word: "20@30", or "20"
  std::vector<std::string> words;
  std::map<std::string, std::string> options;
};

struct ScriptStore {
  NotedEngine engine;
  patina::mvcc::Timestamp newest_read;

  std::unique_ptr<patina::storage::View> view() const { return engine.view(); }
  template <class Step>
  auto apply(Step step) {
    static_cast<void>(engine.write(step.batch));
    return std::move(step.answer);
  }
};

using Verb = std::function<std::string(ScriptStore&, const Command&)>;  // returns the answer
using Verbs = std::map<std::string, Verb>;

// The rows of a family in words, in their order: "a @30: put 20 x".
using Rows = std::vector<std::pair<std::string, std::string>>;

std::string words_of(patina::storage::Family family, std::string_view value);

Rows rows_of(const patina::storage::View& view, patina::storage::Family family);

// What came, changed and went, in the order of the rows; without `before` all rows.
void show_changes(patina::storage::Family family, const Rows& before, const Rows& after,
                  Lines& shown);

// The rows that a transaction left, whoever wrote them: records if it has a commit timestamp.
std::string add_rows(ScriptStore& store, const Command& command);

std::string add_rollbacks(ScriptStore& store, const Command& command);

class ScriptPlayer {
 public:
  explicit ScriptPlayer(Verbs verbs);

  Lines play(const std::string& line);

 private:
  std::vector<Rows> all_rows() const;

  Verbs verbs_;
  ScriptStore store_;
};

Play script_player(Verbs verbs);

}  // namespace testkit::mvcc
