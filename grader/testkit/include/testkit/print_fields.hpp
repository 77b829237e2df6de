// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the fields of a plain struct and their names at compile time, for print.hpp. It uses the
// same technique as the library Boost.PFR, which Debian 12 lacks.
//
// Interface:
//   field_count<T>()              the number of fields. It is 0 unless T is an aggregate of 1 to 12
//                                 fields that has no base class and no C array, and whose fields
//                                 can all be initialised with {}
//   with_fields<N>(value, visit)  calls `visit` with the N fields of `value` as its arguments
//   signature<VALUE...>()         __PRETTY_FUNCTION__, which contains the names of these values
//   field_signature<T>()          the same for the addresses of T's fields, so it contains their
//                                 names; "" if a field has no constant address
// Thread rule: pure functions.
#pragma once

#include <type_traits>
#include <utility>

namespace testkit::detail {

struct AnyField {
  template <class Field>
  operator Field() const;  // NOLINT(google-explicit-constructor)
};

template <class T>
struct AnyBase {
  template <class Base>
    requires(std::is_base_of_v<Base, T> && !std::is_same_v<Base, T>)
  operator Base() const;  // NOLINT(google-explicit-constructor)
};

// clang-format off
#define TESTKIT_COUNT(count, ...)                                              \
  if constexpr (requires { T{__VA_ARGS__}; })                                  \
    return requires { T{__VA_ARGS__, {}}; } || requires { T{__VA_ARGS__, AnyField()}; } \
               ? 0 : (count);                                                  \
  else

template <class T>
constexpr int field_count() {
  if constexpr (!std::is_aggregate_v<T> || !std::is_class_v<T>) return 0;
  else if constexpr (requires { T{AnyBase<T>()}; }) return 0;
  else
  TESTKIT_COUNT(12, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(11, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(10, {}, {}, {}, {}, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(9, {}, {}, {}, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(8, {}, {}, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(7, {}, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(6, {}, {}, {}, {}, {}, {})
  TESTKIT_COUNT(5, {}, {}, {}, {}, {})
  TESTKIT_COUNT(4, {}, {}, {}, {})
  TESTKIT_COUNT(3, {}, {}, {})
  TESTKIT_COUNT(2, {}, {})
  // An empty T accepts T{{}} as a copy, so the test below would wrongly count one field.
  if constexpr (std::is_empty_v<T>) return 0;
  else
  TESTKIT_COUNT(1, {})
  return 0;
}

#define TESTKIT_BIND(count, ...)       \
  if constexpr (Count == (count)) {    \
    const auto& [__VA_ARGS__] = value; \
    return visit(__VA_ARGS__);         \
  }

template <int Count, class T, class Visit>
constexpr auto with_fields(const T& value, Visit visit) {
  TESTKIT_BIND(1, a)
  TESTKIT_BIND(2, a, b)
  TESTKIT_BIND(3, a, b, c)
  TESTKIT_BIND(4, a, b, c, d)
  TESTKIT_BIND(5, a, b, c, d, e)
  TESTKIT_BIND(6, a, b, c, d, e, f)
  TESTKIT_BIND(7, a, b, c, d, e, f, g)
  TESTKIT_BIND(8, a, b, c, d, e, f, g, h)
  TESTKIT_BIND(9, a, b, c, d, e, f, g, h, i)
  TESTKIT_BIND(10, a, b, c, d, e, f, g, h, i, j)
  TESTKIT_BIND(11, a, b, c, d, e, f, g, h, i, j, k)
  TESTKIT_BIND(12, a, b, c, d, e, f, g, h, i, j, k, l)
}
// clang-format on

#undef TESTKIT_COUNT
#undef TESTKIT_BIND

template <auto... Values>
constexpr const char* signature() {
  return __PRETTY_FUNCTION__;
}

// Storage for a T that is never constructed. The addresses of its fields can still be taken.
template <class T>
union Unmade {
  constexpr Unmade() {}   // NOLINT(modernize-use-equals-default): that would make a T
  constexpr ~Unmade() {}  // NOLINT(modernize-use-equals-default)
  char nothing = 0;
  T value;
};
// Not constexpr, because clang would then require a constexpr destructor of T.
template <class T>
inline Unmade<T> unmade;

// Before version 18, clang accepts a field's address as a template argument only inside a struct.
struct FieldAddress {
  const void* address;
};

template <int Index>
struct TakeAddress {
  template <class... Fields>
  constexpr FieldAddress operator()(const Fields&... fields) const {
    const void* const addresses[] = {__builtin_addressof(fields)...};  // NOLINT(*-c-arrays)
    return {addresses[Index]};
  }
};

template <class T, int Index>
constexpr FieldAddress field_address() {
  return with_fields<field_count<T>()>(unmade<T>.value, TakeAddress<Index>());
}

template <class T, int... Indices>
constexpr const char* field_signature(std::integer_sequence<int, Indices...> /*indices*/) {
  if constexpr (requires { signature<field_address<T, Indices>()...>(); })
    return signature<field_address<T, Indices>()...>();
  else
    return "";
}

template <class T>
constexpr const char* field_signature() {
  return field_signature<T>(std::make_integer_sequence<int, field_count<T>()>());
}

}  // namespace testkit::detail
