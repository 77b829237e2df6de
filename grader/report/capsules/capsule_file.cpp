// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Capsules as text: JSON lines.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/capsules/capsule.hpp>
#include <grader/report/printable.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {
namespace {

using Json = nlohmann::json;

// One line: an object whose fields stand in the order in which they were added. (ordered_json would
// do the same, and takes longer to compile than all other reports together.)
class Line {
 public:
  Line& add(const char* key, const Json& value) {
    text_ += (text_.empty() ? "{" : ",") + written(key) + ":" + written(value);
    return *this;
  }
  Line& add_text(const char* key, const std::string& text) {
    return text.empty() ? *this : add(key, text);
  }
  Line& add_number(const char* key, std::int64_t number, std::int64_t otherwise = 0) {
    return number == otherwise ? *this : add(key, number);
  }
  std::string end() const { return text_ + "}\n"; }

 private:
  static std::string written(const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
  }
  std::string text_;
};

std::string line_of(const CapsuleEvent& event) {
  Line line;
  line.add("step", event.step)
      .add("event", event.kind)
      .add_text("text", event.text)
      .add_text("object", event.object)
      .add_text("from", event.from)
      .add_text("broken", event.broken)
      .add_text("expression", event.expression)
      .add_text("expected", event.expected)
      .add_text("actual", event.actual)
      .add_text("file", event.file)
      .add_number("line", event.line)
      .add_number("at_us", std::max<std::int64_t>(event.at_us, -1), -1)
      .add_number("message", event.message)
      .add_number("syncs", event.syncs)
      .add_text("lane", event.lane)
      .add_text("fate", event.fate)
      .add_text("cuts", event.cuts);
  if (event.is_decided) line.add("decided", true);
  if (event.is_new_state) line.add("new_state", true);
  return line.end();
}

std::string header_of(const Capsule& capsule) {
  return Line()
      .add("capsule", 1)
      .add("test", capsule.test)
      .add("seed", capsule.seed)
      .add("scenario", capsule.scenario)
      .add("tree", capsule.tree)
      .add("base", capsule.base)
      .add("code_sha", capsule.code_sha)
      .add("rule", capsule.rule)
      .add("sanitize", capsule.sanitize)
      .add("title", capsule.title)
      .add("verdict", capsule.verdict)
      .add("message", capsule.message)
      .add_text("broken_rule", capsule.broken_rule == capsule.rule ? "" : capsule.broken_rule)
      .end();
}

// A field of the type that `value` has, or `value` if it is missing or something else.
template <class Value>
Value field(const Json& json, const char* key, Value value) {
  const auto found = json.find(key);
  if (found == json.end()) return value;
  try {
    return found->get<Value>();
  } catch (const Json::exception&) {
    return value;
  }
}

std::string text_field(const Json& json, const char* key, const std::string& otherwise = "") {
  return printable(field<std::string>(json, key, otherwise));
}

std::string line_field(const Json& json, const char* key, const std::string& otherwise = "") {
  return one_line(field<std::string>(json, key, otherwise));
}

void read_header(const Json& json, Capsule& capsule) {
  capsule.test = line_field(json, "test");
  capsule.seed = field<std::uint64_t>(json, "seed", 1);
  capsule.scenario = line_field(json, "scenario");
  capsule.tree = line_field(json, "tree", capsule.tree);
  capsule.base = line_field(json, "base", capsule.base);
  capsule.sanitize = line_field(json, "sanitize", capsule.sanitize);
  capsule.code_sha = line_field(json, "code_sha");
  capsule.rule = line_field(json, "rule");
  capsule.broken_rule = line_field(json, "broken_rule");
  capsule.title = line_field(json, "title");
  capsule.verdict = line_field(json, "verdict", "WRONG");
  capsule.message = text_field(json, "message");
}

CapsuleEvent read_event(const Json& json) {
  CapsuleEvent event;
  event.step = field<int>(json, "step", 0);
  event.kind = line_field(json, "event");
  event.text = text_field(json, "text");
  event.object = line_field(json, "object");
  event.from = line_field(json, "from");
  event.broken = line_field(json, "broken");
  event.expression = text_field(json, "expression");
  event.expected = text_field(json, "expected");
  event.actual = text_field(json, "actual");
  event.file = line_field(json, "file");
  event.line = field<unsigned>(json, "line", 0);
  event.at_us = field<std::int64_t>(json, "at_us", -1);
  event.message = field<std::int64_t>(json, "message", 0);
  event.syncs = field<int>(json, "syncs", 0);
  event.lane = line_field(json, "lane");
  event.fate = line_field(json, "fate");
  event.cuts = line_field(json, "cuts");
  event.is_decided = field<bool>(json, "decided", false);
  event.is_new_state = field<bool>(json, "new_state", false);
  return event;
}

std::string timeline_line(const std::vector<StateChange>& timeline) {
  Json changes = Json::array();
  for (const StateChange& change : timeline)
    changes.push_back({{"at_us", change.at_us}, {"object", change.actor}, {"state", change.state}});
  return timeline.empty() ? "" : Line().add("timeline", changes).end();
}

void read_timeline(const Json& changes, Capsule& capsule) {
  for (const Json& change : changes)
    if (change.is_object())
      capsule.timeline.push_back({field<std::int64_t>(change, "at_us", 0),
                                  line_field(change, "object"), line_field(change, "state")});
}

}  // namespace

std::string write_capsule(const Capsule& capsule) {
  std::string text = header_of(capsule) + Line().add("options", capsule.options).end();
  for (const CapsuleEvent& event : capsule.events) text += line_of(event);
  text += timeline_line(capsule.timeline);
  return text + Line().add("choices", capsule.choices).end();
}

Capsule read_capsule(std::string_view text) {
  Capsule capsule;
  int number = 0;
  for (const std::string& line : lines_of(text)) {
    ++number;
    if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
    const Json json = Json::parse(line, nullptr, false);
    if (!json.is_object()) throw UsageError(say("capsule.bad-line", number));
    if (capsule.test.empty()) {
      if (field<int>(json, "capsule", 0) != 1) throw UsageError(say("capsule.bad-header"));
      read_header(json, capsule);
      if (capsule.test.empty()) throw UsageError(say("capsule.bad-header"));
    } else if (json.contains("step")) {
      capsule.events.push_back(read_event(json));
    } else if (json.contains("options")) {
      capsule.options = field(json, "options", capsule.options);
    } else if (json.contains("timeline")) {
      read_timeline(json["timeline"], capsule);
    } else if (json.contains("choices")) {
      capsule.choices = field(json, "choices", capsule.choices);
    }
  }
  if (capsule.test.empty()) throw UsageError(say("capsule.bad-header"));
  mark_parts(capsule.events);
  settle_broken_rule(capsule);
  return capsule;
}

}  // namespace grader
