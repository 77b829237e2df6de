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

void excuse_given_symbols(std::vector<ForeignSymbol>& found, std::string_view whole_listing) {
  std::erase_if(found, [&](const ForeignSymbol& symbol) {
    if (!symbol.name.starts_with("_ZN7testkit") && !symbol.name.starts_with("_ZNK7testkit"))
      return false;
    const std::string ending = " " + symbol.name + "\n";
    int definitions = 0;
    for (std::size_t at = whole_listing.find(ending, 1); at != std::string_view::npos;
         at = whole_listing.find(ending, at + 1))
      definitions += whole_listing[at - 1] == 'U' ? 0 : 1;
    return definitions == 1;
  });
}

void refuse_symbols(const Course& course, Program& program, bool has_own_base) {
  const Lab& lab = course.lab_of(course.task_of(*program.tests.front()));
  const std::vector<std::string>& objects = program.built.judged_objects;
  const auto list = [&](std::vector<std::string> words, const std::vector<std::string>& files) {
    words.insert(words.end(), files.begin(), files.end());
    return os::run_process({words, course.root, {"LC_ALL=C"}, {}, program.sandbox});
  };
  const os::Completed listed = list({"nm", "--extern-only"}, objects);
  const auto list_any = [&](const std::vector<std::string>& files) {
    return files.empty() ? os::Completed{0, ""} : list({"nm", "--extern-only"}, files);
  };
  const os::Completed others = list_any(program.built.other_objects);
  // The testkit's libraries can only excuse a symbol, and most programs have none to excuse.
  const os::Completed testkit = foreign_symbols(listed.output, lab.permits).empty()
                                    ? os::Completed{0, ""}
                                    : list_any(program.built.testkit_libraries);
  if (listed.status != 0 || others.status != 0 || testkit.status != 0 || objects.empty()) {
    // Nobody could look at it, so it is not run.
    program.built.is_ok = false;
    program.built.trouble = say("engine.not-run");
    program.built.output = listed.output;
    return;
  }
  const auto foreign_in = [&](const std::string& listing) {
    std::vector<ForeignSymbol> found = foreign_symbols(listing, lab.permits);
    excuse_given_symbols(found, listed.output + others.output + testkit.output);
    return found;
  };
  // The rest of the given code calls the system and is the testkit, but may see earlier tasks.
  std::vector<ForeignSymbol> elsewhere = foreign_symbols(others.output, lab.permits);
  std::erase_if(elsewhere, [&](const ForeignSymbol& symbol) {
    if (has_own_base && symbol.rule == "system-call") return false;
    return symbol.rule != "foreign-symbol" || has(symbol.name, "7testkit");
  });
  if (foreign_in(listed.output).empty() && elsewhere.empty()) return;
  program.built.is_ok = false;
  // Asked for places, nm reads all that is there for a debugger, which takes long.
  const auto found = foreign_in(list({"nm", "-l", "--extern-only"}, objects).output);
  ForeignSymbol first{"foreign-symbol", "", "", 0};
  if (!found.empty() || !elsewhere.empty()) first = found.empty() ? elsewhere[0] : found[0];
  for (TestResult* result : program.results) refuse_test(*result, finding_for(course, first));
}

}  // namespace grader
