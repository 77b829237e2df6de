// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/html_tag.hpp>

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace grader {
namespace {

constexpr std::size_t entity_bytes_max = 12;

// Maps the name of each entity to its Unicode code point. add(code, names) gives `code` to the
// first name, code + 1 to the second, and so on.
std::map<std::string, std::uint32_t> named_entities() {
  std::map<std::string, std::uint32_t> codes = {
      {"quot", '"'},     {"amp", '&'},      {"apos", '\''},    {"lt", '<'},
      {"gt", '>'},       {"nbsp", ' '},     {"ndash", 0x2013}, {"mdash", 0x2014},
      {"lsquo", 0x2018}, {"rsquo", 0x2019}, {"ldquo", 0x201C}, {"rdquo", 0x201D},
      {"bdquo", 0x201E}, {"bull", 0x2022},  {"euro", 0x20AC},  {"hellip", 0x2026},
      {"rArr", 0x21D2},  {"hArr", 0x21D4},  {"isin", 0x2208},  {"forall", 0x2200},
      {"exist", 0x2203}, {"minus", 0x2212}, {"infin", 0x221E}, {"asymp", 0x2248},
      {"ne", 0x2260},    {"equiv", 0x2261}, {"le", 0x2264},    {"ge", 0x2265}};
  const auto add = [&](std::uint32_t code, std::string_view names) {
    for (const std::string& name : listed_words(names)) codes[name] = code++;
  };
  add(0xA1,
      "iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg plusmn "
      "sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave "
      "Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc "
      "Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml "
      "Yacute THORN szlig agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc "
      "euml igrave iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash "
      "ugrave uacute ucirc uuml yacute thorn yuml");
  add(0x3B1,
      "alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho "
      "sigmaf sigma tau upsilon phi chi psi omega");
  add(0x2190, "larr uarr rarr darr harr");
  return codes;
}

// Returns 0 for an unknown name.
std::uint32_t code_of_entity(const std::string& name) {
  static const std::map<std::string, std::uint32_t> named = named_entities();
  if (!name.starts_with('#')) return named.contains(name) ? named.at(name) : 0;
  const bool is_hex = name.starts_with("#x") || name.starts_with("#X");
  const char* const end = name.data() + name.size();
  std::uint32_t code = 0;
  const auto read = std::from_chars(name.data() + (is_hex ? 2 : 1), end, code, is_hex ? 16 : 10);
  return read.ptr == end ? code : 0;
}

std::optional<std::string> text_of_entity(const std::string& name) {
  const std::uint32_t code = code_of_entity(name);
  if (code == 0) return std::nullopt;
  std::string bytes;
  for (const unsigned shift : {24U, 16U, 8U, 0U}) bytes += static_cast<char>(code >> shift);
  return to_utf8(bytes, "UTF-32BE");
}

// Removes and returns the text before the first of `ends`, or the whole text if there is none.
std::string_view take_until(std::string_view& text, std::string_view ends) {
  const std::string_view taken = text.substr(0, text.find_first_of(ends));
  text.remove_prefix(taken.size());
  return taken;
}

void skip_signs(std::string_view& text, std::string_view signs) {
  text.remove_prefix(std::min(text.find_first_not_of(signs), text.size()));
}

std::string_view take_attribute_value(std::string_view& text) {
  skip_signs(text, " \t\n");
  if (!text.starts_with('=')) return "";
  skip_signs(text, "= \t\n");
  if (!text.starts_with('"') && !text.starts_with('\'')) return take_until(text, " \t\n>");
  const std::string_view quote = text.substr(0, 1);
  text.remove_prefix(1);
  const std::string_view value = take_until(text, quote);
  if (!text.empty()) text.remove_prefix(1);
  return value;
}

}  // namespace

std::string HtmlTag::value_of(const std::string& attribute) const {
  return attributes.contains(attribute) ? attributes.at(attribute) : "";
}

bool HtmlTag::is_among(std::string_view names) const { return has(names, " " + name + " "); }

std::optional<HtmlTag> tag_at(std::string_view html) {
  HtmlTag tag;
  tag.is_end = html.starts_with("</");
  std::string_view rest = html.substr(tag.is_end ? 2 : 1);
  tag.name = in_lower_case(std::string(take_until(rest, " \t\n/>")));
  for (skip_signs(rest, " \t\n/"); !rest.starts_with('>'); skip_signs(rest, " \t\n/")) {
    if (rest.empty()) return std::nullopt;
    const std::string attribute = in_lower_case(std::string(take_until(rest, " \t\n/>=")));
    tag.attributes[attribute] = without_entities(take_attribute_value(rest));
  }
  tag.size = html.size() - rest.size() + 1;
  return tag;
}

std::string without_entities(std::string_view text) {
  std::string plain;
  for (plain += take_until(text, "&"); !text.empty(); plain += take_until(text, "&")) {
    const std::size_t end = text.substr(0, entity_bytes_max).find(';');
    const std::optional<std::string> decoded =
        end == std::string_view::npos ? std::nullopt
                                      : text_of_entity(std::string(text.substr(1, end - 1)));
    plain += decoded.value_or("&");
    text.remove_prefix(decoded ? end + 1 : 1);
  }
  return plain;
}

}  // namespace grader
