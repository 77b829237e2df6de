// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Pictures that an editor has put into a text, as addresses like data:image/png;base64,iVBOR...
//
// Interface: take_pictures(text) returns them as files, and leaves their names in the text.
// Invariant: they have no checksum, since that of the text's file covers them. Past 50 of them,
// only the name is left.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/written_file.hpp>

#include <vector>

namespace grader {

std::vector<WrittenFile> take_pictures(std::string& text);

}  // namespace grader
