// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedPages wraps the learner's PlanPages (5f), so that a failure report shows the requests that
// PlanPages makes, and the pages of results that it gets (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/plan_pages.hpp>
#include <testkit/cluster/noted_plans.hpp>
#include <testkit/cluster/region_words.hpp>

#include <string>
#include <utility>

namespace testkit {

inline void write_note(NoteText& text, const patina::cluster::AskPlan& asked) {
  text.add("keys ", asked.keys, " of group ", asked.group, " in epoch ", asked.epoch, ", at ",
           asked.at);
}

// The progress of a plan after it has taken a page.
struct PlanPosition {
  bool is_done = false;
  std::string next;
};

inline void write_note(NoteText& text, const PlanPosition& position) {
  if (position.is_done)
    text.add("with is_done() true");
  else
    text.add("with next() at ", position.next);
}

namespace cluster {

struct NotedPages : patina::cluster::PlanPages {
  using PlanPages::PlanPages;

  patina::cluster::AskPlan question(const patina::cluster::Region& region) const {
    return noted_call([&] { return PlanPages::question(region); }, "question(", region, ")");
  }
  void take(const patina::cluster::AskPlan& asked, patina::cluster::PlanPage page) {
    const auto rows = page.rows;  // for the note, since the page is moved away
    const auto resume = page.next;
    const auto take_page = [&] {
      PlanPages::take(asked, std::move(page));
      return is_done() ? PlanPosition{true, {}} : PlanPosition{false, next()};
    };
    noted_call(take_page, "take(a page with ", rows, ", next: ", resume, ")");
  }
};

}  // namespace cluster
}  // namespace testkit
