// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A minimal HTTP/1.1 server and client for a room: small requests with a Content-Length, and
// keep-alive connections.
//
// Interface:
//   server.listen(address, port, handler)   returns the port; throws a UsageError if it cannot be
//                                           bound
//   server.every(period, work)              calls `work` periodically while the server runs
//   server.run()                            serves until SIGINT or SIGTERM
//   HttpClient client("host:port")          connects at its first request
//   client.post(path, token, body)          returns nothing if no answer came in time
//
// A handler answers by calling `respond`, at once or later. If it throws a Refusal, that is sent as
// the answer. Limits: the headers may have 8 KiB and the body 64 KiB, and they must arrive within
// ten seconds. One address may have 32 connections and send 300 requests a second. A port accepts
// 900 connections in all. Guests behind a proxy share one address, so listen() takes an optional
// factor, `sharers`, by which it multiplies the limits for each address.
// Thread rule: one thread.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>

namespace grader::workshop {

using Clock = std::chrono::steady_clock;

struct HttpRequest {
  std::string method, path, body;
  std::map<std::string, std::string> headers;  // names in lower case
  std::string peer;                            // the sender's IP address

  [[nodiscard]] std::string header(const std::string& name) const;
};

struct HttpResponse {
  int status = 200;
  std::string body;
  std::string type = "application/json";
  bool may_run_webassembly = false;
  std::string caching = "no-store";  // the value of Cache-Control
  std::string headers = {};          // extra header lines, each ending in "\r\n"
};

// Thrown to reject a request. what() returns the error message for the client.
struct Refusal : std::runtime_error {
  Refusal(int code, const std::string& sentence) : std::runtime_error(sentence), status(code) {}
  int status;
};

class TokenBucket {
 public:
  TokenBucket(double a_second, double burst) : rate_(a_second), burst_(burst), tokens_(burst) {}
  bool is_empty();
  bool take();  // takes a token; returns false if there is none

 private:
  double rate_, burst_, tokens_;
  Clock::time_point filled_ = Clock::now();
};

using Respond = std::function<void(const HttpResponse&)>;
using HttpHandler = std::function<void(const HttpRequest&, const Respond&)>;

class HttpServer {
 public:
  HttpServer();
  ~HttpServer();

  int listen(const std::string& address, int port, HttpHandler handler, int sharers = 1);
  void every(std::chrono::milliseconds period, std::function<void()> work);
  void run();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

class HttpClient {
 public:
  explicit HttpClient(const std::string& address);
  ~HttpClient();

  std::optional<HttpResponse> post(const std::string& path, const std::string& token,
                                   const std::string& body);
  // Returns true iff the last request failed because nothing listens on that port.
  [[nodiscard]] bool was_turned_away() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace grader::workshop
