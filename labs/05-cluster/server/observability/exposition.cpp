// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/exposition.hpp>

#include <patina/base/assert.hpp>

namespace patina::seeing {

void Exposition::begin(std::string_view name, std::string_view type, std::string_view help) {
  const bool is_new = names_.insert(std::string(name)).second;
  PATINA_ASSERT(is_new, "the lines of a metric stand together");
  name_ = name;
  text_ += "# HELP " + name_ + " ";
  text_ += help;
  text_ += "\n# TYPE " + name_ + " ";
  text_ += type;
  text_ += "\n";
}

void Exposition::add(const Labels& labels, std::string_view value) { line("", labels, value); }

void Exposition::add(const Labels& labels, const Histogram& measured) {
  Labels bounded = labels;
  bounded.emplace_back("le", "");
  std::uint64_t so_far = 0;
  for (std::size_t i = 0; i < measured.counts().size(); ++i) {
    const bool is_last = i == Histogram::bounds.size();
    bounded.back().second = is_last ? "+Inf" : seconds_text(Histogram::bounds[i]);
    so_far += measured.counts()[i];
    line("_bucket", bounded, std::to_string(so_far));
  }
  line("_sum", labels, seconds_text(measured.sum()));
  line("_count", labels, std::to_string(measured.count()));
}

void Exposition::line(std::string_view suffix, const Labels& labels, std::string_view value) {
  text_ += name_;
  text_ += suffix;
  char before = '{';
  for (const auto& [name, shown] : labels) {
    text_ += std::exchange(before, ',');
    text_ += name;
    text_ += "=\"" + label_text(shown) + "\"";
  }
  text_ += labels.empty() ? " " : "} ";
  text_ += value;
  text_ += "\n";
}

}  // namespace patina::seeing
