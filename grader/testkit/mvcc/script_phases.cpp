// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/script_phases.hpp>

namespace testkit::mvcc {

std::string prewrite(ScriptStore& store, const Command& command) {
  patina::mvcc::Prewrite request{command.start(), "", command.mutations(),
                                 command.number("ttl", 1000), command.has("whole")};
  if (!request.mutations.empty())
    request.primary = command.option("primary", request.mutations[0].key);
  const auto answer =
      store.apply(patina::mvcc::prewrite(*store.view(), request, store.newest_read));
  if (answer.committed) return "committed at " + to_string(*answer.committed);
  if (answer.conflict && answer.conflict->with == request.start)
    // The text names no key, because a correct answer may name any key of the request.
    return "refused: it was rolled back";
  if (answer.conflict)
    return "refused: " + to_string(answer.conflict->with) + " has committed " +
           answer.conflict->key + " at " + to_string(answer.conflict->committed);
  std::string text;
  for (const patina::mvcc::Blocker& blocker : answer.blockers)
    text += (text.empty() ? "blocked: " : "; ") + told(blocker);
  return text.empty() ? "locked" : text;
}

std::string commit(ScriptStore& store, const Command& command) {
  const auto answer = store.apply(
      patina::mvcc::commit(*store.view(), {command.start(), command.commit(), command.words}));
  static constexpr const char* names[] = {"committed", "it was rolled back",
                                          "too early: a reader was told that it commits later"};
  return names[static_cast<int>(answer.outcome)];
}

Verbs script_phases() {
  Verbs verbs = script_reads();
  verbs.insert({{"prewrite", prewrite}, {"commit", commit}});
  return verbs;
}

}  // namespace testkit::mvcc
