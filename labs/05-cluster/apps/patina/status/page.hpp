// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page of a node: it works offline, asks only this node, and loads nothing from elsewhere. What
// comes from clients enters it as text, never as HTML. Thread rule: pure functions.
#pragma once

#include <string_view>

namespace patina::app {

std::string_view page_html();    // page.html
std::string_view page_css();     // page.css
std::string_view page_script();  // page.js

}  // namespace patina::app
