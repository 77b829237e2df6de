// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parser: turns the bytes of a Redis client into commands.
//
// Interface:
//   parser.feed(bytes)       takes bytes from the client, in pieces of any size
//   parser.next()            the next whole command, as its words; nothing: feed more
//   parser.error()           the client's mistake; after an error there are no more commands
//   parser.part()            the number of the command that is here in part; 0: none is
//   parser.bytes_held()      its memory, and bytes_awaited(): the announced rest of a word
//   parser.skip_command()    discards the command that is here in part, and what is still to come
//                            of it. next() returns it without words
//   parser.distrust(true)    before AUTH: a command has stranger_bytes_max bytes at most
//
// Two forms: an array of bulk strings, "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", which holds any bytes; and
// a line of words, "GET k\r\n", for people with telnet (inline_command.hpp). An empty line is no
// command. Limits: a command has at most words_max words, and bytes_max bytes in all. Beyond these
// limits there is an error at once. The parser reserves no memory for a word before its first byte
// has come.
//
// A line of an HTTP request is an error, too: otherwise any web page could make a browser send
// commands in a request's body. Redis looks for "POST" and "Host:". The parser also knows a request
// line of any method, since "DEL /key HTTP/1.1" would run before the Host line is seen.
// Source: redis.io, "Redis serialization protocol specification". Thread rule: one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::resp {

using Words = std::vector<std::string>;

std::size_t bytes_of(const Words& words);  // in memory

class Parser {
 public:
  static constexpr std::int64_t words_max = 1 << 20;
  static constexpr std::size_t bytes_max = 8 << 20;
  static constexpr std::size_t line_max = 64 << 10;
  static constexpr std::int64_t stranger_words_max = 10;
  static constexpr std::size_t stranger_bytes_max = 2 << 10;

  void feed(std::string_view bytes);

  const std::optional<std::string>& error() const { return error_; }

  std::uint64_t part() const;

  std::optional<Words> next();

  std::size_t bytes_held() const;
  std::size_t bytes_awaited() const { return bulk_.value_or(0); }
  void skip_command();
  void distrust(bool is_stranger) { is_stranger_ = is_stranger; }
  bool has_seen_http() const { return has_seen_http_; }

 private:
  bool begin_command();
  bool begin_word();
  bool take_word();
  std::optional<std::string_view> take_line();
  static std::optional<std::int64_t> number(std::string_view text);
  bool fail(std::string what);
  void shrink();

  std::string bytes_;
  std::size_t at_ = 0;  // of what comes next in bytes_
  Words words_;         // of the command that is being read
  std::int64_t missing_ = 0;
  std::optional<std::size_t> bulk_;  // what is still to come of the last word
  std::size_t size_ = 0;             // of all words of this command
  std::uint64_t commands_ = 0;       // that were read
  std::optional<std::string> error_;
  bool is_skipping_ = false, is_stranger_ = false, has_seen_http_ = false;
};

}  // namespace patina::resp
