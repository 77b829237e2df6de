// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An encoding of messages for task 3k. It is plain text, so you can read the messages in test
// reports. You may use your own encoding instead.
//
//   pack("vote", term, request)   returns, for example, "vote 3 2 17 put k v - ". Each field is an
//                                 unsigned number, a text or a Request
//   Unpacker in(bytes)            call in.text(), in.number() and in.request() to read the fields
//                                 in the order in which they were packed
//
// Packed strings can be concatenated, or packed again as texts. Unpack only one field per
// statement, because C++ may evaluate the arguments of a call in any order.
// Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/store/host.hpp>

#include <charconv>

namespace patina::store {

inline constexpr std::string_view operation_names[] = {"get", "put", "cas"};

inline void pack_field(std::string& bytes, std::uint64_t number) {
  bytes.append(std::to_string(number)).push_back(' ');
}

// An empty text is written as "-". A text that could be misread is prefixed with its size: for
// example, "a b" becomes "#3 a b".
inline void pack_field(std::string& bytes, std::string_view text) {
  if (text == "-" || text.starts_with('#') || text.find(' ') != std::string_view::npos)
    pack_field(bytes += '#', text.size());
  bytes.append(text.empty() ? "-" : text).push_back(' ');
}

inline void pack_field(std::string& bytes, const Request& request) {
  pack_field(bytes, request.client);
  pack_field(bytes, request.id);
  pack_field(bytes, operation_names[static_cast<int>(request.operation)]);
  pack_field(bytes, request.key);
  pack_field(bytes, request.value);
  pack_field(bytes, request.expected);
}

template <class... Fields>
std::string pack(const Fields&... fields) {
  std::string bytes;
  (pack_field(bytes, fields), ...);
  return bytes;
}

class Unpacker {
 public:
  explicit Unpacker(std::string_view bytes) : rest_(bytes) {}
  explicit Unpacker(std::string&&) = delete;  // a view of a temporary string would dangle

  bool is_done() const { return rest_.empty(); }
  std::uint64_t number() { return to_number(take(rest_.find(' '))); }

  std::string text() {
    const std::string_view word = take(rest_.find(' '));
    if (word == "-") return "";
    return std::string(word.starts_with('#') ? take(to_number(word.substr(1))) : word);
  }

  // The elements of a braced list, unlike a call's arguments, are evaluated from left to right.
  Request request() { return {number(), number(), operation(), text(), text(), text()}; }

 private:
  Operation operation() {
    const std::string name = text();
    for (const Operation each : {Operation::get, Operation::put, Operation::cas})
      if (name == operation_names[static_cast<int>(each)]) return each;
    fail_assertion("what is unpacked as a Request was packed as one");
  }

  std::string_view take(std::size_t size) {
    PATINA_ASSERT(size < rest_.size(), "no more fields are unpacked than were packed");
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(size + 1);
    return taken;
  }

  static std::uint64_t to_number(std::string_view word) {
    std::uint64_t value = 0;
    const char* const end = word.data() + word.size();
    const char* const stop = std::from_chars(word.data(), end, value).ptr;
    PATINA_ASSERT(stop == end, "what is unpacked as a number was packed as one");
    return value;
  }

  std::string_view rest_;
};

}  // namespace patina::store
