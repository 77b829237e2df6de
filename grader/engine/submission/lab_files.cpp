// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/lab_files.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/submission.hpp>

#include <algorithm>
#include <deque>

namespace grader {
namespace fs = std::filesystem;
namespace {

using Versions = std::vector<const HandedFile*>;

// An entry of `editable` in lab.json is "src/**", "src/" or the path of a file.
bool is_editable(const Lab& lab, const std::string& inside) {
  return std::any_of(lab.editable.begin(), lab.editable.end(), [&](std::string place) {
    if (place.ends_with("/**")) place.resize(place.size() - 2);
    return place.ends_with('/') ? inside.starts_with(place) : inside == place;
  });
}

std::string path_beside(const std::string& file, const std::string& name) {
  return (fs::path(file).parent_path() / name).lexically_normal().generic_string();
}

// Is this a scratch program with a main(), or a learner's own test? The lab's tests need neither.
bool is_program(const HandedFile& file) {
  const std::string text = "\n" + file.entry.text;
  return has(text, "\nint main") || has(text, "\nauto main") || has(text, "\nTEST_CASE");
}

// The first version that differs from versions.front(), or null if all have the same code.
const HandedFile* rival_in(const Versions& versions) {
  for (const HandedFile* other : versions)
    if (!is_same_code(other->entry.text, versions.front()->entry.text)) return other;
  return nullptr;
}

class Chooser {
 public:
  Chooser(const Course& course, const Lab& lab, const Lab& judged, const Recognizer& recognizer,
          const std::vector<HandedFile>& files)
      : course_(course),
        lab_(lab),
        judged_(judged),
        recognizer_(recognizer),
        src_("labs/" + lab.folder + "/src/") {
    for (const HandedFile& file : files) {
      if (file.location.is_foreign || file.entry.kind == Entry::Kind::broken) continue;
      files_.push_back(&file);
      if (file.version_of.starts_with(src_)) versions_[file.version_of].push_back(&file);
    }
  }

  LabFiles choose() {
    for (const auto& [place, versions] : versions_) choose_version(place, versions);
    follow_includes();
    const auto included = result_.chosen;
    for (const HandedFile* file : files_)
      if (file->name.whole.ends_with(".cpp")) choose_unit(*file, included);
    follow_includes();
    for (const auto& [place, file] : result_.chosen)
      if (!included.contains(place)) result_.for_linking.insert(place);
    std::erase_if(result_.outranked, [&](const auto& one) { return is_chosen(*one.second); });
    return std::move(result_);
  }

 private:
  [[nodiscard]] bool is_chosen(const HandedFile& file) const {
    return std::any_of(result_.chosen.begin(), result_.chosen.end(),
                       [&](const auto& one) { return one.second == &file; });
  }

  // Returns the folder of the submission that corresponds to the lab's src/. For example, the file
  // "hw/src/patina/box.hpp" gives "hw/src/". Returns "" unless the file has the same path below
  // src/ as `place`, its path in the course.
  [[nodiscard]] std::string src_of(const std::string& place, const HandedFile& file) const {
    const std::string inside = place.substr(place.find("/src/") + 5);
    const std::string& path = file.location.path;
    if (!("/" + path).ends_with("/src/" + inside)) return "";
    return path.substr(0, path.size() - inside.size());
  }

  // Ranks one version of a task's file; the highest rank is chosen. Having the correct file name
  // normally raises the rank. A backup in a folder like "src/patina/old/" is the exception, because
  // the learner's own build ignores that file.
  [[nodiscard]] int rank_of(const std::string& place, const HandedFile& file) const {
    const bool is_work = file.entry.kind != Entry::Kind::file ||
                         (!is_same_code(file.entry.text, "") &&
                          !is_same_code(file.entry.text, *recognizer_.starter_at(place)));
    const Versions& versions = versions_.at(place);
    const bool is_copy = std::any_of(versions.begin(), versions.end(), [&](const HandedFile* one) {
      const std::string src = src_of(place, *one);
      return !src.empty() && file.location.path.starts_with(src) && src_of(place, file).empty();
    });
    return (is_work ? work_rank : 0) + (file.has_its_name && !is_copy ? 1 : 0);
  }

  void choose_version(const std::string& place, const Versions& versions) {
    if (versions.size() > submitted_files_max)
      throw RefusedError(say("intake.many-sources", submitted_files_max, versions[0]->entry.name));
    std::map<int, Versions, std::greater<>> ranks;
    for (const HandedFile* file : versions) ranks[rank_of(place, *file)].push_back(file);
    const auto& [rank, best] = *ranks.begin();
    for (const HandedFile* file : best) require_text(*file);
    if (const HandedFile* const rival = rival_in(best); rival != nullptr && rank >= work_rank) {
      result_.rivals[place] = say("intake.twice", place, best[0]->entry.name, rival->entry.name);
      return;
    }
    take(place, *best.front());
    for (const HandedFile* other : ranks[work_rank])
      if (!is_same_code(other->entry.text, best.front()->entry.text))
        result_.outranked.emplace_back(place, other);
  }

  static void require_text(const HandedFile& file) {
    if (file.entry.kind == Entry::Kind::large)
      throw RefusedError(say("intake.large", file.entry.name, file_bytes_max / 1024));
    if (file.entry.kind != Entry::Kind::file)
      throw RefusedError(say("intake.link", file.entry.name));
  }

