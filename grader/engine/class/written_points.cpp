// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/written_points.hpp>

#include <algorithm>
#include <cmath>

namespace grader {
namespace {

// Of the parts that both have.
std::vector<std::size_t> changed_parts(const std::vector<int>& before,
                                       const std::vector<int>& now) {
  std::vector<std::size_t> parts;
  for (std::size_t part = 0; part < std::min(before.size(), now.size()); ++part)
    if (before[part] != now[part]) parts.push_back(part);
  return parts;
}

std::string part_in_words(const ClassRow& from, const ClassRow& to, std::size_t part) {
  const std::string given = from.decision.written_for(part);
  const std::string points = to.decision.written_for(part);
  if (part >= from.written_maxima.size()) return say("class.why-part-new", to.written_maxima[part]);
  const int old_max = from.written_maxima[part];
  if (part >= to.written_maxima.size()) return say("class.why-part-gone", old_max);
  const int max = to.written_maxima[part];
  if (max == old_max) return "";
  if (given.empty()) return say("class.why-part-max", old_max, max);
  return say(given == points ? "class.why-part-unscaled" : "class.why-part-points", given, old_max,
             points, max);
}

}  // namespace

Decision decision_for_published(const ClassRow& row, Decision decision,
                                const std::vector<int>& maxima) {
  for (const std::size_t part : changed_parts(row.written_maxima, maxima)) {
    const std::string points = decision.written_for(part);
    const std::string given = row.decision.written_for(part);
    if (!points.empty() && (!given.empty() || std::stod(points) > row.written_maxima[part]))
      decision.set_written(part, given);
  }
  return decision;
}

std::vector<std::size_t> older_parts(const ClassRow& from, const ClassRow& to) {
  std::vector<std::size_t> parts = changed_parts(from.written_maxima, to.written_maxima);
  std::erase_if(parts, [&](std::size_t part) {
    const std::string points = to.decision.written_for(part);
    return points.empty() || points != from.decision.written_for(part);
  });
  return parts;
}

void scale_points(const ClassRow& from, ClassRow& to) {
  for (const std::size_t part : older_parts(from, to)) {
    const std::int64_t hundredths = std::llround(std::stod(to.decision.written_for(part)) * 100);
    const Points scaled(hundredths * to.written_maxima[part],
                        std::int64_t{100} * from.written_maxima[part]);
    to.decision.set_written(part, scaled.text());
  }
}

std::vector<std::string> maxima_in_words(const ClassRow& from, const ClassRow& to) {
  const std::size_t parts = std::max(from.written_maxima.size(), to.written_maxima.size());
  std::vector<std::string> sentences;
  for (std::size_t part = 0; part < parts; ++part)
    if (const std::string words = part_in_words(from, to, part); !words.empty())
      sentences.push_back(parts == 1 ? words : say("class.why-part", part + 1, words));
  return sentences;
}

}  // namespace grader
