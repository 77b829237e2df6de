// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "level_view.hpp"

#include <algorithm>
#include <fstream>
#include <stdexcept>

#include "../explore/exploration.hpp"
#include "../explore/hooks.hpp"

namespace testkit::scheduler {
namespace {

constexpr std::size_t level_states_max = 500;

std::vector<std::string> lines_of_file(const std::string& file) {
  std::vector<std::string> lines;
  std::ifstream stream(file);
  for (std::string line; std::getline(stream, line);)
    lines.push_back(line.substr(0, line.find('\r')));
  return lines;
}

explore::StepValue labelled(const ValueLabel& label, const std::vector<explore::StepValue>& known) {
  explore::StepValue value;
  if (label.kind == "block") {
    const std::string block = explore::print_address(label.address);
    value.object = block.substr(0, block.find(" (freed)"));
    value.is_gone = value.object != block;
  }
  for (const explore::StepValue& each : known)
    if (each.address == label.address && each.object.starts_with(label.kind)) value = each;
  value.name = label.name;
  value.type = label.type;
  if (!label.value.empty()) value.value = label.value;
  return value;
}

}  // namespace

// Reads the code of both threads from the level's source file. The fixed variant is the last struct
// in the file. If it does not redefine a thread, the code of its base struct is used.
LevelView::LevelView(const GameLevel& level, std::size_t variant)
    : file_name_(level.file.substr(level.file.rfind('/') + 1)),
      program_(level.programs.at(variant)) {
  const std::vector<std::string> lines = lines_of_file(level.file);
  for (std::size_t thread = 0; thread < code_.size(); ++thread) {
    const std::string head = thread == 0 ? "  void thread_a() {" : "  void thread_b() {";
    auto line = std::ranges::find(lines, head);
    if (line == lines.end()) throw std::runtime_error(level.file + " has no line \"" + head + "\"");
    const auto second = std::find(line + 1, lines.end(), head);
    if (variant > 0 && second != lines.end()) line = second;
    code_[thread].first_line = static_cast<std::size_t>(line - lines.begin()) + 2;
    while (*line != "  }" && ++line != lines.end()) code_[thread].lines.push_back(*line);
  }
}

void LevelView::trim(explore::StepStack& stack) const {
  for (const std::string& place : std::exchange(stack, {})) {
    const std::string name = place.substr(place.rfind('/') + 1);
    for (const ThreadCode& code : code_)
      for (std::size_t i = 0; i < code.lines.size(); ++i)
        if (name == file_name_ + ":" + std::to_string(code.first_line + i)) stack = {name};
  }
}

explore::StepView LevelView::view(const explore::StepMoves& moves) const {
  const explore::Hooked hooked;
  explore::begin_exploration({.spurious_max = 0});
  const auto label_values = [this](std::vector<explore::StepValue>& values) {
    const std::vector<explore::StepValue> known = std::exchange(values, {});
    for (const ValueLabel& each : program_.labels()) values.push_back(labelled(each, known));
  };
  const explore::StepSubject subject{{program_.run, nullptr, {}}, true, false, 1};
  return explore::view_of(subject, moves,
                          {label_values, [this](explore::StepStack& stack) { trim(stack); }});
}

std::size_t LevelView::record(explore::StepMoves& moves, RecordedStates& states) const {
  const explore::StepView now = view(moves);
  for (const explore::StepThread& thread : now.threads)
    if (thread.state != "done" && thread.stack.empty())
      throw std::runtime_error("no line is known in " + file_name_ + ": is addr2line installed?");
  std::vector<std::size_t> targets;
  for (const explore::StepOffer& offer : now.offers) {
    moves.push_back(offer.move);
    targets.push_back(record(moves, states));
    moves.pop_back();
  }
  const auto [state, is_new] =
      states.numbers.try_emplace(explore::state_json_of(now, targets), states.numbers.size());
  if (is_new) states.json += (states.json.empty() ? "\n" : ",\n") + state->first;
  if (states.numbers.size() > level_states_max)
    throw std::runtime_error(file_name_ + " has too many states for a level");
  return state->second;
}

std::string LevelView::graph_json() const {
  std::string threads;
  for (const ThreadCode& code : code_) {
    threads += threads.empty() ? "{" : ",{";
    threads += "\"first\":" + std::to_string(code.first_line) + ",\"lines\":[";
    for (const std::string& line : code.lines) threads += explore::json_string(line) + ",";
    threads.back() = ']';
    threads += "}";
  }
  explore::StepMoves moves;
  RecordedStates states;
  record(moves, states);
  return "{\"code\":[" + threads + "],\"states\":[" + states.json + "]}";
}

explore::Result LevelView::explore_all() const {
  const explore::Options options{.plan = explore::Plan::exhaustive, .is_quiet = true};
  return explore::run_exploration(options, {program_.run, nullptr, {}}, false);
}

}  // namespace testkit::scheduler
