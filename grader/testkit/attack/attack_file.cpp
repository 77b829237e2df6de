// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/attack/attack_file.hpp>

#include <testkit/attack/script_text.hpp>

#include "../raft/script_words.hpp"

namespace testkit::attack {

namespace {

constexpr std::size_t command_bytes_max = 80;

struct Syntax {
  std::string_view name;
  std::string_view words;  // one letter for each argument, which gives its type: see fits()
  std::size_t words_min;
  std::string_view options;
  std::string_view usage;
  std::string_view tasks = "abcdefghij";
};

constexpr Syntax syntaxes[] = {
    {"nodes", "s", 1, " entries ", "nodes 3, 4 or 5", "j"},
    {"nodes", "9", 1, " entries task voters learners ", "nodes COUNT, from 1 to 9", "abcdefghi"},
    {"start", "n", 1, " term log ", "start NODE term=2 log=1,2, with terms in order", "abcdefghi"},
    {"compact", "ni", 2, "", "compact NODE INDEX", "defghi"},
    {"change", "n", 1, " voters learners ", "change NODE voters=1,2 learners=3", "f"},
    {"transfer", "nn", 2, "", "transfer FROM TO", "i"},
    {"campaign", "n", 1, " crash ", "campaign NODE"},
    {"beat", "n", 1, "", "beat NODE"},
    {"tick", "nt", 1, "", "tick NODE COUNT, with at most 40 ticks"},
    {"propose", "nw", 1, " crash ", "propose NODE WORD", "bcdefghij"},
    {"read", "ni", 2, "", "read NODE NUMBER, with a number from 1 to 999", "efghij"},
    {"deliver", "nn2", 2, " nth crash ", "deliver FROM TO, perhaps with nth=2 or twice"},
    {"lose", "", 0, "", ""},
    {"lose", "nn", 2, " nth ", "lose FROM TO, or lose alone"},
    {"stabilize", "", 0, "", "stabilize alone"},
    {"away", "nnnnn", 1, "", "away NODE..."},
    {"back", "", 0, "", "back alone: it brings back every node that is away"},
    {"restart", "n", 1, "", "restart NODE"},
};

bool is_number(const std::string& word, std::uint64_t low, std::uint64_t high) {
  if (word.empty() || word.size() > 3 || word.find_first_not_of("0123456789") != std::string::npos)
    return false;
  return std::stoul(word) >= low && std::stoul(word) <= high;
}

// Accepts a list such as "1,1,2": numbers from 1 to `high`, in ascending order.
bool is_sorted_list(const std::string& list, std::uint64_t high) {
  std::istringstream words(list);
  std::uint64_t low = 1;
  for (std::string word; std::getline(words, word, ','); low = std::stoul(word))
    if (!is_number(word, low, high)) return false;
  return true;
}

class CommandChecker {
 public:
  explicit CommandChecker(char task = 'j') : task_(task) {}

  bool is_attack() const { return task_ == 'j'; }

  // Returns what is wrong with the script's next command, or nothing.
  std::string check(const raft::Command& command, const Script& before) {
    if (command.verb == "start" && is_attack())
      return "all nodes begin empty. Reach this state with elections and proposals";
    if (command.verb == "start" && before.length() > 0) return "put `start` before the first event";
    if (command.verb == "nodes" && !before.commands.empty())
      return "only the first command can be `nodes`";
    std::string usage;
    for (const Syntax& syntax : syntaxes) {
      if (syntax.name != command.verb || syntax.tasks.find(task_) == std::string_view::npos)
        continue;
      if (fits(command, syntax)) return remember(command);
      usage = syntax.usage;
    }
    if (usage.empty()) return "there is no such command. The commands are " + command_names();
    if (command.verb == "nodes" || command.verb == "back" || command.verb == "stabilize")
      return "write " + usage;
    return "write " + usage + ". The nodes are 1 to " + std::to_string(nodes_);
  }

 private:
  std::string command_names() const {
    std::set<std::string_view> names;
    for (const Syntax& syntax : syntaxes)
      if (syntax.tasks.find(task_) != std::string_view::npos) names.insert(syntax.name);
    std::string list;
    for (const std::string_view name : names) list.append(list.empty() ? "" : ", ").append(name);
    return list;
  }

  bool fits(const std::string& word, char kind) const {
    if (kind == 'n') return is_number(word, 1, nodes_);
    if (kind == 's') return is_number(word, 3, 5);
    if (kind == '9') return is_number(word, 1, 9);
    if (kind == 't') return is_number(word, 1, 40);
    if (kind == 'i') return is_number(word, 1, 999);
    if (kind == '2') return word == "twice";
    return true;
  }

