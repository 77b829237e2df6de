// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the overview of sim_overview.hpp as SVG. Sizes are in SVG units. The picture is scaled to
// the window's width, so on a projector one unit is about one pixel.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/drawings/moment_words.hpp>
#include <grader/report/drawings/sim_overview.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/terminal/layout.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace grader {
namespace {

class OverviewPainter {
 public:
  explicit OverviewPainter(const Overview& overview)
      : overview_(overview), bottom_(top + row_height * static_cast<int>(overview.rows.size())) {
    place_times();
  }

  [[nodiscard]] std::string paint() const {
    std::string text = fmt::format(
        "<svg aria-hidden=\"true\" focusable=\"false\" viewBox=\"0 0 {} {}\">\n<defs><pattern "
        "id=\"cut\" width=\"14\" height=\"14\" patternUnits=\"userSpaceOnUse\" "
        "patternTransform=\"rotate(45)\"><path d=\"M0 0V14\"/></pattern></defs>\n",
        width, bottom_ + axis_height);
    for (const OverviewRow& row : overview_.rows)
      for (const OverviewSpan& span : row.spans)
        if (span.kind == OverviewSpan::Kind::cut) text += band(span);
    text += axis() + failure();
    int y = top;
    for (const OverviewRow& row : overview_.rows) {
      text += words("name", left - 14, y + baseline, shorten(row.name, name_columns));
      for (const OverviewSpan& span : row.spans) text += bar(span, y);
      for (const std::size_t mark : row.marks)
        text += cross(mark + 2 == x_.size() ? right : x_[mark], y + row_height / 2);
      y += row_height;
    }
    return text + "</svg>\n";
  }

 private:
  static constexpr int width = 1860;
  static constexpr int left = 170;
  static constexpr int right = 1840;
  static constexpr int top = 40;
  static constexpr int row_height = 64;
  static constexpr int baseline = 41;  // the text's baseline, measured from the top of its row
  static constexpr int axis_height = 44;
  static constexpr int letter_width = 14;  // an upper bound for one letter
  static constexpr int tick_distance = 150;
  static constexpr int last_width = 190;  // reserved for the states at the end of the run
  static constexpr std::size_t name_columns = 10;

  // An election takes milliseconds and a term takes seconds, so a linear time axis would hide the
  // elections. Half of the width is therefore proportional to time, and the other half is divided
  // equally among the intervals between changes.
  void place_times() {
    const std::vector<std::int64_t>& times = overview_.times;
    const auto whole = static_cast<double>(times.back() - times.front());
    const auto intervals = static_cast<double>(times.size() - 2);
    for (std::size_t i = 0; i + 1 < times.size(); ++i) {
      const auto passed = static_cast<double>(times[i] - times.front());
      const double share = i == 0 ? 0 : (passed / whole + static_cast<double>(i) / intervals) / 2;
      x_.push_back(left + static_cast<int>(share * (right - last_width - left)));
    }
    x_.push_back(right);
  }

  static std::string words(const char* kind, int x, int y, const std::string& text) {
    return fmt::format("<text class=\"{}\" x=\"{}\" y=\"{}\">{}</text>\n", kind, x, y,
                       markup_of(text));
  }

  static std::string cross(int x, int y) {
    return fmt::format(
        "<circle class=\"mark\" cx=\"{0}\" cy=\"{1}\" r=\"16\"/><path class=\"mark\" "
        "d=\"M{0} {1}m-8 -8l16 16m0 -16l-16 16\"/>\n",
        x, y);
  }

  [[nodiscard]] std::string box(const char* kind, const OverviewSpan& span, int y,
                                int height) const {
    return fmt::format(
        "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" "
        "height=\"{}\"><title>{}</title></rect>\n",
        kind, x_[span.begin], y, std::max(x_[span.end] - x_[span.begin], 2), height,
        markup_of(time_words(overview_.times[span.begin]) + "  " + span.words));
  }

