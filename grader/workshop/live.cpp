// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Serves the page of ./grade play 03 live. The simulator runs in a child process
// (labs/03-raft/apps/live), so the page keeps working if the learner's code crashes. A run is fully
// determined by its seed, its task and its script of actions.
#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/broken_rule.hpp>
#include <grader/report/capsules/capsule.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/child.hpp>
#include <grader/workshop/commands.hpp>
#include <grader/workshop/wire.hpp>

#include <fmt/ranges.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <sstream>

namespace grader::workshop {
namespace {

// A capsule separates its actions by semicolons, and the program reads one action from each line.
void require_value(const std::string& value) {
  constexpr std::size_t characters_max = 12;
  std::size_t characters = 0;
  bool is_plain = value.find_first_not_of(' ') != std::string::npos;
  for (std::size_t at = 0; at < value.size(); ++characters) {
    const char32_t character = next_character(value, at);
    is_plain = is_plain && character >= ' ' && character != ';';
  }
  if (!is_plain || characters > characters_max)
    throw Refusal(400, say("workshop.live-value", characters_max));
}

class LiveRun {
 public:
  static constexpr std::size_t actions_max = 20'000;

  LiveRun(const Course& course, const LiveOptions& options)
      : course_(course),
        options_(options),
        process_({options.program, "--pipe", std::to_string(options.seed), options.task}) {
    ask("look");
  }

  [[nodiscard]] const Json& view() const { return view_; }
  [[nodiscard]] bool is_broken() const { return view_.contains("broken"); }

