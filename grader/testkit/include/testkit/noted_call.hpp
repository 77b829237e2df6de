// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Records calls and other events for a failure report (see notes.hpp). An event consists of text
// and values. The values are copied at once, but are formatted only after a failure.
//
// Interface:
//   note_parts("node ", id, " gets ", bytes)
//   noted_call([&] { return divide(region, at); }, "divide(", region, ", ", at, ")")
//                          makes the call, and notes it with its result
//   write_note(text, x)    formats a value. Overload it for your type in the namespace testkit
//
// A string literal is shown as it is. A std::string is treated as data, and is shown quoted and
// escaped: "a\00b", "{x*300}". Because formatting happens later, an argument must not be a view or
// a pointer. Catch2's printers are not used, so an overload does not change what a CHECK prints.
// Thread rule: that of notes.hpp.
#pragma once

#include <testkit/notes.hpp>

#include <concepts>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace testkit {

struct NoteText {
  template <class... Parts>
  NoteText& add(const Parts&... parts) {
    (write_note(*this, parts), ...);
    return *this;
  }

  std::string words;
};

void write_note(NoteText& text, const char* words);
void write_note(NoteText& text, const std::string& bytes);
void write_note(NoteText& text, double number);

template <std::integral Number>
void write_note(NoteText& text, Number number) {
  if constexpr (std::is_same_v<Number, bool>)
    text.words += number ? "true" : "false";
  else
    text.words += std::to_string(number);
}

template <class Id>
  requires std::integral<decltype(Id().value())>
void write_note(NoteText& text, const Id& id) {
  text.add(id.value());
}

template <class Value>
void write_note(NoteText& text, const std::optional<Value>& value) {
  if (value)
    text.add(*value);
  else
    text.add("nullopt");
}

template <class Value>
void write_note(NoteText& text, const std::vector<Value>& values) {
  constexpr std::size_t shown_max = 8;
  text.add("{");
  for (std::size_t i = 0; i < values.size() && i < shown_max; ++i)
    text.add(i == 0 ? "" : ", ", values[i]);
  if (values.size() > shown_max) text.add(", and ", values.size() - shown_max, " more");
  text.add("}");
}

// Formats a call with its result, on one line if both are short.
std::string call_and_result(const NoteText& call, const NoteText& result);

template <class... Parts>
void note_parts(Parts... parts) {
  if (keeps_notes()) note_event([parts...] { return NoteText().add(parts...).words; });
}

template <class Call, class... Parts>
auto noted_call(const Call& call, Parts... parts) {
  if (!keeps_notes()) return call();
  const auto returned = std::make_shared<std::optional<decltype(call())>>();
  note_event([returned, parts...] {
    NoteText result;
    if (*returned) result.add(**returned);
    return call_and_result(NoteText().add(parts...), result);
  });
  auto result = call();
  returned->emplace(result);
  return result;
}

}  // namespace testkit
