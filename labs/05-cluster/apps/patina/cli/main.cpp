// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// patina: a sharded, replicated, transactional key-value store, built from the course's own code.
//
//   patina demo                  three nodes on this machine, and a prompt
//   patina node --id 1 ...       one node
//   patina get KEY, put, ...     one command to a running node
//   patina backup FILE, restore  one snapshot of a running cluster, and back into an empty one
//   patina verify FILE           checks a backup, without a cluster
//   patina wait                  until the next node may be stopped
//   patina top                   the work of all nodes on this machine, side by side
//   patina certify FOLDER        certificates, for nodes beyond this machine
//   patina kv --db FILE          lab 04's prompt, on the rows of a node that is down
// Flags may also come from the environment (PATINA_DATA for --data) or from a file (--config).
#include "command_line.hpp"
#include "node_flags.hpp"
#include "options.hpp"
#include "status/top.hpp"
#include "stubs.hpp"

#include <CLI/CLI.hpp>
#include <kv/prompt.hpp>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include <fcntl.h>
#include <unistd.h>

namespace {

using namespace patina::app;

// A verb that becomes one command of the node's own protocol.
struct OneShot {
  std::string verb;
  std::string about;
  std::vector<std::string> command;  // what the words of the user follow
  std::string words;                 // as it is written
  std::size_t words_min;
  std::size_t words_max;
};

const std::vector<OneShot> one_shots = {
    {"get", "the value of KEY; exit code 1 if there is none", {"GET"}, "KEY", 1, 1},
    {"put", "sets KEY to VALUE", {"SET"}, "KEY VALUE", 2, 2},
    {"del", "removes KEYs, and says how many were there", {"DEL"}, "KEY [KEY ...]", 1, 100},
    {"scan",
     "keys and values in order, all of them or LIMIT: [FROM [TO [LIMIT]]]",
     {"RANGE"},
     "[FROM [TO [LIMIT]]]",
     0,
     3},
    {"query", "runs SQL next to the data, and prints a table", {"QUERY"}, "\"STATEMENT\"", 1, 1},
    {"split", "splits a region at KEY", {"SPLIT"}, "KEY", 1, 1},
    {"remove", "takes node ID out of the cluster for good, and waits", {"REMOVE"}, "ID", 1, 1},
    {"status", "regions, leaders, log indexes and zones", {"STATUS"}, "", 0, 0},
};

void add_certify(CLI::App& app, CertifyOptions& options) {
  CLI::App* const certify =
      app.add_subcommand("certify", "Make certificates for the nodes and clients of a cluster");
  certify->add_option("folder", options.folder, "holds the certificates and the CA that signs them")
      ->required();
  certify->add_option("--cluster", options.cluster, "the cluster's name")->capture_default_str();
  certify->add_option("--nodes", options.nodes, "the ids of the nodes")
      ->delimiter(',')
      ->capture_default_str();
  certify->add_option("--clients", options.clients, "names of clients")
      ->delimiter(',')
      ->capture_default_str();
  certify
      ->add_option("--hosts", options.hosts,
                   "host names and IP addresses of the nodes, besides localhost, 127.0.0.1 and ::1")
      ->delimiter(',');
  certify->add_flag("--renew", options.renews,
                    "sign the folder's certificates again, with the same keys, names and hosts");
  certify->footer(
      "Example: patina certify certs --cluster shop --nodes 1,2,3\n"
      "For a node that joins later: patina certify certs --cluster shop --nodes 4");
}

void add_top(CLI::App& app, TopOptions& options) {
  CLI::App* const top = app.add_subcommand("top", "CPU, ops/s and p99 latency of each node");
  top->add_option("--pages", options.pages, "the HTTP ports of the nodes")
      ->delimiter(',')
      ->capture_default_str()
      ->envname("PATINA_PAGES");
  top->add_flag("--why", options.why, "profile for 5 seconds, and name what slows a node down");
  top->footer("Example: patina top --pages 8181,8182,8183");
}

// A folder opens as an empty file, and would pass for a script that has run.
std::string check_script(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored) ? path + " is a folder" : "";
}

