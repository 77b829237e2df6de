// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// HTTP/1.1, as far as a room needs it: small requests with a Content-Length, and kept connections.
//
// Interface:
//   HttpServer server
//   server.listen(address, port, handler)   the port; a UsageError if it is not to be had
//   server.every(period, work), run()       until SIGINT or SIGTERM
//   HttpClient client("host:port")
//   client.post(path, token, body)          nothing: no answer came in time
//
// A handler answers at once or later, by calling `respond`; a Refusal that it throws is the answer.
// Limits: a head has 8 KiB and a body 64 KiB, and each arrives within ten seconds. One address has
// 32 connections and 300 requests a second, and all together have 900 connections. Behind a
// proxy, one address gets the allowance of `sharers` addresses.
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
  std::string peer;                            // its address

  [[nodiscard]] std::string header(const std::string& name) const;
};

struct HttpResponse {
  int status = 200;
  std::string body;
  std::string type = "application/json";
  bool may_run_webassembly = false;
  std::string caching = "no-store";  // the value of Cache-Control
  std::string headers = {};          // further ones, each with its line end
};

// A request that is not carried out. what() is a sentence for the sender.
struct Refusal : std::runtime_error {
  Refusal(int code, const std::string& sentence) : std::runtime_error(sentence), status(code) {}
  int status;
};

class TokenBucket {
 public:
  TokenBucket(double a_second, double burst) : rate_(a_second), burst_(burst), tokens_(burst) {}
  bool is_empty();
  bool take();  // false: it is empty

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
  [[nodiscard]] bool was_turned_away() const;  // the last failure: nothing listens at that port

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace grader::workshop
