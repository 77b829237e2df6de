// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/password.hpp>

#include <patina/storage/text_lines.hpp>

#include <fstream>

namespace patina::access {

Result<Password, std::string> Password::read(const std::string& file) {
  std::ifstream in(file);
  std::string line;
  if (!in)
    return unexpected("cannot read the password file " + file +
                      ": write the password into it, in one line");
  storage::TextLines(in).read(line);
  if (line.empty() || line.size() > bytes_max)
    return unexpected("the first line of " + file + " has to be a password of 1 to " +
                      std::to_string(bytes_max) + " bytes");
  return Password(std::move(line));
}

bool Password::is(std::string_view said) const {
  const Padded other = pad(said);
  // Volatile, so that the compiler cannot end the loop early and leak the match through timing.
  volatile std::size_t difference = text_.size() ^ said.size();
  for (std::size_t i = 0; i < bytes_max; ++i)
    difference = difference | static_cast<unsigned char>(padded_[i] ^ other[i]);
  return difference == 0;
}

Password::Padded Password::pad(std::string_view text) {
  Padded padded{};
  text.copy(padded.data(), bytes_max);
  return padded;
}

}  // namespace patina::access
