// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/functions.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/header_errors.hpp>
#include <grader/engine/build/preview_build.hpp>
#include <grader/engine/build/short_cuts.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

void write_if_different(const fs::path& file, const std::string& text) {
  if (!fs::exists(file) || read_text(file) != text) write_text(file, text);
}

fs::path path_in_lab(const Course& course, const Task& task, const std::string& name) {
  return course.root / "labs" / course.lab_of(task).folder / name;
}

// Lab 03 declares all Raft rules in one header and defines them inline in other headers, so a rule
// may call another rule without including its definition. This function returns the #include lines
// of raft.hpp, which bring in all those definitions. raft.hpp itself is not included, because the
// compiler would then generate code for every rule.
std::string includes_of_all_rules(const Course& course, const Task& task) {
  const fs::path list = path_in_lab(course, task, "include/patina/raft/raft.hpp");
  std::string includes;
  if (!fs::exists(list)) return includes;
  for (const std::string& line : lines_of(read_text(list)))
    if (line.starts_with("#include <patina/")) includes += line + "\n";
  return includes;
}

// Does another header define a function that this header also defines? If so, this header must not
// be split (short_cuts.hpp). After a split, the two definitions might be in different units, and
// the compiler would not report the redefinition.
bool repeats_a_function(const Course& course, const Task& task, const fs::path& header) {
  const std::vector<DefinedFunction> own = functions_defined_in(read_text(header));
  for (const char* const folder : {"include", "src"}) {
    for (const fs::path& other : files_under(path_in_lab(course, task, folder))) {
      if (other == header || other.extension() != ".hpp") continue;
      const std::vector<DefinedFunction> others = functions_defined_in(read_text(other));
      if (std::ranges::find_first_of(own, others) != own.end()) return true;
    }
  }
  return false;
}

ShortCuts short_cuts_for(const Course& course, const Task& task,
                         const std::vector<WantedTest>& wanted) {
  const fs::path folder = course.root / "build/preview" / task.id;
  ShortCuts short_cuts{wanted.front().test->id, {}, {}, {}};
  for (std::size_t i = 1; i < wanted.size(); ++i)
    short_cuts.further_tests.push_back(wanted[i].test->id);
  for (const std::string& name : task.files) {
    const fs::path header = path_in_lab(course, task, name);
    const auto split = is_data_file(name) ? std::nullopt : split_header(read_text(header), header);
    if (!split || repeats_a_function(course, task, header)) {
      fs::remove(folder / name);
      continue;
    }
    short_cuts.declarations = folder / "src";
    short_cuts.definitions.push_back(folder / header.filename().replace_extension(".cpp"));
    write_if_different(folder / name, split->declarations);
    write_if_different(short_cuts.definitions.back(),
                       split->definitions + includes_of_all_rules(course, task));
  }
  return short_cuts;
}

}  // namespace

void keep_only_previewed(const ShortCuts& short_cuts, Unit& unit) {
  if (short_cuts.test.empty()) return;
  std::vector<std::string> ids = short_cuts.further_tests;
  ids.insert(ids.begin(), short_cuts.test);
  for (const std::string& id : ids) {
    const auto has_it = [&](const SourceFile* file) { return has(file->text, "[" + id + "]"); };
    if (std::ranges::none_of(unit.files, has_it)) continue;
    unit.only_tests.push_back(id);
    unit.key += "-" + id;
  }
}

BuildResult build_preview(const Course& course, const std::vector<WantedTest>& wanted,
                          TestBuild options, const std::vector<fs::path>& saved,
                          const Progress& progress) {
  const Task& task = course.task_of(*wanted.front().test);
  options.is_preview = true;
  try {
    options.short_cuts = short_cuts_for(course, task, wanted);
  } catch (const CourseError&) {
    // Go on without short cuts. If the cause is a full disk, the build below reports that.
  }
  for (const std::string& name : task.files)
    if (const fs::path header = path_in_lab(course, task, name);
        !is_data_file(name) && std::ranges::count(saved, header) > 0)
      options.checked_headers.push_back(header);
  BuildResult result = build_tests(course, wanted, options, progress);
  const auto may_be_of_short_cuts = [&](const auto& entry) {
    const Built& built = entry.second;
    if (built.is_ok) return false;
    const auto error = learners_error(built.output, course.root);
    // An error in a template may be that of only one of the tests.
    return !options.short_cuts.definitions.empty() || !error ||
           (error->is_in_instantiation && wanted.size() > 1);
  };
  if (std::ranges::none_of(result.programs, may_be_of_short_cuts)) return result;
  options.short_cuts = {};
  return build_tests(course, wanted, options, progress);
}

}  // namespace grader
