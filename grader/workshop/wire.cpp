// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/wire.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/workshop/translated_page.hpp>

namespace grader::workshop {
namespace {

[[noreturn]] void refuse_malformed() { throw Refusal(400, say("workshop.http-malformed")); }

}  // namespace

Json parse_object(const std::string& text) {
  const auto limit_depth = [](int depth, Json::parse_event_t, Json&) {
    if (depth > 8) refuse_malformed();
    return true;
  };
  Json json = Json::parse(text, limit_depth, false);
  if (!json.is_object()) refuse_malformed();
  return json;
}

std::string text_in(const Json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_string()) refuse_malformed();
  return found->get<std::string>();
}

std::int64_t number_in(const Json& object, const char* name, std::int64_t min, std::int64_t max) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_number_integer()) refuse_malformed();
  const auto number = found->get<std::int64_t>();
  if (number < min || number > max) refuse_malformed();
  return number;
}

std::string dump(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string media_type_of(const std::filesystem::path& file) {
  static const std::map<std::string, std::string> types = {
      {".html", "text/html"},        {".css", "text/css"},      {".js", "text/javascript"},
      {".json", "application/json"}, {".svg", "image/svg+xml"}, {".wasm", "application/wasm"}};
  const auto found = types.find(file.extension().string());
  return found == types.end() ? "" : found->second;
}

Pages::Pages(const std::filesystem::path& root)
    : Pages(root, current_translation(), catalogue_language()) {}

Pages::Pages(const std::filesystem::path& root, const Translation& translation,
             const std::string& language) {
  files_["/base.css"] = {200, std::string(page_file("base.css")), "text/css"};
  files_["/loading.js"] = {200, read_text(root / loading_script), "text/javascript"};
  for (const auto& file : files_under(root / "grader/workshop/pages"))
    if (const std::string type = media_type_of(file); !type.empty())
      files_["/" + file.filename().string()] = {200, translated_page(file, translation, language),
                                                type};
}

const HttpResponse& Pages::get(const std::string& path, const std::string& index) const {
  const auto found = files_.find(path == "/" ? "/" + index : path);
  if (found == files_.end()) throw Refusal(404, say("workshop.http-unknown"));
  return found->second;
}

// Defends against two attacks by other web sites. A site can post a form to this server (CSRF), but
// not with the content type JSON. It can also point its own host name at loopback (DNS rebinding),
// but then the Host header has that name.
void require_own_page(const HttpRequest& request) {
  const std::string host = request.header("host");
  const std::string name = host.substr(0, host.rfind(':'));
  const bool is_json = request.header("content-type").starts_with("application/json");
  if ((name != "127.0.0.1" && name != "localhost") || (request.method != "GET" && !is_json))
    throw Refusal(403, say("workshop.http-foreign"));
}

}  // namespace grader::workshop
