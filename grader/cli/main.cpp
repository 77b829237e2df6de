// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The command `grader`, which learners call as ./grade: reads the arguments and calls one verb.
#include <grader/cli/arguments.hpp>
#include <grader/cli/completion.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/start.hpp>
#include <grader/cli/suggestion.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/os/foreground.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string_view>

namespace grader {

namespace {

// What the other commands write is for other people, or for programs.
bool is_translated(const std::string& command) {
  return !has(" bench class course-check handout lint package prove starter submit update ",
              " " + command + " ");
}

// Arguments::parse answers it.
void add_help(Arguments& arguments, Context& /*context*/) {
  arguments.verb("help", say("help.about"));
}

// grader/cmake/help.sh reads these lines. The first two groups have to fit one screen.
void add_verbs(Arguments& arguments, Context& context) {
  arguments.group(say("help.daily"));
  add_watch(arguments, context);
  add_run(arguments, context);
  add_next(arguments, context);
  add_hint(arguments, context);
  add_list(arguments, context);
  add_submit(arguments, context);

  arguments.group(say("help.stuck"));
  add_explain(arguments, context);
  add_show(arguments, context);
  add_debug(arguments, context);
  add_solution(arguments, context);
  add_reset(arguments, context);
  add_doctor(arguments, context);

  arguments.group(say("help.more"));
  add_step(arguments, context);
  add_replay(arguments, context);
  add_demo(arguments, context);
  add_play(arguments, context);
  add_drill(arguments, context);
  add_lint(arguments, context);
  add_bench(arguments, context);
  add_update(arguments, context);
  add_clean(arguments, context);
  add_help(arguments, context);

  arguments.group(say("help.meetup"));
  add_join(arguments, context);
  add_help_me(arguments, context);
  add_leave(arguments, context);
  add_take_home(arguments, context);
  add_room(arguments, context);

  arguments.group(say("help.teaching"));
  add_handout(arguments, context);
  add_package(arguments, context);
  add_class(arguments, context);
  add_starter(arguments, context);
  add_prove(arguments, context);
  add_course_check(arguments, context);
}

// `typed` ends with an empty word.
void refuse_unknown_verb(const Arguments& arguments, Context& context,
                         const std::vector<std::string>& typed) {
  const ExpectedWord read = arguments.expected(typed);
  if (read.verb.empty()) return;
  const bool is_help = read.verb == "help";
  const auto verb = typed.begin() + static_cast<std::ptrdiff_t>(read.verb_index);
  const auto words = is_help ? read.operands : std::vector<std::string>(verb, typed.end() - 1);
  if (words.empty() || std::ranges::count(arguments.verbs(), words.front()) > 0) return;
  if (is_help && words.front() == all_commands) return;
  if (has(" undo restore revert ", " " + words.front() + " "))
    throw UsageError(
        say("main.bad-arguments", say("usage.no-verb", words.front()), say("usage.no-undo")));
  std::string command = suggested_command(context.course(), arguments.verbs(), words);
  if (const auto ids = ids_meant(context.course(), words.front()); is_help && !ids.empty())
    command = (context.course().lab(ids[0]) ? "./grade list " : "./grade explain ") + ids[0];
  throw UsageError(say("main.bad-arguments", say("usage.no-verb", words.front()),
                       command.empty() ? say("main.see-help") : say("usage.try", command)));
}

int run(int count, char** words) {
  std::vector<std::string> typed(words + 1, words + count);
  typed.emplace_back();  // the word that would come next
  Context context = prepare_context(typed);

  Arguments arguments("./grade", say("main.about"), say("main.footer"));
  declare_general_options(arguments, context);
  add_verbs(arguments, context);
  if (!is_translated(arguments.expected(typed).verb)) keep_to_english();
  if (count == 2 && std::string_view(words[1]).starts_with(completion_option)) {
    const std::string line = words[1] + completion_option.size();
    for (const std::string& word : completions(arguments, context, line)) fmt::print("{}\n", word);
    return exit_ok;
  }
  refuse_unknown_verb(arguments, context, typed);
  if (count > 1 && std::string_view(words[1]) == "play") {
    char** const end = words + count;
    char** const dashes = std::find(words, end, std::string_view("--"));
    if (dashes != end) context.program_words.assign(dashes + 1, end);
    count = static_cast<int>(dashes - words);
  }
  std::optional<os::Foreground> foreground;  // `watch` is one only while it judges
  if (arguments.expected(typed).verb != "watch") foreground.emplace(context.root);
  if (arguments.parse(count, words) && !arguments.has_verb()) show_standing(context);
  return context.exit_code;
}

}  // namespace

}  // namespace grader

int main(int count, char** words) { return grader::run_guarded(grader::run, count, words); }
