// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/recognition.hpp>
#include <grader/engine/submission/source_text.hpp>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace grader {
namespace {

constexpr std::size_t telling_line_bytes_min = 16;
// A file matches a starter only if it contains at least this fraction of the lines that are unique
// to that starter. The threshold keeps a new file from matching just because the learner has moved
// one helper function into it.
constexpr double kept_share_min = 1.0 / 3;

std::set<std::string> telling_lines(const std::string& text) {
  std::set<std::string> lines;
  for (std::string line : lines_of(text)) {
    std::erase_if(line, [](char c) { return c == ' ' || c == '\t'; });
    if (line.size() >= telling_line_bytes_min && !line.starts_with('#'))
      lines.insert(std::move(line));
  }
  return lines;
}

}  // namespace

Recognizer::Recognizer(const Course& course, const Lab& judged) : course_(course) {
  for (const Lab& lab : course.labs)
    for (const Starter& starter : derive_starters(course.root, lab))
      starters_.push_back({&lab, starter.path, FileName(starter.path), as_source(starter.text)});
  std::stable_sort(starters_.begin(), starters_.end(), [&](const Known& a, const Known& b) {
    return std::pair(a.lab->id <= judged.id, a.lab->id) >
           std::pair(b.lab->id <= judged.id, b.lab->id);
  });
  std::set<std::string> shared;
  for (std::size_t i = 0; i < starters_.size(); ++i)
    for (const std::string& line : telling_lines(starters_[i].text))
      if (!own_lines_.emplace(line, i).second) shared.insert(line);
  for (const std::string& line : shared) own_lines_.erase(line);
  for (const auto& [line, index] : own_lines_) ++starters_[index].own_lines;
}

const std::string* Recognizer::starter_at(const std::string& place) const {
  for (const Known& starter : starters_)
    if (starter.place == place) return &starter.text;
  return nullptr;
}

bool Recognizer::is_in_way_of_starter(const std::string& place) const {
  return std::any_of(starters_.begin(), starters_.end(), [&](const Known& starter) {
    return starter.place.starts_with(place + "/") || place.starts_with(starter.place + "/");
  });
}

// For each starter, the share of its unique lines that `text` contains; 0 if below kept_share_min.
std::vector<double> Recognizer::shares_kept(const std::string& text) const {
  std::vector<double> shares(starters_.size());
  for (const std::string& line : telling_lines(text))
    if (const auto found = own_lines_.find(line); found != own_lines_.end())
      shares[found->second] += 1.0 / static_cast<double>(starters_[found->second].own_lines);
  for (double& share : shares) share = share < kept_share_min ? 0 : share;
  return shares;
}

HandedFile Recognizer::recognize(Entry entry) const {
  Location location = locate(course_, entry.name);
  FileName name(entry.name);
  HandedFile file{std::move(entry), std::move(location), std::move(name), "", false};
  if (file.location.is_foreign || file.entry.kind == Entry::Kind::broken) return file;
  file.entry.text = as_source(file.entry.text);
  const auto is_namesake = [&](const Known& known) { return known.name.whole == file.name.whole; };
  if (!file.name.may_be_cxx() && std::none_of(starters_.begin(), starters_.end(), is_namesake))
    return file;
  if (!file.name.is_cxx() && file.entry.text.find('\0') != std::string::npos) return file;
  const std::vector<double> shares = shares_kept(file.entry.text);
  std::tuple<bool, bool, double, std::size_t> best{false, false, 0, 0};
  for (std::size_t i = 0; i < starters_.size(); ++i) {
    const Known& starter = starters_[i];
    if (file.location.lab != nullptr && file.location.lab != starter.lab) continue;
    const bool has_its_name = is_namesake(starter);
    // The longer name wins: "1_ref_cell.hpp" is a renamed "ref_cell.hpp", not "cell.hpp".
    const std::tuple likeness(file.location.place == starter.place, has_its_name, shares[i],
                              file.name.is_renamed(starter.name) ? starter.name.words.size() : 0);
    if (likeness <= best) continue;
    best = likeness;
    file.version_of = starter.place;
    file.has_its_name = has_its_name;
  }
  return file;
}

}  // namespace grader