  // Performs an action and records it in the script. Consecutive `advance` actions are merged into
  // one, up to a total of one minute.
  void act(const std::string& action) {
    static const Pattern known(
        R"(look|step|heal|advance \d{1,5}|(kill|restart) [1-5]|(cut|link) [1-5] [1-5])");
    static const Pattern proposal("propose [1-5] ");
    constexpr std::size_t value_begin = std::string_view("propose 1 ").size();
    if (proposal.matches(action.substr(0, value_begin)))
      require_value(action.substr(value_begin));
    else if (!known.matches(action))
      throw Refusal(400, say("workshop.live-action"));
    if (is_broken() || action == "look") return;
    if (script_.size() >= actions_max) throw Refusal(409, say("workshop.live-long", actions_max));
    const int before = script_.empty() ? 0 : advance_of(script_.back());
    if (before > 0 && advance_of(action) > 0 && before + advance_of(action) <= 60'000)
      script_.back() = "advance " + std::to_string(before + advance_of(action));
    else
      script_.push_back(action);
    ask(action);
  }

  void save() {
    const InEnglish stored;
    Capsule capsule;
    capsule.test = live_capsule_test;
    capsule.seed = options_.seed;
    capsule.tree = has(options_.program, "_solutions_on_") ? "solutions" : "labs";
    capsule.title = say("workshop.live-title");
    capsule.options["task"] = view_.value("task", options_.task);
    capsule.choices = fmt::format("{}", fmt::join(script_, "; "));
    if (is_broken()) {
      const Json& broken = view_["broken"];
      capsule.verdict = "WRONG";
      capsule.rule = broken["rule"];
      capsule.message = broken["sentence"];
      CapsuleEvent& failure = capsule.events.emplace_back();
      failure.step = view_.value("event", 0);
      failure.kind = "fail";
      failure.text = capsule.message;
    }
    const std::string path = new_capsule_path();
    write_text(course_.root / path, write_capsule(capsule));
    view_["capsule"] = path;
  }

 private:
  // Creates an empty file under an unused name, so that no other session takes the same name.
  [[nodiscard]] std::string new_capsule_path() const {
    std::filesystem::create_directories(course_.root / ".grader/capsules");
    for (int number = 1;; ++number) {
      std::string path = fmt::format(".grader/capsules/03-live-{}-{}.jsonl", options_.seed, number);
      if (std::FILE* const file = std::fopen((course_.root / path).c_str(), "wx"))
        std::fclose(file);
      else if (errno == EEXIST)
        continue;
      return path;  // after any other error, the write fails and says why
    }
  }

  static int advance_of(const std::string& action) {
    return action.starts_with("advance ") ? std::atoi(action.c_str() + 8) : 0;
  }

  void ask(const std::string& action) {
    const InEnglish stored;
    if (const std::optional<std::string> answer = process_.ask(action))
      view_ = parse_object(*answer);
    else
      view_["broken"] = {{"rule", ""}, {"sentence", process_.fate()}};
    view_["seed"] = options_.seed;
    if (!is_broken()) return;
    Json& broken = view_["broken"];
    if (text_in(broken, "rule").empty())
      broken["rule"] = rule_stated_in(text_in(broken, "sentence"));
    if (const Rule* const rule = course_.rule(text_in(broken, "rule")))
      broken["says"] = translated(rule->sentence);
  }

  const Course& course_;
  LiveOptions options_;
  Child process_;
  std::vector<std::string> script_;
  Json view_ = Json::object();
};

Json translated_view(Json view) {
  if (view.contains("broken"))
    view["broken"]["sentence"] = translated(text_in(view["broken"], "sentence"));
  if (!view.contains("story")) return view;
  for (Json& entry : view["story"]) {
    const std::string line = entry;
    const std::size_t time_end = line.find(": ") + 2;
    entry = line.substr(0, time_end) + translated(line.substr(time_end));
  }
  return view;
}

Capsule read_live_capsule(const std::string& file) {
  if (!std::filesystem::is_regular_file(file)) throw UsageError(say("replay.no-file", file));
  Capsule capsule = read_capsule(read_text(file));
  if (capsule.test != live_capsule_test) throw UsageError(say("workshop.live-foreign", file));
  return capsule;
}

int tell_replay(const Capsule& before, const LiveRun& run) {
  if (!run.is_broken()) {
    fmt::print("{}\n", say(before.verdict == "PASS" ? "replay.passes-again" : "replay.passes-now"));
    return 0;
  }
  const int step = run.view().value("event", 0);
  const Json& broken = run.view()["broken"];
  const std::string sentence = broken["sentence"];
  const CapsuleEvent* const failure = failure_of(before);
  if (failure != nullptr && failure->step == step && failure->text == sentence)
    fmt::print("{}\n", say("replay.fails-again", step, translated(sentence)));
  else
    fmt::print("{}\n", say("replay.fails-otherwise", "WRONG", step, translated(sentence)));
  if (broken.contains("says"))
    fmt::print("{}\n", say("workshop.node-rule", text_in(broken, "rule"), text_in(broken, "says")));
  return 1;
}

}  // namespace

int serve_live(const Course& course, LiveOptions options) {
  const std::string file = options.replay.empty() ? options.open : options.replay;
  Capsule capsule;
  if (!file.empty()) {
    capsule = read_live_capsule(file);
    options.seed = capsule.seed;
    options.task = capsule.options["task"];
  }
  if (!Pattern("(3[a-e])?").matches(options.task)) throw UsageError(say("workshop.live-task"));
  std::optional<LiveRun> run(std::in_place, course, options);
  std::istringstream script(capsule.choices);
  for (std::string action; std::getline(script >> std::ws, action, ';');) run->act(action);
  if (!options.replay.empty()) return tell_replay(capsule, *run);

  const Pages pages(course.root);
  const auto handle = [&](const HttpRequest& request, const Respond& respond) {
    require_own_page(request);
    if (request.method == "GET") return respond(pages.get(request.path, "live.html"));
    const std::string action = text_in(parse_object(request.body), "action");
    const bool was_broken = run->is_broken();
    if (action == "new") {
      ++options.seed;
      run.emplace(course, options);
    } else if (action != "save") {
      run->act(action);
    }
    if (action == "save" || (run->is_broken() && !was_broken)) run->save();
    respond({200, dump(translated_view(run->view()))});
  };
  // In a container, connections to the published port do not arrive on loopback. So
  // PATINA_LIVE_LISTEN names another address to listen on.
  const char* const address = std::getenv("PATINA_LIVE_LISTEN");
  HttpServer server;
  const int port = server.listen(address != nullptr ? address : "127.0.0.1", options.port, handle);
  fmt::print("{}\n", say("workshop.live-opened", port));
  std::fflush(stdout);
  server.run();
  return 0;
}

}  // namespace grader::workshop
