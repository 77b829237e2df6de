// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Decodes what the code under test has stored.
//
// Interface: decoded(decode_key, "encode_key", bytes) returns the decoded value. If the bytes
// cannot be decoded, the test fails, and the report names the encoder (here encode_key) that should
// have produced them.
// Thread rule: one thread.
#pragma once

#include <testkit/check.hpp>
#include <testkit/mvcc/words.hpp>

#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

namespace testkit::mvcc {

template <class Decode>
auto decoded(Decode decode, const char* encoder, std::string_view bytes) {
  auto value = decode(bytes);
  if (value.has_value()) return *std::move(value);
  const std::string sentence = "A stored row has the bytes \"" + printable(bytes) +
                               "\" where the result of " + encoder + " belongs.";
  broke_rule_in_step(sentence);
  throw std::runtime_error(sentence);
}

}  // namespace testkit::mvcc
