// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/room_pages.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/translated_page.hpp>

namespace grader::workshop {
namespace {

void fill_in(std::string& page, std::string_view mark, const std::string& value) {
  for (std::size_t at = 0; (at = page.find(mark, at)) != std::string::npos; at += value.size())
    page.replace(at, mark.size(), value);
}

std::string contracts_as_html(const std::vector<std::string>& parts,
                              const Translation& translation) {
  const InEnglish keys;
  std::string list;
  for (const std::string& part : parts) {
    const std::string function = workshop_part(part).function;
    if (const std::string contract = short_contract(function); !contract.empty())
      list += "<dt>" + markup_of(function) + "<dd>" + markup_of(translation.of(contract));
  }
  return list;
}

// The lab's file has a line with its h1, and below it the content of the frame's main.
std::string talk_page(const Course& course, const Lab& lab, const std::string& name,
                      const std::string& language) {
  if (!has_talk(course, lab)) return "";
  const std::string own = read_text(talk_folder(course, lab) / name);
  const std::size_t title = own.find("<h1>") + std::string_view("<h1>").size();
  const std::size_t title_end = own.find("</h1>");
  std::string page = read_text(talk_folder(course, lab).parent_path() / name);
  fill_in(page, "@TITLE@", own.substr(title, title_end - title));
  fill_in(page, "@MAIN@", own.substr(own.find('\n', title_end)));
  const Translation translation(course.root, language);
  page = translated_html(page, translation, language);
  fill_in(page, "<!-- contracts -->", contracts_as_html(lab.workshop_parts, translation));
  fill_in(page, "<!-- bonus contracts -->",
          contracts_as_html(lab.workshop_bonus_parts, translation));
  return page;
}

// The name is only compared with the folder's listing, and never becomes a path.
HttpResponse static_file(const std::filesystem::path& folder, const std::string& name) {
  for (const std::filesystem::path& file : files_under(folder)) {
    if (file.lexically_relative(folder).string() != (name.empty() ? "index.html" : name)) continue;
    if (const std::string type = media_type_of(file); !type.empty())
      return {.body = read_text(file), .type = type};
  }
  throw Refusal(404, say("workshop.http-unknown"));
}

}  // namespace

RoomPages::RoomPages(const Course& course, const Lab& lab)
    : pages_(course.root),
      lab_(lab.id),
      talk_{{"/slides.html", talk_page(course, lab, "slides.html", catalogue_language())},
            {"/invitation.html", talk_page(course, lab, "invitation.html", catalogue_language())},
            {"/card.en.html", talk_page(course, lab, "card.html", "en")},
            {"/card.zh.html", talk_page(course, lab, "card.html", "zh")}},
      game_folder_(course.root / "build/game"),
      scheduler_folder_(course.root / exported_scheduler) {}

HttpResponse RoomPages::get(const HttpRequest& request, const std::string& address) const {
  constexpr std::string_view game = "/game/";
  constexpr std::string_view scheduler = "/scheduler/";
  std::string path = request.path;
  if (path == "/game" || path == "/scheduler")  // a game's links are relative to its folder
    return {200, R"(<meta http-equiv="refresh" content="0; url=)" + path + R"(/">)", "text/html"};
  if (path.starts_with(game)) return game_file(path.substr(game.size()));
  if (path.starts_with(scheduler)) return scheduler_file(path.substr(scheduler.size()));
  if (path == "/card.html") {
    const bool reads_chinese =
        catalogue_language() == "zh" || request.header("accept-language").starts_with("zh");
    path = reads_chinese ? "/card.zh.html" : "/card.en.html";
  }
  if (!talk_.contains(path)) return pages_.get(path, "board.html");
  std::string page = talk_.at(path);
  if (page.empty()) throw Refusal(404, say("workshop.no-talk", lab_));
  fill_in(page, "@ROOM@", markup_of(address));
  return {200, page, "text/html"};
}

bool RoomPages::has_game() const {
  return has_content(game_folder_ / "index.html") && has_content(game_folder_ / "raft.wasm");
}

bool RoomPages::has_scheduler() const { return has_content(scheduler_folder_ / "index.html"); }

HttpResponse RoomPages::game_file(const std::string& name) const {
  if (!has_game()) return {404, pages_.get("/no-game.html", "").body, "text/html"};
  HttpResponse file = static_file(game_folder_, name);
  file.may_run_webassembly = true;
  return file;
}

HttpResponse RoomPages::scheduler_file(const std::string& name) const {
  if (!has_scheduler()) throw Refusal(404, say("workshop.no-scheduler", exported_scheduler));
  return static_file(scheduler_folder_, name);
}

}  // namespace grader::workshop
