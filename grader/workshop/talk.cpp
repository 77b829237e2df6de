// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/talk.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/classic_script.hpp>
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

void keep_if(std::string& page, const std::string& feature, bool is_there) {
  constexpr std::string_view end = "<!-- end -->";
  const std::string begin = "<!-- if " + feature + " -->";
  for (std::size_t at = 0; (at = page.find(begin, at)) != std::string::npos;) {
    const std::size_t inner = at + begin.size();
    const std::size_t stop = page.find(end, inner);
    page.replace(at, stop + end.size() - at, is_there ? page.substr(inner, stop - inner) : "");
  }
}

// Fills the template `name` with the lab's file. The h1 of that file becomes the title, and the
// lines below it go into the template's <main>. The index page has no file of its own, and takes
// its title from the slides.
std::string framed_page(const std::filesystem::path& talk, const std::string& name) {
  const std::string own = read_text(talk / (name == "index" ? "slides.html" : name + ".html"));
  const std::size_t title = own.find("<h1>") + std::string_view("<h1>").size();
  const std::size_t title_end = own.find("</h1>");
  std::string page = read_text(talk.parent_path() / (name + ".html"));
  fill_in(page, "@TITLE@", own.substr(title, title_end - title));
  fill_in(page, "@MAIN@", own.substr(own.find('\n', title_end)));
  return page;
}

// Returns no files if qrencode is not installed. The codes are black on white, even on a dark page.
GameFiles qr_codes(const Lab& lab, const Venue& venue) {
  GameFiles paths = {{"qr-home.svg", "/"}, {"qr-card.svg", "/card.html"}};
  if (venue.has_scheduler) paths["qr-scheduler.svg"] = "/scheduler/";
  if (lab.id == "03") paths["qr-game.svg"] = "/game/";
  GameFiles codes;
  for (const auto& [name, path] : paths) {
    os::Command command;
    command.arguments = {"qrencode", "-t", "SVG", "--rle", "-l", "M", "-o", "-", venue.url + path};
    const os::Completed drawn = os::run_process(command);
    if (drawn.status != 0) return {};
    codes[name] = drawn.output;
  }
  return codes;
}

void fill_in_venue(std::string& page, const Lab& lab, const Venue& venue, bool has_codes) {
  // Handle "qr" first. An "if qr" block may be nested in another block, and keep_if() ends a block
  // at the first <!-- end --> that it finds.
  keep_if(page, "qr", has_codes);
  keep_if(page, "room", !venue.join_address.empty());
  keep_if(page, "scheduler", venue.has_scheduler);
  keep_if(page, "game", lab.id == "03");
  fill_in(page, "@JOIN@", markup_of(venue.join_address));
  const std::string shown = venue.url.empty() ? "" : venue.url.substr(venue.url.find("//") + 2);
  fill_in(page, "@ROOM@/", shown.empty() ? "" : markup_of(shown) + "/");
}

}  // namespace

GameFiles talk_files(const Course& course, const Lab& lab, const Venue& venue) {
  if (!has_talk(course, lab)) return {};
  const std::filesystem::path pages = course.root / "grader/workshop/pages";
  GameFiles files = venue.url.empty() ? GameFiles() : qr_codes(lab, venue);
  const bool has_codes = !files.empty();
  for (const std::string language : {"en", "zh"}) {
    const Translation translation(course.root, language);
    for (const std::string name : {"index", "slides", "card", "invitation"}) {
      std::string page =
          translated_html(framed_page(talk_folder(course, lab), name), translation, language);
      fill_in(page, "<!-- contracts -->", contracts_as_html(lab.workshop_parts, translation));
      fill_in(page, "<!-- bonus contracts -->",
              contracts_as_html(lab.workshop_bonus_parts, translation));
      fill_in(page, "@LANGUAGE@", language);
      fill_in_venue(page, lab, venue, has_codes);
      files[fmt::format("{}.{}.html", name, language)] = page;
      if (language == catalogue_language()) files[name + ".html"] = page;
    }
    files["slides." + language + ".js"] = classic_script("slides.js", [&](const std::string& name) {
      return translated_page(pages / name, translation, language);
    });
  }
  files["base.css"] = page_file("base.css");
  for (const char* const name : {"style.css", "slides.css"}) files[name] = read_text(pages / name);
  files["loading.js"] = read_text(course.root / loading_script);
  return files;
}

bool has_raft_game(const std::filesystem::path& root) {
  const std::filesystem::path folder = root / built_raft_game;
  return has_content(folder / "index.html") && has_content(folder / "raft.wasm");
}

}  // namespace grader::workshop
