// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/drawn_reads.hpp>

#include <patina/codecs/question_codecs.hpp>

#include <array>

namespace testkit::cluster {

std::uint64_t draw_read_base(Dice& dice) {
  return std::array<std::uint64_t, 4>{0, 5, (1ULL << 32) - 2, 1ULL << 60}.at(dice.below(4));
}

Timestamp draw_read_timestamp(Dice& dice) {
  const std::uint64_t base = draw_read_base(dice);
  return Timestamp{1 + base + dice.below(3)};
}

Trouble draw_read_trouble(Dice& dice) {
  Trouble trouble;
  trouble.kind = static_cast<Trouble::Kind>(dice.below(7));
  if (trouble.kind == Trouble::Kind::not_leader) trouble.leader = NodeId{dice.below(4)};
  if (trouble.kind == Trouble::Kind::epoch_changed) trouble.regions.resize(1 + dice.below(2));
  if (trouble.kind == Trouble::Kind::failed) trouble.what = numbered("error ", dice.below(2));
  return trouble;
}

void check_reply_is(const Reply& reply, const Reply& expected, const char* rule) {
  if (patina::cluster::to_bytes(reply) == patina::cluster::to_bytes(expected)) return;
  check(false, rule,
        text_of(reply) == text_of(expected)
            ? "the reply `" + text_of(expected) + "` is passed on with all of its fields"
            : "the reply is `" + text_of(expected) + "`; actual: `" + text_of(reply) + "`");
}

}  // namespace testkit::cluster
