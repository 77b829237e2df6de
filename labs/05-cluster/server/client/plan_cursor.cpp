// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/plan_cursor.hpp>

#include <patina/cluster/plan_pages.hpp>

namespace patina::cluster {

PlanCursor::PlanCursor(Plan plan, KeyRange keys, mvcc::Timestamp at)
    : pages_(std::make_unique<PlanPages>(std::move(plan), std::move(keys), at)) {}
PlanCursor::~PlanCursor() = default;

bool PlanCursor::is_done() const { return pages_->is_done(); }
const std::string& PlanCursor::next() const { return pages_->next(); }
AskPlan PlanCursor::question(const Region& region) const { return pages_->question(region); }
void PlanCursor::take(const AskPlan& asked, PlanPage page) { pages_->take(asked, std::move(page)); }
std::vector<Row> PlanCursor::result() const { return pages_->result(); }

}  // namespace patina::cluster
