// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/variant.hpp>

#include <map>
#include <mutex>
#include <optional>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

fs::path fresh_copy(const Course& course, const Lab& lab, const std::string& id) {
  const fs::path folder = course.root / "build" / "prove" / id;
  fs::remove_all(folder);
  fs::create_directories(folder / "solutions" / lab.folder);
  fs::copy(course.root / "solutions" / lab.folder / "src",
           folder / "solutions" / lab.folder / "src", fs::copy_options::recursive);
  return folder;
}

std::vector<std::string> link_flags(Sanitize sanitize) {
  switch (sanitize) {
    case Sanitize::none:
      return {};
    case Sanitize::asan:
      return {"-fsanitize=address,undefined"};
    case Sanitize::tsan:
      return {"-fsanitize=thread"};
  }
  return {};
}

// What makes the nodes, the machines, the worlds that a lab's tests drive; not every lab has any.
std::vector<fs::path> subjects_of(const Course& course, const Lab& lab) {
  std::vector<fs::path> subjects;
  for (const char* const name : {"subject.cpp", "surroundings.cpp"}) {
    const fs::path file = course.root / "labs" / lab.folder / "tests" / name;
    if (fs::exists(file)) subjects.push_back(file);
  }
  return subjects;
}

// Does this unit include a file of the lab's solution? Where tests reach the code through a subject
// alone most units don't, and what was compiled for the solution serves every variant.
bool sees_solution(const CompileCommand& command, const fs::path& unit, const Lab& lab) {
  static std::mutex mutex;
  static std::map<std::pair<fs::path, std::string>, bool> known;
  const std::pair key{unit, command.folder.string()};
  {
    const std::lock_guard lock(mutex);
    if (const auto found = known.find(key); found != known.end()) return found->second;
  }
  std::vector<std::string> arguments = command.arguments;
  arguments.insert(arguments.end(), {"-M", unit.string()});
  const os::Completed done = os::run_process({arguments, command.folder, {}, {}});
  const bool sees = done.status != 0 ||
                    done.output.find("solutions/" + lab.folder + "/src/") != std::string::npos;
  const std::lock_guard lock(mutex);
  return known[key] = sees;
}

class VariantBuild {
 public:
  VariantBuild(const Course& course, Sanitize sanitize, const fs::path& source, const Lab& lab)
      : course_(course),
        sanitize_(sanitize),
        source_(source),
        lab_(lab),
        subjects_(subjects_of(course, lab)) {}
  VariantBuild(const VariantBuild&) = delete;
  VariantBuild& operator=(const VariantBuild&) = delete;
  ~VariantBuild() {
    for (const auto& [target, object] : compiled_) fs::remove(object);
  }

  void build(Program& program, const std::set<fs::path>& units) {
    program.variant_source = source_;
    program.built.program = source_.parent_path() / (program.target + "-" + folder_name());
    const Flavour flavour = program.tests.front()->flavour;
    const bool is_driven = !subjects_.empty() && flavour != Flavour::compile;
    std::vector<std::string> objects;
    std::vector<std::string> reused;
    for (const fs::path& subject : is_driven ? subjects_ : std::vector<fs::path>()) {
      const std::string* const object = subject_object(program, subject, flavour == Flavour::sim);
      if (object == nullptr) return;
      reused.push_back(*object);
    }
    std::string compiler;
    for (const fs::path& unit : units) {
      CompileCommand command = compile_command(course_.root, sanitize_, program.target, unit);
      if (command.arguments.empty()) return fail(program, say("variant.no-command", unit.string()));
      compiler = command.arguments.front();
      const fs::path built = object_of(program, unit);
      if (is_driven && fs::exists(built) && !sees_solution(command, unit, lab_)) {
        reused.push_back(built.string());
        continue;
      }
      const std::string object = program.built.program.string() + "." + unit.stem().string() + ".o";
      if (!compile(program, std::move(command), unit, object)) return;
      objects.push_back(object);
    }
    std::vector<std::string> linked = objects;
    linked.insert(linked.end(), reused.begin(), reused.end());
    link(program, compiler, linked, is_driven);
    for (const std::string& object : objects) fs::remove(object);
  }

 private:
  std::string folder_name() const { return std::string(build_folder(sanitize_)); }

  static void fail(Program& program, const std::string& output) {
    program.built.is_ok = false;
    program.built.output = output;
  }

  bool compile(Program& program, CompileCommand command, const fs::path& unit,
               const std::string& object) const {
    redirect_includes(command, course_, lab_, source_);
    // A submission's warnings are no errors: where it optimises, the compiler sees some mutants.
    command.arguments.insert(command.arguments.end(),
                             {"-Wno-error", "-c", unit.string(), "-o", object});
    const os::Completed done = os::run_process({command.arguments, command.folder, {}, {}});
    if (done.status != 0) fail(program, done.output);
    return done.status == 0;
  }

