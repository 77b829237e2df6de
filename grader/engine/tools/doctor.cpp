// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/packages.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/tools/doctor.hpp>
#include <grader/engine/tools/doctor_programs.hpp>
#include <grader/engine/tools/doctor_remedies.hpp>
#include <grader/engine/tools/lint.hpp>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr int gcc_major_min = 16;
constexpr int clang_major_min = 16;
constexpr double disk_gigabytes_min = 5;
constexpr double memory_gigabytes_min = 2;

std::string first_line(const std::string& text) { return text.substr(0, text.find('\n')); }

// The compiler that the course's programs are built with.
std::string compiler_of(const fs::path& root) {
  std::ifstream cache(root / "build/grader/CMakeCache.txt");
  for (std::string line; std::getline(cache, line);)
    if (line.starts_with("CMAKE_CXX_COMPILER:")) return line.substr(line.find('=') + 1);
  const char* const chosen = std::getenv("CXX");
  return chosen == nullptr ? "g++" : chosen;
}

// Where the little programs are made; gone when the examination is over.
class Ward {
 public:
  explicit Ward(const fs::path& root)
      : compiler_(compiler_of(root)), folder_(root / ".grader/doctor") {
    fs::create_directories(folder_);
  }
  ~Ward() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  Ward(const Ward&) = delete;
  Ward& operator=(const Ward&) = delete;

  const std::string& compiler() const { return compiler_; }

  struct Outcome {
    bool is_built = false;
    os::Completed last;  // of the compiler if it was not built, else of the program
  };

  Outcome try_program(const char* source, const std::vector<std::string>& flags) const {
    write_text(folder_ / "program.cpp", source);
    std::vector<std::string> words = {compiler_, "-std=c++20", "-O1", "-g", "-pthread"};
    words.insert(words.end(), flags.begin(), flags.end());
    words.insert(words.end(), {"program.cpp", "-o", "program"});
    os::Completed built = os::run_process({words, folder_, {"LC_ALL=C"}, {}});
    if (built.status != 0) return {false, std::move(built)};
    return {true, os::run_process({{(folder_ / "program").string()}, folder_, {}, {}})};
  }

  bool finds(const Need& need) const {
    if (need.library.empty()) return finds_header(need.header);
    return try_program("int main() {}\n", {"-l" + need.library}).is_built;
  }

  // Of "a|b" either will do.
  bool finds_header(const std::string& header) const {
    std::string condition = "__has_include(<" + header + ">)";
    if (const std::size_t bar = condition.find('|'); bar != std::string::npos)
      condition.replace(bar, 1, ">) || __has_include(<");
    write_text(folder_ / "header.cpp", "#if !(" + condition + ")\n#error\n#endif\n");
    return os::run_process(
               {{compiler_, "-std=c++20", "-E", "header.cpp", "-o", "/dev/null"}, folder_, {}, {}})
               .status == 0;
  }

 private:
  std::string compiler_;
  fs::path folder_;
};

Diagnosis pass(const char* id, std::string sentence) {
  return {id, Health::pass, std::move(sentence), ""};
}

Diagnosis check_compiler(const Ward& ward) {
  const auto outcome = ward.try_program(programs::version, {});
  std::istringstream words(outcome.last.output);
  std::string kind;
  int major = 0;
  std::string version;
  words >> kind >> major >> version;
  const bool is_new_enough = major >= (kind == "clang" ? clang_major_min : gcc_major_min);
  if (outcome.is_built && is_new_enough)
    return pass("compiler", say("doctor.compiler", ward.compiler(), kind, version));
  const std::string remedy = "PATINA_INSTALL=conda ./grade";  // few systems have a package
  if (!outcome.is_built)
    return {"compiler", Health::fail,
            say("doctor.no-compiler", ward.compiler(), first_line(outcome.last.output)), remedy};
  return {"compiler", Health::fail,
          say("doctor.old-compiler", kind, version, gcc_major_min, clang_major_min), remedy};
}