  // Shades the duration of a network cut. For a partition, the band covers the rows that are cut
  // off from the largest side. For any other cut, it covers all rows.
  [[nodiscard]] std::string band(const OverviewSpan& cut) const {
    const std::size_t largest = cut.words.rfind('|');
    if (largest == std::string::npos) return box("band", cut, top, bottom_ - top);
    const std::string cut_off = " " + cut.words.substr(0, largest);
    std::string text;
    int y = top;
    for (const OverviewRow& row : overview_.rows) {
      if (has(cut_off, " " + row.name + " ")) text += box("band", cut, y, row_height);
      y += row_height;
    }
    return text;
  }

  // Draws a span with the longest label that fits: "leader, term 3", then "term 3", then "3".
  [[nodiscard]] std::string bar(const OverviewSpan& span, int y) const {
    static constexpr std::array kinds = {"up", "candidate", "leader", "down", "cut"};
    const char* const kind = kinds[static_cast<std::size_t>(span.kind)];
    const int margin = span.kind == OverviewSpan::Kind::up ? 14 : 6;
    std::string text = box(kind, span, y + margin, row_height - 2 * margin);
    const int room = x_[span.end] - x_[span.begin];
    const auto columns = static_cast<std::size_t>(std::max(room - 4, 0) / letter_width);
    const std::string term = span.term.empty() ? "" : lane_words("term=" + span.term);
    const bool is_cut = span.kind == OverviewSpan::Kind::cut && columns > 4;
    for (const std::string& label :
         {span.words, term, span.term, is_cut ? shorten(span.words, columns) : ""})
      if (!label.empty() && display_width(label) <= columns)
        return text + words(kind, x_[span.begin] + room / 2, y + baseline, label);
    return text;
  }

  [[nodiscard]] std::string axis() const {
    std::string text;
    int next = width;
    for (std::size_t i = x_.size() - 1; i-- > 0;) {
      if (next - x_[i] < tick_distance) continue;
      next = x_[i];
      text += fmt::format("<path class=\"tick\" d=\"M{} {}V{}\"/>\n", next, top, bottom_ + 10);
      text += words("time", next, bottom_ + axis_height - 8,
                    fmt::format("{:.3f} s", static_cast<double>(overview_.times[i]) / 1e6));
    }
    return text;
  }

  [[nodiscard]] std::string failure() const {
    if (!overview_.has_failed) return "";
    return fmt::format("<path class=\"failure\" d=\"M{} {}V{}\"/>\n", right, 4, bottom_ + 10) +
           words("failure", right - 12, top - 12, say("show.overview-fails"));
  }

  const Overview& overview_;
  const int bottom_;
  std::vector<int> x_;  // the x coordinate of each entry of Overview::times
};

std::string overview_list(const Overview& overview) {
  std::vector<std::pair<std::size_t, std::string>> lines;
  for (const OverviewRow& row : overview.rows)
    for (const OverviewSpan& span : row.spans)
      if (span.kind != OverviewSpan::Kind::up && span.kind != OverviewSpan::Kind::candidate)
        lines.emplace_back(span.begin, say("show.overview-span", row.name, span.words,
                                           time_words(overview.times[span.begin]),
                                           time_words(overview.times[span.end])));
  std::stable_sort(lines.begin(), lines.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  if (overview.has_failed)
    lines.emplace_back(0, say("show.overview-fails-at", time_words(overview.times.back())));
  if (lines.empty()) return "";
  std::string text =
      "<details><summary>" + markup_of(say("show.overview-words")) + "</summary>\n<ol>\n";
  for (const auto& [time, line] : lines) text += "<li>" + markup_of(line) + "</li>\n";
  return text + "</ol>\n</details>\n";
}

}  // namespace

std::string overview_section(const Capsule& capsule) {
  const Overview overview = overview_of(capsule);
  if (overview.rows.empty()) return "";
  std::string legend = say("show.legend-overview");
  if (capsule.timeline.empty()) legend += " " + say("show.overview-partial");
  if (overview.rows_left_out > 0)
    legend += " " + say("show.overview-left-out", overview.rows_left_out);
  return "<section class=\"overview\" tabindex=\"0\" aria-label=\"" +
         markup_of(say("show.overview")) + "\">\n" + OverviewPainter(overview).paint() +
         "<p class=\"keys\">" + markup_of(legend) + "</p>\n" + overview_list(overview) +
         "</section>\n";
}

}  // namespace grader
