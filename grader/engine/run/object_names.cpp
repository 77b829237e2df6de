// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/run/object_names.hpp>

#include <map>
#include <set>
#include <utility>

namespace grader {
namespace {

namespace fs = std::filesystem;

// The functions that an operation may stand for in the code.
std::string calls_of(const std::string& operation) {
  if (operation == "read") return "get|with|read";
  if (operation == "write") return "set|with_mut|write";
  if (operation == "compare_exchange") return "compare_exchange_(?:weak|strong)";
  std::string call;
  for (const char c : operation)
    if ((c >= 'a' && c <= 'z') || c == '_') call += c;
  return call;
}

class Lines {
 public:
  explicit Lines(const fs::path& root) : root_(root) {}

  std::string at(const std::string& file, unsigned line) {
    if (file.empty() || line == 0 || fs::path(file).is_absolute()) return "";
    auto found = files_.find(file);
    if (found == files_.end()) {
      const bool is_there = fs::is_regular_file(root_ / file);
      const std::string text = is_there ? read_text(root_ / file) : "";
      found = files_.emplace(file, lines_of(text)).first;
    }
    return line <= found->second.size() ? found->second[line - 1] : "";
  }

 private:
  fs::path root_;
  std::map<std::string, std::vector<std::string>> files_;
};

// It replaces the name that the object has had. "atomic 1" is no part of "atomic 12".
void name_in_words(const std::string& object, const std::string& before, const std::string& name,
                   std::string& words) {
  const std::string named = " " + object + (before.empty() ? "" : " (" + before + ")");
  for (std::size_t at = 0; (at = words.find(named, at)) != std::string::npos; ++at) {
    const std::size_t end = at + named.size();
    if (end < words.size() && words[end] >= '0' && words[end] <= '9') continue;
    words.replace(at, named.size(), " " + object + " (" + name + ")");
    return;
  }
}

void give_name(Story& story, const std::string& object, const std::string& name) {
  if (name.empty()) return;
  const std::string before = std::exchange(story.object_names[object], name);
  std::set<int> numbers;
  for (ThreadEvent& event : story.threads) {
    if (event.object != object) continue;
    numbers.insert(event.step);
    name_in_words(object, before, name, event.words);
  }
  for (Step& step : story.steps)
    if (numbers.contains(step.number)) name_in_words(object, before, name, step.text);
}

std::string name_before(const std::string& calls, const std::string& line) {
  const Pattern call(R"(([A-Za-z_]\w*)(?:\.|->)(?:)" + calls + R"()\()");
  std::set<std::string> names;
  for (const Pattern::Found& found : call.all(line)) names.insert(found[1]);
  return names.size() == 1 ? *names.begin() : "";
}

}  // namespace

std::string object_name_in(const std::string& line, const std::string& operation) {
  const std::string calls = calls_of(operation);
  return calls.empty() ? "" : name_before(calls, line);
}

bool is_given_header(const std::string& file) {
  return file.starts_with("labs/") && has(file, "/include/");
}

void name_objects(Story& story, const fs::path& root) {
  Lines lines(root);
  for (std::size_t i = 0; i < story.threads.size(); ++i) {
    const ThreadEvent event = story.threads[i];
    if (event.object.empty() || story.object_names.contains(event.object)) continue;
    std::string name = object_name_in(lines.at(event.file, event.line), event.name);
    // The step will show the learner's line, where nothing has this name.
    if (!name.empty() && is_given_header(event.file))
      name += " of " + fs::path(event.file).filename().string();
    give_name(story, event.object, name);
  }
}

bool name_lock(Story& story, const std::string& object, const std::vector<OwnPlace>& places,
               const fs::path& root) {
  Lines lines(root);
  const std::string line = lines.at(places.front().file, places.front().line);
  std::string name = name_before(R"((?:try_)?lock|wait\w*|notify_\w+)", line);
  static const Pattern guard(R"((?:lock_guard|unique_lock|scoped_lock)\S* \w+[({](\w+)[)}])");
  if (const auto guards = guard.all(line); guards.size() == 1) name = guards.front()[1];
  if (name.empty()) return false;
  if (!name.ends_with('_') && places.size() > 1) {
    static const Pattern member_argument(R"([(,] *(\w+_) *[,)])");
    const auto passed = member_argument.all(lines.at(places[1].file, places[1].line));
    if (passed.size() == 1) name = passed.front()[1];
  }
  give_name(story, object, name);
  // A deadlock's last events, and its sentence, name what each thread waits for.
  for (Step& step : story.steps)
    if (has(step.text, "wait for ever")) name_in_words(object, "", name, step.text);
  if (story.explored && story.explored->verdict == Verdict::deadlock)
    name_in_words(object, "", name, story.explored->failure.sentence);
  return true;
}

}  // namespace grader
