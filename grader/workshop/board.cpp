// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/board.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/translation.hpp>
#include <grader/course/verdict.hpp>
#include <grader/course/workshop.hpp>
#include <grader/gradebook/progress.hpp>

#include <cstdlib>
#include <utility>

namespace grader::workshop {

Board::Board(const Course& course, const Lab& lab)
    : course_(course),
      lab_(lab),
      steps_(path_and_bonus(lab)),
      hints_(read_hints(course.root, lab)) {}

bool Board::take(const Json& report, Guest& guest) const {
  const auto tests = report.find("tests");
  if (tests == report.end() || !tests->is_object()) return false;
  bool has_changed = false;
  for (const std::string& id : steps_) {
    const auto told = tests->find(id);
    if (told == tests->end()) continue;
    Standing standing{text_in(*told, "verdict"), text_in(*told, "rule")};
    if (!verdict_of(standing.verdict)) continue;
    if (course_.rule(standing.rule) == nullptr) standing.rule = course_.test(id)->rule;
    has_changed = std::exchange(guest.tests[id], standing) != standing || has_changed;
  }
  return has_changed;
}

// Returns the test and rule at which the most pairs of guests are stuck. A pair is stuck at the
// first test of the workshop's list that it does not pass. The pair is not counted if that test has
// not really run, for example because the code is a stub or does not build.
Json Board::most_stuck(const Roster& roster) const {
  // the number of pairs, by test and rule
  std::map<std::pair<std::string, std::string>, int> pairs;
  for (const auto& [number, guest] : roster.guests()) {
    for (const std::string& id : steps_) {
      const auto found = guest.tests.find(id);
      if (found == guest.tests.end()) break;
      const std::optional<Verdict> verdict = verdict_of(found->second.verdict);
      if (verdict == Verdict::pass) continue;
      if (verdict != Verdict::not_implemented && verdict != Verdict::build &&
          verdict != Verdict::skipped && verdict != Verdict::grader_error) {
        ++pairs[{id, found->second.rule}];
      }
      break;
    }
  }
  const auto most =
      std::ranges::max_element(pairs, {}, [](const auto& each) { return each.second; });
  if (most == pairs.end()) return nullptr;
  const auto& [test, rule] = most->first;
  if (course_.rule(rule) == nullptr) return nullptr;
  return {{"rule", rule},
          {"sentence", translated(course_.rule(rule)->sentence)},
          {"pairs", most->second},
          {"test", test},
          {"hint", hint_for(*course_.test(test))}};
}

// Returns the workshop's hint for this test. A host may have added a test to the workshop that has
// no such hint. Then the result is the first hint of the test's task.
std::string Board::hint_for(const Test& test) const {
  if (has_sentence("evening.hint-" + test.id)) return say("evening.hint-" + test.id);
  const auto rungs = hints_.find(test.task);
  return rungs != hints_.end() && !rungs->second.empty() ? rungs->second.front().text : "";
}

Json Board::view(const Roster& roster) const {
  const std::int64_t now_s = seconds_now();
  Json pairs = Json::array();
  for (const auto& [number, guest] : roster.guests()) {
    Json verdicts = Json::array();
    for (const std::string& id : steps_)
      verdicts.push_back(guest.tests.contains(id) ? guest.tests.at(id).verdict : "");
    pairs.push_back({{"id", number},
                     {"name", guest.name},
                     {"verdicts", std::move(verdicts)},
                     {"hand_s", guest.hand_at_s == 0 ? Json() : Json(now_s - guest.hand_at_s)}});
  }
  Json heads = Json::array();
  for (const std::string& id : steps_)
    heads.push_back(has_sentence("evening.head-" + id) ? say("evening.head-" + id) : id);
  const std::int64_t began_s = std::atoll(roster.setting("began_s").c_str());
  return {{"lab", lab_.id},
          {"title", translated(lab_.title)},
          {"steps", steps_},
          {"path_size", lab_.workshop.size()},
          {"has_talk", has_talk(course_, lab_)},
          {"heads", std::move(heads)},
          {"pairs", std::move(pairs)},
          {"stuck", most_stuck(roster)},
          {"clock_s", began_s == 0 ? Json() : Json(now_s - began_s)}};
}

Json translated_board(Json view, const Translation& translation) {
  const auto translate = [&](Json& text) { text = translation.of(text.get<std::string>()); };
  translate(view["title"]);
  for (Json& head : view["heads"]) translate(head);
  if (Json& stuck = view["stuck"]; stuck.is_object()) {
    translate(stuck["sentence"]);
    translate(stuck["hint"]);
  }
  for (Json& cluster : view["finale"]["clusters"])
    for (Json& node : cluster["nodes"])
      if (node.value("is_reference", false)) translate(node["name"]);
  return view;
}

}  // namespace grader::workshop
