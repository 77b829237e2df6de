// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads grader/peers/peers.json.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/bench_peers.hpp>

#include <nlohmann/json.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

Peer::Kind kind_of_peer(const fs::path& source) {
  if (source.extension() == ".rs") return Peer::Kind::rustc;
  if (source.extension() == ".cpp") return Peer::Kind::cpp;
  return fs::exists(source / "main.go") ? Peer::Kind::go : Peer::Kind::cargo;
}

}  // namespace

std::vector<Peer> load_peers(const fs::path& root, const std::string& lab) {
  const fs::path file = root / "grader/peers/peers.json";
  std::vector<Peer> peers;
  if (!fs::exists(file)) return peers;
  const auto all = nlohmann::json::parse(read_text(file), nullptr, false);
  if (all.is_discarded() || all.value("format", 0) != 1 || !all.contains("peers"))
    throw CourseError(say("bench.bad-peers", file.string()));
  for (const nlohmann::json& entry : all["peers"]) {
    if (entry.value("lab", "") != lab) continue;
    Peer peer;
    peer.side = entry.value("side", "");
    peer.source = root / "grader/peers" / entry.value("source", "");
    peer.kind = kind_of_peer(peer.source);
    peer.crate = entry.value("crate", "");
    peer.header = entry.value("header", "");
    peer.old_header = entry.value("old_header", "");
    peer.import = entry.value("import", "");
    peer.old_import = entry.value("old_import", "");
    peer.program = entry.value("program", "");
    peer.libraries = entry.value("libraries", std::vector<std::string>());
    peer.packages = entry.value("packages", std::map<std::string, std::string>());
    peers.push_back(std::move(peer));
  }
  return peers;
}

}  // namespace grader
