// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// table_text(reply): formats the reply to a SELECT for people, as aligned columns and a line with
// the query's cost.
//
// Integers are right-aligned, and texts are quoted where a terminal needs it. The text has no final
// newline. Thread rule: a pure function.
#pragma once

#include <server/resp/client.hpp>

#include <string>

namespace patina::sql {

[[nodiscard]] std::string table_text(const resp::Reply& reply);

}  // namespace patina::sql
