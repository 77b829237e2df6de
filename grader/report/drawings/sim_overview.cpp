// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/report/drawings/moment_words.hpp>
#include <grader/report/drawings/sim_drawing.hpp>
#include <grader/report/drawings/sim_overview.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

namespace grader {
namespace {

constexpr std::size_t overview_rows_max = 9;

using SpanKind = OverviewSpan::Kind;

// Returns one field of a state. For example, the field "term" of "role=leader; term=3" is "3".
std::string part_of_state(const std::string& state, const std::string& name) {
  const std::size_t at = ("; " + state).find("; " + name + "=");
  if (at == std::string::npos) return "";
  const std::size_t begin = at + name.size() + 1;
  return state.substr(begin, state.find(';', begin) - begin);
}

OverviewSpan span_of_state(const std::string& state) {
  OverviewSpan span;
  const std::string role = part_of_state(state, "role");
  const std::string leads = part_of_state(state, "leads");
  if (state == "down" || role == "down") return {SpanKind::down, 0, 0, say("show.down"), ""};
  if (role == "leader" || (!leads.empty() && leads != "0")) span.kind = SpanKind::leader;
  if (role.ends_with("andidate")) span.kind = SpanKind::candidate;
  span.term = part_of_state(state, "term");
  span.words = role;
  if (!span.term.empty()) span.words = lane_words("role=" + role + "; term=" + span.term);
  if (!leads.empty()) span.words = lane_words("leads=" + leads);
  return span;
}

// `cuts` lists the links that are cut, such as "n1>n2". If the cuts split the actors into groups
// with no link between any two groups, returns the groups, such as "n1 | n2 n3". Otherwise returns
// `cuts`.
std::string sides_words(const std::string& cuts) {
  std::map<std::string, std::set<std::string>> cut_from;
  std::istringstream links(cuts);
  for (std::string link; links >> link;) {
    const std::size_t sign = link.find('>');
    if (sign == std::string::npos) continue;
    cut_from[link.substr(0, sign)].insert(link.substr(sign + 1));
    cut_from[link.substr(sign + 1)];
  }
  std::map<std::set<std::string>, std::vector<std::string>> sides;
  for (const auto& [actor, others] : cut_from) sides[others].push_back(actor);
  std::set<std::pair<std::size_t, std::string>> sorted;  // the smallest side first
  for (const auto& [others, side] : sides) {
    if (others.size() + side.size() != cut_from.size()) return cuts;
    std::string names;
    for (const std::string& actor : side) names += (names.empty() ? "" : " ") + actor;
    sorted.emplace(side.size(), names);
  }
  std::string words;
  for (const auto& [size, names] : sorted) words += (words.empty() ? "" : " | ") + names;
  return words;
}

std::vector<StateChange> changes_in_events(const Capsule& capsule) {
  std::vector<StateChange> changes;
  for (const CapsuleEvent& event : capsule.events) {
    if (!is_moment(event)) continue;
    const bool begins = event.kind == "start" || event.kind == "restart";
    if (event.kind == "cut" || event.kind == "heal")
      changes.push_back({event.at_us, "", event.cuts});
    else if (!event.object.empty() && event.kind == "crash")
      changes.push_back({event.at_us, event.object, "down"});
    else if (!event.object.empty() && (begins || !event.lane.empty()))
      changes.push_back({event.at_us, event.object, event.lane});
  }
  return changes;
}

class OverviewMaker {
 public:
  explicit OverviewMaker(const Capsule& capsule)
      : capsule_(capsule),
        changes_(capsule.timeline.empty() ? changes_in_events(capsule) : capsule.timeline) {
    std::stable_sort(changes_.begin(), changes_.end(),
                     [](const StateChange& a, const StateChange& b) { return a.at_us < b.at_us; });
  }

  Overview make() {
    find_times();
    for (const StateChange& change : changes_) add(change);
    for (const CapsuleEvent& event : capsule_.events)
      if (is_moment(event) && !event.broken.empty() && !event.object.empty())
        row_named(event.object).marks.push_back(index_of(event.at_us));
    choose_rows();
    std::erase_if(network_.spans, [](const OverviewSpan& span) { return span.words.empty(); });
    network_.name = say("show.network");
    if (!network_.spans.empty()) overview_.rows.push_back(network_);
    overview_.has_failed = failure_of(capsule_) != nullptr;
    return overview_;
  }

 private:
  void find_times() {
    std::set<std::int64_t> times;
    std::int64_t end = 0;
    for (const StateChange& change : changes_)
      times.insert(std::max<std::int64_t>(change.at_us, 0));
    for (const CapsuleEvent& event : capsule_.events) {
      end = std::max(end, event.at_us);
      if (is_moment(event) && !event.broken.empty()) times.insert(event.at_us);
    }
    times.insert(end);
    overview_.times.assign(times.begin(), times.end());
    overview_.times.push_back(overview_.times.back());  // so that the final spans have a width
  }

  [[nodiscard]] std::size_t index_of(std::int64_t at_us) const {
    const std::vector<std::int64_t>& times = overview_.times;
    return static_cast<std::size_t>(std::lower_bound(times.begin(), times.end(), at_us) -
                                    times.begin());
  }

  OverviewRow& row_named(const std::string& name) {
    for (OverviewRow& row : overview_.rows)
      if (row.name == name) return row;
    overview_.rows.push_back({name, {}, {}});
    return overview_.rows.back();
  }

  void add(const StateChange& change) {
    const bool is_network = change.actor.empty();
    std::vector<OverviewSpan>& spans = (is_network ? network_ : row_named(change.actor)).spans;
    OverviewSpan span = is_network
                            ? OverviewSpan{SpanKind::cut, 0, 0, sides_words(change.state), ""}
                            : span_of_state(change.state);
    span.begin = index_of(change.at_us);
    span.end = overview_.times.size() - 1;
    if (!spans.empty() && spans.back().words == span.words) return;
    if (!spans.empty()) spans.back().end = span.begin;
    spans.push_back(std::move(span));
  }

  // If some actors have Raft terms, the other actors are clients. A client gets a row only if one
  // of its events broke the rule.
  void choose_rows() {
    std::vector<OverviewRow>& rows = overview_.rows;
    const auto has_office = [](const OverviewSpan& span) {
      return span.kind != SpanKind::up || !span.term.empty();
    };
    const auto is_node = [&](const OverviewRow& row) {
      return std::any_of(row.spans.begin(), row.spans.end(), has_office);
    };
    const auto is_led = [](const OverviewRow& row) {
      return std::any_of(row.spans.begin(), row.spans.end(),
                         [](const OverviewSpan& span) { return !span.term.empty(); });
    };
    if (std::any_of(rows.begin(), rows.end(), is_led))
      std::erase_if(rows,
                    [&](const OverviewRow& row) { return !is_node(row) && row.marks.empty(); });
    if (rows.size() <= overview_rows_max) return;
    std::stable_partition(rows.begin(), rows.end(), [&](const OverviewRow& row) {
      return is_node(row) || !row.marks.empty();
    });
    overview_.rows_left_out = rows.size() - overview_rows_max;
    rows.resize(overview_rows_max);
  }

  const Capsule& capsule_;
  std::vector<StateChange> changes_;
  Overview overview_;
  OverviewRow network_;
};

}  // namespace

Overview overview_of(const Capsule& capsule) { return OverviewMaker(capsule).make(); }

}  // namespace grader
