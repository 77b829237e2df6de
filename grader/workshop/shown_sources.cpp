// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/shown_sources.hpp>

#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/run/object_names.hpp>

#include <set>

namespace grader::workshop {
namespace {

constexpr std::size_t named_line_bytes_max = 400;

std::size_t line_of_place(const std::string& place) {
  return std::strtoul(place.c_str() + place.rfind(':') + 1, nullptr, 10);
}

// Guesses the variable that a line operates on if the line calls no member function, as with
// park(word_), a lock guard, or an operator of an atomic. Returns "" unless the line names exactly
// one of the file's atomics and mutexes.
std::string operand_in(const std::string& line, const std::vector<std::string>& lines) {
  static const Pattern declared(R"((?:atomic<.*>|atomic_flag|\bmutex)\s+(\w+))");
  static const Pattern word(R"(\w+)");
  std::set<std::string> known;
  for (const std::string& each : lines)
    if (each.size() <= named_line_bytes_max && (has(each, "atomic") || has(each, "mutex ")))
      if (const auto found = declared.find(each)) known.insert((*found)[1]);
  std::set<std::string> used;
  for (const Pattern::Found& found : word.all(line.substr(0, line.find("//"))))
    if (known.contains(found[0])) used.insert(found[0]);
  return used.size() == 1 ? *used.begin() : "";
}

}  // namespace

ShownSources::ShownSources(const Course& course, bool shows_solutions) : root_(course.root) {
  namespace fs = std::filesystem;
  const fs::path real_root = fs::canonical(root_);
  for (const Lab& lab : course.labs) {
    const std::string code = (shows_solutions ? "solutions/" : "labs/") + lab.folder + "/src";
    const std::string folder = "labs/" + lab.folder;
    for (const auto& part : {code, folder + "/include", folder + "/tests", folder + "/my_tests"}) {
      for (const fs::path& file : files_under(root_ / part)) {
        const fs::path name = file.lexically_relative(root_);
        if (fs::canonical(file) == real_root / name) texts_[name.string()] = read_text(file);
      }
    }
  }
}

std::string ShownSources::shown_file(const std::string& place) const {
  const std::filesystem::path path = place.substr(0, place.rfind(':'));
  const std::string file = path.lexically_normal().lexically_relative(root_).string();
  return texts_.contains(file) && line_of_place(place) > 0 ? file : "";
}

std::string ShownSources::name_of(const Json& uses) const {
  std::string guess;
  for (const Json& use : uses) {
    const std::string place = use["stack"].empty() ? "" : use["stack"][0].get<std::string>();
    const std::string file = shown_file(place);
    if (file.empty()) continue;
    const std::vector<std::string> lines = lines_of(texts_.at(file));
    if (line_of_place(place) > lines.size()) continue;
    const std::string line = lines[line_of_place(place) - 1].substr(0, named_line_bytes_max);
    if (std::string name = object_name_in(line, use["name"]); !name.empty()) return name;
    if (guess.empty() && !use["object"].get<std::string>().starts_with("cell"))
      guess = operand_in(line, lines);
  }
  return guess;
}

void ShownSources::trim_stacks(Json& part, Json& sources) const {
  if (!part.is_structured()) return;
  if (!part.contains("stack")) {
    for (Json& inner : part) trim_stacks(inner, sources);
    return;
  }
  for (const Json& frame : std::exchange(part["stack"], Json::array())) {
    const std::string file = shown_file(frame);
    if (file.empty()) continue;
    part["stack"].push_back(file + ":" + std::to_string(line_of_place(frame)));
    if (!sources.contains(file)) sources[file] = lines_of(texts_.at(file));
  }
}

void ShownSources::add_to(Json& view) const {
  Json used = Json::array();
  for (Json& value : view["values"]) {
    if (value["uses"].empty()) continue;
    value["name"] = name_of(std::exchange(value["uses"], Json::array()));
    used.push_back(value);
  }
  view["values"] = used;
  Json sources = Json::object();
  trim_stacks(view, sources);
  for (const auto& [file, lines] : sources.items())
    if (!has_content(root_ / file) || read_text(root_ / file) != texts_.at(file))
      view["edited"] = file;
  view["sources"] = sources;
}

}  // namespace grader::workshop
