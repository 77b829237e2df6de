// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/hello.hpp>

#include <patina/storage/bytes_io.hpp>

#include <utility>

namespace patina::cluster {

std::string encode(const Hello& hello) {
  storage::ByteWriter writer;
  writer.text("patina");
  writer.number(hello.version);
  writer.text(hello.caller.cluster);
  writer.number(hello.caller.node.value());
  writer.number(hello.to.value());
  return std::move(writer).take();
}

std::optional<Hello> decode_hello(std::string_view bytes) {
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

std::string objection(const std::optional<Hello>& hello, const Identity& own) {
  if (!hello) return "the caller is no node of Patina";
  if (hello->version != protocol_version)
    return "the caller speaks version " + std::to_string(hello->version) +
           " of the protocol, and this node version " + std::to_string(protocol_version) +
           ". Stop all nodes, and start them all with the newer release";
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