Diagnosis check_coroutines(const Ward& ward) {
  const auto outcome = ward.try_program(programs::coroutine, {});
  if (outcome.is_built && outcome.last.output == "42")
    return pass("coroutines", say("doctor.coroutines"));
  return {"coroutines", Health::fail, say("doctor.no-coroutines", first_line(outcome.last.output)),
          ""};
}

// A sanitizer is judged by the report that it must write about a faulty program.
Diagnosis check_sanitizer(const Ward& ward, const std::vector<Need>& needs, const char* id,
                          const char* program, const std::vector<std::string>& flags,
                          std::string_view report) {
  const auto outcome = ward.try_program(program, flags);
  if (outcome.is_built && has(outcome.last.output, report))
    return pass(id, say("doctor.sanitizer", std::string(report)));
  Diagnosis diagnosis{id, Health::fail, "", ""};
  const std::string& output = outcome.last.output;
  if (!outcome.is_built) {
    diagnosis.sentence = say("doctor.sanitizer-not-built", first_line(output));
    diagnosis.remedy = remedy_for_unbuilt_sanitizer(needs);
  } else if (has(output, "unexpected memory mapping") || has(output, "Shadow memory range") ||
             has(output, "unable to disable ASLR") || outcome.last.status == 128 + 11) {
    diagnosis.sentence = say("doctor.sanitizer-mapping");
    diagnosis.remedy = remedy_for_sanitizer_mapping();
  } else if (has(output, "LeakSanitizer has encountered a fatal error")) {
    diagnosis.sentence = say("doctor.leaks-under-trace");
  } else {
    diagnosis.sentence = say("doctor.sanitizer-silent", first_line(output));
  }
  return diagnosis;
}

// What only judge mode needs, and this machine lacks: one command brings all of it.
Diagnosis check_judges_programs(const std::vector<Need>& needs) {
  std::string absent;
  std::vector<std::string> packages;
  for (const Need& need : needs) {
    if ((need.command != "bwrap" && need.command != "bsdtar") || is_in_path(need.command)) continue;
    absent += (absent.empty() ? "" : ", ") + need.command;
    packages.push_back(need.package);
  }
  if (packages.empty()) return pass("bubblewrap", "");
  const bool is_old = std::find(packages.begin(), packages.end(), "-") != packages.end();
  return {"bubblewrap", Health::caution, say("doctor.no-bubblewrap", absent),
          is_old ? say("packages.too-old") : install_command(packages)};
}

Diagnosis check_bubblewrap(const std::vector<Need>& needs) {
  if (Diagnosis absent = check_judges_programs(needs); absent.health != Health::pass) return absent;
  const std::string trouble = os::sandbox_trouble();
  if (trouble.empty()) return pass("bubblewrap", say("doctor.bubblewrap"));
  if (has(trouble, "nknown option"))
    return {"bubblewrap", Health::caution, say("doctor.bubblewrap-old"), ""};
  return {"bubblewrap", Health::caution, say("doctor.bubblewrap-refused", trouble),
          remedy_for_refused_namespace()};
}

// Libraries: asked of the compiler, because a package may be there for another one.
Diagnosis check_libraries(const Ward& ward, const std::vector<Need>& needs) {
  std::vector<std::string> packages;
  std::string absent;
  for (const Need& need : needs) {
    if (need.kind != "needed" || !need.command.empty() || ward.finds(need)) continue;
    packages.push_back(need.package);
    absent += (absent.empty() ? "" : ", ") + need.header + need.library;
  }
  if (packages.empty()) return pass("libraries", say("doctor.libraries"));
  return {"libraries", Health::fail, say("doctor.no-libraries", absent), install_command(packages)};
}

Diagnosis check_disk(const fs::path& root) {
  std::error_code ignored;
  const fs::path build = root / "build";  // in a container it is on another disk
  const fs::space_info space = fs::space(fs::exists(build, ignored) ? build : root, ignored);
  const double free_gigabytes = static_cast<double>(space.available) / 1e9;
  if (free_gigabytes >= disk_gigabytes_min) return pass("disk", say("doctor.disk", free_gigabytes));
  const Health health = free_gigabytes < 1 ? Health::fail : Health::caution;
  return {"disk", health, say("doctor.little-disk", free_gigabytes, disk_gigabytes_min), ""};
}

