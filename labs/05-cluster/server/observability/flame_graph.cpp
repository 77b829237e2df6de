// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/flame_graph.hpp>

#include <server/observability/text.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace patina::seeing {
namespace {

struct Flame {
  std::uint64_t samples = 0;
  std::map<std::string, Flame> above;
};

Flame flame_of(const Profile& profile) {
  Flame root;
  for (const auto& [stack, count] : profile) {
    Flame* at = &root;
    at->samples += count;
    for (const std::string& function : stack) {
      at = &at->above[function];
      at->samples += count;
    }
  }
  return root;
}

class FlameGraph {
 public:
  FlameGraph(const Profile& profile, std::string_view title)
      : root_(flame_of(profile)), title_(title) {}

  std::string draw() && {
    const std::size_t rows = height_of(root_) + 1;
    bottom_ = rows * row_height + head_height;
    if (root_.samples > 0) draw("all", root_, 0, 0);
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"100%\" height=\"" +
           std::to_string(bottom_ + 4) + "\" font-family=\"monospace\" font-size=\"12\">\n" +
           "<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n" +
           "<text x=\"4\" y=\"16\" font-size=\"14\">" + html_text(title_) + "</text>\n" + boxes_ +
           "</svg>\n";
  }

 private:
  static constexpr std::size_t row_height = 18, head_height = 26;

  bool is_drawn(const Flame& flame) const { return flame.samples * 1000 >= root_.samples; }

  std::size_t height_of(const Flame& flame) const {
    std::size_t height = 0;
    for (const auto& [name, above] : flame.above)
      if (is_drawn(above)) height = std::max(height, height_of(above) + 1);
    return height;
  }

  // `before` is the number of samples to the left of the box. Each box is a nested <svg>, which
  // clips its label.
  void draw(const std::string& name, const Flame& flame, std::uint64_t before, std::size_t row) {
    const std::size_t y = bottom_ - (row + 1) * row_height;
    boxes_ += "<svg x=\"" + percent(before) + "\" y=\"" + std::to_string(y) + "\" width=\"" +
              percent(flame.samples) + "\" height=\"" + std::to_string(row_height) + "\"><title>" +
              html_text(name) + ": " + std::to_string(flame.samples) + " of " +
              std::to_string(root_.samples) + " samples, " + percent(flame.samples) + "</title>";
    boxes_ += "<rect width=\"100%\" height=\"100%\" stroke=\"#fff\" fill=\"" + colour_of(name) +
              "\"/><text x=\"3\" y=\"13\">" + html_text(end_of(name)) + "</text></svg>\n";
    for (const auto& [function, above] : flame.above) {
      if (is_drawn(above)) draw(function, above, before, row + 1);
      before += above.samples;
    }
  }

  std::string percent(std::uint64_t samples) const {
    const std::uint64_t hundredths = samples * 10'000 / root_.samples;
    const std::string part = std::to_string(100 + hundredths % 100).substr(1);
    return std::to_string(hundredths / 100) + "." + part + "%";
  }

  // Shortens "patina::cluster::Groups::turn" to "Groups::turn", because boxes have little room.
  static std::string_view end_of(std::string_view name) {
    const std::size_t last = name.rfind("::");
    if (last == name.npos || last == 0) return name;
    const std::size_t before = name.rfind("::", last - 1);
    return before == name.npos ? name : name.substr(before + 2);
  }

  // Picks a light, warm colour, on which black text is readable. A name always gets the same
  // colour.
  static std::string colour_of(std::string_view name) {
    std::uint32_t hash = 2166136261u;
    for (const char c : name) hash = (hash ^ static_cast<std::uint8_t>(c)) * 16777619u;
    return "hsl(" + std::to_string(20 + hash % 35) + ",90%," + std::to_string(66 + hash / 64 % 14) +
           "%)";
  }

  Flame root_;
  std::string_view title_;
  std::size_t bottom_ = 0;
  std::string boxes_;
};

}  // namespace

std::string flame_graph(const Profile& profile, std::string_view title) {
  return FlameGraph(profile, title).draw();
}

}  // namespace patina::seeing
