// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/html_marks.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t address_bytes_max = 300;
constexpr std::size_t colour_bytes_max = 40;

std::string squeezed_css(std::string_view css) {
  std::string text = ";" + in_lower_case(std::string(css));
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n' || c == '\t'; });
  return text;
}

std::string css_value(const std::string& css, const std::string& property) {
  const std::size_t at = css.find(";" + property + ":");
  if (at == std::string::npos) return "";
  const std::size_t begin = at + property.size() + 2;
  return css.substr(begin, css.find(';', begin) - begin);
}

// Did the author choose this colour? Black, white and grey do not count, because pasted text brings
// them along from its original page.
bool is_chosen_colour(const std::string& colour) {
  static const Pattern hex("#([0-9a-f]{2})([0-9a-f]{2})([0-9a-f]{2})");
  static const Pattern rgb(R"(rgba?\((\d{1,3}),(\d{1,3}),(\d{1,3}))");
  constexpr int grey_spread_max = 32;
  const std::string value = colour.substr(0, colour_bytes_max);
  const auto found = value.starts_with('#') ? hex.find(value) : rgb.find(value);
  if (!found)
    return !value.empty() && !value.starts_with("var(") &&
           !has(" black white #000 #fff none transparent inherit initial windowtext ",
                " " + value + " ");
  const auto part = [&](std::size_t i) {
    return std::stoi((*found)[i], nullptr, value.starts_with('#') ? 16 : 10);
  };
  const auto [low, high] = std::minmax({part(1), part(2), part(3)});
  return high - low > grey_spread_max;
}

bool hides_text(const std::string& css) {
  return has(css, "display:none") || has(css, "visibility:hidden");
}

std::string first_attribute(const HtmlTag& tag, std::string_view names) {
  for (const std::string& name : listed_words(names))
    if (!tag.value_of(name).empty()) return tag.value_of(name);
  return "";
}

std::string short_address(const std::string& address) {
  const std::string start = cut_bytes(address, address_bytes_max);
  return start.size() < address.size() ? start + "…" : start;
}

}  // namespace

std::string mark_of_object(const HtmlTag& tag) {
  if (const std::string formula = first_attribute(tag, "data-equation-content alttext");
      !formula.empty())
    return say("answer.formula", formula);
  const std::string address = short_address(first_attribute(tag, "src data"));
  const std::string words = first_attribute(tag, "alt title aria-label");
  const std::string name =
      words.empty() || address.empty() ? words + address : words + ", " + address;
  if (tag.name == "img") return say("answer.picture", name);
  if (tag.name == "input") {
    const std::string type = in_lower_case(tag.value_of("type"));
    if (type != "checkbox" && type != "radio") return "[" + tag.value_of("value") + "]";
    return tag.attributes.contains("checked") ? "[x]" : "[ ]";
  }
  if (!tag.is_among(" audio canvas embed iframe math object script source svg video ")) return "";
  return say("answer.left-out", name.empty() ? tag.name : tag.name + " " + name);
}

TextMarks marks_around(const HtmlTag& tag) {
  const std::string css = squeezed_css(tag.value_of("style"));
  TextMarks marks;
  const auto add = [&](bool applies, const std::string& before, const std::string& after) {
    if (!applies) return;
    marks.before += before;
    marks.after.insert(0, after);
  };
  const std::string weight = css_value(css, "font-weight");
  const bool is_bold = weight.empty() ? tag.is_among(" b strong ")
                                      : has(" bold bolder 600 700 800 900 ", " " + weight + " ");
  const std::string link = tag.name == "a" ? tag.value_of("href") : "";
  add(tag.attributes.contains("hidden") || hides_text(css), say("answer.hidden"), "]");
  add(tag.is_among(" s del strike ") || has(css, "line-through"), say("answer.struck-out"), "]");
  add(tag.is_among(" u ins ") || has(css, "underline"), say("answer.underlined"), "]");
  add(tag.name == "mark" || is_chosen_colour(css_value(css, "background-color")) ||
          is_chosen_colour(css_value(css, "background")),
      say("answer.highlighted"), "]");
  add(is_chosen_colour(css_value(css, "color")) ||
          is_chosen_colour(in_lower_case(tag.value_of("color"))),
      say("answer.coloured"), "]");
  add(tag.name == "blockquote" || tag.name == "q", say("answer.quoted"), "]");
  add(is_bold, "**", "**");
  add(tag.is_among(" i em ") || has(css, "font-style:italic"), "_", "_");
  add(tag.name == "sup" || has(css, "vertical-align:super"), "^(", ")");
  add(tag.name == "sub" || has(css, "vertical-align:sub"), "_(", ")");
  add(has(css, "overline"), say("answer.overlined"), "]");
  for (const std::string span : {"rowspan", "colspan"})
    add(!tag.value_of(span).empty() && tag.value_of(span) != "1", "",
        " " + say(span == "rowspan" ? "answer.rows" : "answer.columns", tag.value_of(span)));
  add(!link.empty(), "", " " + say("answer.link", short_address(link)));
  return marks;
}

std::string numbering_of(const HtmlTag& list) {
  const std::string css = squeezed_css(list.value_of("style"));
  const std::string style = css_value(css, "list-style-type") + css_value(css, "list-style");
  if (has(style, "roman")) return has(style, "upper") ? "I" : "i";
  if (has(style, "alpha") || has(style, "latin")) return has(style, "upper") ? "A" : "a";
  return list.value_of("type");
}

bool changes_meaning(std::string_view css) {
  const std::string styles = squeezed_css(css);
  return has(styles, "line-through") || has(styles, "vertical-align:su") || hides_text(styles);
}

}  // namespace grader
