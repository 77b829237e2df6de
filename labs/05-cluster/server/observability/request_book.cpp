// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/request_book.hpp>

namespace patina::seeing {

RequestBook::RequestBook(std::string prefix, Passed slow_from)
    : prefix_(std::move(prefix)), slow_from_(slow_from) {}

const Request* RequestBook::take(Request request, std::uint64_t now_ms) {
  ++count_;
  Kind& kind = kind_of(request.kind);
  kind.times.add(request.took);
  kind.failed += request.has_failed ? 1 : 0;
  if (request.took < slow_from_) return nullptr;
  request.id = prefix_ + std::to_string(count_);
  request.ended_ms = now_ms;
  slow_.push_front(std::move(request));
  if (slow_.size() > slow_max) slow_.pop_back();
  return &slow_.front();
}

RequestBook::Kind& RequestBook::kind_of(std::string_view name) {
  const auto known = kinds_.find(name);
  return known != kinds_.end() ? known->second : kinds_[std::string(name)];
}

}  // namespace patina::seeing
