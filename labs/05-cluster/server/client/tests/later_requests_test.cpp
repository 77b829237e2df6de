// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Requests and fields of lab 04's tasks beyond the core, as a cluster sends, divides and joins
// them.
#include <patina/cluster/codec.hpp>
#include <patina/cluster/questions.hpp>
#include <server/client/later_requests.hpp>

#include <catch2/catch.hpp>

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace patina;
using namespace patina::cluster;
using mvcc::CheckSecondaries;
using mvcc::Prewrite;
using mvcc::Timestamp;
using Keys = std::vector<std::string>;

namespace {

template <class Asked>
Asked sent(const Asked& asked) {
  const auto arrived = from_bytes<mvcc::Request>(to_bytes(mvcc::Request(asked)));
  REQUIRE(arrived.has_value());
  return std::get<Asked>(*arrived);
}

// Region 1 holds the keys before "m", and region 2 the others.
RegionMap two_regions() {
  RegionMap map;
  map.report({{GroupId{1}, {"", "m"}, Epoch{2}}, raft::NodeId{1}});
  map.report({{GroupId{2}, {"m", {}}, Epoch{2}}, raft::NodeId{1}});
  return map;
}

mvcc::Answer locked(std::optional<Timestamp> min_commit) {
  Prewrite::Answer answer;
  answer.min_commit = min_commit;
  return answer;
}
std::optional<Timestamp> joined(std::vector<mvcc::Answer> answers) {
  return std::get<Prewrite::Answer>(join_any(std::move(answers))).min_commit;
}

}  // namespace

TEST_CASE("A node reads what clients ask for an async commit and for serializable transactions") {
  const Prewrite prewrite{Timestamp{20}, "a", {}, 1000, false, Keys{"b", "z"}, Timestamp{90}};
  CHECK(sent(prewrite).secondaries == Keys{"b", "z"});
  CHECK(sent(prewrite).max_commit == Timestamp{90});
  CHECK(sent(CheckSecondaries{Timestamp{20}, {"b"}, true}).is_overdue);
  mvcc::Scan scan;
  scan.since = Timestamp{20};
  CHECK(sent(scan).since == Timestamp{20});
}

TEST_CASE("Each region is asked about its own keys of an async commit") {
  const CheckSecondaries check{Timestamp{20}, {"b", "z", "c"}, true};
  const Division division = divide_any(check, two_regions());
  REQUIRE(division.pieces.size() == 2);
  CHECK(std::get<CheckSecondaries>(division.pieces[0].request).keys == Keys{"b", "c"});
  CHECK(std::get<CheckSecondaries>(division.pieces[1].request).keys == Keys{"z"});
  CHECK(std::get<CheckSecondaries>(division.pieces[1].request).is_overdue);
}

TEST_CASE("An async commit over two regions commits at the later of their moments") {
  CHECK(joined({locked(Timestamp{31}), locked(Timestamp{47})}) == Timestamp{47});
  CHECK(joined({locked(Timestamp{47}), locked(Timestamp{31})}) == Timestamp{47});
  // One region has ordinary locks: the transaction takes two phases.
  CHECK(joined({locked(Timestamp{31}), locked(std::nullopt)}) == std::nullopt);
  CHECK(joined({locked(std::nullopt), locked(Timestamp{31})}) == std::nullopt);
  using State = CheckSecondaries::State;
  const mvcc::Answer stands = CheckSecondaries::Answer{State::locked, Timestamp{31}};
  const mvcc::Answer missing = CheckSecondaries::Answer{State::missing, {}};
  CHECK(std::get<CheckSecondaries::Answer>(join_any({stands, missing})).state == State::missing);
}
