// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/arguments.hpp>
#include <grader/cli/start.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/engine/os/laptop.hpp>

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <stdexcept>

namespace grader {
namespace {

// Looks for the course's root at or above three places, in this order: the current directory, the
// folder of the ./grade script that was typed, and the folder of this executable. Unlike all other
// messages, the error message does not come from the message catalogue. The catalogue is part of
// the course, so it cannot be loaded if no course is found.
std::filesystem::path root_of_course() {
  const char* const typed = std::getenv("PATINA_ROOT");
  for (const auto& start :
       {std::filesystem::current_path(), std::filesystem::path(typed == nullptr ? "/" : typed),
        std::filesystem::read_symlink("/proc/self/exe").parent_path()}) {
    try {
      return find_root(start);
    } catch (const UsageError&) {
      continue;
    }
  }
  throw UsageError("There is no course here: go to the folder that holds `grade` and `labs`.");
}

// This must run before the arguments are declared, because their help texts are translated too.
void choose_language(const std::vector<std::string>& words) {
  for (std::size_t i = 0; i + 1 < words.size() && words[i] != "--"; ++i)
    for (const std::string language : {"en", "zh"})
      if (words[i] == "--lang=" + language || (words[i] == "--lang" && words[i + 1] == language))
        ::setenv("PATINA_LANG", language.c_str(), 1);
}

void print_error(const std::string& sentence) { fmt::print(stderr, "{}\n", translated(sentence)); }

}  // namespace

Context prepare_context(const std::vector<std::string>& typed) {
  Context context;
  context.root = root_of_course();
  choose_language(typed);
  load_catalogue(context.root);
  return context;
}

void declare_general_options(Arguments& arguments, Context& context) {
  arguments.all().choice(
      "--color", {"auto", "always", "never"},
      [&context](const std::string& word) { context.color = word; }, say("main.color"));
  arguments.all().choice(
      "--lang", {"en", "zh"}, [](const std::string&) {}, say("main.language"));
}

int run_guarded(int (*program)(int, char**), int count, char** words) {
  try {
    os::print_laptop_paths();
    return program(count, words);
  } catch (const UsageError& error) {
    print_error(error.what());
    return exit_usage;
  } catch (const MachineError& error) {
    print_error(error.what());
  } catch (const CourseError& error) {
    print_error(say("main.fault-of-course", error.what()));
  } catch (const std::exception& error) {
    print_error(say("main.fault-of-grader", error.what()));
  }
  return exit_fault;
}

void start_larger_program(const char* variable) {
  const char* const root = std::getenv("PATINA_ROOT");  // set by the ./grade script
  if (root == nullptr) throw std::runtime_error("this program is started by ./grade alone");
  std::string script = std::string(root) + "/grade";
  std::string typed = read_text("/proc/self/cmdline");  // each argument ends in a zero byte
  std::string shell = "sh";
  std::vector<char*> words = {shell.data(), script.data()};
  for (std::size_t at = typed.find('\0') + 1; at < typed.size(); at = typed.find('\0', at) + 1)
    words.push_back(typed.data() + at);
  words.push_back(nullptr);
  ::setenv(variable, "1", 1);
  ::execv("/bin/sh", words.data());
  throw std::runtime_error("/bin/sh does not start");
}

}  // namespace grader
