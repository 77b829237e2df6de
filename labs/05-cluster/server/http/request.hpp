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
// byte that justifies it, so nobody has to send the rest. For /health, OPTIONS counts as GET,
// because HAProxy's health check uses that method unless it is told otherwise.
//
// The field Host must name this machine: an IP address, or "localhost". A browser sends the name of
// the page's server there. So a page from elsewhere, whose name was made to lead to 127.0.0.1,
// can't read this node's keys. Nor can it start a profile or an audit: a request for /debug/ that
// the browser marks as cross-site (W3C Fetch Metadata, Sec-Fetch-Site) is refused.
// Source: RFC 9112, HTTP/1.1, sections 2.2, 3 and 5. Thread rule: one thread.
#pragma once

#include <server/http/url.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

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

  bool feed(std::string_view bytes);

  const std::optional<Request>& request() const { return request_; }
  const std::optional<Refusal>& refusal() const { return refusal_; }

 private:
  bool is_done() const { return request_ || refusal_; }
  void refuse(int status, std::string why);
  void take_line(std::string_view line);
  void begin(std::string_view line);
  void take_field(std::string_view line);
  void end();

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
