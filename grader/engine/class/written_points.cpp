// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/written_points.hpp>

#include <algorithm>
#include <cmath>

namespace grader {
namespace {

int maximum_at(const ClassRow& row, std::size_t part) {
  return part < row.written_maxima.size() ? row.written_maxima[part] : 0;
}

std::string part_in_words(const ClassRow& from, const ClassRow& to, std::size_t part) {
  const std::string given = from.decision.written_for(part);
  const std::string points = to.decision.written_for(part);
  const int old_max = maximum_at(from, part);
  const int max = maximum_at(to, part);
  if (max == old_max) return "";
  if (old_max == 0) return say("class.why-part-new", max);
  if (max == 0) return say("class.why-part-gone", old_max);
  if (given.empty()) return say("class.why-part-max", old_max, max);
  return say(given == points ? "class.why-part-unscaled" : "class.why-part-points", given, old_max,
             points, max);
}

// Is this cell meant for a new maximum, rather than for the published one?
bool waits_for_maximum(const std::string& points, const std::string& given, double old_max) {
  return !points.empty() && (!given.empty() || std::stod(points) > old_max);
}

std::vector<std::size_t> older_parts(const ClassRow& from, const ClassRow& to) {
  std::vector<std::size_t> parts = changed_parts(from.written_maxima, to.written_maxima);
  std::erase_if(parts, [&](std::size_t part) {
    const std::string points = to.decision.written_for(part);
    return points.empty() || points != from.decision.written_for(part);
  });
  return parts;
}

// A score of 0 is the same out of any maximum.
bool has_older_score(const ClassRow& from, const ClassRow& to) {
  const std::string& score = to.decision.score;
  return has_other_max(from, to) && !score.empty() && score != "0" && score == from.decision.score;
}

std::string scaled_points(const std::string& points, double old_max, double max) {
  const auto hundredths = [](double value) -> std::int64_t { return std::llround(value * 100); };
  return Points(hundredths(std::stod(points)) * hundredths(max), 100 * hundredths(old_max)).text();
}

}  // namespace

std::vector<std::size_t> changed_parts(const std::vector<int>& before,
                                       const std::vector<int>& now) {
  std::vector<std::size_t> parts;
  for (std::size_t part = 0; part < std::min(before.size(), now.size()); ++part)
    if (before[part] != now[part] && before[part] > 0 && now[part] > 0) parts.push_back(part);
  return parts;
}

Decision decision_for_published(const ClassRow& row, Decision decision,
                                const std::vector<int>& maxima, const std::string& max) {
  for (const std::size_t part : changed_parts(row.written_maxima, maxima)) {
    const std::string given = row.decision.written_for(part);
    if (waits_for_maximum(decision.written_for(part), given, row.written_maxima[part]))
      decision.set_written(part, given);
  }
  if (!row.max.empty() && !max.empty() && row.max != max &&
      waits_for_maximum(decision.score, row.decision.score, std::stod(row.max)))
    decision.score = row.decision.score;
  return decision;
}

bool has_other_max(const ClassRow& from, const ClassRow& to) {
  return !from.max.empty() && from.max != "0" && !to.max.empty() && from.max != to.max;
}

bool has_older_points(const ClassRow& from, const ClassRow& to) {
  return !older_parts(from, to).empty() ||
         (has_older_score(from, to) && from.written_max != to.written_max);
}

DecidedCells scaled_cells(const ClassRow& from, const ClassRow& to) {
  DecidedCells cells;
  for (const std::size_t part : older_parts(from, to))
    cells.emplace_back(written_heading(part),
                       scaled_points(to.decision.written_for(part), from.written_maxima[part],
                                     to.written_maxima[part]));
  if (has_older_score(from, to))
    cells.emplace_back("score",
                       scaled_points(to.decision.score, std::stod(from.max), std::stod(to.max)));
  return cells;
}

std::string score_in_words(const ClassRow& from, const ClassRow& to) {
  const std::string& given = from.decision.score;
  if (has_older_score(from, to)) return say("class.why-score-unscaled", given, from.max, to.max);
  if (!has_other_max(from, to) || given.empty() || given == to.decision.score) return "";
  return say("class.why-score-points", given, from.max, to.decision.score, to.max);
}

std::vector<std::string> maxima_in_words(const ClassRow& from, const ClassRow& to) {
  const std::size_t parts = std::max(from.written_maxima.size(), to.written_maxima.size());
  std::vector<std::string> sentences;
  for (std::size_t part = 0; part < parts; ++part)
    if (const std::string words = part_in_words(from, to, part); !words.empty())
      sentences.push_back(parts == 1 ? words : say("class.why-part", to.part_name(part), words));
  return sentences;
}

}  // namespace grader
