// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps a view, so that a failure report shows each lookup and its result (testkit/notes.hpp).
//
// Interface:
//   with_noted_lookups(view, last)   returns `view` itself if notes are off. Otherwise returns a
//                                    wrapper, which also stores its latest lookup in `last`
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
