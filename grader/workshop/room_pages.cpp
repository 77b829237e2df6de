// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/room_pages.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>

namespace grader::workshop {
namespace {

// Serves a file from `folder`. The requested name is only compared with the folder's listing and is
// never used as a path, which rules out path traversal. A game has dozens of files, so the browser
// may cache them for ten minutes.
HttpResponse static_file(const std::filesystem::path& folder, const std::string& name) {
  for (const std::filesystem::path& file : files_under(folder)) {
    if (file.lexically_relative(folder).string() != (name.empty() ? "index.html" : name)) continue;
    if (const std::string type = media_type_of(file); !type.empty())
      return {.body = read_text(file), .type = type, .caching = "max-age=600"};
  }
  throw Refusal(404, say("workshop.http-unknown"));
}

}  // namespace

void RoomPages::open_at(const std::string& address) {
  const std::string port = has(address, ":") ? "" : ":" + std::to_string(room_port);
  talk_ = talk_files(course_, lab_, {"http://" + address + port, address, lab_.id == "02"});
}

HttpResponse RoomPages::get(const HttpRequest& request, bool is_chinese) const {
  static const Pattern page_of_talk(R"((?:index|slides|card|invitation)(?:\.en|\.zh)?\.html)");
  constexpr std::string_view game = "/game/";
  constexpr std::string_view scheduler = "/scheduler/";
  const std::string& path = request.path;
  const Pages& pages = is_chinese ? chinese_pages_ : pages_;
  // Redirect to the path with a trailing slash, because a game's links are relative to its folder.
  if (path == "/game" || path == "/scheduler")
    return {200, R"(<meta http-equiv="refresh" content="0; url=)" + path + R"(/">)", "text/html"};
  if (path.starts_with(game)) return game_file(path.substr(game.size()), pages);
  if (path.starts_with(scheduler)) return scheduler_file(path.substr(scheduler.size()));
  std::string name = path.starts_with('/') ? path.substr(1) : "";
  if (is_chinese && page_of_talk.matches(name) && name.find('.') == name.rfind('.'))
    name.insert(name.find('.'), ".zh");
  if (talk_.contains(name)) return {200, talk_.at(name), media_type_of(name)};
  if (page_of_talk.matches(name)) throw Refusal(404, say("workshop.no-talk", lab_.id));
  return pages.get(path, "board.html");
}

bool RoomPages::has_scheduler() const {
  return has_content(course_.root / exported_scheduler / "index.html");
}

HttpResponse RoomPages::game_file(const std::string& name, const Pages& pages) const {
  if (!has_game()) return {404, pages.get("/no-game.html", "").body, "text/html"};
  HttpResponse file = static_file(course_.root / built_raft_game, name);
  file.may_run_webassembly = true;
  return file;
}

HttpResponse RoomPages::scheduler_file(const std::string& name) const {
  if (!has_scheduler()) throw Refusal(404, say("workshop.no-scheduler", exported_scheduler));
  return static_file(course_.root / exported_scheduler, name);
}

}  // namespace grader::workshop
