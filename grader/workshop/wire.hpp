// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for the JSON that a room's programs exchange, which is all treated as untrusted input,
// and for serving pages.
//
// Interface:
//   parse_object(text)          throws a Refusal unless the text is a JSON object that is nested at
//                               most eight levels deep
//   text_in, number_in          return a field of that type; throw a Refusal if there is none
//   dump(json)                  returns the JSON as one line
//   media_type_of(file)         returns the type for its extension; empty if it is not served
//   Pages pages(root)           holds the files of pages/, for GET requests
//   require_own_page(request)   throws a Refusal for a cross-site request
// Thread rule: pure functions and values.
#pragma once

#include <grader/course/translation.hpp>
#include <grader/workshop/http.hpp>

#include <nlohmann/json.hpp>

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace grader::workshop {

using Json = nlohmann::json;

// Every page runs this script, which shows an error if the page fails to load.
inline constexpr const char* loading_script = "grader/workshop/shell/loading.js";

Json parse_object(const std::string& text);
std::string text_in(const Json& object, const char* name);
std::int64_t number_in(const Json& object, const char* name, std::int64_t min, std::int64_t max);
std::string dump(const Json& json);

std::string media_type_of(const std::filesystem::path& file);

class Pages {
 public:
  explicit Pages(const std::filesystem::path& root);  // in the current language
  Pages(const std::filesystem::path& root, const Translation& translation,
        const std::string& language);
  // Returns the file at `path`. For the path "/" it returns the file named `index`.
  [[nodiscard]] const HttpResponse& get(const std::string& path, const std::string& index) const;

 private:
  std::map<std::string, HttpResponse> files_;
};

void require_own_page(const HttpRequest& request);

}  // namespace grader::workshop
