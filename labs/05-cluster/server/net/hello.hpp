// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Hello: the first frame on a connection between two nodes. It says who is calling, and whom.
//
// Interface:
//   encode(hello), decode_hello(bytes)   the bytes, and back; std::nullopt if they are no hello
//   objection(hello, own)                why a node refuses the caller; empty: it accepts
//
// Grammar (patina/storage/bytes_io.hpp):
//   hello = "patina" version cluster node to, where the mark and the cluster are texts, and the
//   others numbers. The mark comes first and never changes, so two versions recognise each other.
// Thread rule: plain functions.
#pragma once

#include <patina/cluster/transport.hpp>
#include <patina/storage/bytes_io.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::cluster {

// Rises when frames of the old and of the new program would misunderstand each other.
inline constexpr std::uint64_t protocol_version = 3;

struct Identity {
  std::string cluster;  // all nodes of a cluster have the same
  NodeId node;
};

struct Hello {
  std::uint64_t version = protocol_version;
  Identity caller{};
  NodeId to{};
};

inline constexpr std::size_t hello_bytes_max = 1024;

inline std::string encode(const Hello& hello) {
  storage::ByteWriter writer;
  writer.text("patina");
  writer.number(hello.version);
  writer.text(hello.caller.cluster);
  writer.number(hello.caller.node.value());
  writer.number(hello.to.value());
  return std::move(writer).take();
}

// Of another version only the version is read.
inline std::optional<Hello> decode_hello(std::string_view bytes) {
  storage::ByteReader reader(bytes);
  if (reader.text() != "patina") return std::nullopt;
  Hello hello;
  hello.version = reader.number();
  if (reader.is_whole() && hello.version != protocol_version) return hello;
  hello.caller.cluster = reader.text();
  hello.caller.node = NodeId{reader.number()};
  hello.to = NodeId{reader.number()};
  if (!reader.is_whole() || !reader.is_at_end()) return std::nullopt;
  return hello;
}

inline std::string objection(const std::optional<Hello>& hello, const Identity& own) {
  if (!hello) return "the caller is no node of Patina";
  if (hello->version != protocol_version)
    return "the caller speaks version " + std::to_string(hello->version) +
           " of the protocol, and this node version " + std::to_string(protocol_version);
  if (hello->caller.cluster != own.cluster)
    return "the caller is of cluster \"" + hello->caller.cluster + "\", and this node of \"" +
           own.cluster + "\"";
  if (hello->to != own.node)
    return "the caller wants node " + to_string(hello->to) + ", and this is node " +
           to_string(own.node);
  if (hello->caller.node == NodeId{}) return "the caller has no number";
  if (hello->caller.node == own.node) return "the caller says that it is this very node";
  return "";
}

}  // namespace patina::cluster
