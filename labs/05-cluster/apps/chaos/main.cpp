// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// chaos: breaks a cluster of real processes again and again, and finds out whether a transaction
// was lost, or saw what it must not see.
//
//   ./grade play 05 chaos --tree solutions -- --minutes 30
//
// Clients on all nodes read lists and add to them. A checker judges all that they were told: the
// rules are those of snapshot isolation, and a transaction sees what was committed before it began.
// kinds.hpp lists what happens meanwhile. If a rule breaks, the nodes' data and logs stay, beside
// faults.log, which says what chaos did and when. The last line says where.
#include "campaign.hpp"
#include "cli/options.hpp"
#include "demo/ending.hpp"
#include "overwrites.hpp"

#include <CLI/CLI.hpp>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <iostream>
#include <string>
#include <vector>

namespace {

using namespace patina::chaos;

struct Options {
  double minutes = 1;
  Plan plan;
  ClusterShape shape{PATINA_PROGRAM};
  std::vector<std::string> only;
  std::vector<std::string> without;
  std::size_t overwritten_bytes = 0;
};

void mind_signals() {
  struct sigaction action {};
  action.sa_handler = [](int) { patina::app::has_ending_signal = true; };
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
}

void add_options(CLI::App& app, Options& options) {
  std::vector<std::string> names;
  std::string footer = "Kinds of trouble, all on by default:";
  for (const KindRow& kind : kind_table) {
    names.emplace_back(kind.name);
    footer += "\n  " + names.back() + std::string(15 - kind.name.size(), ' ');
    footer += kind.what;
  }
  app.footer(footer);
  const auto is_kind = CLI::IsMember(names).description("KIND,...");
  app.add_option("--only", options.only, "only these kinds")->delimiter(',')->check(is_kind);
  app.add_option("--without", options.without, "not these kinds")->delimiter(',')->check(is_kind);
  app.add_flag("--each-fault", options.plan.needs_each_fault,
               "go on until each fault has happened");
  app.add_option("--overwrites", options.overwritten_bytes,
                 "no faults: overwrite values of so many bytes; memory and disk must level off")
      ->check(CLI::Range(100, 4 << 20));
  app.add_option("--program", options.shape.program, "the program `patina` that the nodes run")
      ->check(CLI::ExistingFile);
  app.option_defaults()->always_capture_default();
  app.add_option("--minutes", options.minutes, "how long")->check(CLI::Range(0.05, 10'000.0));
  app.add_option("--nodes", options.shape.nodes, "how many")->check(CLI::Range(3, 7));
  app.add_option("--clients", options.plan.clients, "how many")->check(CLI::Range(1, 100));
  app.add_option("--seed", options.plan.seed, "draws the faults");
  app.add_option("--memory-budget", options.shape.memory_budget_mib,
                 "of each node, in MiB; 0: none, for sanitizers");
  app.add_option("--port-offset", options.shape.port_offset, "is added to the demo's ports")
      ->check(CLI::Range(0, 40'000));
}

void complete(Options& options) {
  Kinds& kinds = options.plan.kinds;
  kinds.insert(options.only.begin(), options.only.end());
  if (kinds.empty())
    for (const KindRow& kind : kind_table) kinds.emplace(kind.name);
  for (const std::string& name : options.without) kinds.erase(name);
  options.shape.collects_garbage = kinds.contains("gc");
  options.plan.time = std::chrono::seconds(static_cast<std::int64_t>(options.minutes * 60));
}

// What was found wrong; empty: nothing.
std::string run(const Options& options, const std::string& folder) {
  WatchedCluster cluster(folder, options.shape);
  if (options.overwritten_bytes > 0)
    overwrite(cluster, options.overwritten_bytes, options.plan.time);
  else
    run_campaign(cluster, options.plan);
  for (const int node : cluster.members())
    if (!cluster.is_over()) cluster.stop(node);
  std::cout << "peak resident memory in MiB:";
  for (const auto& [node, peak] : cluster.peak_resident_mib())
    std::cout << (node == 1 ? " node " : ", node ") << node << " " << peak;
  std::cout << "\n";
  return cluster.findings();
}

}  // namespace

int main(int count, char** arguments) {
  Options options;
  CLI::App app("Breaks a cluster of real processes, and looks for lost or wrong transactions.",
               "chaos");
  add_options(app, options);
  try {
    app.parse(count, arguments);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? patina::app::exit_done : patina::app::exit_usage;
  }
  complete(options);
  mind_signals();
  std::string folder = (std::filesystem::temp_directory_path() / "patina-chaos-XXXXXX").string();
  if (::mkdtemp(folder.data()) == nullptr) {
    std::cerr
        << "cannot make a folder for the data: set TMPDIR to a folder that you may write to\n";
    return patina::app::exit_data;
  }
  const std::string wrong = run(options, folder);
  if (!wrong.empty()) {
    std::cout << "WRONG:\n" << wrong << "\nThe nodes' data and logs are in " << folder << "\n";
    return patina::app::exit_failed;
  }
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  if (patina::app::is_ending())
    std::cout << "Interrupted before the last checks. Nothing was found until then.\n";
  else if (options.overwritten_bytes > 0)
    std::cout << "Memory and disk level off.\n";
  else
    std::cout << "No acknowledged transaction is lost, and none saw what it must not see.\n";
  return patina::app::exit_done;
}
