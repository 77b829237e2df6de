// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: random requests and answers. This file has a model of the contract of divide(), and then the
// generator of the inputs. join_model.hpp models the contract of join().
#include <patina/cluster/route_request.hpp>
#include <testkit/cluster/drawn_fields.hpp>
#include <testkit/cluster/drawn_map.hpp>
#include <testkit/cluster/join_model.hpp>
#include <testkit/reach.hpp>
#include <testkit/work.hpp>

using namespace patina::cluster;
using namespace testkit;
namespace mvcc = patina::mvcc;

// `member` points to the request's field that holds its key, its keys or its mutations.
template <class Asked, auto member>
struct DivisionModel {
  const Asked& asked;
  const RegionMap& map;
  Asked without_keys = asked;
  std::vector<std::pair<Route, Asked>> pieces;
  std::set<std::string> unknown;

  // A piece is the part of a request that goes to one region. Each key goes to its region's piece,
  // in order. If a Prewrite is divided into several pieces, their is_whole must be false.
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

  // Returns the piece for the region of `key`, and creates it on first use. Returns null if the map
  // has no region for this key.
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

// The keys of a request, and how they fall into the map's regions, for measuring coverage.
struct KeysInMap {
  const RegionMap& map;
  std::vector<std::string> keys;

  Kinds kinds() const {
    const std::vector<Route> routes = map.routes();
    std::vector<const Route*> visits;  // the keys' regions, without consecutive duplicates
    bool is_at_border = false;
    bool lacks_leader = false;
    for (const std::string& key : keys) {
      const Route* const route = map.find(key);
      if (visits.empty() || visits.back() != route) visits.push_back(route);
      is_at_border |= route != nullptr && route->region.keys.begin == key;
      lacks_leader |= route != nullptr && route->leader == NodeId{};
    }
    const std::set<const Route*> regions(visits.begin(), visits.end());
    const bool is_known = !regions.contains(nullptr);
    return {
        {"an empty map", routes.empty()},
        {"the first key is in a gap", !routes.empty() && visits.front() == nullptr},
        {"a region's first key", is_known && is_at_border},
        {"a region without a leader", is_known && lacks_leader},
        {"one region", is_known && regions.size() == 1},
        {"only a later key is in a gap", !is_known && visits.front() != nullptr},
        {"regions in key order", is_known && regions.size() > 1 && std::ranges::is_sorted(keys)},
        {"a region comes again", is_known && visits.size() > regions.size()},
        {"more than 8 regions", is_known && regions.size() > 8}};
  }
};

// The pairs of a request and a state that cannot occur, for measuring coverage: these requests have
// one key, and these states need several.
static Reach::Pairs pairs_that_need_two_keys() {
  Reach::Pairs pairs;
  for (const char* const request : {"Get", "CheckStatus", "Heartbeat"})
    for (const char* const kind : {"only a later key is in a gap", "regions in key order",
                                   "a region comes again", "more than 8 regions"})
      pairs.emplace_back(request, kind);
  return pairs;
}

static const Reach divide_reach("5e divide",
                                {"Prewrite", "Commit", "Rollback", "Resolve", "Get", "CheckStatus",
                                 "Heartbeat"},
                                pairs_that_need_two_keys());

// The pieces' answers, for measuring coverage. A piece "objects" if it does not simply succeed.
template <class Reply>
struct PieceAnswers {
  const std::vector<Reply>& pieces;

