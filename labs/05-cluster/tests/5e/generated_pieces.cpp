// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: random requests and answers. First comes the contract in route_request.hpp as a model, and
// then the generator of its inputs.
#include <patina/cluster/route_request.hpp>
#include <testkit/cluster/drawn_map.hpp>
#include <testkit/work.hpp>

using namespace patina::cluster;
using namespace testkit;
namespace mvcc = patina::mvcc;

// `member` is the key of the request, or its list of keys or mutations.
template <class Asked, auto member>
struct DivisionModel {
  const Asked& asked;
  const RegionMap& map;
  Asked without_keys = asked;
  std::vector<std::pair<Route, Asked>> pieces;
  std::set<std::string> unknown;

  // Each key goes to its region, in order. A divided Prewrite is not whole.
  DivisionModel(const Asked& request, const RegionMap& routes) : asked(request), map(routes) {
    without_keys.*member = {};
    if constexpr (std::is_same_v<Asked, mvcc::Prewrite>) {
      for (const mvcc::Mutation& each : asked.mutations)
        if (Asked* const piece = piece_for(each.key)) piece->mutations.push_back(each);
      for (auto& [route, piece] : pieces) piece.is_whole = asked.is_whole && pieces.size() == 1;
    } else if constexpr (requires { request.keys; }) {
      for (const std::string& key : asked.keys)
        if (Asked* const piece = piece_for(key)) piece->keys.push_back(key);
    } else if (Asked* const piece = piece_for(asked.*member)) {
      *piece = asked;
    }
  }

  // The first key of a region begins its piece. Null: the map has no region for this key.
  Asked* piece_for(const std::string& key) {
    const Route* const route = map.find(key);
    if (route == nullptr) {
      unknown.insert(key);
      return nullptr;
    }
    for (auto& [known, piece] : pieces)
      if (known == *route) return &piece;
    return &pieces.emplace_back(*route, without_keys).second;
  }

  void compare_with(const Division& division) const {
    if (!unknown.empty()) {
      check(division.unknown && unknown.contains(*division.unknown),
            "`unknown` names a key without a region");
      return check(division.pieces.empty(), "with an unknown key there are no pieces");
    }
    check(!division.unknown, "no key is unknown");
    REQUIRE(division.pieces.size() == pieces.size());
    for (std::size_t i = 0; i < pieces.size(); ++i) {
      const auto& [route, piece] = division.pieces[i];
      check(route == pieces[i].first,
            "pieces have their regions' routes, in the order of their first keys");
      check(to_bytes(get<Asked>(piece)) == to_bytes(pieces[i].second),
            "a piece is the request with its region's keys, and is whole only if it has all");
    }
  }
};

template <class Reply>
static Reply joined_answer(const std::vector<Reply>& pieces) {
  return get<Reply>(join(std::vector<mvcc::Answer>(pieces.begin(), pieces.end())));
}

static void check_joined(const std::vector<mvcc::Prewrite::Answer>& pieces) {
  std::multiset<std::string> blockers;
  std::set<std::string> conflicts;
  for (const auto& piece : pieces) {
    for (const auto& each : piece.blockers) blockers.insert(to_bytes(each));
    if (piece.conflict) conflicts.insert(to_bytes(piece.conflict));
  }
  const auto all = joined_answer(pieces);
  std::multiset<std::string> named;
  for (const auto& each : all.blockers) named.insert(to_bytes(each));
  check(named == blockers, "the Prewrite has the blockers of all pieces");
  check(!all.committed, "a Prewrite of several pieces is not committed");
  if (conflicts.empty())
    check(!all.conflict, "the Prewrite has no conflict");
  else
    check(conflicts.contains(to_bytes(all.conflict)), "the Prewrite has the conflict of a piece");
}

static void check_joined(const std::vector<mvcc::Commit::Answer>& pieces) {
  using Outcome = mvcc::Commit::Outcome;
  const auto all = joined_answer(pieces);
  mvcc::Commit::Answer expected{Outcome::committed, {}};
  for (const auto& piece : pieces) {
    if (piece.outcome == Outcome::rolled_back)
      return check(all.outcome == Outcome::rolled_back, "the Commit is rolled back, as a piece is");
    if (piece.outcome == Outcome::too_early)
      expected = {Outcome::too_early, std::max(expected.min_commit, piece.min_commit)};
  }
  check(all.outcome == expected.outcome, "the Commit is too early just if a piece is");
  REQUIRE(all.min_commit.value() == expected.min_commit.value());
}

static void check_joined(const std::vector<mvcc::Rollback::Answer>& pieces) {
  mvcc::Rollback::Answer expected;
  for (const auto& piece : pieces)
    if (piece.committed) expected = piece;
  check(joined_answer(pieces) == expected, "the Rollback is too late just if a piece is");
}

