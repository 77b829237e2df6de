// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The pieces of HTML's syntax that html_text.hpp needs.
//
// Interface:
//   tag_at(html)          the tag that the text begins with; nothing if it never ends
//   without_entities(text)   with &lt; and &#8805; decoded. An unknown entity stays as it is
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
  std::size_t size = 0;  // of its source

  [[nodiscard]] std::string value_of(const std::string& attribute) const;  // empty if absent
  [[nodiscard]] bool is_among(std::string_view names) const;               // as in " a b "
};

std::optional<HtmlTag> tag_at(std::string_view html);
std::string without_entities(std::string_view text);

}  // namespace grader
