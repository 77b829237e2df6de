// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/added_files.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/gate.hpp>
#include <grader/engine/judge/gate_scan.hpp>

#include <algorithm>
#include <map>

namespace grader {
namespace fs = std::filesystem;
namespace {

struct GateRule {
  const char* name;
  std::string pattern;
  bool is_for_comments = false;
  bool is_for_some_labs = false;  // holds where a lab's manifest refuses it
  std::vector<std::string_view> words = {};  // every match has one; it spares most lines the regex
};

// What threads share, past patina/rt: neither the explorer nor a model of memory would see it.
// <mutex> and <shared_mutex> are let through, because std::lock_guard and its like lock any mutex.
void add_raw_rules(std::vector<GateRule>& rules) {
  const auto add = [&](const char* name, const std::string& names, const std::string& more,
                       const std::vector<std::string_view>& words) {
    rules.push_back({name, R"(\bstd\s*::\s*(?:)" + names + R"()\b)" + more, false, true, words});
  };
  const auto include = [](const std::string& headers) {
    return R"re(|#\s*include\s*["<](?:)re" + headers + R"re()[">])re";
  };
  add("raw-atomic", R"(atomic\w*)",
      include(R"(atomic|stdatomic\.h)") + R"(|\b__(?:atomic|sync)_\w+)", {"atomic", "__sync_"});
  add("raw-lock",
      "(?:(?:recursive_|shared_)?(?:timed_)?mutex)|once_flag|call_once|counting_semaphore|"
      "binary_semaphore|latch|barrier",
      include("semaphore|latch|barrier"), {"mutex", "once", "semaphore", "latch", "barrier"});
  add("raw-condition", R"(condition_variable\w*)", include("condition_variable"),
      {"condition_variable"});
  add("raw-thread", "j?thread|this_thread|async|promise|future|shared_future|packaged_task",
      include(R"(thread|future|pthread\.h)") + R"(|\bpthread_\w+)",
      {"thread", "async", "promise", "future", "packaged_task"});
  rules.push_back({"raw-volatile", R"(\bvolatile\b)", false, true, {"volatile"}});
}

// A call of a plain function of that name: not a member's, nor one of another namespace than std.
std::string call_of(const std::string& names) {
  return R"((?:^|[^\w.>:])(?:::\s*)?(?:std\s*::\s*)?(?:)" + names + R"()\s*\()";
}

// A design of the learner's own, whose nodes reach the world only through the simulator.
void add_design_rules(std::vector<GateRule>& rules) {
  const std::string include = R"re(#\s*include\s*["<])re";
  rules.push_back({"borrowed-raft", include + R"re([^">]*(?:patina|\.)/+(?:raft|kv)/)re", false,
                   true});
  rules.push_back({"real-world",
                   include +
                       R"re((?:sys/|(?:fstream|filesystem|thread|future|ctime)>|)re"
                       R"re((?:time|unistd|fcntl|dlfcn|pthread)\.h>|patina/storage/posix))re"
                       R"(|\b(?:(?:system|steady|high_resolution)_clock|random_device)\b)"
                       R"(|\bthread_local\b|\btime\s*\(\s*(?:nullptr|NULL)\b|)" +
                       call_of("fopen|tmpfile|getenv|setenv|putenv|rand|srand|clock_gettime"),
                   false, true});
}

std::vector<GateRule> make_rules() {
  const std::string pragma = R"(#\s*pragma\s+(?:GCC|clang)\s+)";
  const std::string operator_pragma = R"re(|_Pragma\s*\(\s*"[^"]*)re";
  const std::string define = R"(#\s*(?:define|undef)\s+)";
  std::vector<GateRule> rules = {
      {"system-header", pragma + "system_header" + operator_pragma + "system_header"},
      {"silenced-warning", pragma + R"(diagnostic\s+(?:ignored|warning))" + operator_pragma +
                               R"(diagnostic\s+(?:ignored|warning))"},
      {"optimisation-pragma", pragma + R"((?:optimize|target|push_options)|\boptimize\s*\(\s*"")"},
      {"nolint", R"(\bNOLINT)", true},
      {"no-sanitize", R"(\bno_sanitize|\bdisable_sanitizer_instrumentation\b)"},
      {"sanitizer-hook", R"(\b__(?:asan|lsan|ubsan|tsan|msan)_[a-z_]+\b|\b__sanitizer_[a-z_]+\b)"},
      {"redefined-keyword",
       define + "(?:private|protected|public|class|struct|const|constexpr|delete|new|explicit|"
                "virtual|final|noexcept|requires|concept|static_assert|if|while|for|return|throw|"
                R"(try|catch|true|false|mutable|friend)\b)"},
      {"redefined-macro", define + "(?:CHECK|REQUIRE|TEST_CASE|SECTION|PATINA_ASSERT|PATINA_TODO|"
                                   R"(PATINA_TWIN|PATINA_EXPLORE|NDEBUG|assert)\b)"},
      {"own-main", R"(\b(?:int|auto|void)\s+main\s*\()"},
      {"early-exit", call_of("_exit|_Exit|quick_exit|at_quick_exit|atexit|exit|on_exit")},
      {"before-main", R"(\b(?:constructor|destructor)\s*(?:\(\s*\d+\s*\))?\s*(?:\]\s*\]|\)\s*\)))"
                      R"(|\binit_priority\b)"},
      {"signal-handler",
       call_of("sigaction|sigprocmask|set_terminate") + R"(|\bsignal\s*\(\s*SIG)"},
      {"system-call", call_of("syscall|ptrace|fork|vfork|execve|execv|execvp|execl|execlp|dlsym|"
                              "dlopen|mprotect|setsid|setrlimit|prctl")},
      {"assembly", R"(\b(?:asm|__asm__|__asm)\b)"},
      {"test-frame", R"(\bTEST_CASE\s*\(|\bnamespace\s+(?:Catch|testkit)\b)"
                     R"(|\b(?:Catch|testkit)\s*::)"
                     R"re(|#\s*include\s*["<](?:catch2|testkit)/)re"},
      {"reads-solution",
       R"re(#\s*include\s*(?:["<](?:[^">]*\b(?:solutions|grader|hidden)/|/|[^">]*\.\./)|\w))re"
       R"re(|#\s*embed\b)re"},
      {"digraph", R"(^\s*%:|%:%:)"},
      {"own-hooks", R"(\bbase\s*::\s*hooks\b)"},
  };
  add_raw_rules(rules);
  add_design_rules(rules);
  return rules;
}

