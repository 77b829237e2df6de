// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the pages that the grader writes have in common. Each is one file, and loads nothing
// but, if it `has_pictures`, those in the folders beside it.
//
// Interface:
//   page_file("show.js")        a file of pages/, which the build embeds; empty if there is none
//   page_head(title, styles)    up to <body>, with base.css and then these files
//   page_header(heading)        the header of every page
// `title` and `heading` are markup.
// Thread rule: pure functions of their arguments and the catalogue.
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