// Gives every field of a request or an answer a random value.
template <class T>
static void draw_fields(T& value, Dice& dice, std::size_t items_max) {
  if constexpr (std::is_same_v<T, std::string>) {
    value = draw_key(dice);
  } else if constexpr (requires { fields(value); }) {
    std::apply([&](auto&... each) { (draw_fields(each, dice, items_max), ...); }, fields(value));
  } else if constexpr (requires { value.resize(0); }) {
    value.resize(dice.size(items_max));
    for (auto& each : value) draw_fields(each, dice, 1);
  } else if constexpr (requires { value.reset(); }) {
    if (dice.one_in(2)) draw_fields(*(value = typename T::value_type{}), dice, 3);
  } else {
    value = T(sizeof(T) == 1 ? dice.below(2) : draw_number(dice));
  }
}

struct RequestGenerator : DrawnMap {
  using DrawnMap::DrawnMap;

  static std::string show(const std::string& key) { return " " + show_key(key); }
  static std::string show(const mvcc::Mutation& mutation) { return show(mutation.key); }
  template <class Item>
  static std::string show(const std::vector<Item>& items) {
    if (items.size() > 8) return numbered(" ", items.size()) + " keys";
    std::string text;
    for (const Item& item : items) text += show(item);
    return text;
  }

  template <class Asked, auto member>
  void request(Dice& dice) {
    Asked asked;
    draw_fields(asked, dice, dice.one_in(12) ? 300 : 4);
    if constexpr (std::is_same_v<Asked, mvcc::Prewrite>) {
      std::set<std::string> keys;
      std::erase_if(asked.mutations, [&](auto& each) { return !keys.insert(each.key).second; });
    }
    const std::string shown_keys = show(asked.*member);
    if (shown_keys.empty()) return;
    const std::string kind = testkit::detail::type_text(testkit::detail::type_signature<Asked>());
    step("divide a " + kind + " of" + shown_keys);
    DivisionModel<Asked, member>(asked, map).compare_with(divide(asked, map));

    std::vector<typename Asked::Answer> single(1);
    draw_fields(single[0], dice, 3);
    check(joined_answer(single) == single[0], "join leaves a single answer unchanged");
  }

  void answers(Dice& dice) {
    using Outcome = mvcc::Commit::Outcome;
    const std::size_t count = 2 + dice.size(dice.one_in(8) ? 300 : 3);
    const std::size_t rarity = 1 + dice.below(count);  // of a piece that does not just succeed
    const mvcc::Timestamp committed{draw_number(dice)};
    std::vector<mvcc::Prewrite::Answer> prewrites(count);
    std::vector<mvcc::Commit::Answer> commits(count);
    std::vector<mvcc::Rollback::Answer> rollbacks(count);
    for (std::size_t i = 0; i < count; ++i) {
      if (dice.one_in(rarity)) draw_fields(prewrites[i], dice, dice.one_in(20) ? 300 : 2);
      if (dice.one_in(rarity))
        commits[i] = {Outcome::too_early, mvcc::Timestamp{draw_number(dice)}};
      if (dice.one_in(2 * count)) commits[i] = {Outcome::rolled_back, {}};
      if (prewrites[i].conflict) rollbacks[i].committed = committed;
    }
    step(numbered("join the answers to a Prewrite, a Commit and a Rollback; pieces: ", count));
    check_joined(prewrites);
    check_joined(commits);
    check_joined(rollbacks);
  }
};

static void check_routing_cost() {
  using namespace mvcc;
  const RuleScope scope("cluster.cost");
  check_work([](Meter& meter) {
    RegionMap map;
    map.report({{GroupId{1}, {"", "m"}}, {}});
    map.report({{GroupId{2}, {"m", {}}}, {}});
    Commit commit;
    Prewrite prewrite;
    std::vector<mvcc::Answer> answers;
    for (int i = 0; i < meter.size(); ++i) {
      const std::string& key = commit.keys.emplace_back(numbered(i % 2 == 0 ? "a" : "z", i));
      prewrite.mutations.push_back({{}, key, ""});
      answers.emplace_back(Prewrite::Answer{{{key, {}}}, {}, {}});
    }
    meter.all("divide a Commit", [&] { REQUIRE(divide(commit, map).pieces.size() == 2); });
    meter.all("divide a Prewrite", [&] { REQUIRE(divide(prewrite, map).pieces.size() == 2); });
    meter.all("join", [&] {
      REQUIRE(get<Prewrite::Answer>(join(answers)).blockers.size() == answers.size());
    });
  });
}

TEST_CASE("5e.35 Any request is divided and joined without loss, with linear work", "[5e.35]") {
  using namespace mvcc;
  using Draw = RequestGenerator;
  check_sequences<Draw>(
      {&Draw::split, &Draw::split_partly_heard, &Draw::request<Prewrite, &Prewrite::mutations>,
       &Draw::request<Commit, &Commit::keys>, &Draw::request<Rollback, &Rollback::keys>,
       &Draw::request<Resolve, &Resolve::keys>, &Draw::request<Get, &Get::key>,
       &Draw::request<CheckStatus, &CheckStatus::primary>,
       &Draw::request<Heartbeat, &Heartbeat::primary>, &Draw::answers},
      4000, Shrink::numbers);
  if (broken_rules() == 0) check_routing_cost();
}