  Kinds kinds() const {
    const auto count = std::ssize(pieces);
    const auto objections = count - std::count(pieces.begin(), pieces.end(), Reply{});
    const bool is_first = pieces.front() != Reply{};
    const bool is_last = pieces.back() != Reply{};
    return {{"a single piece", count == 1},
            {"more than 16 pieces", count > 16},
            {"no piece objects", count > 1 && objections == 0},
            {"only the first objects", count > 1 && objections == 1 && is_first},
            {"only an inner one objects", objections == 1 && !is_first && !is_last},
            {"only the last objects", count > 1 && objections == 1 && is_last},
            {"all object", count > 1 && objections == count}};
  }
};

// Measures the coverage of join(). A Resolve never objects, because its answer has no fields. Get,
// CheckStatus and Heartbeat are not listed, because they are never divided. For them, request()
// checks that join() leaves a single answer unchanged.
static const Reach join_reach("5e join", {"Prewrite", "Commit", "Rollback", "Resolve"},
                              {{"Resolve", "only the first objects"},
                               {"Resolve", "only an inner one objects"},
                               {"Resolve", "only the last objects"},
                               {"Resolve", "all object"}});

struct RequestGenerator : DrawnMap {
  explicit RequestGenerator(Dice& dice) : DrawnMap(dice) {
    for (int left = dice.one_in(2) ? 24 : 0; left > 0; --left) split(dice);
  }

  static std::string show(const std::vector<std::string>& keys) {
    if (keys.size() > 8) return numbered(" ", keys.size()) + " keys";
    std::string text;
    for (const std::string& key : keys) text += " " + show_key(key);
    return text;
  }

  // Picks a random key, which is often a region's first key or the key just after it.
  std::string draw_key_of_request(Dice& dice) const {
    if (!dice.one_in(3)) return draw_key(dice);
    const std::string& begin = current[dice.below(current.size())].keys.begin;
    return dice.one_in(2) ? begin + '\0' : begin;
  }

  // Picks a request's keys. Sometimes they avoid the map's gaps, and sometimes they are sorted.
  std::vector<std::string> draw_keys(Dice& dice) const {
    const std::size_t count = dice.one_in(6) ? 20 + dice.size(280) : 1 + dice.size(3);
    const bool avoids_gaps = dice.one_in(2);
    std::vector<std::string> keys = {draw_key_of_request(dice)};
    for (std::size_t i = 1; i < count; ++i) {
      const std::string key = draw_key_of_request(dice);
      if (!avoids_gaps || map.find(key) != nullptr) keys.push_back(key);
    }
    if (dice.one_in(4)) std::sort(keys.begin(), keys.end());
    return keys;
  }

  // Removes duplicate keys, and makes a mutation of each. Usually one of the keys becomes the
  // primary key, and the others the secondaries of an async commit.
  static void set_keys(mvcc::Prewrite& asked, std::vector<std::string>& keys, Dice& dice) {
    std::set<std::string> seen;
    std::erase_if(keys, [&](const std::string& key) { return !seen.insert(key).second; });
    asked.mutations.clear();
    for (const std::string& key : keys) {
      const auto kind = static_cast<mvcc::LockKind>(dice.below(2));
      asked.mutations.push_back({kind, key, draw_key(dice)});
    }
    if (!dice.one_in(2)) return;
    asked.primary = keys[dice.below(keys.size())];
    seen.erase(asked.primary);
    if (asked.secondaries) asked.secondaries->assign(seen.begin(), seen.end());
    if (asked.secondaries && dice.one_in(2)) std::ranges::reverse(*asked.secondaries);
  }

  template <class Asked, auto member>
  void request(Dice& dice) {
    std::vector<std::string> keys = draw_keys(dice);
    Asked asked;
    draw_fields(asked, dice, 2);
    if constexpr (std::is_same_v<Asked, mvcc::Prewrite>) {
      set_keys(asked, keys, dice);
    } else if constexpr (requires { asked.keys; }) {
      asked.keys = keys;
    } else {
      keys.resize(1);
      asked.*member = keys[0];
    }
    const std::string kind = testkit::detail::type_text(testkit::detail::type_signature<Asked>());
    step("divide a " + kind + " of" + show(keys));
    divide_reach.count(kind, KeysInMap{map, std::move(keys)});
    DivisionModel<Asked, member>(asked, map).compare_with(divide(asked, map));

    std::vector<typename Asked::Answer> single(1);
    draw_fields(single[0], dice, 3);
    if constexpr (std::is_same_v<Asked, mvcc::Prewrite> || requires { asked.keys; })
      join_reach.count(kind, PieceAnswers<typename Asked::Answer>{single});
    check(join_model::joined_answer(single) == single[0], "join leaves a single answer unchanged");
  }

