// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Extracts pictures that an editor has embedded in a text, as URLs like
// data:image/png;base64,iVBOR...
//
// Interface: take_pictures(text) returns the pictures as files, and replaces each URL by a file
// name.
// Invariant: the pictures have no checksum, because the checksum of the text's file covers them.
// Only the first 50 are returned; later ones just leave their name in the text.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/written_file.hpp>

#include <vector>

namespace grader {

std::vector<WrittenFile> take_pictures(std::string& text);

}  // namespace grader
