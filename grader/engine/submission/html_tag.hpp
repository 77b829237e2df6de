// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parses HTML tags and entities, for html_text.hpp.
//
// Interface:
//   tag_at(html)             the tag at the start of the text; nullopt if it has no closing `>`
//   without_entities(text)   decodes entities such as &lt; and &#8805;, and keeps unknown ones
//
// Thread rule: pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace grader {

struct HtmlTag {
  std::string name;  // in lower case, as are the names of the attributes
  bool is_end = false;
  std::map<std::string, std::string> attributes;
  std::size_t size = 0;  // the tag's length in the HTML source

  [[nodiscard]] std::string value_of(const std::string& attribute) const;  // empty if absent
  // `names` is space-delimited, as in " a b ".
  [[nodiscard]] bool is_among(std::string_view names) const;
};

std::optional<HtmlTag> tag_at(std::string_view html);
std::string without_entities(std::string_view text);

}  // namespace grader
