// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/stale_objects.hpp>
#include <grader/engine/os/os.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

// "patina/box.hpp": the name by which a file below src/, include/ or an overlay is included.
std::string included_name(const fs::path& folder, const fs::path& file) {
  const std::string whole = file.generic_string();
  for (const std::string_view part : {"/src/", "/include/"})
    if (const std::size_t at = whole.rfind(part); at != std::string::npos)
      return whole.substr(at + part.size());
  fs::path inside = file.lexically_relative(folder / "overlay");
  if (*inside.begin() == "..") return file.filename().string();
  for (int level = 0; level < 2; ++level) inside = inside.lexically_relative(*inside.begin());
  return inside.generic_string();
}

class Stale {
 public:
  Stale(const fs::path& folder, const InputChanges& changes) : folder_(folder) {
    for (const fs::path& file : changes.edited) {
      files_.insert(file.lexically_normal().string());
      names_.insert(file.filename().string());
    }
    for (const fs::path& file : changes.added) {
      const bool is_overlay = *file.lexically_relative(folder / "overlay").begin() != "..";
      (is_overlay ? overlay_endings_ : endings_).push_back("/" + included_name(folder, file));
      names_.insert(file.filename().string());
    }
  }

  // Is it one of the files, or one that is included by the same name as one that is new?
  bool holds(std::string_view file, std::string_view object) const {
    if (!names_.contains(file.substr(file.rfind('/') + 1))) return false;  // of most files
    const auto is_hidden = [&](const std::string& ending) { return file.ends_with(ending); };
    if (std::ranges::any_of(endings_, is_hidden)) return true;
    const bool is_of_reference = object.find("_labs_on_") == std::string_view::npos;
    if (!is_of_reference && std::ranges::any_of(overlay_endings_, is_hidden)) return true;
    return files_.contains((folder_ / file).lexically_normal().string());
  }

 private:
  const fs::path& folder_;
  std::set<std::string> files_;
  std::set<std::string, std::less<>> names_;
  std::vector<std::string> endings_;
  std::vector<std::string> overlay_endings_;  // only a learner's programs have an overlay
};

// ninja keeps in a log what each object was made of: a line with the object, then its files, each
// behind four blanks.
void remove_by_ninja(const fs::path& folder, const Stale& stale) {
  const os::Completed log =
      os::run_process({{"ninja", "-C", folder.string(), "-t", "deps"}, {}, {}, {}});
  if (log.status != 0) return remove_all_built(folder);
  std::string_view rest = log.output;
  std::string_view object;
  while (!rest.empty()) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    if (!line.starts_with("    "))
      object = line.substr(0, line.rfind(": #deps"));
    else if (!object.empty() && stale.holds(line.substr(4), object))
      fs::remove(folder / std::exchange(object, {}));
  }
}

// make leaves each object's list beside it: "x.o: a.cpp \" and so on, blanks in names as "\ ".
void remove_by_lists(const fs::path& folder, const Stale& stale) {
  for (const fs::path& list : files_under(folder / "CMakeFiles")) {
    if (list.extension() != ".d") continue;
    std::string name;
    bool is_stale = false;
    const std::string text = read_text(list) + "\n";
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text[i] == '\\' && i + 1 < text.size() && text[i + 1] == ' ') {
        name += text[++i];
      } else if (text[i] != ' ' && text[i] != '\n' && text[i] != '\\') {
        name += text[i];
      } else {
        is_stale |= !name.empty() && stale.holds(name, list.native());
        name.clear();
      }
    }
    if (is_stale) fs::remove(fs::path(list).replace_extension());
  }
}

}  // namespace

void remove_stale_objects(const fs::path& folder, const InputChanges& changes) {
  if (changes.edited.empty() && changes.added.empty()) return;
  const Stale stale(folder, changes);
  if (fs::exists(folder / "build.ninja"))
    remove_by_ninja(folder, stale);
  else
    remove_by_lists(folder, stale);
}

void remove_all_built(const fs::path& folder) {
  static const std::set<std::string> kept = {"overlay", "peers", "grader.lock"};
  for (const auto& entry : fs::directory_iterator(folder)) {
    const std::string name = entry.path().filename().string();
    if (!kept.contains(name)) fs::remove_all(entry.path());
  }
}

}  // namespace grader
