// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// table_text(reply): the reply to a SELECT for people: aligned columns, and a line with its cost.
//
// Integers stand to the right, and texts are quoted where a terminal needs it. The text does not
// end with a line end. Thread rule: a pure function.
#pragma once

#include <server/resp/client.hpp>

#include <string>

namespace patina::sql {

[[nodiscard]] std::string table_text(const resp::Reply& reply);

}  // namespace patina::sql