void add_demo(CLI::App& app, DemoOptions& options) {
  CLI::App* const demo = app.add_subcommand("demo", "Three nodes on this machine, and a prompt");
  demo->add_option("--keep", options.keep, "keep the data in this folder, and find it there again");
  demo->add_option("--script", options.script, "take the commands from this file, and show them")
      ->check(check_script);
  demo->add_flag("--zones", options.has_zones, "six nodes in three zones, some ms apart");
  demo->footer("Example: patina demo --keep shop, or: echo 'put a 1' | patina demo");
}

void add_kv(CLI::App& app, kv::PromptOptions& options) {
  options.is_read_only = true;  // other nodes hold the same rows
  CLI::App* const verb =
      app.add_subcommand("kv", "Inspect the locks and versions of a stopped node");
  verb->add_option("--db", options.file, "the file rows.db in the node's data folder")->required();
  verb->add_option("script", options.script, "a file of commands; without one, there is a prompt")
      ->check(check_script);
  verb->footer("Example: patina kv --db data1/rows.db, and there: lanes");
}

void add_client_flags(CLI::App& verb, ClientOptions& options) {
  add_guards(verb, options.guards, "a file with the password on its first line");
  verb.add_option("--cluster", options.cluster, "refuse a node of any other cluster")
      ->envname("PATINA_CLUSTER");
}

void add_servers(CLI::App& verb, std::vector<std::string>& servers) {
  verb.add_option("--server", servers, "nodes' addresses: if one dies, the next goes on")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->capture_default_str()
      ->envname("PATINA_SERVER");
}

CLI::App* add_copying(CLI::App& app, const std::string& name, const char* about,
                      BackupOptions& options) {
  CLI::App* const verb = app.add_subcommand(name, about);
  verb->add_option("file", options.file, "the backup, or - for a pipe")->required();
  add_servers(*verb, options.servers);
  add_client_flags(*verb, options.client);
  verb->footer("Example: patina " + name + " shop.backup --server 127.0.0.1:6381,127.0.0.1:6382");
  return verb;
}

void add_backups(CLI::App& app, BackupOptions& options) {
  add_copying(app, "backup", "Write one consistent snapshot of a running cluster to a file",
              options)
      ->add_flag("--force", options.is_forced,
                 "replace a file that is no backup, or a backup with keys by one without");
  add_copying(app, "restore", "Load a backup into an empty cluster", options);
  CLI::App* const verify = app.add_subcommand("verify", "Check a backup, without a cluster");
  verify->add_option("file", options.file, "the backup, or - for a pipe")->required();
  verify->footer("Example: patina verify shop.backup");
}

void add_wait(CLI::App& app, WaitOptions& options) {
  CLI::App* const wait =
      app.add_subcommand("wait", "Wait until all replicas vote and keep up, before a node stops");
  add_servers(*wait, options.servers);
  wait->add_option("--timeout", options.timeout_s, "give up after so many seconds")
      ->check(CLI::Range(1, 1'000'000));
  add_client_flags(*wait, options.client);
  wait->footer("Example: patina wait --server 127.0.0.1:6381 --timeout 600");
}

void add_one_shot(CLI::App& app, const OneShot& shot, ClientOptions& options,
                  std::vector<std::string>& words) {
  CLI::App* const verb = app.add_subcommand(shot.verb, shot.about);
  verb->set_help_flag("--help", "print this help");  // without -h, which may be meant as a key
  verb->add_option("--server", options.server, "a node's address for clients")
      ->capture_default_str()
      ->envname("PATINA_SERVER");
  add_client_flags(*verb, options);
  // CLI11's own conversion to a vector would read "{}" as no word at all.
  const auto take = [&words](const CLI::results_t& typed) {
    words = typed;
    return true;
  };
  if (shot.words_max > 0)
    verb->add_option("words", CLI::callback_t(take), shot.words)
        ->type_name("TEXT")
        ->expected(0, -1)
        ->allow_extra_args();
  verb->footer("Example: patina " + shot.verb + " " +
               (shot.verb == "put"    ? "city Oslo"
                : shot.verb == "query" ? "\"select count(*) from orders\""
                : shot.verb == "remove" ? "3"
                : shot.words_max == 0 ? ""
                                      : "city"));
}

