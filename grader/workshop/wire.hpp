// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the room's programs tell each other: JSON, which nobody trusts.
//
// Interface:
//   parse_object(text)          a Refusal unless it is an object of at most eight levels
//   text_in, number_in          a field of that type; a Refusal if there is none
//   dump(json)                  on one line
//   media_type_of(file)         by its extension; empty for a file that is not served
//   Pages pages(root)           the files of pages/, for GET
//   require_own_page(request)   a Refusal for what a page of another site makes a browser send
// Thread rule: pure functions and values.
#pragma once

#include <grader/workshop/http.hpp>

#include <nlohmann/json.hpp>

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace grader::workshop {

using Json = nlohmann::json;

// Every page runs it, so that a failure to load is shown.
inline constexpr const char* loading_script = "grader/workshop/shell/loading.js";

Json parse_object(const std::string& text);
std::string text_in(const Json& object, const char* name);
std::int64_t number_in(const Json& object, const char* name, std::int64_t min, std::int64_t max);
std::string dump(const Json& json);

std::string media_type_of(const std::filesystem::path& file);

class Pages {
 public:
  explicit Pages(const std::filesystem::path& root);
  // "/" is the file `index`.
  [[nodiscard]] const HttpResponse& get(const std::string& path, const std::string& index) const;

 private:
  std::map<std::string, HttpResponse> files_;
};

void require_own_page(const HttpRequest& request);

}  // namespace grader::workshop
