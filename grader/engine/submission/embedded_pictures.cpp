// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/engine/submission/embedded_pictures.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t embedded_pictures_max = 50;
constexpr std::string_view base64_digits =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

std::string from_base64(std::string_view digits) {
  std::string bytes;
  std::size_t bits = 0;
  unsigned count = 0;
  for (const char digit : digits) {
    bits = bits << 6U | base64_digits.find(digit);
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes += static_cast<char>(bits >> count);
  }
  return bytes;
}

WrittenFile embedded_picture(std::string_view digits, const std::string& ending) {
  WrittenFile file;
  file.kind = "picture";
  file.bytes = from_base64(digits);
  Sha256 hash;
  hash.add(file.bytes);
  const std::string checksum = hash.hex();
  file.name = "embedded-" + checksum.substr(0, 8) + "." + ending;
  file.copy = checksum.substr(0, copy_name_digits) + "." + ending;
  return file;
}

}  // namespace

std::vector<WrittenFile> take_pictures(std::string& text) {
  static const Pattern head(R"(^data:image/(png|jpe?g|gif|webp|avif|bmp|svg)(?:\+xml)?;base64,)");
  constexpr std::size_t head_bytes_max = 32;
  std::vector<WrittenFile> pictures;
  std::string rest;
  std::size_t done = 0;
  for (std::size_t at = 0; (at = text.find("data:image/", at)) != std::string::npos;) {
    const auto found = head.find(text.substr(at, head_bytes_max));
    if (!found) {
      ++at;
      continue;
    }
    const std::size_t begin = at + (*found)[0].size();
    const std::size_t end = std::min(text.find_first_not_of(base64_digits, begin), text.size());
    WrittenFile picture = embedded_picture(text.substr(begin, end - begin), (*found)[1]);
    rest += text.substr(done, at - done) + picture.name;
    const bool is_new = std::ranges::count(pictures, picture.copy, &WrittenFile::copy) == 0;
    if (is_new && pictures.size() < embedded_pictures_max) pictures.push_back(std::move(picture));
    done = at = std::min(text.find_first_not_of('=', end), text.size());
  }
  text = rest + text.substr(done);
  return pictures;
}

}  // namespace grader
