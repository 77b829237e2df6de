// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Request: what an HTTP client asks a node for, and RequestReader, which reads it from bytes.
//
// Interface:
//   reader.feed(bytes)       takes bytes from the client, in pieces of any size; returns true once
//                            there is a request or a refusal. Later bytes change nothing
//   reader.request()         the request, if it is whole and can be served
//   reader.refusal()         why it can't be served, as a status of HTTP and a sentence
//
// A node only shows things, so it takes GET and HEAD, and no bodies. Limits: head_bytes_max for the
// request's line and all fields together, and fields_max fields. A refusal comes with the first
// byte that justifies it, so nobody has to send the rest.
//
// The field Host must name this machine: an IP address, or "localhost". A browser sends the name of
// the page's server there. So a page from elsewhere, whose name was made to lead to 127.0.0.1,
// can't read this node's keys.
// Source: RFC 9112, HTTP/1.1, sections 2.2, 3 and 5. Thread rule: one thread.
#pragma once

#include <server/http/url.hpp>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::http {

struct Request {
  bool is_head = false;  // HEAD: as GET, but the answer has no body
  std::string path;      // decoded: "/debug/txn/7"
  Query query;           // decoded: {"seconds", "5"}
};

struct Refusal {
  int status = 400;
  std::string why;
};

class RequestReader {
 public:
  static constexpr std::size_t head_bytes_max = 8 << 10;
  static constexpr std::size_t fields_max = 64;

  bool feed(std::string_view bytes) {
    while (!is_done() && !bytes.empty()) {
      const std::size_t size = std::min(bytes.find('\n'), bytes.size() - 1) + 1;
      size_ += size;
      if (size_ > head_bytes_max) {
        refuse(is_begun_ ? 431 : 414, "a request has at most " + std::to_string(head_bytes_max) +
                                          " bytes before its body");
        break;
      }
      line_ += bytes.substr(0, size);
      bytes.remove_prefix(size);
      if (line_.back() == '\n') take_line(std::exchange(line_, {}));
    }
    return is_done();
  }

  const std::optional<Request>& request() const { return request_; }
  const std::optional<Refusal>& refusal() const { return refusal_; }

 private:
  bool is_done() const { return request_ || refusal_; }
  void refuse(int status, std::string why) {
    if (!refusal_) refusal_ = Refusal{status, std::move(why)};
  }

  void take_line(std::string_view line) {
    line.remove_suffix(line.ends_with("\r\n") ? 2 : 1);
    if (line.find_first_of(std::string_view("\r\0", 2)) != line.npos)
      return refuse(400, "a line holds a byte that ends lines");
    if (!is_begun_) {
      if (!line.empty()) begin(line);  // an empty line before the request is no request
    } else if (line.empty()) {
      end();
    } else {
      take_field(line);
    }
  }

  // "GET /metrics HTTP/1.1"
  void begin(std::string_view line) {
    is_begun_ = true;
    const std::size_t first = line.find(' ');
    const std::size_t last = line.rfind(' ');
    const std::string_view version = line.substr(std::min(last, line.size() - 1) + 1);
    if (first == last || !version.starts_with("HTTP/")) return refuse(400, "that is no HTTP");
    if (version != "HTTP/1.1" && version != "HTTP/1.0")
      return refuse(505, "this server speaks HTTP/1.1");
    needs_host_ = version == "HTTP/1.1";
    const std::string_view method = line.substr(0, first);
    if (method != "GET" && method != "HEAD")
      return refuse(405, "this server only shows things: use GET");
    std::optional<Target> target = read_target(line.substr(first + 1, last - first - 1));
    if (!target) return refuse(400, "a path begins with /, and behind % stand two hex digits");
    asked_ = {method == "HEAD", std::move(target->path), std::move(target->query)};
  }

  // "Host: 127.0.0.1:8181"
  void take_field(std::string_view line) {
    const std::size_t colon = line.find(':');
    std::string name(line.substr(0, colon));
    if (colon == line.npos || name.empty() || name.find_first_of(" \t") != name.npos)
      return refuse(400, "a field is NAME: VALUE");
    if (++fields_ > fields_max) return refuse(431, "that are too many fields");
    for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    const std::string_view value = trimmed(line.substr(colon + 1));
    if (name == "transfer-encoding" || (name == "content-length" && value != "0"))
      return refuse(413, "this server takes no bodies");
    if (name != "host") return;
    if (has_host_) return refuse(400, "a request has one Host");
    has_host_ = true;
    if (!is_this_machine(value))
      refuse(421, "ask for this server by its IP address, or as localhost");
  }

  void end() {
    if (needs_host_ && !has_host_) return refuse(400, "a request of HTTP/1.1 has a Host");
    request_ = std::move(asked_);
  }

  std::string line_;  // that is not whole yet
  std::size_t size_ = 0;
  std::size_t fields_ = 0;
  bool is_begun_ = false;  // has the request's line come?
  bool needs_host_ = false;
  bool has_host_ = false;
  Request asked_;
  std::optional<Request> request_;
  std::optional<Refusal> refusal_;
};

}  // namespace patina::http
