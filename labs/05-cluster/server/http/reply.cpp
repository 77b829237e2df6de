// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/http/reply.hpp>

#include <utility>

namespace patina::http {

std::string_view phrase_of(int status) {
  static constexpr std::pair<int, std::string_view> phrases[] = {
      {200, "OK"},
      {400, "Bad Request"},
      {403, "Forbidden"},
      {404, "Not Found"},
      {405, "Method Not Allowed"},
      {408, "Request Timeout"},
      {413, "Content Too Large"},
      {414, "URI Too Long"},
      {421, "Misdirected Request"},
      {431, "Request Header Fields Too Large"},
      {503, "Service Unavailable"},
      {505, "HTTP Version Not Supported"},
  };
  for (const auto& [known, phrase] : phrases)
    if (known == status) return phrase;
  return "Error";
}

Reply trouble(int status, std::string_view why) {
  return {status, Reply().type, std::string(why) + "\n"};
}

std::string to_bytes(const Reply& reply, bool is_head) {
  std::string bytes = "HTTP/1.1 " + std::to_string(reply.status) + " ";
  bytes += phrase_of(reply.status);
  bytes += "\r\nContent-Type: " + reply.type;
  bytes += "\r\nContent-Length: " + std::to_string(reply.body.size());
  if (reply.status == 405) bytes += "\r\nAllow: GET, HEAD";
  bytes +=
      "\r\nConnection: close"
      "\r\nCache-Control: no-store"
      "\r\nX-Content-Type-Options: nosniff"
      "\r\nCross-Origin-Resource-Policy: same-origin"
      "\r\nContent-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self'; "
      "connect-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'; "
      "frame-ancestors 'none'"
      "\r\n\r\n";
  if (!is_head) bytes += reply.body;
  return bytes;
}

}  // namespace patina::http