// Without it, "patina foo" would hear that a command is missing.
bool has_verb(const CLI::App& app, const std::string& name) {
  const auto all = app.get_subcommands([](const CLI::App*) { return true; });
  return std::any_of(all.begin(), all.end(),
                     [&](const auto* each) { return each->check_name(name); });
}

int run_verb(int count, char** arguments) {
  CLI::App app("A sharded, replicated, transactional key-value store.", "patina");
  app.set_version_flag("--version", "patina " PATINA_VERSION);
  app.require_subcommand(1);
  NodeOptions node;
  DemoOptions demo;
  ClientOptions client;
  std::vector<std::string> words;
  add_node(app, node);
  TopOptions top;
  add_top(app, top);
  CertifyOptions certify;
  add_certify(app, certify);
  add_demo(app, demo);
  kv::PromptOptions prompt;
  add_kv(app, prompt);
  for (const OneShot& shot : one_shots) add_one_shot(app, shot, client, words);
  BackupOptions backup;
  add_backups(app, backup);
  WaitOptions wait;
  add_wait(app, wait);
  add_config(app);

  // As the labs' other programs: a script alone is played.
  if (count == 2 && std::string_view(arguments[1]).ends_with(".txt")) {
    demo.script = arguments[1];
    return run_demo(demo);
  }
  if (count > 1 && arguments[1][0] != '-' && !has_verb(app, arguments[1]))
    return complain(exit_usage, "there is no command " + std::string(arguments[1]) +
                                    ": patina --help names them");
  try {
    parse_command_line(app, {arguments + 1, arguments + count});
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? exit_done : exit_usage;
  }
  if (app.got_subcommand("node")) return run_node(node);
  if (app.got_subcommand("demo")) return run_demo(demo);
  if (app.got_subcommand("top")) return run_top(top);
  if (app.got_subcommand("certify")) return run_certify(certify);
  if (app.got_subcommand("backup")) return run_backup(backup);
  if (app.got_subcommand("restore")) return run_restore(backup);
  if (app.got_subcommand("verify")) return run_verify(backup.file);
  if (app.got_subcommand("wait")) return run_wait(wait);
  if (app.got_subcommand("kv")) return kv::run_prompt(prompt);
  for (const OneShot& shot : one_shots) {
    if (!app.got_subcommand(shot.verb)) continue;
    if (words.size() < shot.words_min || words.size() > shot.words_max)
      return complain(exit_usage, "it is written: patina " + shot.verb + " " + shot.words +
                                      ". Quotes make one argument of several words");
    std::vector<std::string> command = shot.command;
    command.insert(command.end(), words.begin(), words.end());
    return run_client(client, command);
  }
  return exit_usage;
}

// A socket or a data file must not get the descriptor of a closed standard stream, or the output
// would be written into it. Standard output is opened for reading, so that writes still fail.
void fill_closed_streams() {
  for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; ++stream)
    if (::fcntl(stream, F_GETFD) < 0)
      ::open("/dev/null", stream == STDOUT_FILENO ? O_RDONLY : O_RDWR);
}

}  // namespace

int main(int count, char** arguments) {
  fill_closed_streams();
  const int code = run_verb(count, arguments);
  if (code != exit_done || (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)) return code;
  const std::string cause = std::strerror(errno);
  return complain(exit_disk, "the command has run, but its output is lost: " + cause);
}
