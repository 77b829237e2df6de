// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plain-text placeholders for the things that HTML can show and plain text cannot.
//
// Interface:
//   mark_of_object(tag)   "[picture: heap.png]" for a picture, formula, video, checkbox and the
//                         like; empty for any other element
//   marks_around(tag)     what goes before and after the element's text, as "^(" and ")"
//   numbering_of(list)    a list's numbering: "a", "A", "i" or "I", from its style or its `type`
//   changes_meaning(css)  could these styles strike out, hide, raise or lower a text?
//
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/html_tag.hpp>

namespace grader {

struct TextMarks {
  std::string before;
  std::string after;
};

std::string mark_of_object(const HtmlTag& tag);
TextMarks marks_around(const HtmlTag& tag);
std::string numbering_of(const HtmlTag& list);
bool changes_meaning(std::string_view css);

}  // namespace grader
