// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/board.hpp>

#include <grader/course/verdict.hpp>
#include <grader/gradebook/progress.hpp>

#include <cstdlib>
#include <utility>

namespace grader::workshop {

bool Board::take(const Json& report, Guest& guest) const {
  const auto tests = report.find("tests");
  if (tests == report.end() || !tests->is_object()) return false;
  bool has_changed = false;
  for (const std::string& id : lab_.workshop) {
    const auto told = tests->find(id);
    if (told == tests->end()) continue;
    Standing standing{text_in(*told, "verdict"), text_in(*told, "rule")};
    if (!verdict_of(standing.verdict)) continue;
    if (course_.rule(standing.rule) == nullptr) standing.rule = course_.test(id)->rule;
    has_changed = std::exchange(guest.tests[id], standing) != standing || has_changed;
  }
  return has_changed;
}

// A pair is stuck at its first step that is not green, if it has written code that runs there.
Json Board::most_stuck(const Roster& roster) const {
  struct Stuck {
    int pairs = 0;
    const Test* test = nullptr;
  };
  std::map<std::string, Stuck> by_rule;
  for (const auto& [number, guest] : roster.guests()) {
    for (const std::string& id : lab_.workshop) {
      const auto found = guest.tests.find(id);
      if (found == guest.tests.end()) break;
      const std::optional<Verdict> verdict = verdict_of(found->second.verdict);
      if (verdict == Verdict::pass) continue;
      if (verdict != Verdict::not_implemented && verdict != Verdict::build &&
          verdict != Verdict::skipped && verdict != Verdict::grader_error) {
        Stuck& stuck = by_rule[found->second.rule];
        stuck = {stuck.pairs + 1, course_.test(id)};
      }
      break;
    }
  }
  const auto most =
      std::ranges::max_element(by_rule, {}, [](const auto& each) { return each.second.pairs; });
  if (most == by_rule.end() || course_.rule(most->first) == nullptr) return nullptr;
  const auto rungs = hints_.find(most->second.test->task);
  const bool has_hint = rungs != hints_.end() && !rungs->second.empty();
  return {{"rule", most->first},
          {"sentence", course_.rule(most->first)->sentence},
          {"pairs", most->second.pairs},
          {"test", most->second.test->id},
          {"hint", has_hint ? rungs->second.front().text : ""}};
}

Json Board::view(const Roster& roster) const {
  const std::int64_t now_s = seconds_now();
  Json pairs = Json::array();
  for (const auto& [number, guest] : roster.guests()) {
    Json verdicts = Json::array();
    for (const std::string& id : lab_.workshop)
      verdicts.push_back(guest.tests.contains(id) ? guest.tests.at(id).verdict : "");
    pairs.push_back({{"id", number},
                     {"name", guest.name},
                     {"verdicts", std::move(verdicts)},
                     {"hand_s", guest.hand_at_s == 0 ? Json() : Json(now_s - guest.hand_at_s)}});
  }
  const std::int64_t began_s = std::atoll(roster.setting("began_s").c_str());
  return {{"lab", lab_.id},
          {"title", lab_.title},
          {"steps", lab_.workshop},
          {"pairs", std::move(pairs)},
          {"stuck", most_stuck(roster)},
          {"clock_s", began_s == 0 ? Json() : Json(now_s - began_s)}};
}

}  // namespace grader::workshop
