// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "campaign.hpp"

#include "faults.hpp"
#include "large_load.hpp"
#include "load.hpp"
#include "mode_load.hpp"

#include <server/http/client.hpp>
#include <testkit/check/isolation.hpp>

#include <future>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace patina::chaos {

using namespace std::chrono_literals;

namespace {

void print_counts(const std::string& title, const std::map<std::string, int>& counts) {
  std::cout << title << ":";
  int all = 0;
  const char* separator = " ";
  for (const auto& [name, count] : counts) {
    std::cout << std::exchange(separator, ", ") << name << " " << count;
    all += count;
  }
  std::cout << "; " << all << " in all\n";
}

class Campaign {
 public:
  Campaign(WatchedCluster& cluster, const Plan& plan)
      : cluster_(cluster),
        plan_(plan),
        has_sizes_(plan.kinds.contains("sizes")),
        has_modes_(plan.kinds.contains("modes")),
        load_(cluster.ports(),
              {plan.clients, plan.kinds.contains("real-time"), plan.kinds.contains("gc")}),
        large_(cluster.ports(), plan.seed),
        faults_(cluster, plan.kinds, plan.seed) {}

  void run() {
    check_sizes();
    if (has_sizes_ && !cluster_.is_over()) large_.begin();
    make_trouble();
    if (!cluster_.is_over()) large_.end();
    if (!cluster_.is_over()) check_recovery();
    if (cluster_.is_over()) cluster_.kill_all();  // preserves the nodes' data for inspection
    large_.end();
    tell();
  }

 private:
  using Clock = std::chrono::steady_clock;

  void report(const std::string& finding) {
    cluster_.watch();
    if (!finding.empty()) cluster_.fail(finding);
  }

  void check_sizes() {
    if (!has_sizes_ || cluster_.is_over()) return;
    cluster_.note("sizes at the limits");
    const std::future<void> checked = std::async(std::launch::async, [&] { large_.check_all(); });
    const auto is_checked = [&] { return checked.wait_for(0s) == std::future_status::ready; };
    if (!cluster_.wait_for(10min, is_checked)) {
      if (!cluster_.is_over()) report("The steps at the size limits take more than ten minutes.");
      large_.interrupt();
      cluster_.kill_all();  // ends any step that is still waiting for a reply
    }
    checked.wait();
    report(large_.finding());
  }

  void make_trouble() {
    const auto begin = Clock::now();
    const auto goes_on = [&] {
      const bool owes_faults = plan_.needs_each_fault && !faults_.has_dealt_all();
      return !cluster_.is_over() && (Clock::now() < begin + plan_.time || owes_faults);
    };
    while (goes_on()) {
      if (has_modes_) modes_.emplace(cluster_.ports(), ++mode_pages_, plan_.seed);
      for (const auto page_end = Clock::now() + 20s; Clock::now() < page_end && goes_on();) {
        cluster_.rest(1s);
        if (!cluster_.is_over()) faults_.next();
      }
      report(large_.finding());
      if (!cluster_.is_over()) judge_pages();
      if (has_modes_ && !cluster_.is_over()) judge_modes();
      std::cerr << (Clock::now() - begin) / 1s << " of " << plan_.time.count() << " s, "
                << load_.counts().committed << " transactions committed\n";
    }
  }

  void judge_pages() {
    const auto histories = load_.turn_page();
    if (!histories)
      return report("For a minute nobody could read and rewrite the lists, though all nodes run.");
    for (const auto& history : *histories) {
      ++histories_;
      const auto violation = check_isolation(history, testkit::isolation::Level::strict_snapshot);
      if (violation) return report(text_of(*violation));
    }
  }

  void judge_modes() {
    report(modes_->finish());
    for (const auto& [name, count] : modes_->counts()) mode_counts_[name] += count;
  }

  void check_recovery() {
    cluster_.note("the faults have ended");
    report(large_.finding());
    if (!cluster_.await_health()) return;
    const std::uint64_t before = load_.counts().committed;
    if (!cluster_.wait_for(60s, [&] { return load_.counts().committed >= before + 20; }) &&
        !cluster_.is_over())
      report("The faults have ended, and in a minute fewer than 20 transactions have committed.");
    if (!cluster_.is_over()) judge_pages();
    if (!cluster_.is_over()) report(load_.find_loss());
    if (has_modes_ && !cluster_.is_over()) report(check_deadlock(cluster_.ports()));
    check_sizes();
    for (const int node : cluster_.members()) audit(node);
  }

  // Asks the node to check its own rows and regions. A node in which a bit was flipped (the
  // suspect) gets two tries, because it may discover the damage only during this audit.
  void audit(int node) {
    std::optional<std::string> page;
    for (int tries = node == faults_.suspect() ? 2 : 1; tries > 0; --tries) {
      if (!cluster_.await_health()) return;
      page = http::get(cluster_.nodes().http_port(node), "/debug/audit", 60s);
      if (page && page->starts_with("the rows and regions of this node keep their rules")) return;
      cluster_.rest(1s);
    }
    cluster_.fail(node, "fails its audit: " + page.value_or("no answer"));
  }

  void tell() const {
    const Counts counts = load_.counts();
    std::cout << "transactions: " << counts.committed << " committed, " << counts.conflicts
              << " with a conflict, " << counts.undetermined << " without an answer, "
              << counts.given_up << " given up\n"
              << "of the committed: " << counts.blind_writes << " blind writes, "
              << counts.long_readers << " readers that outlived --keep-versions\n"
              << "longest time without a commit: " << counts.longest_pause.count() << " ms\n";
    print_counts("faults", faults_.counts());
    if (plan_.kinds.contains("flip-rows"))
      std::cout << "flipped bits that a node found at once: " << faults_.found_flips() << "\n";
    if (has_sizes_) print_counts("sizes", large_.counts());
    if (has_modes_) print_counts("modes", mode_counts_);
    std::cout << "histories judged: " << histories_ << "\n";
  }

  WatchedCluster& cluster_;
  const Plan& plan_;
  const bool has_sizes_;
  const bool has_modes_;
  Load load_;
  LargeLoad large_;
  Faults faults_;
  std::optional<ModeLoad> modes_;  // the clients of the current round (`page`)
  std::map<std::string, int> mode_counts_;
  int mode_pages_ = 0;
  int histories_ = 0;
};

}  // namespace

void run_campaign(WatchedCluster& cluster, const Plan& plan) {
  if (!cluster.await_health()) return;
  if (!divide_lists(cluster.ports()))
    return cluster.fail("For a minute the new cluster has split no region.");
  Campaign(cluster, plan).run();
}

}  // namespace patina::chaos
