// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// chaos: breaks a cluster of real processes again and again, and finds out whether a transaction
// was lost, or saw what it must not see.
//
//   ./grade play 05 chaos --tree solutions -- --minutes 30
//
// Clients on all nodes read lists and add to them. A checker judges all that they were told: the
// rules are those of snapshot isolation, and a transaction sees what was committed before it began.
// If a rule breaks, the nodes' data and logs stay, and the last line says where.
#include "cli/options.hpp"
#include "demo/ending.hpp"
#include "demo/processes.hpp"
#include "faults.hpp"
#include "links.hpp"
#include "load.hpp"

#include <CLI/CLI.hpp>
#include <server/http/client.hpp>
#include <testkit/check/isolation.hpp>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <iostream>
#include <optional>
#include <string>
#include <vector>

namespace {

using namespace patina::chaos;
using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;
namespace isolation = testkit::isolation;

struct Options {
  int minutes = 1;
  int nodes = 3;
  int clients = 8;
  std::uint64_t seed = 1;
};

void mind_signals() {
  struct sigaction action {};
  action.sa_handler = [](int) { patina::app::has_ending_signal = true; };
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
}

// What was found wrong; empty: nothing.
std::string judge(std::optional<isolation::IsolationHistory> history) {
  if (!history) return "For a minute nobody could read what was written, though all nodes run.";
  const auto violation = isolation::check_isolation(*history, isolation::Level::strict_snapshot);
  return violation ? text_of(*violation) : "";
}

// Each node looks through its own rows and regions.
std::string audit(const patina::app::Processes& nodes) {
  std::string findings;
  for (int node = 1; node <= nodes.count(); ++node) {
    const auto page = patina::http::get(nodes.http_port(node), "/debug/audit", 60s);
    if (!page || !page->starts_with("the rows and regions of this node keep their rules"))
      findings += "node " + std::to_string(node) + ": " + page.value_or("no answer") + "\n";
  }
  return findings;
}

void tell(const Counts& counts, const Faults& faults, int histories) {
  std::cout << "transactions: " << counts.committed << " committed, " << counts.conflicts
            << " with a conflict, " << counts.undetermined << " without an answer, "
            << counts.given_up << " given up\n"
            << "longest time without a commit: " << counts.longest_pause.count() << " ms\n"
            << "faults:";
  int all = 0;
  for (const auto& [name, count] : faults.counts()) {
    std::cout << (all == 0 ? " " : ", ") << name << " " << count;
    all += count;
  }
  std::cout << "; " << all << " in all\nhistories judged: " << histories << "\n";
}

std::string run(const Options& options, const std::string& folder) {
  patina::app::Processes nodes(folder, options.nodes, PATINA_PROGRAM);
  std::vector<std::uint16_t> ports;
  std::vector<std::uint16_t> for_clients;
  for (int node = 1; node <= options.nodes; ++node) {
    ports.push_back(nodes.port(node));
    for_clients.push_back(nodes.redis_port(node));
  }
  Links links(ports);
  for (int from = 1; from <= options.nodes; ++from)
    for (int to = 1; to <= options.nodes; ++to)
      if (from != to) nodes.lead(from, to, links.port(from, to));
  for (int node = 1; node <= options.nodes; ++node) nodes.start(node);
  if (!divide_lists(for_clients)) return "For a minute the new cluster has split no region.";
  Load load(for_clients, options.clients);
  Faults faults(nodes, links, options.seed);
  const auto begin = Clock::now();
  const auto end = begin + std::chrono::minutes(options.minutes);
  int histories = 0;
  std::string wrong;
  while (wrong.empty() && Clock::now() < end && !patina::app::is_ending()) {
    for (const auto page_end = Clock::now() + 20s; Clock::now() < page_end;) {
      rest(1s);
      if (patina::app::is_ending()) break;
      faults.next();
    }
    wrong = judge(load.turn_page());
    ++histories;
    const auto minutes = std::chrono::duration_cast<std::chrono::minutes>(Clock::now() - begin);
    std::cerr << minutes.count() << " of " << options.minutes << " minutes, "
              << load.counts().committed << " transactions committed\n";
  }
  if (wrong.empty()) wrong = audit(nodes);
  tell(load.counts(), faults, histories);
  return wrong;
}

}  // namespace

int main(int count, char** arguments) {
  Options options;
  CLI::App app("Breaks a cluster of real processes, and looks for lost or wrong transactions.",
               "chaos");
  app.add_option("--minutes", options.minutes, "how long")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  app.add_option("--nodes", options.nodes, "how many")
      ->check(CLI::Range(3, 7))
      ->capture_default_str();
  app.add_option("--clients", options.clients, "how many")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  app.add_option("--seed", options.seed, "draws the faults")->capture_default_str();
  try {
    app.parse(count, arguments);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? patina::app::exit_done : patina::app::exit_usage;
  }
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
  std::cout << "No acknowledged transaction is lost, and none saw what it must not see.\n";
  return patina::app::exit_done;
}
