// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade update [FROM]: in a handout, the course's fixes; what the learner edited stays.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/handout/update.hpp>

#include <fmt/format.h>

#include <memory>

namespace grader {

namespace {

void tell_update(const std::filesystem::path& root, const Update& done) {
  if (done.changed + done.added + done.removed + done.conflicts.size() == 0) {
    fmt::print("{}\n", say("update.nothing"));
    return;
  }
  fmt::print("{}\n", say("update.done", done.changed, done.added, done.removed));
  if (std::filesystem::exists(done.backup))
    fmt::print("{}\n", say("update.backup", done.backup.lexically_relative(root).string()));
  for (const BothChanged& both : done.conflicts)
    fmt::print("{}\n", say(both.is_learners ? "update.yours-stays" : "update.courses-comes",
                           both.path, both.other));
  for (const std::string& lab : done.given_labs) fmt::print("{}\n", say("update.given", lab));
}

void run_update(Context& context, const std::string& from) {
  tell_update(context.root, update(context.root, newer_handout(context.root, from)));
}

}  // namespace

void add_update(Arguments& arguments, Context& context) {
  auto from = std::make_shared<std::string>();
  arguments.verb("update", say("update.about"))
      .operand("from", *from, say("update.from"), "[FROM]")
      .example(say("update.example"))
      .action([&context, from] { run_update(context, *from); });
}

}  // namespace grader
