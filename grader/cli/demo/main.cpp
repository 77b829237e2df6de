// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The smallest of the grader's programs. It is used when ./grade demo is typed before anything is
// built. It runs the same `demo` command as the larger programs, which builds and starts the
// reference solution's cluster.
//
// This program cannot load the course. Each function that would need the course starts the larger
// program `everyday` instead (decision 0039).
#include <grader/cli/arguments.hpp>
#include <grader/cli/build_failure.hpp>
#include <grader/cli/program_code.hpp>
#include <grader/cli/start.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/os/foreground.hpp>

#include <string_view>

namespace grader {

// NOLINTNEXTLINE(readability-convert-member-functions-to-static): Context declares it non-static.
const Course& Context::course() { start_larger_program(for_everyday); }

std::optional<Code> prepare_demo(Context& /*context*/, Tree /*tree*/, Base /*base*/) {
  start_larger_program(for_everyday);
}

void print_failure(const BuildResult& /*built*/, const std::string& /*target*/,
                   const Course& /*course*/) {
  start_larger_program(for_everyday);
}

namespace {

int run_demo(int count, char** words) {
  if (count < 2 || std::string_view(words[1]) != "demo") return exit_usage;
  std::vector<std::string> typed(words + 1, words + count);
  typed.emplace_back();
  Context context = prepare_context(typed);
  Arguments arguments("./grade", say("main.about"), say("main.footer"));
  declare_general_options(arguments, context);
  add_demo(arguments, context);
  const os::Foreground foreground(context.root);
  arguments.parse(count, words);
  return context.exit_code;
}

}  // namespace
}  // namespace grader

int main(int count, char** words) { return grader::run_guarded(grader::run_demo, count, words); }
