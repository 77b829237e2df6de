// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// get(port, path, timeout): a page of a node on this machine, for programs that wait for it.
//
// returns nothing if no node answers there, or if its answer is no page (status 200). An answer has
// at most answer_bytes_max bytes. Thread rule: any thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patina::http {

inline constexpr std::size_t answer_bytes_max = 64 << 20;

std::optional<std::string> get(std::uint16_t port, std::string_view path,
                               std::chrono::seconds timeout);

}  // namespace patina::http
