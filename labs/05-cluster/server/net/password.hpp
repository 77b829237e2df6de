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
#include <fstream>
#include <string>
#include <string_view>
#include <utility>

namespace patina::access {

class Password {
 public:
  static constexpr std::size_t bytes_max = 512;

  explicit Password(std::string text) : text_(std::move(text)), padded_(pad(text_)) {}

  static Result<Password, std::string> read(const std::string& file) {
    std::ifstream in(file);
    std::string line;
    if (!in)
      return unexpected("cannot read the password file " + file +
                        ": write the password into it, in one line");
    std::getline(in, line);
    if (line.ends_with('\r')) line.pop_back();
    if (line.empty() || line.size() > bytes_max)
      return unexpected("the first line of " + file + " has to be a password of 1 to " +
                        std::to_string(bytes_max) + " bytes");
    return Password(std::move(line));
  }

  bool is(std::string_view said) const {
    const Padded other = pad(said);
    volatile std::size_t difference = text_.size() ^ said.size();  // volatile: no early end
    for (std::size_t i = 0; i < bytes_max; ++i)
      difference = difference | static_cast<unsigned char>(padded_[i] ^ other[i]);
    return difference == 0;
  }
  const std::string& text() const { return text_; }

 private:
  using Padded = std::array<char, bytes_max>;

  static Padded pad(std::string_view text) {
    Padded padded{};
    text.copy(padded.data(), bytes_max);
    return padded;
  }

  std::string text_;
  Padded padded_;
};

}  // namespace patina::access
