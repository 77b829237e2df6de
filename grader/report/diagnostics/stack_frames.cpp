// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/report/diagnostics/stack_frames.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace grader {
namespace {

// If `text` begins with an operator's name, such as "operator<", returns the length of that name,
// and otherwise 0. The brackets in such a name must not be counted as opening or closing anything.
std::size_t operator_size(std::string_view text) {
  static constexpr std::string_view word = "operator";
  if (!text.starts_with(word)) return 0;
  if (text.starts_with("operator()") || text.starts_with("operator ")) return text.find('(', 9);
  return text.find_first_not_of("<>=!+-*/&|[]", word.size());
}

// Reduces a signature to the function's name. For example, "Task<int>
// patina::Queue<int>::pop<8>(int) const [clone .actor]" becomes "Queue::pop".
std::string plain_function(std::string_view signature) {
  std::string name;
  int depth = 0;
  for (std::size_t i = 0; i < signature.size(); ++i) {
    const std::string_view rest = signature.substr(i);
    if (depth == 0 && rest.starts_with("the test")) return "the test";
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
      if (name == "decltype" && rest.starts_with(" (")) continue;
      const bool are_arguments = rest.starts_with(" (") && !rest.starts_with(" (anonymous");
      if (are_arguments || rest.starts_with(" <") || rest.starts_with(" [")) break;
      name.clear();  // what we have read so far was the return type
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

// Parses gdb's "#3  name (arguments) at file:line", or "#3 name(types) file:line". Returns nullopt
// for any other line, and for a frame outside the course's files.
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

// Ranks a frame by how likely it is to contain the bug; 0 means that it is not in judged code. The
// files of the task under test rank above the learner's other files. Otherwise lab 02's class Task
// would often be blamed: the learner wrote it too, and every coroutine's stack passes through it.
int suspicion(const StackFrame& frame, const std::vector<std::string>& task_files) {
  if (!has(frame.place, "/src/")) return 0;
  for (const std::string& file : task_files)
    if (has(frame.place, "/" + file + ":")) return 3;
  return has(frame.place, "labs/") ? 2 : 1;
}

std::string frame_line(const StackFrame& frame, std::size_t number) {
  return "#" + std::to_string(number) + " " + frame.function + " at " + frame.place + "\n";
}

using Sample = std::vector<StackFrame>;

struct SampleCounts {
  std::map<std::string, int> by_function;
  std::map<std::string, int> by_place;
};

SampleCounts count_samples(const std::vector<Sample>& samples) {
  SampleCounts counts;
  for (const Sample& sample : samples) {
    std::set<std::string> seen;
    for (const StackFrame& frame : sample) {
      if (!seen.insert(frame.function).second) continue;
      ++counts.by_function[frame.function];
      ++counts.by_place[frame.place];
    }
  }
  return counts;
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

std::optional<StackFrame> own_frame(std::string_view tidy_text,
                                    const std::vector<std::string>& task_files) {
  std::optional<StackFrame> own;
  for (const StackFrame& frame : course_frames(tidy_text))
    if (suspicion(frame, task_files) > (own ? suspicion(*own, task_files) : 0)) own = frame;
  return own;
}

std::string busiest_stack(const std::vector<std::vector<StackFrame>>& samples,
                          const std::vector<std::string>& task_files) {
  SampleCounts counts = count_samples(samples);
  const auto weight = [&](const StackFrame& frame) {
    return std::pair(suspicion(frame, task_files), counts.by_function[frame.function]);
  };
  const auto is_lighter = [&](const StackFrame& a, const StackFrame& b) {
    return weight(a) < weight(b);
  };
  const Sample* chosen = nullptr;
  const StackFrame* top = nullptr;
  for (const Sample& sample : samples) {
    const auto frame = std::max_element(sample.begin(), sample.end(), is_lighter);
    if (frame == sample.end() || weight(*frame).first == 0) continue;
    if (top != nullptr && std::pair(weight(*frame), counts.by_place[frame->place]) <=
                              std::pair(weight(*top), counts.by_place[top->place]))
      continue;
    chosen = &sample;
    top = &*frame;
  }
  if (top == nullptr) return "";
  std::string stack;
  std::set<std::string> told;  // a recursion repeats its frames, so print each place once
  for (const StackFrame& frame : *chosen) {
    const bool is_by_chance = &frame < top && weight(frame).second < weight(*top).second;
    if (!is_by_chance && told.insert(frame.place).second)
      stack += frame_line(frame, told.size() - 1);
  }
  return stack;
}

}  // namespace grader