  // A subject of this variant, compiled at its first use: the variant's programs share it, as in
  // lab.cmake. Null if it does not compile.
  const std::string* subject_object(Program& program, const fs::path& subject, bool is_simulated) {
    const std::string name = subject.stem().string();
    const bool has_own_options = name == "subject" && is_simulated && sanitize_ == Sanitize::none;
    const std::string target = "patina_" + lab_.id + "_" +
                               std::string(to_string(Code::solutions_on_solutions)) + "_" + name +
                               (has_own_options ? "_sim" : "");
    const auto found = compiled_.find(target);
    if (found != compiled_.end()) return &found->second;
    CompileCommand command = compile_command(course_.root, sanitize_, target, subject);
    if (command.arguments.empty()) {
      fail(program, say("variant.no-command", subject.string()));
      return nullptr;
    }
    const std::string object =
        (source_.parent_path() / (target + "-" + folder_name() + ".o")).string();
    if (!compile(program, std::move(command), subject, object)) return nullptr;
    return &(compiled_[target] = object);
  }

  // Where the build system has put the unit's object for the solution.
  fs::path object_of(const Program& program, const fs::path& unit) const {
    return build_folder(course_.root, sanitize_) / "CMakeFiles" / (program.target + ".dir") /
           (unit.lexically_relative(course_.root).string() + ".o");
  }

  void link(Program& program, const std::string& compiler, const std::vector<std::string>& objects,
            bool is_driven) {
    const fs::path build = build_folder(course_.root, sanitize_);
    std::vector<std::string> arguments = {compiler};
    for (const std::string& flag : link_flags(sanitize_)) arguments.push_back(flag);
    arguments.insert(arguments.end(), objects.begin(), objects.end());
    const bool is_explored = program.tests.front()->flavour == Flavour::explore;
    if (is_explored) arguments.push_back((build / "libtestkit_explore.a").string());
    const bool is_simulated = program.tests.front()->flavour == Flavour::sim;
    if (is_driven) arguments.push_back((build / ("libtestkit_" + lab_.id + ".a")).string());
    if (is_driven || is_simulated) {
      arguments.push_back((build / "libtestkit_sim.a").string());
    }
    arguments.push_back("@" + (build / "testkit.link").string());  // written by testkit.cmake
    if (is_explored) arguments.push_back("-lboost_context");
    if (lab_.id >= "04") arguments.push_back("-lsqlite3");  // as lab.cmake links them
    arguments.insert(arguments.end(), {"-pthread", "-o", program.built.program.string()});
    const os::Completed done = os::run_process({arguments, build, {}, {}});
    program.built.is_ok = done.status == 0;
    program.built.output = done.output;
  }

  const Course& course_;
  const Sanitize sanitize_;
  const fs::path& source_;
  const Lab& lab_;
  const std::vector<fs::path> subjects_;
  std::map<std::string, std::string> compiled_;  // of the subjects: object by target
};

}  // namespace

fs::path make_mutant_source(const Course& course, const Mutant& mutant) {
  const Lab& lab = course.lab_of(*course.task(mutant.task));
  const fs::path folder = fresh_copy(course, lab, mutant.id);
  apply_patch(folder, mutant.patch);
  return folder / "solutions" / lab.folder / "src";
}

fs::path make_alternate_source(const Course& course, const Alternate& alternate) {
  const Lab& lab = course.lab_of(*course.task(alternate.task));
  const fs::path folder = fresh_copy(course, lab, alternate.id);
  const fs::path source = folder / "solutions" / lab.folder / "src";
  fs::copy(alternate.folder / "src", source,
           fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  return source;
}

std::deque<Program> build_variant(const Course& course, Sanitize sanitize, const fs::path& source,
                                  const std::vector<const Test*>& tests) {
  const SourceTests sources = scan_tests(course.root, course.labs);
  const Lab& lab = course.lab_of(course.task_of(*tests.front()));
  std::deque<Program> programs;
  std::map<std::string, std::set<fs::path>> units;
  for (const Test* test : tests) {
    const SourceTest* found = sources.find(test->id);
    if (found == nullptr) throw CourseError(say("variant.no-source", test->id));
    const std::string target = program_name(lab, *test, Code::solutions_on_solutions);
    if (units[target].empty()) {
      programs.emplace_back();
      programs.back().target = target;
      programs.back().code = Code::solutions_on_solutions;
    }
    units[target].insert(course.root / found->file);
    for (Program& program : programs)
      if (program.target == target) program.tests.push_back(test);
  }
  VariantBuild build(course, sanitize, source, lab);
  for (Program& program : programs) build.build(program, units[program.target]);
  return programs;
}

}  // namespace grader
