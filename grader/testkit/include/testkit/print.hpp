// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How a failed CHECK prints a value for which Catch2 and the labs have no StringMaker. catch.hpp
// includes this before Catch2.
//
//   an enumerator, a byte, an id   rolled_back, 200, 7
//   optional, Result, variant      what it holds, nullopt, unexpected(...)
//   pair, tuple                    (1, "a")
//   duration, time point           250 ms
//   a plain struct                 Route{region: ..., leader: 2}
//
// Any other value prints as the name of its type, by cannot_print<T>(). That is not a compile
// error, because the type may be a learner's. But the stage `solution` of ./test fails if the tests
// of the reference solution use cannot_print.
// The templates only collect values; the text is put together in print.cpp.
// Thread rule: pure functions.
#pragma once

#include <testkit/print_fields.hpp>

#include <cstdint>
#include <exception>
#include <initializer_list>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

// Catch2 prints each value with stringify(). Without the two overloads below, it would print signed
// and unsigned chars as characters, not as numbers.
namespace Catch::Detail {
template <typename T>
std::string stringify(const T& e);
// The overloads are left out of the file that compiles Catch2's implementation (the runner). There
// Catch2 prints a plain char by converting it to a signed char, and that must stay a character.
#ifndef CATCH_CONFIG_RUNNER
inline std::string stringify(unsigned char number) { return std::to_string(number); }
inline std::string stringify(signed char number) { return std::to_string(number); }
#endif
}  // namespace Catch::Detail

namespace testkit::detail {

using Printed = std::initializer_list<std::string>;

// Pass the result of type_signature() as `type`, and that of signature() as `names`. The functions
// extract the names of the type and of its enumerators or fields from these strings.
std::string type_text(const char* type);
std::string enum_text(const char* type, const char* names, std::int64_t value);
std::string struct_text(const char* type, const char* names, Printed fields);
std::string tuple_text(Printed elements);
std::string duration_text(const std::string& count, std::intmax_t num, std::intmax_t den);

template <class T>
const char* type_signature() {
  return __PRETTY_FUNCTION__;
}

template <class T>
[[gnu::noinline]] std::string cannot_print() {
  return "(a value of type " + type_text(type_signature<T>()) + ")";
}

template <class T>
std::string printed(const T& value) {
  return Catch::Detail::stringify(value);
}

// An enum with a fixed underlying type. Every number of that type is a valid value of the enum.
template <class T>
concept FixedEnum = std::is_enum_v<T> && requires { T{0}; };

template <class Enum, int... Numbers>
constexpr const char* enumerator_signature(std::integer_sequence<int, Numbers...> /*numbers*/) {
  return signature<static_cast<Enum>(Numbers)...>();
}

template <FixedEnum Enum>
std::string print_enum(Enum value) {
  constexpr int named_max = 32;
  constexpr const char* names =
      enumerator_signature<Enum>(std::make_integer_sequence<int, named_max>());
  return enum_text(type_signature<Enum>(), names, static_cast<std::int64_t>(value));
}

template <class T>
concept OptionalLike = requires(const T& optional) {
  typename T::value_type;
  optional.has_value();
  *optional;
};

template <class T>
concept ResultLike = OptionalLike<T> && requires(const T& result) { result.error(); };

template <ResultLike T>
std::string print_result(const T& result) {
  if (!result.has_value()) return "unexpected(" + printed(result.error()) + ")";
  if constexpr (std::is_void_v<typename T::value_type>)
    return "success";
  else
    return printed(*result);
}

template <class T, std::size_t... Indices>
std::string print_tuple(const T& tuple, std::index_sequence<Indices...> /*indices*/) {
  return tuple_text({printed(get<Indices>(tuple))...});
}

template <class T>
std::string print_struct(const T& value) {
  return with_fields<field_count<T>()>(value, [](const auto&... fields) {
    constexpr const char* names = field_signature<T>();
    return struct_text(type_signature<T>(), names, {printed(fields)...});
  });
}

// Recognises the standard library's types by their members, so it does not need their headers.
template <class T>
std::string print_other(const T& value) {
  if constexpr (std::is_enum_v<T>) {
    return std::to_string(static_cast<std::int64_t>(value));
  } else if constexpr (std::is_same_v<T, std::nullopt_t>) {
    return "nullopt";
  } else if constexpr (ResultLike<T>) {
    return print_result(value);
  } else if constexpr (OptionalLike<T>) {
    return value.has_value() ? printed(*value) : "nullopt";
  } else if constexpr (requires { requires std::is_integral_v<decltype(value.value())>; }) {
    return printed(value.value());  // an id, or a Tracked
  } else if constexpr (requires { value.valueless_by_exception(); }) {
    return visit([](const auto& held) { return printed(held); }, value);
  } else if constexpr (requires { std::tuple_size<T>::value; }) {
    return print_tuple(value, std::make_index_sequence<std::tuple_size<T>::value>());
  } else if constexpr (requires { value.count() * T::period::den; }) {
    return duration_text(printed(value.count()), T::period::num, T::period::den);
  } else if constexpr (requires { value.time_since_epoch(); }) {
    return print_other(value.time_since_epoch()) + " after the epoch";
  } else if constexpr (requires { std::string(value.view()); }) {
    return printed(std::string(value.view()));
  } else if constexpr (requires { typename T::iterator_category; }) {
    return "(an iterator)";  // not dereferenced, because it may be an end iterator
  } else if constexpr (std::is_base_of_v<std::exception, T>) {
    return value.what();
  } else if constexpr (std::is_aggregate_v<T> && std::is_empty_v<T>) {
    return struct_text(type_signature<T>(), "", {});
  } else if constexpr (field_count<T>() > 0) {
    return print_struct(value);
  } else {
    return cannot_print<T>();
  }
}

}  // namespace testkit::detail

#define CATCH_CONFIG_FALLBACK_STRINGIFIER ::testkit::detail::print_other
