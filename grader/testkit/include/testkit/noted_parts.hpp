// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the functions of task 1h, so that a failure report shows their calls (see notes.hpp).
//
// Interface:
//   using noted::new_cyclic;    instead of patina::new_cyclic
//   using noted::project;       likewise filter_map, map_split and overlap
//
// A note never dereferences a Ref or a RefMut, because doing so may fail an assertion.
// Thread rule: that of notes.hpp.
#pragma once

#include <testkit/noted_call.hpp>

#include <patina/rc_cyclic.hpp>
#include <patina/ref_split.hpp>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <source_location>
#include <string>
#include <type_traits>
#include <utility>

namespace testkit::noted {
namespace parts {

template <class T, class Count>
std::string words_for(const patina::Rc<T, Count>& rc) {
  return NoteText().add("an Rc (strong ", strong_count(rc), ", weak ", weak_count(rc), ")").words;
}

template <class U, class Count>
std::string words_for(const patina::Ref<U, Count>& /*guard*/) {
  return "a Ref";
}

template <class U, class Count>
std::string words_for(const patina::RefMut<U, Count>& /*guard*/) {
  return "a RefMut";
}

template <class Guard>
std::string words_for(const std::optional<Guard>& part) {
  return part ? words_for(*part) : "nullopt";
}

template <class First, class Second>
std::string words_for(const std::pair<First, Second>& halves) {
  return words_for(halves.first) + " and " + words_for(halves.second);
}

// Like noted_call(), for a result that must not be copied.
template <class Call>
auto note_and_call(const std::string& words, const Call& call) {
  const auto returned = std::make_shared<NoteText>();
  note_event([words, returned] { return call_and_result({words}, *returned); });
  auto result = call();
  returned->words = words_for(result);
  return result;
}

}  // namespace parts

template <class T, class F>
patina::Rc<T> new_cyclic(F&& make) {
  return parts::note_and_call("new_cyclic(make)",
                              [&] { return patina::new_cyclic<T>(std::forward<F>(make)); });
}

// The return type is written with decltype so that a call with wrong arguments fails in overload
// resolution (SFINAE), not in the body. A test can then check whether a call compiles.
inline constexpr auto project = []<class Whole, class Part>(Whole&& whole, Part&& part)
    -> decltype(patina::project(std::forward<Whole>(whole), std::forward<Part>(part))) {
  const char* const kind = std::is_member_pointer_v<std::decay_t<Part>> ? "member" : "part_of";
  return parts::note_and_call("project(" + parts::words_for(whole) + ", " + kind + ")", [&] {
    return patina::project(std::forward<Whole>(whole), std::forward<Part>(part));
  });
};

inline constexpr auto filter_map = []<class Guard>(Guard&& guard, const auto& find) {
  return parts::note_and_call("filter_map(" + parts::words_for(guard) + ", find)",
                              [&] { return patina::filter_map(std::forward<Guard>(guard), find); });
};

struct MapSplit {
  template <class Guard, class F>
  auto operator()(Guard&& guard, const F& split,
                  std::source_location where = std::source_location::current()) const {
    return parts::note_and_call("map_split(" + parts::words_for(guard) + ", split)", [&] {
      return patina::map_split(std::forward<Guard>(guard), split, where);
    });
  }
};
inline constexpr MapSplit map_split;

// The note shows each object as a range of byte offsets, counted from the lower of the two
// addresses.
inline constexpr auto overlap = []<class A, class B>(const A& a, const B& b) {
  const auto first = reinterpret_cast<std::uintptr_t>(std::addressof(a));
  const auto second = reinterpret_cast<std::uintptr_t>(std::addressof(b));
  const auto base = std::min(first, second);
  return noted_call([&] { return patina::overlap(a, b); }, "overlap(bytes [", first - base, ", ",
                    first - base + sizeof(A), "), bytes [", second - base, ", ",
                    second - base + sizeof(B), "))");
};

}  // namespace testkit::noted
