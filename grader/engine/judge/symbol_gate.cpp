// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/blame.hpp>
#include <grader/engine/judge/gate.hpp>
#include <grader/engine/judge/symbol_gate.hpp>

#include <algorithm>
#include <cstdlib>

namespace grader {
namespace fs = std::filesystem;
namespace {

template <std::size_t Size>
bool starts_with_any(std::string_view name, const std::string_view (&starts)[Size]) {
  return std::any_of(std::begin(starts), std::end(starts),
                     [&](std::string_view start) { return name.starts_with(start); });
}

// C++ mangles each name. Others are those of C, which the system's functions have; a few are the
// compiler's own.
bool is_of_c(std::string_view name) {
  static constexpr std::string_view compilers[] = {"_Z", "DW.ref.", "__odr_asan",
                                                   "__clang_call_terminate"};
  return !starts_with_any(name, compilers);
}

// operator new and delete for the whole program. The forms that take a place are the library's.
bool is_allocator(std::string_view name) {
  static constexpr std::string_view operators[] = {"_Znw", "_Zna", "_Zdl", "_Zda"};
  static constexpr std::string_view placed[] = {"_ZnwmPv", "_ZnamPv",  "_ZnwjPv",
                                                "_ZnajPv", "_ZdlPvS_", "_ZdaPvS_"};
  return starts_with_any(name, operators) &&
         std::find(std::begin(placed), std::end(placed), name) == std::end(placed);
}

// A template of theirs that the code uses leaves a weak symbol; a strong one is a definition. What
// the testkit leaves to a lab's tests is no concern of ours: a second definition does not link.
bool is_of_others(char type, std::string_view name) {
  static constexpr std::string_view owners[] = {"St", "10__cxxabiv1", "7testkit", "5Catch"};
  static constexpr std::string_view given[] = {"7testkit4raft9make_nodeE",
                                               "7testkit4raft12make_replicaE"};
  if (std::string_view("TDBRGS").find(type) == std::string_view::npos) return false;
  for (const std::string_view start : {"_Z", "N", "K"})  // N: in a namespace, K: const
    if (name.starts_with(start)) name.remove_prefix(start.size());
  return starts_with_any(name, owners) && !starts_with_any(name, given);
}

// Neither the tests nor the library's headers call these. `write` is another matter: a lab about
// files and sockets permits it.
std::string rule_of_call(std::string_view name) {
  static constexpr std::string_view system_calls =
      " _Exit _exit at_quick_exit clone dlopen dlsym execl execle execlp execv execve execvp "
      "execvpe exit fork kill mmap mprotect on_exit popen posix_spawn posix_spawnp prctl "
      "process_vm_readv process_vm_writev ptrace quick_exit setrlimit setsid sigaction signal "
      "sigprocmask system tgkill vfork ";
  static constexpr std::string_view file_calls =
      " dprintf dup dup2 fdopen fopen fopen64 open open64 openat openat64 pwrite pwrite64 pwritev "
      "sendfile splice write writev ";
  const std::string word = " " + std::string(name) + " ";
  return has(system_calls, word) ? "system-call" : has(file_calls, word) ? "file-call" : "";
}

// The rule that a symbol breaks; empty if none.
std::string rule_of(char type, std::string_view name) {
  if (type == 'U' || type == 'w') return rule_of_call(name);
  const bool is_foreign = is_of_c(name) || is_allocator(name) || is_of_others(type, name);
  return is_foreign ? "foreign-symbol" : "";
}

// What drives the learner's code in a simulator is compiled beside the program (cmake/lab.cmake).
std::vector<std::string> subjects_of(const Course& course, const Request& request,
                                     const Program& program) {
  const Task& task = course.task_of(*program.tests.front());
  const std::string code =
      "patina_" + course.lab_of(task).id + "_" + std::string(to_string(program.code));
  const bool is_simulated =
      program.tests.front()->flavour == Flavour::sim && request.sanitize == Sanitize::none;
  const std::string end = is_simulated ? "_subject_sim.dir" : "_subject.dir";
  const std::string around = "_surroundings.dir";
  return {code + end, code + "_" + task.id + end, code + around, code + "_" + task.id + around};
}

// The objects of the program, and those of the learner's libraries if the code has a .cpp.
std::vector<std::string> objects_of(const Course& course, const Request& request,
                                    const Program& program) {
  const fs::path folder = build_folder(course.root, request.sanitize) / "CMakeFiles";
  std::vector<fs::path> parts = {folder / (program.target + ".dir")};
  for (const std::string& subject : subjects_of(course, request, program))
    parts.push_back(folder / subject);
  for (const Lab& lab : course.labs)
    parts.push_back(folder /
                    ("patina_" + lab.id + "_" + std::string(to_string(program.code)) + ".dir"));
  std::vector<std::string> objects;
  for (const fs::path& part : parts)
    for (const fs::path& file : files_under(part))
      if (file.extension() == ".o") objects.push_back(file.string());
  return objects;
}

GateFinding finding_for(const Course& course, const ForeignSymbol& symbol) {
  GateFinding finding{symbol.rule, "", symbol.line, symbol.name};
  const fs::path file = fs::path(symbol.file).lexically_relative(course.root);
  if (file.empty() || *file.begin() == "..") return finding;
  finding.file = file.generic_string();
  const auto lines = lines_of(read_text(course.root / file));
  if (symbol.line == 0 || symbol.line > lines.size()) return finding;
  finding.text = lines[symbol.line - 1];
  finding.text.erase(0, std::min(finding.text.find_first_not_of(" \t"), finding.text.size()));
  return finding;
}

}  // namespace

// "0000000000000000 T clock_gettime<tab>/course/labs/01-ownership/src/patina/box.hpp:12"; what is
// called and not defined has no address.
std::vector<ForeignSymbol> foreign_symbols(std::string_view listing,
                                           const std::vector<std::string>& permits) {
  constexpr std::size_t type_at = 17;
  std::vector<ForeignSymbol> found;
  for (const std::string& line : lines_of(listing)) {
    if (line.size() < type_at + 3 || line[type_at - 1] != ' ' || line[type_at + 1] != ' ')
      continue;  // the name of an object
    ForeignSymbol symbol;
    symbol.name = line.substr(type_at + 2, line.find('\t') - type_at - 2);
    symbol.rule = rule_of(line[type_at], symbol.name);
    if (symbol.rule.empty() ||
        std::find(permits.begin(), permits.end(), symbol.rule) != permits.end())
      continue;
    const std::size_t place = line.find('\t');
    const std::size_t colon = line.rfind(':');
    if (place != std::string::npos && colon != std::string::npos && colon > place) {
      symbol.file = line.substr(place + 1, colon - place - 1);
      symbol.line = static_cast<unsigned>(std::strtoul(line.c_str() + colon + 1, nullptr, 10));
    }
    found.push_back(std::move(symbol));
  }
  return found;
}

void refuse_symbols(const Course& course, const Request& request, Program& program) {
  const std::vector<std::string> objects = objects_of(course, request, program);
  const Lab& lab = course.lab_of(course.task_of(*program.tests.front()));
  const auto list = [&](std::vector<std::string> words) {
    words.insert(words.end(), objects.begin(), objects.end());
    return os::run_process({words, course.root, {"LC_ALL=C"}, {}, program.sandbox});
  };
  const os::Completed listed = list({"nm", "--extern-only"});
  if (listed.status != 0 || objects.empty()) {  // nobody could look at it, so it is not run
    program.built.is_ok = false;
    program.built.trouble = say("engine.not-run");
    program.built.output = listed.output;
    return;
  }
  if (foreign_symbols(listed.output, lab.permits).empty()) return;
  program.built.is_ok = false;
  // Asked for places, nm reads all that is there for a debugger, which takes long.
  const auto found = foreign_symbols(list({"nm", "-l", "--extern-only"}).output, lab.permits);
  const ForeignSymbol first = found.empty() ? ForeignSymbol{"foreign-symbol", "", "", 0} : found[0];
  for (TestResult* result : program.results) refuse_test(*result, finding_for(course, first));
}

}  // namespace grader
