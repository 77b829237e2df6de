// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/http_head.hpp>

#include <cctype>
#include <charconv>
#include <sstream>

namespace grader::workshop {

std::optional<HttpHead> parse_head(std::string_view text) {
  HttpHead head;
  std::istringstream lines{std::string(text)};
  std::string line;
  if (!(lines >> head.first >> head.second) || !std::getline(lines, line)) return std::nullopt;
  while (std::getline(lines, line) && line.size() > 1) {
    const std::size_t colon = line.find(':');
    if (colon == std::string::npos) return std::nullopt;
    std::string name = line.substr(0, colon);
    for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    line.erase(line.find_last_not_of(" \t\r") + 1);
    head.headers[name] = line.erase(0, line.find_first_not_of(" \t", colon + 1));
  }
  if (head.headers.contains("transfer-encoding")) return std::nullopt;
  if (const auto length = head.headers.find("content-length"); length != head.headers.end()) {
    const char* const end = length->second.data() + length->second.size();
    const auto [stop, error] = std::from_chars(length->second.data(), end, head.body_bytes);
    if (error != std::errc() || stop != end) return std::nullopt;
  }
  return head;
}

}  // namespace grader::workshop
