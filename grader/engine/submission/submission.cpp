// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/submission.hpp>

#include <algorithm>
#include <cctype>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::size_t name_bytes_max = 200;

bool is_plain_name(const std::string& name) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.' || c == '/';
  };
  return name.size() <= name_bytes_max && std::all_of(name.begin(), name.end(), is_plain) &&
         !has(name, "//") && !has(name, "/.") && !has(name, "/-");
}

bool leads_out(const std::string& name) {
  return name.starts_with('/') || has("/" + name + "/", "/../");
}

// lab.json: "src/**", "src/" or a file.
bool is_editable(const Lab& lab, const std::string& inside) {
  return std::any_of(lab.editable.begin(), lab.editable.end(), [&](std::string place) {
    if (place.ends_with("/**")) place.resize(place.size() - 2);
    return place.ends_with('/') ? inside.starts_with(place) : inside == place;
  });
}

class Intake {
 public:
  Intake(const Course& course, const std::vector<const Lab*>& labs) : labs_(labs) {
    for (const Lab& lab : course.labs) {
      const std::string folder = "labs/" + lab.folder + "/";
      for (const Starter& starter : derive_starters(course.root, lab)) {
        starters_.insert(starter.path);
        folders_.insert(fs::path(starter.path).parent_path().string() + "/");
        given_.insert(starter.path.substr(folder.size() + std::string_view("src/").size()));
      }
      add_given(course.root / folder / "include");
    }
    add_given(course.root / "grader/testkit/include");
  }

  // `read` is read_entries() or entries_of_tar().
  template <class Read>
  Submission take_in(const Read& read) const {
    std::size_t wanted = 0;
    const auto is_wanted = [&](std::string_view name) {
      const bool is = is_judged(place_of(std::string(name)));
      if (is && ++wanted > submitted_files_max)
        throw RefusedError(say("intake.many-sources", submitted_files_max, name));
      return is;
    };
    Submission submission;
    for (Entry& entry : read(is_wanted)) take(entry, submission);
    if (submission.files.empty())
      throw RefusedError(say("intake.nothing", "labs/" + labs_.front()->folder + "/src/"));
    return submission;
  }

 private:
  void add_given(const fs::path& folder) {
    for (const fs::path& file : files_under(folder))
      given_.insert(file.lexically_relative(folder).generic_string());
  }

  // In the course; empty if it belongs to none of the labs.
  std::string place_of(std::string name) const {
    std::replace(name.begin(), name.end(), '\\', '/');  // as some programs of Windows pack them
    while (name.starts_with("./")) name.erase(0, 2);
    name.insert(0, "/");
    for (const Lab* lab : labs_) {
      const std::size_t at = name.rfind("/" + lab->folder + "/src/");
      if (at == std::string::npos) continue;
      const std::string before = name.substr(0, at);  // a whole clone may be handed in
      const bool is_given = before.ends_with("/solutions") || before.ends_with("/starters");
      return is_given ? "" : "labs" + name.substr(at);
    }
    for (const char* other : {"/labs/", "/solutions/", "/grader/"})
      if (has(name, other)) return "";
    if (labs_.size() != 1) return "";
    const std::string folder = "labs/" + labs_.front()->folder;
    if (const std::size_t at = name.find("/src/"); at != std::string::npos)
      return folder + name.substr(at);
    return place_by_end(folder, name);
  }

  // "/box.hpp": the one file of the lab that ends so. "/patina/mine.hpp", which the lab has not: in
  // the one folder that ends so.
  std::string place_by_end(const std::string& lab, const std::string& name) const {
    const std::size_t slash = name.rfind('/') + 1;
    for (const auto& [places, end] :
         {std::pair(&starters_, name), std::pair(&folders_, name.substr(0, slash))}) {
      std::vector<std::string> found;
      for (const std::string& place : *places)
        if (place.starts_with(lab + "/") && place.ends_with(end)) found.push_back(place);
      if (found.size() > 1) return "";
      if (!found.empty()) return found[0] + (places == &folders_ ? name.substr(slash) : "");
    }
    return "";
  }

  bool is_judged(const std::string& place) const {
    if (place.empty() || !is_source(place) || has(place, "/._")) return false;  // macOS adds these
    const auto holds = [&](const Lab* lab) {
      const std::string folder = "labs/" + lab->folder + "/";
      return place.starts_with(folder) && is_editable(*lab, place.substr(folder.size()));
    };
    return std::any_of(labs_.begin(), labs_.end(), holds);
  }

  // A link may also stand in the place of a folder.
  bool is_in_labs_place(const Entry& entry) const {
    const std::string name = "/" + entry.name;
    return !place_of(entry.name).empty() || name.ends_with("/src") ||
           std::any_of(labs_.begin(), labs_.end(),
                       [&](const Lab* lab) { return name.ends_with("/" + lab->folder); });
  }

  void take(Entry& entry, Submission& submission) const {
    if (leads_out(entry.name)) throw RefusedError(say("intake.outside", entry.name));
    if (entry.kind != Entry::Kind::file && is_in_labs_place(entry))
      throw RefusedError(say("intake.link", entry.name));
    const std::string place = place_of(entry.name);
    if (!is_judged(place)) {
      submission.left_out.push_back(entry.name);
      return;
    }
    if (!is_plain_name(place)) throw RefusedError(say("intake.odd-name", entry.name));
    if (!starters_.contains(place)) refuse_if_hiding(place);
    if (!submission.files.emplace(place, std::move(entry.text)).second)
      throw RefusedError(say("intake.twice", place));
  }

  // A new file stands on the include path before everything that is given: it is not to be taken
  // for a header of the course, of the tests or of the system.
  void refuse_if_hiding(const std::string& place) const {
    const std::string inside = place.substr(place.find("/src/") + std::string_view("/src/").size());
    const bool is_beside_ours =
        std::any_of(folders_.begin(), folders_.end(),
                    [&](const std::string& folder) { return place.starts_with(folder); });
    if (given_.contains(inside)) throw RefusedError(say("intake.hides", place));
    if (!is_beside_ours) throw RefusedError(say("intake.folder", place));
  }

  const std::vector<const Lab*>& labs_;
  std::set<std::string> starters_;  // "labs/01-ownership/src/patina/box.hpp"
  std::set<std::string> folders_;   // "labs/01-ownership/src/patina/"
  std::set<std::string> given_;     // "patina/box.hpp", as an #include names it
};

}  // namespace

Submission read_submission(const Course& course, const std::vector<const Lab*>& labs,
                           const fs::path& path) {
  return Intake(course, labs).take_in([&](const IsWanted& is_wanted) {
    return read_entries(path, is_wanted);
  });
}

Submission submission_in_tar(const Course& course, const std::vector<const Lab*>& labs,
                             std::string_view bytes) {
  return Intake(course, labs).take_in([&](const IsWanted& is_wanted) {
    return entries_of_tar(bytes, is_wanted);
  });
}

}  // namespace grader
