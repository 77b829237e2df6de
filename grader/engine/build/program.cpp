// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/program.hpp>

#include <map>
#include <utility>

namespace grader {

void take_built(const BuildResult& result, std::deque<Program>& programs) {
  std::deque<Program> parts;
  for (const Program& program : programs) {
    std::map<std::pair<std::string, std::string>, Program*> by_outcome;
    for (std::size_t i = 0; i < program.tests.size(); ++i) {
      const Built& built = result.programs.at(program.tests[i]->id);
      Program*& part = by_outcome[{built.program.string(), built.output}];
      if (part == nullptr) {
        part = &parts.emplace_back(program);
        part->built = built;
        part->tests.clear();
        part->results.clear();
      }
      part->tests.push_back(program.tests[i]);
      if (!program.results.empty()) part->results.push_back(program.results[i]);
    }
  }
  programs = std::move(parts);
}

std::deque<Program> take_left_out(const BuildResult& result, std::deque<Program>& programs) {
  const auto part = [&](bool is_built) {
    std::deque<Program> parts;
    for (const Program& program : programs) {
      Program some = program;
      some.tests.clear();
      some.results.clear();
      for (std::size_t i = 0; i < program.tests.size(); ++i) {
        if (result.programs.contains(program.tests[i]->id) != is_built) continue;
        some.tests.push_back(program.tests[i]);
        some.results.push_back(program.results[i]);
      }
      if (!some.tests.empty()) parts.push_back(std::move(some));
    }
    return parts;
  };
  std::deque<Program> left_out = part(false);
  programs = part(true);
  return left_out;
}

std::vector<WantedTest> wanted_by(const std::deque<Program>& programs) {
  std::vector<WantedTest> wanted;
  for (const Program& program : programs)
    for (const Test* test : program.tests) wanted.push_back({test, program.code});
  return wanted;
}

}  // namespace grader
