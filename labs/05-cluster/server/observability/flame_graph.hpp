// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// flame_graph(profile, title): a profile as a picture in SVG.
//
// Each box is a function. Below it stands its caller, and above it what it has called. The wider a
// box, the more often the program was in it. A wide box with nothing above it is where the time
// goes. The order from left to right is that of names, and says nothing about time.
//
// The picture needs nothing from elsewhere and has no script. Boxes are as wide as the window
// allows, and their letters stay as large as they are: a name that does not fit is cut off. Whoever
// points at a box reads its whole name and its share. Boxes below a thousandth of all samples are
// left out.
// Thread rule: a pure function.
// See also: Gregg, "The flame graph", CACM 2016.
#pragma once

#include <patina/seeing/profile.hpp>

#include <string>
#include <string_view>

namespace patina::seeing {

std::string flame_graph(const Profile& profile, std::string_view title);

}  // namespace patina::seeing
