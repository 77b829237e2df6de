// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// split_inline(line): the words of a command that was typed as one line, by Redis' rules.
//
//   SET k "a b\n\x41"    in double quotes: \n \r \t \b \a, \xHH, and \ before any other byte
//   SET k 'it\'s'        in single quotes: only \'
//
// Returns nothing if a quote is not closed, or if more text follows a closing quote without a
// space.
// Thread rule: a pure function.
#pragma once

#include <server/resp/parser.hpp>

#include <optional>
#include <string_view>

namespace patina::resp {

[[nodiscard]] std::optional<Words> split_inline(std::string_view line);

}  // namespace patina::resp
