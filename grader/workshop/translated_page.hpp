// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Translates the workshop's web pages.
//
// Interface: translated_page(file) returns a file of pages/ in the current language. It translates
// the text and labels of an HTML file, and the values of quoted keys in words.js and runs.json. Its
// second overload and translated_html() take the translation and the language as arguments.
// Thread rule: these functions modify no shared state.
#pragma once

#include <grader/course/translation.hpp>

#include <filesystem>
#include <string>

namespace grader::workshop {

std::string translated_page(const std::filesystem::path& file);
std::string translated_page(const std::filesystem::path& file, const Translation& translation,
                            const std::string& language);
std::string translated_html(std::string page, const Translation& translation,
                            const std::string& language);

}  // namespace grader::workshop
