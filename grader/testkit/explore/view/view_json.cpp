// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/channel.hpp>

#include "view.hpp"

namespace testkit::explore {
namespace {

std::string json_value(const std::string& text) { return json_string(text); }
std::string json_value(int number) { return std::to_string(number); }
std::string json_value(const StepEvent& event);
std::string json_value(const StepThread& thread);
std::string json_value(const StepValue& value);

template <class Item>
std::string json_value(const std::vector<Item>& items) {
  std::string text;
  for (const Item& item : items) text += (text.empty() ? "" : ",") + json_value(item);
  return "[" + text + "]";
}

// Formats a field with a leading comma, so it suits every field of an object except the first.
template <class Value>
std::string json_field(const std::string& name, const Value& value) {
  return ",\"" + name + "\":" + json_value(value);
}

std::string json_value(const StepEvent& event) {
  return "{\"thread\":" + json_value(event.thread) + json_field("name", event.name) +
         json_field("object", event.object) + json_field("value", event.value) +
         json_field("order", event.order) + json_field("note", event.note) +
         json_field("stack", event.stack) + "}";
}

std::string json_value(const StepThread& thread) {
  return "{\"state\":" + json_value(thread.state) + json_field("object", thread.object) +
         json_field("other", thread.other) + json_field("stack", thread.stack) + "}";
}

std::string json_value(const StepValue& value) {
  return "{\"object\":" + json_value(value.object) + json_field("gone", value.is_gone ? 1 : 0) +
         json_field("value", value.value) + json_field("threads", value.threads) +
         json_field("name", value.name) + json_field("type", value.type) +
         json_field("uses", value.uses) + "}";
}

}  // namespace

// Quotes `text` for JSON. Record already escapes arbitrary bytes, so this function formats a Record
// and cuts the quoted string out of it.
std::string json_string(std::string_view text) {
  const std::string line = Record(text).line();
  const std::size_t begin = line.find(':') + 1;
  return line.substr(begin, line.rfind('}') - begin);
}

std::string state_json_of(const StepView& view, const std::vector<std::size_t>& targets) {
  std::string offers;
  for (std::size_t i = 0; i < view.offers.size(); ++i) {
    const StepOffer& offer = view.offers[i];
    offers += (i == 0 ? "{\"move\":" : ",{\"move\":") + json_value(text_of({offer.move})) +
              json_field("thread", offer.move.thread) + json_field("events", offer.events);
    if (i < targets.size()) offers += json_field("to", static_cast<int>(targets[i]));
    offers += "}";
  }
  return "{\"offers\":[" + offers + "]" + json_field("threads", view.threads) +
         json_field("values", view.values) + json_field("end", view.end) +
         json_field("text", view.text) + json_field("culprits", view.culprits) + "}";
}

std::string json_of(const StepView& view) {
  std::string text = state_json_of(view, {});
  text.pop_back();
  return text + json_field("played", static_cast<int>(view.played)) +
         json_field("past", view.past) + "}";
}

}  // namespace testkit::explore