  void take(const std::string& place, const HandedFile& file) {
    if (result_.chosen.size() >= submitted_files_max)
      throw RefusedError(say("intake.many-sources", submitted_files_max, file.entry.name));
    result_.chosen[place] = &file;
    unread_.push_back(place);
  }

  // May a learner add a file at this path? The path must be editable, and in the src/ of this lab
  // or of an earlier lab, because all those folders are on the include path.
  [[nodiscard]] bool may_be_added(const std::string& place) const {
    return std::any_of(course_.labs.begin(), course_.labs.end(), [&](const Lab& lab) {
      const std::string folder = "labs/" + lab.folder + "/";
      return lab.id <= lab_.id && place.starts_with(folder + "src/") &&
             is_editable(lab, place.substr(folder.size()));
    });
  }

  // If `place` has no file yet, takes the submitted file for which `is_meant` is true. Returns
  // whether the place now has a file.
  template <class IsMeant>
  bool add_if_there(const std::string& place, const IsMeant& is_meant) {
    if (result_.chosen.contains(place) || recognizer_.starter_at(place) != nullptr) return true;
    Versions versions = files_;
    std::erase_if(versions, [&](const HandedFile* file) { return !is_meant(*file); });
    if (versions.empty() || !may_be_added(place)) return false;
    for (const HandedFile* file : versions) require_text(*file);
    if (const HandedFile* const rival = rival_in(versions))
      throw AmbiguousError(say("intake.twice", place, versions[0]->entry.name, rival->entry.name));
    const std::string trouble = trouble_with_added(course_, judged_, place);
    if (!trouble.empty()) throw RefusedError(trouble);
    take(place, *versions.front());
    return true;
  }

  // Looks for an included file first where the learner's compiler would have found it. Then it
  // looks by name alone, because files that were uploaded one by one lose their folders and may be
  // renamed.
  void add_included(const std::string& from, const IncludedName& included) {
    const HandedFile& includer = *result_.chosen.at(from);
    const std::string beside = path_beside(from, included.name);
    const std::string near = path_beside(includer.location.path, included.name);
    const auto is_near = [&](const HandedFile& file) { return file.location.path == near; };
    if (included.is_quoted && add_if_there(beside, is_near)) return;
    const std::string in_src = path_beside(src_, included.name);
    const std::string src = src_of(from, includer);
    const std::string far = src.empty() ? "" : path_beside(src, included.name);
    if (add_if_there(in_src, [&](const HandedFile& file) { return file.location.path == far; }))
      return;
    if (is_foreign_header(course_, judged_, included.name)) return;
    for (const Lab& lab : course_.labs) {
      const std::string place = path_beside("labs/" + lab.folder + "/src/", included.name);
      const auto is_there = [&](const HandedFile& file) { return file.location.place == place; };
      if (lab.id <= lab_.id && add_if_there(place, is_there)) return;
    }
    const std::string& place =
        included.is_quoted && !included.name.starts_with("patina/") ? beside : in_src;
    const FileName name(included.name);
    if (add_if_there(place, [&](const HandedFile& file) { return file.name.whole == name.whole; }))
      return;
    add_if_there(place, [&](const HandedFile& file) {
      return file.name.is_renamed(name) && !file.has_its_name;
    });
  }

  void follow_includes() {
    for (; !unread_.empty(); unread_.pop_front()) {
      const std::string from = unread_.front();
      const std::vector<IncludedName> names = included_names(result_.chosen.at(from)->entry.text);
      if ((includes_ += names.size()) > includes_max)
        throw RefusedError(say("intake.many-includes", from));
      for (const IncludedName& included : names) add_included(from, included);
    }
  }

  // A .cpp file is taken if it is in the lab's src/, or next to a file that has been taken.
  void choose_unit(const HandedFile& file, const std::map<std::string, const HandedFile*>& taken) {
    if (file.entry.kind != Entry::Kind::file || !file.name.is_cxx() || is_program(file)) return;
    const std::string& path = file.location.path;
    std::string place = file.location.place;
    for (const auto& [other_place, other] : taken) {
      if (other == &file) return;
      if (!place.empty()) continue;
      const std::string src = src_of(other_place, *other);
      if (!src.empty() && path.starts_with(src))
        place = src_ + path.substr(src.size());
      else if (path_beside(other->location.path, file.name.whole) == path)
        place = path_beside(other_place, file.name.whole);
    }
    if (place.starts_with(src_) && may_be_added(place) && !result_.chosen.contains(place) &&
        trouble_with_added(course_, judged_, place).empty())
      take(place, file);
  }

  static constexpr int work_rank = 2;
  // Per lab. There is a limit because each #include needs a search through the submitted files.
  static constexpr std::size_t includes_max = 3000;

  const Course& course_;
  const Lab& lab_;
  const Lab& judged_;
  const Recognizer& recognizer_;
  const std::string src_;
  Versions files_;
  std::map<std::string, Versions> versions_;  // by the place of a task's file
  std::deque<std::string> unread_;            // places whose includes are still to be followed
  std::size_t includes_ = 0;
  LabFiles result_;
};

}  // namespace

LabFiles choose_files(const Course& course, const Lab& lab, const Lab& judged,
                      const Recognizer& recognizer, const std::vector<HandedFile>& files) {
  return Chooser(course, lab, judged, recognizer, files).choose();
}

}  // namespace grader
