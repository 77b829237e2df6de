// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/translated_page.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {
namespace {

template <class Escape>
void translate_between(std::string& page, const Translation& translation, std::string_view open,
                       char close, Escape escape) {
  for (std::size_t at = 0; (at = page.find(open, at)) != std::string::npos;) {
    at += open.size();
    const std::size_t size = page.find(close, at) - at;
    if (const std::string* const text = translation.find(squeezed(page.substr(at, size))))
      page.replace(at, size, escape(*text));
  }
}

std::string inside_quotes(const std::string& text) {
  const std::string literal = dump(Json(text));
  return literal.substr(1, literal.size() - 2);
}

}  // namespace

std::string translated_html(std::string page, const Translation& translation,
                            const std::string& language) {
  if (translation.is_empty()) return page;
  translate_between(page, translation, ">", '<', markup_of);
  translate_between(page, translation, "aria-label=\"", '"', markup_of);
  if (const std::size_t at = page.find("\"en\""); at != std::string::npos)
    page.replace(at + 1, 2, language);
  const std::string credit = markup_of(translation.of(say("show.translated")));
  if (const std::size_t at = page.find("</header>"); at != std::string::npos)
    page.insert(at, "<small class=\"faint\">" + credit + "</small>");
  return page;
}

std::string translated_page(const std::filesystem::path& file) {
  return translated_page(file, current_translation(), catalogue_language());
}

std::string translated_page(const std::filesystem::path& file, const Translation& translation,
                            const std::string& language) {
  std::string page = read_text(file);
  if (file.extension() == ".html") return translated_html(page, translation, language);
  if (file.filename() == "words.js" || file.filename() == "runs.json")
    translate_between(page, translation, "\": \"", '"', inside_quotes);
  return page;
}

}  // namespace grader::workshop