const std::vector<GateRule>& rules() {
  static const std::vector<GateRule> all = make_rules();
  return all;
}

std::string without_indent(const std::string& text) {
  const std::size_t start = text.find_first_not_of(" \t");
  return start == std::string::npos ? "" : text.substr(start);
}

bool breaks(const GateRule& rule, const std::string& text) {
  const auto is_there = [&](std::string_view word) { return has(text, word); };
  if (text.empty() || (!rule.words.empty() && std::ranges::none_of(rule.words, is_there)))
    return false;
  thread_local std::map<const GateRule*, Pattern> patterns;  // each takes a millisecond to make
  return patterns.try_emplace(&rule, rule.pattern).first->second.occurs_in(text);
}

std::vector<GateFinding> findings_in(std::string_view text, const std::vector<std::string>& refused,
                                     bool wants_advice) {
  std::vector<const GateRule*> holding;
  for (const GateRule& rule : rules())
    if ((wants_advice && !rule.is_for_some_labs) || std::ranges::count(refused, rule.name) > 0)
      holding.push_back(&rule);
  std::vector<GateFinding> findings;
  for (const ScannedLine& line : scan(text))
    for (const GateRule* rule : holding)
      if (breaks(*rule, rule->is_for_comments ? line.comment : line.code))
        findings.push_back({rule->name, "", line.number, without_indent(line.whole)});
  return findings;
}

// #include "../mine.hpp", which leads to a file of the same src/ and passes nothing else.
bool climbs_inside(const fs::path& src, const fs::path& file, const GateFinding& finding) {
  static const Pattern line(
      R"re(#\s*include\s*"((?:\.\./)+)([\w /.-]{1,200})"\s*(?://[^#]{0,200})?)re");
  const auto found = finding.rule == "reads-solution" ? line.match(finding.text) : std::nullopt;
  if (!found || has((*found)[2], "..")) return false;
  const fs::path top = (file.parent_path() / (*found)[1]).lexically_normal();
  return top.string().starts_with((src / "").lexically_normal().string()) &&
         fs::is_regular_file(top / (*found)[2]) &&
         gate_text("#include \"" + (*found)[2] + "\"").empty();
}

}  // namespace

std::vector<GateFinding> gate_text(std::string_view text, const std::vector<std::string>& refused) {
  return findings_in(text, refused, true);
}

std::vector<GateFinding> gate(const Course& course, const Lab& lab, Tree tree, GateScope scope) {
  std::vector<GateFinding> all;
  const fs::path src = course.root / to_string(tree) / lab.folder / "src";
  const std::set<std::string> in_use = files_in_use(course, lab, tree);
  for (const fs::path& file : files_under(src)) {
    const std::string place = file.lexically_relative(course.root).generic_string();
    if (scope != GateScope::all_files && !in_use.contains(place)) continue;
    const bool wants_advice = scope != GateScope::refusals;
    for (GateFinding& finding : findings_in(read_text(file), lab.refuses, wants_advice)) {
      const auto& permits = lab.permits;
      if (std::find(permits.begin(), permits.end(), finding.rule) != permits.end()) continue;
      if (climbs_inside(src, file, finding)) continue;
      finding.file = place;
      all.push_back(std::move(finding));
    }
  }
  return all;
}

std::optional<GateFinding> gate_task(const Course& course, const Task& task, Tree tree) {
  if (task.refuses.empty()) return std::nullopt;
  for (const std::string& file : files_reached(course, task, tree)) {
    for (GateFinding& finding : findings_in(read_text(course.root / file), task.refuses, false)) {
      finding.file = file;
      return finding;
    }
  }
  return std::nullopt;
}

std::vector<std::string> gate_rules() {
  std::vector<std::string> names;
  for (const GateRule& rule : rules()) names.emplace_back(rule.name);
  return names;
}

}  // namespace grader
