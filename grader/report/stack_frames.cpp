// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/report/stack_frames.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace grader {
namespace {

// How much of `text` is the name of an operator, whose brackets open and close nothing.
std::size_t operator_size(std::string_view text) {
  static constexpr std::string_view word = "operator";
  if (!text.starts_with(word)) return 0;
  if (text.starts_with("operator()") || text.starts_with("operator ")) return text.find('(', 9);
  return text.find_first_not_of("<>=!+-*/&|[]", word.size());
}

// "Task<int> patina::Queue<int>::pop<8>(int) const [clone .actor]" is "Queue::pop".
std::string plain_function(std::string_view signature) {
  if (has(signature, "the test")) return "the test";
  std::string name;
  int depth = 0;
  for (std::size_t i = 0; i < signature.size(); ++i) {
    const std::string_view rest = signature.substr(i);
    const char c = rest.front();
    const bool is_unnamed = rest.starts_with("(anonymous namespace)");
    if (const std::size_t size = depth == 0 ? operator_size(rest) : 0; size > 0) {
      name += rest.substr(0, size);
      if (size >= rest.size()) break;
      i += size - 1;
    } else if (c == '(' && depth == 0 && !is_unnamed && name != "decltype") {
      break;
    } else if (c == '<' || c == '(' || c == '[' || c == '{') {
      ++depth;
    } else if (c == '>' || c == ')' || c == ']' || c == '}') {
      --depth;
    } else if (depth == 0 && c == ' ') {
      const bool are_arguments = rest.starts_with(" (") && !rest.starts_with(" (anonymous");
      if (are_arguments || rest.starts_with(" <") || rest.starts_with(" [")) break;
      name.clear();  // it was the type of the result
    } else if (depth == 0) {
      name += c;
    }
  }
  for (std::size_t at = 0; (at = name.find("::::")) != std::string::npos;) name.erase(at, 2);
  for (const std::string_view prefix : {"::", "patina::"})
    if (name.starts_with(prefix)) name.erase(0, prefix.size());
  return name.empty() ? "??" : name;
}

bool is_frame_line(std::string_view line) {
  const std::size_t begin = line.find_first_not_of(' ');
  return begin != std::string_view::npos && line[begin] == '#';
}

// "#3  name (arguments) at file:line" of gdb, or "#3 name(types) file:line".
std::optional<StackFrame> course_frame(std::string_view line) {
  if (!is_frame_line(line)) return std::nullopt;
  const std::size_t begin = line.find_first_not_of(' ', line.find(' ', line.find('#')));
  const std::size_t end = line.rfind(' ');
  if (begin == std::string_view::npos || begin >= end) return std::nullopt;
  std::string_view function = line.substr(begin, end - begin);
  std::string_view place = line.substr(end + 1);
  if (function.ends_with(" at")) function.remove_suffix(3);
  while (place.starts_with("../")) place.remove_prefix(3);
  if (!has(place, "labs/") && !has(place, "solutions/") && !has(place, "grader/hidden/"))
    return std::nullopt;
  return StackFrame{plain_function(function), std::string(place)};
}

bool lies_in(const StackFrame& frame, std::string_view tree) {
  return has(frame.place, tree) && has(frame.place, "/src/");
}

std::string frame_line(const StackFrame& frame, std::size_t number) {
  return "#" + std::to_string(number) + " " + frame.function + " at " + frame.place + "\n";
}

using Sample = std::vector<StackFrame>;

std::string busiest_in(const std::vector<Sample>& samples, std::string_view tree) {
  std::map<std::string, int> by_function;
  std::map<std::string, int> by_place;
  for (const Sample& sample : samples) {
    std::set<std::string> seen;
    for (const StackFrame& frame : sample) {
      if (!lies_in(frame, tree) || !seen.insert(frame.function).second) continue;
      ++by_function[frame.function];
      ++by_place[frame.place];
    }
  }
  int most = 0;
  for (const auto& [function, count] : by_function) most = std::max(most, count);
  std::string stack;
  int best = 0;
  for (const Sample& sample : samples) {
    const auto top = std::find_if(sample.begin(), sample.end(), [&](const StackFrame& frame) {
      return lies_in(frame, tree) && by_function[frame.function] == most;
    });
    if (top == sample.end() || by_place[top->place] <= best) continue;
    best = by_place[top->place];
    stack.clear();
    std::set<std::string> told;  // a recursion says the same again and again
    for (auto frame = top; frame != sample.end(); ++frame)
      if (told.insert(frame->place).second) stack += frame_line(*frame, told.size() - 1);
  }
  return stack;
}

}  // namespace

std::vector<StackFrame> course_frames(std::string_view tidy_text) {
  std::vector<StackFrame> frames;
  for (const std::string& line : lines_of(tidy_text))
    if (auto frame = course_frame(line)) frames.push_back(std::move(*frame));
  return frames;
}

std::string plain_stacks(std::string_view tidy_text) {
  std::string text;
  std::string heading;
  std::size_t number = 0;
  for (const std::string& line : lines_of(tidy_text)) {
    if (line.starts_with("Thread ")) {
      heading = line.substr(0, line.find_first_of(" :", line.find(' ') + 1)) + ":\n";
      number = 0;
    } else if (const auto frame = course_frame(line)) {
      text += std::exchange(heading, "") + frame_line(*frame, number++);
    }
  }
  return text.empty() ? std::string(tidy_text) : text;
}

std::optional<StackFrame> own_frame(std::string_view tidy_text) {
  const std::vector<StackFrame> frames = course_frames(tidy_text);
  for (const std::string_view tree : {"labs/", "solutions/"})
    for (const StackFrame& frame : frames)
      if (lies_in(frame, tree)) return frame;
  return std::nullopt;
}

std::string busiest_stack(const std::vector<std::vector<StackFrame>>& samples) {
  const std::string learners = busiest_in(samples, "labs/");
  return learners.empty() ? busiest_in(samples, "solutions/") : learners;
}

}  // namespace grader
