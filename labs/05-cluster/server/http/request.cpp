// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/http/request.hpp>

#include <algorithm>
#include <cctype>
#include <utility>

namespace patina::http {

bool RequestReader::feed(std::string_view bytes) {
  while (!is_done() && !bytes.empty()) {
    const std::size_t size = std::min(bytes.find('\n'), bytes.size() - 1) + 1;
    size_ += size;
    if (size_ > head_bytes_max) {
      refuse(is_begun_ ? 431 : 414,
             "a request has at most " + std::to_string(head_bytes_max) + " bytes before its body");
      break;
    }
    line_ += bytes.substr(0, size);
    bytes.remove_prefix(size);
    if (line_.back() == '\n') take_line(std::exchange(line_, {}));
  }
  return is_done();
}

void RequestReader::refuse(int status, std::string why) {
  if (!refusal_) refusal_ = Refusal{status, std::move(why)};
}

void RequestReader::take_line(std::string_view line) {
  line.remove_suffix(line.ends_with("\r\n") ? 2 : 1);
  if (line.find_first_of(std::string_view("\r\0", 2)) != line.npos)
    return refuse(400, "a line holds a byte that ends lines");
  if (!is_begun_) {
    if (!line.empty()) begin(line);  // empty lines before the request line are ignored
  } else if (line.empty()) {
    end();
  } else {
    take_field(line);
  }
}

// Parses the request line, such as "GET /metrics HTTP/1.1".
void RequestReader::begin(std::string_view line) {
  is_begun_ = true;
  const std::size_t first = line.find(' ');
  const std::size_t last = line.rfind(' ');
  const std::string_view version = line.substr(std::min(last, line.size() - 1) + 1);
  if (first == last || !version.starts_with("HTTP/")) return refuse(400, "that is no HTTP");
  if (version != "HTTP/1.1" && version != "HTTP/1.0")
    return refuse(505, "this server speaks HTTP/1.1");
  needs_host_ = version == "HTTP/1.1";
  const std::string_view method = line.substr(0, first);
  std::optional<Target> target = read_target(line.substr(first + 1, last - first - 1));
  const bool is_health_check = method == "OPTIONS" && target && target->path == "/health";
  if (method != "GET" && method != "HEAD" && !is_health_check)
    return refuse(405, "this server only shows things: use GET");
  if (!target) return refuse(400, "a path must begin with /, and % needs two hex digits");
  asked_ = {method == "HEAD", std::move(target->path), std::move(target->query)};
}

// Parses one header field, such as "Host: 127.0.0.1:8181".
void RequestReader::take_field(std::string_view line) {
  const std::size_t colon = line.find(':');
  std::string name(line.substr(0, colon));
  if (colon == line.npos || name.empty() || name.find_first_of(" \t") != name.npos)
    return refuse(400, "a field is NAME: VALUE");
  if (++fields_ > fields_max) return refuse(431, "too many header fields");
  for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  const std::string_view value = trimmed(line.substr(colon + 1));
  if (name == "transfer-encoding" || (name == "content-length" && value != "0"))
    return refuse(413, "this server takes no bodies");
  if (name == "sec-fetch-site" && value == "cross-site" && asked_.path.starts_with("/debug/"))
    return refuse(403, "another site may not start this work: type the address yourself");
  if (name != "host") return;
  if (has_host_) return refuse(400, "a request has one Host");
  has_host_ = true;
  if (!is_this_machine(value))
    refuse(421, "ask for this server by its IP address, or as localhost");
}

void RequestReader::end() {
  if (needs_host_ && !has_host_) return refuse(400, "a request of HTTP/1.1 has a Host");
  request_ = std::move(asked_);
}

}  // namespace patina::http
