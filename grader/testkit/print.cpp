// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The names of types, enumerators and fields are parsed from a function template's signature, which
// ends with the template arguments. GCC writes "[with auto ...Values = {a, b}]", and clang "[Values
// = <a, b>]".
#include <testkit/print.hpp>

#include <array>
#include <cctype>
#include <string_view>
#include <vector>

namespace testkit::detail {
namespace {

bool is_in_name(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

std::string_view arguments_text(std::string_view signature) {
  const std::size_t sign = signature.find(" = ");
  if (sign == std::string_view::npos) return "";
  return signature.substr(sign + 3, signature.size() - sign - 4);
}

std::vector<std::string_view> split_pack(std::string_view pack) {
  std::vector<std::string_view> values;
  int depth = 0;
  for (std::size_t i = 0, begin = 1; i < pack.size(); ++i) {
    if (std::string_view("<({").find(pack[i]) != std::string_view::npos) ++depth;
    if (std::string_view(">)}").find(pack[i]) != std::string_view::npos) --depth;
    if (depth != (pack[i] == ',' ? 1 : 0)) continue;
    values.push_back(pack.substr(begin, i - begin));
    begin = i + 1;
  }
  return values;
}

// Returns the last identifier of a qualified name: "live" for "mvcc::State::live", and "key" for
// "{&unmade<Row>.value.key}". Returns "" for "(State)7".
std::string_view last_name(std::string_view value) {
  while (!value.empty() && (value.back() == ')' || value.back() == '}')) value.remove_suffix(1);
  std::size_t begin = value.size();
  while (begin > 0 && is_in_name(value[begin - 1])) --begin;
  const bool is_member = begin > 0 && (value[begin - 1] == ':' || value[begin - 1] == '.');
  return is_member ? value.substr(begin) : "";
}

}  // namespace

// Returns a type's name without its namespaces, which are recognized by their lower-case names.
std::string type_text(const char* type) {
  std::string text(arguments_text(type));
  for (const std::string_view unnamed : {"{anonymous}::", "(anonymous namespace)::"})
    for (std::size_t at = 0; (at = text.find(unnamed)) != std::string::npos;)
      text.erase(at, unnamed.size());
  for (std::size_t at = 0; (at = text.find("::", at)) != std::string::npos;) {
    std::size_t begin = at;
    while (begin > 0 && is_in_name(text[begin - 1])) --begin;
    const bool is_namespace =
        begin < at && std::isupper(static_cast<unsigned char>(text[begin])) == 0;
    if (is_namespace) text.erase(begin, at + 2 - begin);
    at = is_namespace ? begin : at + 2;
  }
  return text;
}

std::string enum_text(const char* type, const char* names, std::int64_t value) {
  const std::vector<std::string_view> values = split_pack(arguments_text(names));
  const auto index = static_cast<std::size_t>(value);
  const std::string_view name = index < values.size() ? last_name(values[index]) : "";
  return name.empty() ? type_text(type) + "(" + std::to_string(value) + ")" : std::string(name);
}

std::string struct_text(const char* type, const char* names, Printed fields) {
  const std::vector<std::string_view> addresses = split_pack(arguments_text(names));
  std::string text = type_text(type) + "{";
  std::size_t index = 0;
  for (const std::string& field : fields) {
    if (index > 0) text += ", ";
    const std::string_view name = index < addresses.size() ? last_name(addresses[index]) : "";
    if (!name.empty()) text.append(name).append(": ");
    text += field;
    ++index;
  }
  return text + "}";
}

std::string tuple_text(Printed elements) {
  std::string text;
  for (const std::string& element : elements) text += (text.empty() ? "" : ", ") + element;
  return "(" + text + ")";
}

std::string duration_text(const std::string& count, std::intmax_t num, std::intmax_t den) {
  struct Unit {
    std::intmax_t num;
    std::intmax_t den;
    const char* symbol;
  };
  static constexpr std::array<Unit, 6> units = {{{1, 1'000'000'000, " ns"},
                                                 {1, 1'000'000, " us"},
                                                 {1, 1000, " ms"},
                                                 {1, 1, " s"},
                                                 {60, 1, " min"},
                                                 {3600, 1, " h"}}};
  for (const Unit& unit : units)
    if (unit.num == num && unit.den == den) return count + unit.symbol;
  return count + " * " + std::to_string(num) + "/" + std::to_string(den) + " s";
}

}  // namespace testkit::detail
