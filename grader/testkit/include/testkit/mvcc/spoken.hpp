// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How requests, answers and moments read in a trace: "Prewrite a b of @12+1", "is committed @14".
//
// Interface: moment_of(timestamp), words_of(), details_of(), transaction_of(request).
// Timestamps of a simulated world count from its beginning: milliseconds, and which of that one.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace testkit::mvcc {

inline constexpr std::uint64_t world_began_ms = 1'700'000'000'000;  // as machine/parts.hpp has it

std::string moment_of(patina::mvcc::Timestamp timestamp);

std::string list_of(const std::vector<std::string>& keys);

std::string words_of(const patina::mvcc::Request& request);

std::string words_of(const patina::mvcc::Answer& answer);

// The same with the fields that a trace leaves out, for the steps of a failed test.
std::string details_of(const patina::mvcc::Request& request);
std::string details_of(const patina::mvcc::Answer& answer);

// The start of the transaction that a request is about, or reads for.
patina::mvcc::Timestamp transaction_of(const patina::mvcc::Request& request);

}  // namespace testkit::mvcc
