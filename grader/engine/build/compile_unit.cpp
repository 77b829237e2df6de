// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/own_tests.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/compile_unit.hpp>
#include <grader/engine/build/name_clashes.hpp>
#include <grader/engine/build/short_cuts.hpp>

#include <algorithm>

namespace grader {
namespace {

// One retry may not be enough: in f(g(x)), the compiler reports an ambiguous f only after g is
// fixed.
constexpr int clash_retries_max = 4;

bool has_error_in(const std::string& output, const std::string& path) {
  return std::ranges::any_of(lines_of(output), [&](const std::string& line) {
    return line.starts_with(path + ":") && has(line, " error: ");
  });
}

os::Completed compile_course_file(const SourceFile& file, bool is_test, const std::string& copy,
                                  const RunCompiler& compiler) {
  const auto compile_copy = [&](const std::string& text) {
    write_text(copy, is_test ? scoped_test(file.path, text) : line_directive(1, file.path) + text);
    return compiler({"-iquote", file.path.substr(0, file.path.rfind('/')), copy});
  };
  os::Completed first = is_test ? compile_copy(file.text) : compiler({file.path});
  if (first.status == 0 || !has_error_in(first.output, file.path)) return first;

  os::Completed last = first;
  Clashes known;
  for (int retry = 0; retry < clash_retries_max && last.status != 0; ++retry) {
    const Clashes clashes = with_clashes_of(last.output, known);
    if (clashes == known) break;
    known = clashes;
    last = compile_copy(with_own_names(file.text, known));
  }
  // As a last resort, compile the test without wrapping it in a namespace. A teacher's test may
  // need to be in the global namespace, for instance to specialise a template.
  if (last.status != 0 && is_test) last = compiler({file.path});
  return last.status == 0 ? last : first;
}

}  // namespace

os::Completed compile_unit(const Unit& unit, const std::string& copy, const RunCompiler& compiler) {
  const SourceFile& file = *unit.files.front();
  os::Completed done;
  if (!unit.is_one_file()) {
    write_text(copy, text_of(unit));
    done = compiler({copy});
  } else if (has(file.path, own_tests_folder)) {
    done = compiler({"-Wno-error", file.path});
  } else if (unit.kind == UnitKind::added) {
    done = compiler({file.path});
  } else if (!unit.only_tests.empty()) {
    write_text(copy, scoped_test(file.path, with_only_tests(file.text, unit.only_tests)));
    done = compiler({"-iquote", file.path.substr(0, file.path.rfind('/')), copy});
  } else {
    const bool is_test = unit.kind == UnitKind::tests && has(file.text, "TEST_CASE");
    done = compile_course_file(file, is_test, copy, compiler);
  }
  done.output = without_test_namespaces(done.output);
  return done;
}

}  // namespace grader
