// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Password: what clients of a node have to say before it serves them.
//
// Interface:
//   Password::read(file)     Result: the file's first line; an error says what to do next
//   password.is(said)        takes the same time whatever was said, and however much of it is right
//   password.text()          for a client, who has to say it
//
// It comes from a file and not from a flag, because everybody on a machine can read the flags of
// all its programs. Nothing logs it. Thread rule: a value type.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace patina::access {

class Password {
 public:
  static constexpr std::size_t bytes_max = 512;

  explicit Password(std::string text) : text_(std::move(text)), padded_(pad(text_)) {}

  static Result<Password, std::string> read(const std::string& file);

  bool is(std::string_view said) const;
  const std::string& text() const { return text_; }

 private:
  using Padded = std::array<char, bytes_max>;

  static Padded pad(std::string_view text);

  std::string text_;
  Padded padded_;
};

}  // namespace patina::access
