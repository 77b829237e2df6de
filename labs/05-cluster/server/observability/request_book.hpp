// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RequestBook: how often a node did what, how long it took, and which requests were slow.
//
// Interface:
//   RequestBook book("2-", slow_from)
//   book.take(request, now_ms)     a request has ended, and gets its id. returns it if it was slow
//   book.kinds()                   for each kind: a histogram, and how many failed
//   book.slow()                    the last slow_max slow ones, newest first
//
// An id is the book's prefix and a number: "2-1761" for the 1761st of node 2. It stands in the log,
// on the page and in /status, and is unique while the node runs. The start timestamp of a
// transaction names the request on all nodes, because every question for it carries this timestamp.
// Thread rule: one thread.
#pragma once

#include <server/observability/histogram.hpp>
#include <server/observability/text.hpp>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace patina::seeing {

struct Request {
  std::string id;                 // the book writes it
  std::string kind;               // one of a few words: "SET", "prewrite"
  std::string about;              // for people: a key as shown_key() has it, or who has asked
  std::uint64_t transaction = 0;  // start timestamp; 0: none
  Passed took{0};
  bool has_failed = false;
  std::uint64_t ended_ms = 0;  // time of day; the book writes it
};

class RequestBook {
 public:
  struct Kind {
    Histogram times;
    std::uint64_t failed = 0;
  };
  static constexpr std::size_t slow_max = 50;

  RequestBook(std::string prefix, Passed slow_from);

  const Request* take(Request request, std::uint64_t now_ms);

  const std::map<std::string, Kind, std::less<>>& kinds() const { return kinds_; }
  const std::deque<Request>& slow() const { return slow_; }

 private:
  Kind& kind_of(std::string_view name);

  std::string prefix_;
  Passed slow_from_;
  std::uint64_t count_ = 0;
  std::map<std::string, Kind, std::less<>> kinds_;
  std::deque<Request> slow_;
};

}  // namespace patina::seeing
