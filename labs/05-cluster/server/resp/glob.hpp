// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// matches(pattern, text): the patterns of SCAN ... MATCH: * any bytes, ? one byte, [abc] and [a-z]
// one of these, [^a] any other, \* the byte itself. A bracket that is never closed matches to the
// end. Cost: at most pattern length times text length, whatever the pattern is. Thread rule: a pure
// function.
#pragma once

#include <string_view>

namespace patina::resp {

// A star first takes nothing, and one byte more each time the rest does not fit. Only the last star
// is ever tried again: what an earlier one could take, it can take as well.
bool matches(std::string_view pattern, std::string_view text);

}  // namespace patina::resp
