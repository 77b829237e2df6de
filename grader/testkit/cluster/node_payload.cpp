// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/node_payload.hpp>

#include <patina/codecs/question_codecs.hpp>
#include <testkit/cluster/frame_payload.hpp>

namespace testkit::cluster {

namespace {

std::string tell_reply(const patina::cluster::Reply& reply) {
  using namespace patina::mvcc;
  if (const auto* const trouble = std::get_if<patina::cluster::Trouble>(&reply))
    return "trouble: " + std::string(name_of(trouble->kind));
  if (std::holds_alternative<Timestamp>(reply)) return "with a timestamp";
  const auto* const answer = std::get_if<Answer>(&reply);
  if (const auto* const get = std::get_if<Get::Answer>(answer); get != nullptr && get->value)
    return "with the value " + cluster::quoted(*get->value);
  if (const auto* const prewrite = std::get_if<Prewrite::Answer>(answer)) {
    if (prewrite->conflict) return "with a write conflict";
    if (prewrite->committed) return "with a commit timestamp";
  }
  return "with its result";
}

}  // namespace

std::string tell_raft(std::string_view payload) {
  using namespace patina::cluster;
  // Only this many of the frame's messages are described. A node with many regions sends many
  // messages in one frame.
  static constexpr int told_max = 3;
  std::string text;
  int told = 0;
  for (ByteReader reader(payload); !reader.is_at_end(); ++told) {
    std::uint8_t kind = reader.byte();
    if (kind == patina::cluster::detail::boot_stamp) {
      reader.number();
      reader.number();
      kind = reader.byte();
    }
    const bool is_message = kind == patina::cluster::detail::raft_message;
    const GroupId group{reader.number()};
    const std::string name = group == map_group ? "map" : "region " + to_string(group);
    const std::string what =
        is_message ? ": " + patina::raft::describe(get_message(reader)) : " is not here";
    if (!reader.is_whole()) return "";
    if (told < told_max) text += (told > 0 ? "; " : "") + name + what;
  }
  return told > told_max ? text + "; and " + std::to_string(told - told_max) + " more" : text;
}

std::string tell_node_payload(std::string_view kind, std::string_view payload) {
  using namespace patina::cluster;
  if (kind == "message") return tell_raft(payload);
  if (kind == "question")
    if (const std::optional<Question> question = from_bytes<Question>(payload))
      return std::string(kind_of(*question));
  if (kind == "answer")
    if (const std::optional<Reply> reply = from_bytes<Reply>(payload)) return tell_reply(*reply);
  return "";
}

}  // namespace testkit::cluster
