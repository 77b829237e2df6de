// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/written_columns.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

constexpr int likeness_max = 3;

// Rates from 0 to 3 how likely it is that this column holds the points of this written part. The
// same questions count more than the same file name, because the files of the other parts get
// renumbered when a part is removed. A part that was removed and comes back gets its old column
// only if its questions and its maximum are unchanged.
int likeness(const WrittenColumn& column, const WrittenPart& part) {
  const bool asks_alike = column.checksum == part.checksum;
  if (column.position < 0 && (!asks_alike || column.points != part.points)) return 0;
  return (asks_alike ? 2 : 0) + (column.file == part.file ? 1 : 0);
}

// The maximum points of each written part, as they were when the teacher graded. They are taken
// from a row that has written points, if possible. A row without points is less reliable, because
// it is updated as soon as a maximum changes.
std::vector<int> graded_maxima(const ClassRows& rows) {
  std::pair<bool, std::size_t> best;
  std::vector<int> maxima;
  for (const auto& [key, row] : rows) {
    const std::pair rank(!row.decision.written.empty(), row.written_maxima.size());
    if (rank <= best) continue;
    best = rank;
    maxima = row.written_maxima;
  }
  return maxima;
}

}  // namespace

WrittenColumns columns_for_parts(const WrittenColumns& known,
                                 const std::vector<WrittenPart>& parts) {
  WrittenColumns columns = known;
  for (WrittenColumn& column : columns) column.position = -1;
  for (int wanted = likeness_max; wanted >= 0; --wanted) {
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const WrittenColumn asked{parts[i].file, parts[i].checksum, parts[i].points,
                                static_cast<int>(i)};
      if (std::ranges::count(columns, asked.position, &WrittenColumn::position) > 0) continue;
      if (wanted == 0) columns.push_back(asked);
      for (std::size_t column = 0; wanted > 0 && column < known.size(); ++column) {
        if (columns[column].position >= 0 || likeness(known[column], parts[i]) != wanted) continue;
        columns[column] = asked;
        break;
      }
    }
  }
  return columns;
}

void require_older_order(const ClassRows& rows, const std::vector<WrittenPart>& parts) {
  const std::vector<int> before = graded_maxima(rows);
  std::vector<int> now;
  for (const WrittenPart& part : parts) now.push_back(part.points);
  const bool begins_alike = std::ranges::mismatch(before, now).in1 == before.end();
  if (now.empty() || begins_alike) return;
  if (now.size() == before.size() && !std::ranges::is_permutation(before, now)) return;
  throw UsageError(say("class.parts-moved", fmt::format("{}", fmt::join(before, ", "))));
}

std::vector<int> maxima_of(const WrittenColumns& columns) {
  std::vector<int> maxima;
  for (const WrittenColumn& column : columns)
    maxima.push_back(column.position < 0 ? 0 : column.points);
  while (!maxima.empty() && maxima.back() == 0) maxima.pop_back();
  return maxima;
}

std::vector<std::string> labels_of(const WrittenColumns& columns) {
  std::vector<std::string> labels;
  bool is_in_order = true;
  for (const WrittenColumn& column : columns) {
    if (column.position >= 0 && column.position != std::ssize(labels)) is_in_order = false;
    labels.push_back(column.file.substr(column.file.rfind('/') + 1));
  }
  return is_in_order ? std::vector<std::string>() : labels;
}

std::vector<std::string> column_sentences(const std::vector<int>& maxima,
                                          const std::vector<std::string>& labels) {
  std::vector<std::string> sentences;
  for (std::size_t part = 0; part < std::min(maxima.size(), labels.size()); ++part)
    if (maxima[part] > 0)
      sentences.push_back(
          say("class.part-column", labels[part], heading_of(written_column + part)));
  return sentences;
}

}  // namespace grader
