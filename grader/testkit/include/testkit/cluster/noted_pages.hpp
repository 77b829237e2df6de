// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedPages: the learner's PlanPages (5f), whose questions and pages a report shows
// (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/plan_pages.hpp>
#include <testkit/cluster/noted_plans.hpp>
#include <testkit/cluster/region_words.hpp>

#include <utility>

namespace testkit {

inline void write_note(NoteText& text, const patina::cluster::AskPlan& asked) {
  text.add("keys ", asked.keys, " of group ", asked.group, " in epoch ", asked.epoch, ", at ",
           asked.at);
}

namespace cluster {

struct NotedPages : patina::cluster::PlanPages {
  using PlanPages::PlanPages;

  patina::cluster::AskPlan question(const patina::cluster::Region& region) const {
    return noted_call([&] { return PlanPages::question(region); }, "question(", region, ")");
  }
  void take(const patina::cluster::AskPlan& asked, patina::cluster::PlanPage page) {
    note_parts("take(a page with ", page.rows, ", next: ", page.next, ")");
    PlanPages::take(asked, std::move(page));
  }
};

}  // namespace cluster
}  // namespace testkit
