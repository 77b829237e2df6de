// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The statements that write: CREATE TABLE, INSERT, REPLACE and LOAD SAMPLE. Each gives its reply.
//
// Invariants: a statement is one transaction, which runs again after a conflict. Only LOAD SAMPLE
// takes several; each writes the same rows every time, so it is safe to repeat.
// REQUIRES: the statement outlives the task. Thread rule: the executor's thread.
#pragma once

#include <server/query/run_query.hpp>
#include <server/query/statement.hpp>

#include <string>

namespace patina::sql {

Task<std::string> run_create(const CreateTable& create, QueryContext context);
Task<std::string> run_insert(const Insert& insert, QueryContext context);
Task<std::string> load_sample(QueryContext context);

}  // namespace patina::sql
