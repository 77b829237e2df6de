// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A program that runs the levels of the game "You Are the Scheduler" under the explorer.
//
//   scheduler_levels record FILE   writes the graphs of all levels, which the page reads
//   scheduler_levels view          the view for each line "LEVEL VARIANT MOVES" of its input
//   scheduler_levels explore       the explorer's verdict on each program
#include <algorithm>
#include <fstream>
#include <iostream>
#include <sstream>
#include <stdexcept>

#include "level_view.hpp"

namespace testkit::scheduler {
namespace {

void record_levels(const std::string& file) {
  std::string text;
  for (const GameLevel& level : game_levels()) {
    text += text.empty() ? "[[" : ",[";
    for (std::size_t variant = 0; variant < level.programs.size(); ++variant)
      text += (variant == 0 ? "" : ",") + LevelView(level, variant).graph_json();
    text += "]";
  }
  if (!(std::ofstream(file) << text << "]" << std::endl))
    throw std::runtime_error("cannot write " + file);
}

void print_views() {
  for (std::string line; std::getline(std::cin, line);) {
    std::size_t level = 0;
    std::size_t variant = 0;
    std::string moves;
    std::istringstream(line) >> level >> variant >> moves;
    const LevelView program(game_levels().at(level), variant);
    std::cout << explore::json_of(program.view(explore::moves_in(moves).value())) << "\n";
  }
}

void print_verdicts() {
  for (std::size_t level = 0; level < game_levels().size(); ++level) {
    for (std::size_t variant = 0; variant < game_levels()[level].programs.size(); ++variant) {
      const explore::Result result = LevelView(game_levels()[level], variant).explore_all();
      const std::string_view passed = result.is_exhausted ? "safe" : "unfinished";
      std::cout << level << " " << variant << " "
                << (result.has_failed() ? name_of(result.failure.kind) : passed) << "\n";
    }
  }
}

// The name of a level's file begins with its number.
int number_of(const GameLevel& level) {
  return std::stoi(level.file.substr(level.file.rfind('/') + 1));
}

void run_words(const std::vector<std::string>& words) {
  std::ranges::sort(game_levels(), {}, number_of);
  if (words.size() == 2 && words[0] == "record") return record_levels(words[1]);
  if (words.size() == 1 && words[0] == "view") return print_views();
  if (words.size() == 1 && words[0] == "explore") return print_verdicts();
  throw std::invalid_argument("usage: scheduler_levels record FILE | view | explore");
}

}  // namespace
}  // namespace testkit::scheduler

int main(int count, char** arguments) {
  try {
    testkit::scheduler::run_words({arguments + 1, arguments + count});
  } catch (const std::exception& error) {
    std::cerr << "error: " << error.what() << "\n";
    return 1;
  }
}
