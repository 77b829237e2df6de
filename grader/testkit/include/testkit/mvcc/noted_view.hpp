// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A view whose lookups a report shows, each with the row that it found (testkit/notes.hpp).
//
// Interface:
//   with_noted_lookups(view, last)   `view` itself if no notes are kept. Otherwise each lookup also
//                                    replaces `last`
// Thread rule: that of View.
#pragma once

#include <patina/storage/engine.hpp>
#include <testkit/mvcc/row_words.hpp>

#include <memory>
#include <optional>

namespace testkit::mvcc {

std::unique_ptr<patina::storage::View> with_noted_lookups(
    std::unique_ptr<patina::storage::View> view, std::shared_ptr<std::optional<Lookup>> last);

}  // namespace testkit::mvcc
