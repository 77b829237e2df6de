// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/page_frame.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/printable.hpp>

namespace grader {

std::string page_head(const std::string& title, const std::vector<std::string_view>& styles,
                      bool has_script, bool has_pictures) {
  std::string style(page_file("base.css"));
  for (const std::string_view name : styles) style += page_file(name);
  return fmt::format(R"(<!DOCTYPE html>
<html lang="{}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; {}{}{}">
<title>{}</title>
<style>
{}</style>
</head>
<body>
)",
                     markup_of(catalogue_language()), "style-src 'unsafe-inline'",
                     has_script ? "; script-src 'unsafe-inline'" : "",
                     has_pictures ? "; img-src 'self' file: data:" : "", title, style);
}

std::string page_header(const std::string& heading) {
  const std::string note =
      "<small class=\"faint\">" + markup_of(say("show.translated")) + "</small>";
  return R"(<header class="masthead"><span class="brand">Patina</span><h1>)" + heading + "</h1>" +
         (current_translation().is_empty() ? "" : note) + "</header>\n";
}

}  // namespace grader