  template <class Reply>
  static void check_join(const char* request, const std::vector<Reply>& pieces) {
    join_reach.count(request, PieceAnswers<Reply>{pieces});
    join_model::check_joined(pieces);
  }

  void answers(Dice& dice) {
    using Outcome = mvcc::Commit::Outcome;
    const std::size_t count = 2 + dice.size(dice.one_in(8) ? 300 : 3);
    const std::size_t rarity = 1 + dice.below(count);  // one in this many pieces objects
    const mvcc::Timestamp committed{draw_number(dice)};
    std::vector<mvcc::Prewrite::Answer> prewrites(count);
    std::vector<mvcc::Commit::Answer> commits(count);
    std::vector<mvcc::Rollback::Answer> rollbacks(count);
    for (std::size_t i = 0; i < count; ++i) {
      if (dice.one_in(rarity)) draw_fields(prewrites[i], dice, dice.one_in(20) ? 300 : 2);
      if (dice.one_in(rarity))
        commits[i] = {Outcome::too_early, mvcc::Timestamp{draw_number(dice)}};
      if (dice.one_in(2 * count)) commits[i] = {Outcome::rolled_back, {}};
      if (dice.one_in(rarity + 1)) rollbacks[i].committed = committed;
    }
    step(numbered("join the answers to each kind of divided request; pieces: ", count));
    check_join("Prewrite", prewrites);
    check_join("Commit", commits);
    check_join("Rollback", rollbacks);
    check_join("Resolve", std::vector<mvcc::Resolve::Answer>(count));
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
    prewrite.secondaries.emplace();
    std::vector<mvcc::Answer> answers;
    for (int i = 0; i < meter.size(); ++i) {
      const std::string& key = commit.keys.emplace_back(numbered(i % 2 == 0 ? "a" : "z", i));
      prewrite.mutations.push_back({{}, key, ""});
      prewrite.secondaries->push_back(key);
      answers.emplace_back(Prewrite::Answer{{{key, {}}}, {}, {}});
    }
    meter.all("divide a Commit", [&] { REQUIRE(divide(commit, map).pieces.size() == 2); });
    meter.all("divide a Prewrite", [&] { REQUIRE(divide(prewrite, map).pieces.size() == 2); });
    Rollback rollback;
    Resolve resolve;
    rollback.keys = resolve.keys = commit.keys;
    meter.all("divide a Rollback", [&] { REQUIRE(divide(rollback, map).pieces.size() == 2); });
    meter.all("divide a Resolve", [&] { REQUIRE(divide(resolve, map).pieces.size() == 2); });
    const std::vector<mvcc::Answer> commits(answers.size(), Commit::Answer{});
    const std::vector<mvcc::Answer> rollbacks(answers.size(), Rollback::Answer{});
    meter.all("join the answers of a Commit and of a Rollback", [&] {
      static_cast<void>(join(commits));
      static_cast<void>(join(rollbacks));
    });
    meter.all("join", [&] {
      REQUIRE(get<Prewrite::Answer>(join(answers)).blockers.size() == answers.size());
    });
  });
}

TEST_CASE("5e.35 Any request is divided and joined without loss, with linear work", "[5e.35]") {
  using namespace mvcc;
  using Draw = RequestGenerator;
  check_sequences<Draw>(
      {&Draw::split, &Draw::split_partly_heard, &Draw::forget,
       &Draw::request<Prewrite, &Prewrite::mutations>, &Draw::request<Commit, &Commit::keys>,
       &Draw::request<Rollback, &Rollback::keys>, &Draw::request<Resolve, &Resolve::keys>,
       &Draw::request<Get, &Get::key>, &Draw::request<CheckStatus, &CheckStatus::primary>,
       &Draw::request<Heartbeat, &Heartbeat::primary>, &Draw::answers},
      5000, Shrink::numbers);
  if (broken_rules() == 0) check_routing_cost();
}
