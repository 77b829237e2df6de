// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/value_commands.hpp>

#include <server/resp/data_commands.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <limits>
#include <utility>

namespace patina::resp {
namespace {

using OldValue = std::optional<std::string>;

constexpr std::size_t float_bytes_max = 5 << 10;  // holds any long double without an exponent

std::int64_t length_of(const OldValue& value) { return value ? std::ssize(*value) : 0; }

ValueEdit edit_get(const Words& /*words*/, OldValue& old, Protocol protocol) {
  return {maybe(old, protocol)};
}

ValueEdit edit_set(const Words& words, OldValue& old, Protocol protocol) {
  bool wants_new = false, wants_old = false, gives_old = false;
  for (std::size_t i = 3; i < words.size(); ++i) {
    if (is_word(words[i], "NX") && !wants_old)
      wants_new = true;
    else if (is_word(words[i], "XX") && !wants_new)
      wants_old = true;
    else if (is_word(words[i], "GET"))
      gives_old = true;
    else if (!is_word(words[i], "KEEPTTL"))
      return {error(detail::syntax_error)};
  }
  if (old ? wants_new : wants_old) return {gives_old ? maybe(old, protocol) : nothing(protocol)};
  return {gives_old ? maybe(old, protocol) : simple("OK"), words[2]};
}

ValueEdit edit_setnx(const Words& words, OldValue& old, Protocol /*protocol*/) {
  return old ? ValueEdit{number(0)} : ValueEdit{number(1), words[2]};
}

ValueEdit edit_getset(const Words& words, OldValue& old, Protocol protocol) {
  return {maybe(old, protocol), words[2]};
}

ValueEdit edit_getdel(const Words& /*words*/, OldValue& old, Protocol protocol) {
  return {maybe(old, protocol), std::nullopt, old.has_value()};
}

ValueEdit edit_getex(const Words& words, OldValue& old, Protocol protocol) {
  for (std::size_t i = 2; i < words.size(); ++i)
    if (!is_word(words[i], "PERSIST")) return {error(detail::syntax_error)};
  return {maybe(old, protocol)};
}

ValueEdit add_integer(const OldValue& old, std::optional<std::int64_t> by) {
  const std::optional<std::int64_t> before = old ? detail::integer(*old) : 0;
  if (!by || !before) return {error(detail::not_an_integer)};
  std::int64_t sum = 0;
  if (__builtin_add_overflow(*before, *by, &sum))
    return {error("ERR increment or decrement would overflow")};
  return {number(sum), std::to_string(sum)};
}

ValueEdit edit_incr(const Words& words, OldValue& old, Protocol /*protocol*/) {
  return add_integer(old, words.size() > 2 ? detail::integer(words[2]) : 1);
}

ValueEdit edit_decr(const Words& words, OldValue& old, Protocol /*protocol*/) {
  const std::optional<std::int64_t> by = words.size() > 2 ? detail::integer(words[2]) : 1;
  if (!by) return {error(detail::not_an_integer)};
  if (*by == std::numeric_limits<std::int64_t>::min())
    return {error("ERR decrement would overflow")};
  return add_integer(old, -*by);
}

// Parses a long double, because Redis computes in that type. With a double, clients would see other
// digits in the results.
std::optional<long double> parse_float(const std::string& text) {
  if (text.empty() || text.size() >= float_bytes_max) return std::nullopt;
  if (std::isspace(static_cast<unsigned char>(text.front())) != 0) return std::nullopt;
  char* stop = nullptr;
  errno = 0;
  const long double value = std::strtold(text.c_str(), &stop);
  const bool is_out_of_range = errno == ERANGE && (std::isinf(value) || value == 0);
  if (stop != text.c_str() + text.size() || is_out_of_range || std::isnan(value))
    return std::nullopt;
  return value;
}

std::string format_float(long double value) {
  std::array<char, float_bytes_max> digits{};
  static_cast<void>(std::snprintf(digits.data(), digits.size(), "%.17Lf", value));
  std::string text = digits.data();
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text == "-0" ? "0" : text;
}

ValueEdit edit_incrbyfloat(const Words& words, OldValue& old, Protocol /*protocol*/) {
  const std::optional<long double> before = old ? parse_float(*old) : 0;
  const std::optional<long double> by = parse_float(words[2]);
  if (!before || !by) return {error("ERR value is not a valid float")};
  const long double sum = *before + *by;
  if (!std::isfinite(sum)) return {error("ERR increment would produce NaN or Infinity")};
  std::string text = format_float(sum);
  return {bulk(text), std::move(text)};
}

// A gap between the old end and `offset` is filled with zeros.
ValueEdit overwrite_at(OldValue& old, std::int64_t offset, const std::string& bytes) {
  const auto begin = static_cast<std::uint64_t>(offset);
  if (begin + bytes.size() > value_bytes_max)
    return {error("ERR string exceeds maximum allowed size (a value has at most " +
                  std::to_string(value_bytes_max) + " bytes)")};
  std::string value = std::move(old).value_or("");
  if (value.size() < begin) value.resize(begin);
  value.replace(begin, bytes.size(), bytes);
  return {number(std::ssize(value)), std::move(value)};
}

ValueEdit edit_append(const Words& words, OldValue& old, Protocol /*protocol*/) {
  return overwrite_at(old, length_of(old), words[2]);
}

ValueEdit edit_setrange(const Words& words, OldValue& old, Protocol /*protocol*/) {
  const std::optional<std::int64_t> offset = detail::integer(words[2]);
  if (!offset) return {error(detail::not_an_integer)};
  if (*offset < 0) return {error("ERR offset is out of range")};
  if (words[3].empty()) return {number(length_of(old))};
  return overwrite_at(old, *offset, words[3]);
}

// Both ends are included, and a negative one counts from the end of the value.
ValueEdit edit_getrange(const Words& words, OldValue& old, Protocol /*protocol*/) {
  const std::optional<std::int64_t> from = detail::integer(words[2]);
  const std::optional<std::int64_t> to = detail::integer(words[3]);
  if (!from || !to) return {error(detail::not_an_integer)};
  const std::int64_t length = length_of(old);
  const auto position = [&](std::int64_t index) {
    return index < 0 ? std::max<std::int64_t>(length + index, 0) : index;
  };
  const std::int64_t first = position(*from);
  const std::int64_t last = std::min(position(*to), length - 1);
  if (!old || first > last || (*from < 0 && *from > *to)) return {bulk("")};
  return {bulk(std::string_view(*old).substr(static_cast<std::size_t>(first),
                                             static_cast<std::size_t>(last - first + 1)))};
}

ValueEdit edit_strlen(const Words& /*words*/, OldValue& old, Protocol /*protocol*/) {
  return {number(length_of(old))};
}

ValueEdit edit_type(const Words& /*words*/, OldValue& old, Protocol /*protocol*/) {
  return {simple(old ? "string" : "none")};
}

// -1: the key has no expiry. -2: there is no such key.
ValueEdit edit_ttl(const Words& /*words*/, OldValue& old, Protocol /*protocol*/) {
  return {number(old ? -1 : -2)};
}

ValueEdit edit_persist(const Words& /*words*/, OldValue& /*old*/, Protocol /*protocol*/) {
  return {number(0)};
}

constexpr std::pair<std::string_view, ValueCommand> value_commands[] = {
    {"GET", edit_get},
    {"SET", edit_set},
    {"INCR", edit_incr},
    {"INCRBY", edit_incr},
    {"DECR", edit_decr},
    {"DECRBY", edit_decr},
    {"INCRBYFLOAT", edit_incrbyfloat},
    {"SETNX", edit_setnx},
    {"GETSET", edit_getset},
    {"GETDEL", edit_getdel},
    {"GETEX", edit_getex},
    {"APPEND", edit_append},
    {"SETRANGE", edit_setrange},
    {"GETRANGE", edit_getrange},
    {"SUBSTR", edit_getrange},
    {"STRLEN", edit_strlen},
    {"TYPE", edit_type},
    {"TTL", edit_ttl},
    {"PTTL", edit_ttl},
    {"EXPIRETIME", edit_ttl},
    {"PEXPIRETIME", edit_ttl},
    {"PERSIST", edit_persist},
};

}  // namespace

ValueCommand find_value_command(std::string_view name) {
  for (const auto& [known, command] : value_commands)
    if (known == name) return command;
  return nullptr;
}

}  // namespace patina::resp