Diagnosis check_memory() {
  std::ifstream stream("/proc/meminfo");
  double gigabytes = 0;
  for (std::string line; std::getline(stream, line);)
    if (line.starts_with("MemAvailable:") || line.starts_with("SwapFree:"))
      gigabytes += std::strtod(line.c_str() + line.find(':') + 1, nullptr) / 1e6;
  if (gigabytes >= memory_gigabytes_min) return pass("memory", say("doctor.memory", gigabytes));
  return {"memory", Health::caution, say("doctor.little-memory", gigabytes, memory_gigabytes_min),
          ""};
}

Diagnosis check_gdb(const std::string& remedy) {
  if (!is_in_path("gdb")) return {"gdb", Health::caution, say("doctor.no-gdb"), remedy};
  const auto tried =
      os::run_process({{"timeout", "20", "gdb", "-nx", "-batch", "-ex", "run", "/bin/true"},
                       {},
                       {"DEBUGINFOD_URLS="},
                       {}});
  if (has(tried.output, "exited normally")) return pass("gdb", say("doctor.gdb"));
  return {"gdb", Health::caution, say("doctor.gdb-refused"), ""};
}

Diagnosis check_command(const char* id, const char* command, const std::string& remedy) {
  const std::string name = std::string("doctor.") + id;
  if (is_in_path(command)) return pass(id, say(name));
  return {id, Health::caution, say("doctor.no-" + std::string(id)), remedy};
}

// An old version does not read the course's headers, and counts as none.
Diagnosis check_clang_tidy(const std::string& remedy) {
  if (!find_clang_tidy().empty()) return pass("clang-tidy", say("doctor.clang-tidy"));
  return {"clang-tidy", Health::caution, say("doctor.no-clang-tidy"), remedy};
}

}  // namespace

std::string_view to_string(Health health) {
  switch (health) {
    case Health::pass:
      return "PASS";
    case Health::caution:
      return "CAUTION";
    case Health::fail:
      return "FAIL";
  }
  return "";
}

Diagnosis examine_sandbox(const fs::path& root) { return check_bubblewrap(load_needs(root)); }

std::vector<Diagnosis> examine(const fs::path& root,
                               const std::function<void(const Diagnosis&)>& on_finding) {
  const std::vector<Need> needs = load_needs(root);
  const auto remedy_for = [&root](std::string_view command) {
    return install_command_for(root, command);
  };
  std::vector<Diagnosis> diagnoses;
  const auto tell = [&](Diagnosis diagnosis) {
    on_finding(diagnosis);
    diagnoses.push_back(std::move(diagnosis));
  };
  const Ward ward(root);
  const std::vector<std::string> asan = {"-fsanitize=address"};
  tell(check_compiler(ward));
  tell(check_coroutines(ward));
  tell(check_libraries(ward, needs));
  tell(check_sanitizer(ward, needs, "asan", programs::use_after_free, asan, "heap-use-after-free"));
  tell(check_sanitizer(ward, needs, "leaks", programs::leak, asan, "detected memory leaks"));
  tell(check_sanitizer(ward, needs, "ubsan", programs::overflow, {"-fsanitize=undefined"},
                       "signed integer overflow"));
  tell(check_sanitizer(ward, needs, "tsan", programs::race, {"-fsanitize=thread"}, "data race"));
  tell(check_disk(root));
  tell(check_memory());
  tell(check_command("ninja", "ninja", remedy_for("ninja")));
  tell(check_command("ccache", "ccache", remedy_for("ccache")));
  tell(check_gdb(remedy_for("gdb")));
  tell(examine_sandbox(root));
  tell(check_clang_tidy(remedy_for("clang-tidy")));
  return diagnoses;
}

}  // namespace grader
