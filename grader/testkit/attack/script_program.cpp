// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/attack/script_program.hpp>

#include <testkit/attack/script_text.hpp>

#include <fstream>
#include <stdexcept>

#include "../raft/script_words.hpp"
#include "watched_run.hpp"

namespace testkit::attack {

namespace {

constexpr std::streamsize file_bytes_max = 1 << 20;

class UnendingRun final : public WatchedRun {
 public:
  using WatchedRun::WatchedRun;
  bool is_over() const override { return false; }
};

std::string on_one_line(const Lines& commands) {
  std::string line;
  for (const std::string& command : commands) line += (line.empty() ? "> " : "; ") + command;
  return line;
}

std::string transcript_of(const std::string& argument) {
  std::ifstream file(argument);
  if (!file && argument.ends_with(".txt")) throw std::invalid_argument("no such file: " + argument);
  if (!file && argument.find("\n> ") != std::string::npos) return "> " + plain_text(argument);
  if (!file) return on_one_line(commands_in(argument));
  std::string bytes(file_bytes_max + 1, '\0');
  if (file.read(bytes.data(), file_bytes_max + 1) || file.bad())
    throw std::invalid_argument(argument + " is no text file of at most 1 MiB");
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  Lines lines = lines_of(plain_text(bytes));
  if (std::ranges::none_of(lines, is_command)) return on_one_line(commands_in(bytes));
  // A stored transcript is a C++ raw string literal. Remove the lines that open and close it.
  std::erase_if(lines, [](const std::string& line) { return line == "R\"(" || line == ")\""; });
  return joined(lines);
}

}  // namespace

GivenScript take_script(const std::string& argument, std::string task) {
  const std::string transcript = transcript_of(argument);
  const std::string own = task_in(commands_in(transcript));
  if (task.empty()) task = own.empty() ? "3e" : own;
  if (!raft::is_task(task)) throw std::invalid_argument("no such task: " + task);
  if (!own.empty() && own != task)
    throw std::invalid_argument("the script says task=" + own + ". Change that, or omit " + task);
  return {transcript, task};
}

bool print_run(const GivenScript& script, std::ostream& out) {
  UnendingRun run(0, patina::raft::features_up_to(script.task[1]));
  for (const std::string& line : lines_of(script.transcript)) {
    if (is_command(line) || line.empty() || line.starts_with('#')) out << line << '\n';
    std::istringstream commands(is_command(line) ? line.substr(2) : "");
    for (std::string command; std::getline(commands, command, ';');) {
      // Flush now, because a failed assertion in the next command would lose buffered output.
      out.flush();
      const bool was_safe = !run.harm();
      out << joined(run.play(command));
      const std::string verb = raft::Command(command).verb;
      if (!was_safe || verb == "nodes" || verb == "start") continue;
      run.check_strictly();
      if (run.harm())
        out << "  UNSAFE after `" << bare_line(command) << "`: " << run.harm()->text << '\n';
    }
  }
  return !run.harm();
}

}  // namespace testkit::attack
