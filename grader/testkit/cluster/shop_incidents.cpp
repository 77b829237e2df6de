// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/shop_incidents.hpp>

#include <testkit/channel.hpp>
#include <testkit/cluster/shop.hpp>
#include <testkit/cluster/shop_disk_drill.hpp>
#include <testkit/cluster/shop_drills.hpp>
#include <testkit/rule.hpp>

#include <cstdio>

namespace testkit::oncall {
namespace {

using namespace std::chrono_literals;

constexpr Traffic rush_hour{.is_congested = true, .is_impatient = true};
constexpr Traffic ticket_sale{.has_sale = true};

// Fails the run if `part` exceeds `percent_max` percent of `whole`. Returns the measured figure as
// a line for the report.
std::string expect_share(sim::Run& run, int part, int whole, int percent_max, const char* what) {
  const std::string figure = std::to_string(part) + " " + what + " in " + std::to_string(whole) +
                             "; the limit is " + std::to_string(whole * percent_max / 100);
  if (part * 100 > whole * percent_max) run.fail("oncall.gain", "the gain is lost: " + figure);
  return "Gain: " + figure + ".\n";
}

std::string wrong_cart(sim::Run& run, Shop& shop) {
  step("rush hour begins");
  shop.serve(rush_hour, 4s);
  step("the latency of reads is measured");
  const Usage usage =
      shop.measure({.is_congested = true, .is_read_only = true}, &Usage::reads, 500);
  const std::string slow = expect_share(run, usage.slow_reads, usage.reads, 5, "slow reads");
  return slow +
         expect_share(run, usage.read_requests - usage.reads, usage.reads, 40, "repeated reads");
}

std::string seat_sold_twice(sim::Run& run, Shop& shop) {
  step("tickets go on sale");
  shop.serve(ticket_sale, 5s);
  step("the conflicts on a hot key are counted");
  const Usage usage = shop.measure({.is_hot_key_only = true}, &Usage::hot_writes, 300);
  return expect_share(run, usage.hot_conflicts, usage.hot_writes, 3, "failed blind writes");
}

std::string no_restart(sim::Run& run, Shop& shop) {
  step("the data centre begins its maintenance");
  shop.set_disk_errors(50'000);
  shop.serve({}, 1s);
  shop.set_disk_errors(0);
  shop.serve({}, 500ms);
  for (sim::ActorId node = 1; node <= shop_nodes; ++node)
    if (const std::string why = shop.why_stopped(node); !why.empty())
      run.fail("oncall.gain",
               "the gain is lost: n" + std::to_string(node) + " has stopped: " + why);
  step("the power fails, and comes back");
  shop.cut_power();
  shop.expect_service();
  return "Gain: no node has stopped for an error of its disk.\n";
}

// A Day simulates one day of the shop. It returns a line for the report that states the measured
// gain: the benefit of a layer's optimisation, which the learner's fix must preserve.
using Day = std::string(sim::Run&, Shop&);

struct PostMortem {
  const char* summary;
  const char* address;
};

constexpr PostMortem chatgpt_outage{
    "On 20 March 2023, some users of ChatGPT saw the titles of other users' conversations. The "
    "client library redis-py kept a pool of connections. If a request was cancelled before its "
    "response had been read, the connection went back to the pool, and its next user could "
    "receive that response. Our slots play the part of the connections. The missing property is "
    "cancellation safety: every co_await is also an exit from the function.",
    "https://openai.com/blog/march-20-chatgpt-outage"};

constexpr PostMortem tidb_retries{
    "TiDB 2.1.7 retried conflicting transactions automatically. It applied their writes again, "
    "although the client had computed them from reads that were now stale. Jepsen found lost "
    "updates and read skew in 2019, and version 3.0.0-rc.2 turned the retries off by default. "
    "Our layer has a guard against this, but the guard fails open: when it no longer knows a "
    "transaction, it allows the retry.",
    "https://jepsen.io/analyses/tidb-2.1.7"};

constexpr PostMortem fsyncgate{
    "PostgreSQL used to retry a checkpoint whose fsync had failed. In 2018 its developers "
    "learned that Linux marks the pages clean after such an error, so that the second fsync "
    "succeeds without storing them. PostgreSQL now stops, and recovers from its WAL. Our layer "
    "even reads the data back, but the page cache answers these reads. Any repair needs a second "
    "copy of the data.",
    "https://wiki.postgresql.org/wiki/Fsync_Errors"};

struct Incident {
  Day* day;
  Traffic traffic;
  void (*drill)(const Layers&, std::source_location);
  PostMortem post_mortem;
};

constexpr std::array<Incident, 3> incidents{{
    {wrong_cart, rush_hour, drill_reads, chatgpt_outage},
    {seat_sold_twice, ticket_sale, drill_commits, tidb_retries},
    {no_restart, {}, drill_disk, fsyncgate},
}};

// Simulates a day of the shop with several seeds, and returns true iff all runs pass. After a
// failure it prints the metrics of the last run in this process, because the failure report
// describes that run. If the test runs without the grader, it prints that run's log too.
bool simulate_days(const Layers& layers, std::uint64_t seeds, const std::function<Day>& day,
                   std::source_location where) {
  Monitor monitor;
  std::string gain;
  const auto body = [&](sim::Run& run) {
    monitor = {};
    step("the shop opens");
    Shop shop(run, layers, monitor);
    shop.expect_service();
    gain = day(run, shop);
  };
  if (!sim::simulate(sim::seeds(seeds), body, where).has_failed) {
    std::printf("%s", gain.c_str());
    return true;
  }
  if (!is_connected()) monitor.print_log();
  monitor.print_metrics();
  return false;
}

void survive_faults(Shop& shop, const Traffic& traffic) {
  step("nodes and the network begin to fail");
  shop.serve_through_faults(traffic, 4s);
  step("these faults end");
  shop.expect_service();
}

}  // namespace

void expect_resolved(const Layers& layers, std::size_t number, std::source_location where) {
  simulate_days(layers, 2, incidents.at(number - 1).day, where);
}

void expect_closed(const Layers& layers, std::size_t number, std::source_location where) {
  const Incident& incident = incidents.at(number - 1);
  const auto day = [&](sim::Run& run, Shop& shop) {
    survive_faults(shop, incident.traffic);
    return incident.day(run, shop);
  };
  if (!simulate_days(layers, 4, day, where)) return;
  incident.drill(layers, where);
  if (broken_rules() != 0) return;
  const auto [summary, address] = incident.post_mortem;
  std::printf("Closed. The real incident: %s\n", address);
  const std::string heading = "The incident is closed. This is the real one that it follows:\n";
  send(Record("note").add("debrief", heading + summary + "\n" + address));
}

void expect_quiet_shift(const Layers& layers, std::source_location where) {
  const auto day = [](sim::Run& run, Shop& shop) {
    survive_faults(shop, {.is_congested = true, .is_impatient = true, .has_sale = true});
    std::string gains;
    for (const Incident& incident : incidents) gains += incident.day(run, shop);
    return gains;
  };
  if (!simulate_days(layers, 2, day, where)) return;
  const RuleScope scope("oncall.cause");
  for (const Incident& incident : incidents) incident.drill(layers, where);
}

}  // namespace testkit::oncall
