// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/addr2line.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/run/callers.hpp>
#include <grader/engine/run/object_names.hpp>
#include <grader/engine/run/self_deadlock.hpp>
#include <grader/report/diagnostics/stack_frames.hpp>
#include <grader/report/diagnostics/stacks.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

// "main file.cpp:3" for each address, and one more for each function that it was inlined into.
using Frames = std::map<std::string, std::vector<std::string>>;

std::vector<std::string> addresses_of(const std::string& callers) {
  std::istringstream words(callers);
  return {std::istream_iterator<std::string>(words), {}};
}

Frames frames_in(const std::set<std::string>& addresses, const fs::path& program,
                 const std::vector<std::string>& sandbox) {
  Frames frames;
  if (addresses.empty()) return frames;
  const os::Command command{addr2line_command(program, addresses), {}, {"LC_ALL=C"}, {}, sandbox};
  for (const auto& [address, found] : read_addr2line(os::run_process(command).output)) {
    for (const auto& [function, place] : found) {
      const std::string frame = function + " " + fs::path(place).lexically_normal().string();
      // The testkit tells the stack, and has no fault in it.
      if (!has(frame, "??") && !has(frame, "/grader/testkit/")) frames[address].push_back(frame);
    }
  }
  return frames;
}

// The testkit adds 2^60 to an offset in the program's plugin: 16 digits, which no other one has.
Frames frames_at(const std::set<std::string>& addresses, const fs::path& program,
                 const std::vector<std::string>& sandbox) {
  constexpr std::size_t digits = 16;
  std::set<std::string> of_program;
  std::set<std::string> of_plugin;
  for (const std::string& address : addresses) {
    if (address.size() == digits)
      of_plugin.insert(address.substr(1));
    else
      of_program.insert(address);
  }
  Frames frames = frames_in(of_program, program, sandbox);
  for (auto& [offset, found] : frames_in(of_plugin, program.parent_path() / "plugin-1.so", sandbox))
    if (offset.size() < digits)
      frames["1" + std::string(digits - 1 - offset.size(), '0') + offset] = std::move(found);
  return frames;
}

// As gdb and the sanitizers write it. A recursion says the same again and again.
std::string stack_of(const std::string& callers, const Frames& frames) {
  std::string text;
  int number = 0;
  for (const std::string& address : addresses_of(callers)) {
    const auto found = frames.find(address);
    if (found == frames.end()) continue;
    for (const std::string& frame : found->second)
      if (!has(text, " " + frame + "\n"))
        text += "#" + std::to_string(number++) + " " + frame + "\n";
  }
  return text;
}

std::vector<std::vector<StackFrame>> samples_of(const Story& story, const Frames& frames,
                                                const fs::path& root) {
  std::map<std::string, std::vector<StackFrame>> tidy;  // by address: most are in every sample
  for (const auto& [address, lines] : frames)
    if (!story.samples.empty())
      tidy[address] = course_frames(tidy_stacks(stack_of(address, frames), root));
  std::vector<std::vector<StackFrame>> samples;
  for (const std::string& callers : story.samples) {
    std::vector<StackFrame>& sample = samples.emplace_back();
    for (const std::string& address : addresses_of(callers))
      sample.insert(sample.end(), tidy[address].begin(), tidy[address].end());
  }
  return samples;
}

// Moves the end of a step's words, too: "thread 1: lock mutex 1  solutions/..:8".
void move_event(ThreadEvent& event, const OwnPlace& own, Story& story) {
  Failure* const failure = story.explored ? &story.explored->failure : nullptr;
  if (failure != nullptr && failure->file == event.file && failure->line == event.line) {
    failure->file = own.file;
    failure->line = own.line;
  }
  const std::string before = event.file + ":" + std::to_string(event.line);
  event.file = own.file;
  event.line = own.line;
  for (Step& step : story.steps) {
    if (step.number != event.step || !step.text.ends_with(before)) continue;
    step.text.resize(step.text.size() - before.size());
    step.text += own.file + ":" + std::to_string(own.line);
    step.line = own.line;
  }
}

bool is_task_file(const std::string& file, const std::vector<std::string>& task_files) {
  const auto is_it = [&](const std::string& own) { return file.ends_with("/" + own); };
  return std::ranges::any_of(task_files, is_it);
}

bool is_in_earlier_task(const ThreadEvent& event, const std::vector<std::string>& task_files) {
  return has(event.file, "/src/") && !is_task_file(event.file, task_files);
}

// A given lock, or one of an earlier task, gets the name that this task has for it, and the line of
// this task that calls it.
void name_locks(Story& story, const Frames& frames, const fs::path& root,
                const std::vector<std::string>& task_files) {
  std::map<std::string, bool> is_lock;  // by object; its first event decides
  for (ThreadEvent& event : story.threads) {
    if (!is_in_earlier_task(event, task_files) && !is_given_header(event.file)) continue;
    std::vector<OwnPlace> places;  // in this task's files, the innermost first
    const std::string stack = tidy_stacks(stack_of(event.callers, frames), root);
    for (const StackFrame& frame : course_frames(stack))
      if (const auto place = own_place(frame.place); place && is_task_file(place->file, task_files))
        places.push_back(*place);
    if (places.empty()) continue;
    if (!event.object.empty() && !is_lock.contains(event.object))
      is_lock[event.object] = name_lock(story, event.object, places, root);
    if (event.name == "wait for ever" || is_lock[event.object])
      move_event(event, places.front(), story);
  }
}

}  // namespace

void name_callers(Story& story, const fs::path& program, const fs::path& root,
                  const std::vector<std::string>& sandbox,
                  const std::vector<std::string>& task_files) {
  std::set<std::string> addresses;
  const auto add = [&](const std::string& callers) {
    for (std::string& address : addresses_of(callers)) addresses.insert(std::move(address));
  };
  const auto is_given = [&](std::size_t i) {
    return !story.threads[i].file.empty() && !is_learners_file(story.threads[i].file);
  };
  for (const std::string& callers : story.stacks) add(callers);
  for (const std::string& callers : story.samples) add(callers);
  for (std::size_t i = 0; i < story.threads.size(); ++i)
    if (is_given(i) || is_in_earlier_task(story.threads[i], task_files))
      add(story.threads[i].callers);
  const Frames frames = frames_at(addresses, program, sandbox);
  story.stack = busiest_stack(samples_of(story, frames, root), task_files);
  const bool is_told = !story.stack.empty() && story.stacks.size() == 1;
  for (std::size_t i = 0; i < story.stacks.size() && !is_told; ++i) {
    if (story.stacks.size() > 1) story.stack += "Thread " + std::to_string(i + 1) + ":\n";
    story.stack += tidy_stacks(stack_of(story.stacks[i], frames), root);
  }
  name_locks(story, frames, root, task_files);
  for (std::size_t i = 0; i < story.threads.size(); ++i) {
    ThreadEvent& event = story.threads[i];
    if (!is_given(i)) continue;
    const auto own = own_place(tidy_stacks(stack_of(event.callers, frames), root));
    if (own && is_learners_file(own->file)) move_event(event, *own, story);
  }
  explain_self_deadlock(story);
}

}  // namespace grader
