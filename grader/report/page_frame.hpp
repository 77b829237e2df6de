// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The parts that all HTML pages of the grader share. Each page is a single file and loads nothing
// else, except that with `has_pictures` it may load pictures from the folders next to it.
//
// Interface:
//   page_file("show.js")        a file of pages/, which the build embeds; empty if there is none
//   page_head(title, styles)    the HTML up to <body>, with base.css and the files in `styles`
//   page_header(heading)        the header of every page
// `title` and `heading` are HTML, so the caller must escape them.
// Thread rule: pure, except that the message catalogue is read.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace grader {

std::string_view page_file(std::string_view name);
std::string page_head(const std::string& title, const std::vector<std::string_view>& styles,
                      bool has_script = false, bool has_pictures = false);
std::string page_header(const std::string& heading);

}  // namespace grader