  bool option_fits(const raft::Command& command, const std::string& name) const {
    const std::string value = command.option(name);
    if (name == "crash") return command.crash() != raft::Crash::never;
    if (name == "task") return value == std::string{'3', task_};
    if (name == "term") return is_number(value, 0, 999);
    if (name == "log")
      return is_sorted_list(value, std::strtoull(command.option("term").c_str(), nullptr, 10));
    if (name == "voters" || name == "learners")
      return is_sorted_list(value, 9) && !command.option("voters").empty();
    return fits(value, 'i');
  }

  bool fits(const raft::Command& command, const Syntax& syntax) const {
    const std::size_t count = command.words.size();
    if (count < syntax.words_min || count > syntax.words.size()) return false;
    for (std::size_t i = 0; i < count; ++i)
      if (!fits(command.words[i], syntax.words[i])) return false;
    for (const auto& [name, value] : command.options) {
      if (syntax.options.find(" " + name + " ") == std::string_view::npos) return false;
      if (!option_fits(command, name)) return false;
    }
    return true;
  }

  std::string remember(const raft::Command& command) {
    if (command.verb == "nodes") nodes_ = command.number(0);
    if (command.verb == "start" && !started_.insert(command.number(0)).second)
      return "a node has only one `start`";
    if (command.verb == "read" && !reads_.insert(command.number(1)).second)
      return "give each read a number of its own";
    return "";
  }

  char task_;
  std::uint64_t nodes_ = 3;
  std::set<std::uint64_t> started_;
  std::set<std::uint64_t> reads_;
};

// These commands only control what a transcript prints. A script ignores them, because the report
// shows every change anyway.
bool is_display(const std::string& name) {
  return name == "log" || name == "status" || name == "quiet" || name == "loud";
}

void add_commands(const std::string& line, int number, CommandChecker& checker, Script& script) {
  const std::size_t length_max = checker.is_attack() ? commands_max : free_commands_max;
  std::istringstream parts(line);
  for (std::string part; script.error.empty() && std::getline(parts, part, ';');) {
    const std::string text = bare_line(part);
    const raft::Command command(text);
    if (text.empty() || is_display(command.verb)) continue;
    std::string error = checker.check(command, script);
    if (!error.empty() && std::ranges::any_of(text, [](char byte) { return (byte & 0x80) != 0; }))
      error = "it has a character that is not ASCII, and may be invisible. Type the command again";
    script.commands.push_back({text, number});
    if (text.size() > command_bytes_max)
      error = "a command has at most " + std::to_string(command_bytes_max) + " bytes";
    if (script.length() > length_max)
      error = "a script has at most " + std::to_string(length_max) + " commands";
    if (!error.empty()) script.error = "`" + text.substr(0, command_bytes_max) + "`: " + error;
  }
}

// Removes "raft_1() {" from the line's start, however it is spaced. Returns true iff it was there.
bool take_heading(std::string& line, const std::string& name) {
  if (line.substr(0, line.find_first_of(" \t({")) != name) return false;
  line.erase(0, line.find_first_not_of(" \t(){", name.size()));
  return true;
}

}  // namespace

std::size_t Script::length() const {
  return static_cast<std::size_t>(std::ranges::count_if(commands, [](const ScriptCommand& command) {
    return !command.text.starts_with("nodes") && !command.text.starts_with("start");
  }));
}

// Reads the script for Raft number `raft` from the text of attacks.txt. A learner may paste a
// script together with its heading, such as "raft_1() {", into the stub or below the stub. The
// pasted script then replaces the stub.
Script read_script(const std::string& file_text, int raft) {
  const std::string name = "raft_" + std::to_string(raft);
  Script script;
  CommandChecker checker;
  bool is_inside = false;
  std::istringstream lines(plain_text(file_text));
  std::string line;
  for (int number = 1; std::getline(lines, line); ++number) {
    line = bare_line(line);
    if (take_heading(line, name)) {
      is_inside = true;
      checker = CommandChecker();
      script = Script();
      script.line = number;
    }
    if (!is_inside) continue;
    if (line.starts_with("raft_")) break;
    if (line.starts_with('{')) line.erase(0, 1);
    if (line.starts_with("not_implemented(")) {
      is_inside = false;
      script.is_stub = true;
      script.line = number;
      continue;
    }
    add_commands(line.substr(0, line.find('}')), number, checker, script);
    if (!script.error.empty()) script.line = number;
    if (!script.error.empty() || line.find('}') != std::string::npos) return script;
  }
  if (script.is_stub) return script;
  script.error = is_inside ? "end this script with a line `}`"
                           : "the script is missing. Begin it with a line `" + name + "() {`";
  return script;
}

Script check_script(const std::vector<std::string>& commands, const std::string& task) {
  Script script;
  CommandChecker checker(task.back());
  for (const std::string& command : commands) add_commands(command, 1, checker, script);
  return script;
}

}  // namespace testkit::attack
