// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: random requests, answers and region errors, at a client whose map is partly out of date.
#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/work.hpp>

#include <span>

using namespace patina::cluster;
using namespace testkit;
namespace mvcc = patina::mvcc;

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

struct ClientModel {
  RegionMap map;
  std::vector<Region> current, history;

  explicit ClientModel(Dice& dice)
      : current{{first_region, {}, Epoch{draw_number(dice)}}}, history(current) {
    map.report({current[0], NodeId{1}});
  }
  static NodeId draw_node(Dice& dice) { return NodeId{wide_id(dice.below(4)) - 1}; }
  template <bool is_always_heard>
  void split(Dice& dice) {
    const std::string at = draw_key(dice);
    Region& left = *std::ranges::find_if(current, [&](auto& each) { return each.keys.has(at); });
    if (at == left.keys.begin) return;
    const Region right{GroupId{wide_id(current.size())}, {at, left.keys.end}, ++left.epoch};
    left.keys.end = at;
    for (const Region& half : {left, right}) {
      history.push_back(half);
      if (!is_always_heard && dice.one_in(2)) continue;
      step("the map learns " + show_region(half));
      map.report({half, draw_node(dice)});
    }
    current.push_back(right);
  }

  // `member` is the key of the request, or its list of keys or mutations.
  template <class Asked, auto member>
  void request(Dice& dice) {
    Asked asked;
    draw_fields(asked, dice, dice.one_in(12) ? 300 : 4);
    std::vector<std::pair<Route, Asked>> pieces;
    std::set<std::string> keys, unknown;
    Asked bare = asked;
    bare.*member = {};
    const auto share_of = [&](const std::string& key) -> auto& {
      const Route* const route = map.find(key);
      if (route == nullptr) unknown.insert(key);
      for (auto& [known, piece] : pieces)
        if (route == nullptr || known == *route) return piece.*member;
      return pieces.emplace_back(route == nullptr ? Route{} : *route, bare).second.*member;
    };
    if constexpr (std::is_same_v<Asked, mvcc::Prewrite>) {
      std::erase_if(asked.mutations, [&](auto& each) { return !keys.insert(each.key).second; });
      for (const auto& each : asked.mutations) share_of(each.key).push_back(each);
      for (auto& piece : pieces) piece.second.is_whole &= pieces.size() == 1;
    } else if constexpr (requires { asked.keys; }) {
      for (const std::string& key : asked.keys) share_of(key).push_back(key);
    } else {
      share_of(asked.*member) = asked.*member;
    }
    if (pieces.empty()) return;
    step(numbered("divide a request of index() ", mvcc::Request(bare).index()));
    const Division division = divide(asked, map);
    check(division.unknown ? unknown.contains(*division.unknown) : unknown.empty(),
          "`unknown` names a key without a region, if there is one");
    REQUIRE(division.pieces.size() == (unknown.empty() ? pieces.size() : 0));
    for (std::size_t i = 0; const auto& [route, piece] : division.pieces)
      check(route == pieces[i].first && to_bytes(get<Asked>(piece)) == to_bytes(pieces[i++].second),
            "pieces are in the order of their first keys, and are the request with fewer keys");
    typename Asked::Answer answer;
    draw_fields(answer, dice, 3);
    check(get<decltype(answer)>(join({answer})) == answer, "join leaves a single answer unchanged");
  }

  void join_answers(Dice& dice) {
    using Outcome = mvcc::Commit::Outcome;
    const std::size_t count = 2 + dice.size(dice.one_in(8) ? 300 : 3),
                      rarity = 1 + dice.below(count);
    step(numbered("join the answers to a Prewrite, a Commit and a Rollback; pieces: ", count));
    std::vector<mvcc::Answer> prewrites, commits, rollbacks;
    std::multiset<std::string> blockers, conflicts, joined;
    std::map<Outcome, std::set<mvcc::Timestamp>> outcomes;
    const mvcc::Rollback::Answer late{mvcc::Timestamp{draw_number(dice)}}, in_time{};
    for (std::size_t i = 0; i < count; ++i) {
      mvcc::Prewrite::Answer prewrite;
      if (dice.one_in(rarity)) draw_fields(prewrite, dice, dice.one_in(20) ? 300 : 2);
      for (const auto& each : prewrite.blockers) blockers.insert(to_bytes(each));
      if (prewrite.conflict) conflicts.insert(to_bytes(prewrite.conflict));
      mvcc::Commit::Answer commit;
      if (dice.one_in(rarity)) commit = {Outcome::too_early, mvcc::Timestamp{draw_number(dice)}};
      if (dice.one_in(2 * count)) commit = {Outcome::rolled_back, {}};
      outcomes[commit.outcome].insert(commit.min_commit);
      prewrites.emplace_back(prewrite);
      commits.emplace_back(commit);
      rollbacks.emplace_back(prewrite.conflict ? late : in_time);
    }
    const auto all = get<mvcc::Prewrite::Answer>(join(prewrites));
    for (const auto& each : all.blockers) joined.insert(to_bytes(each));
    check(joined == blockers && !all.committed,
          "the Prewrite has all blockers, and is not committed");
    check(all.conflict ? conflicts.contains(to_bytes(all.conflict)) : conflicts.empty(),
          "the Prewrite has the conflict of a piece, if there is one");
    const auto commit = get<mvcc::Commit::Answer>(join(commits));
    const auto& [outcome, times] = *outcomes.rbegin();
    check(outcomes.contains(Outcome::rolled_back)
              ? commit.outcome == Outcome::rolled_back
              : commit == mvcc::Commit::Answer{outcome, *times.rbegin()},
          "the Commit has the worst outcome, and the highest min_commit");
    check(get<mvcc::Rollback::Answer>(join(rollbacks)) == (conflicts.empty() ? in_time : late),
          "the Rollback is too late if a piece was");
  }

  void hear(Dice& dice) {
    using Kind = Trouble::Kind;
    const auto recent = [&] { return history[history.size() - 1 - dice.size(history.size() - 1)]; };
    const Route asked{recent(), draw_node(dice)};
    const auto kind = static_cast<Kind>(dice.below(dice.one_in(2) ? 2 : 7));
    Trouble trouble{kind, draw_node(dice), {}, dice.one_in(2) ? "" : "why"};
    step(show_region(asked.region) + numbered(" at node ", asked.leader.value()) + " answers " +
         std::string(name_of(kind)) + numbered(", leader ", trouble.leader.value()));
    std::vector<Route> told;
    if (kind == Kind::not_leader) told = {{asked.region, trouble.leader}};
    if (kind == Kind::epoch_changed) told.resize(dice.size(dice.one_in(8) ? 70 : 3));
    for (Route& each : kind == Kind::epoch_changed ? std::span(told) : std::span<Route>()) {
      each = {trouble.regions.emplace_back(recent()), asked.leader};
      step("it names " + show_region(each.region));
    }
    const std::vector<Route> before = map.routes();
    const Next next = react(trouble, asked, map);
    const auto holds = [&](const Route& route, bool with_leader = true) {
      const Route* const found = map.find(route.region.keys.begin);
      return found != nullptr && (with_leader ? *found == route : found->region == route.region);
    };
    const auto newest = [](const std::vector<Route>& routes, const Route& at) {
      Epoch epoch{0};
      for (const auto& [region, leader] : routes)
        if (region.keys.overlaps(at.region.keys)) epoch = std::max(epoch, region.epoch);
      return epoch;
    };
    bool must_ask = false, may_ask = false;
    std::set<GroupId> explained;
    for (const Route& route : told) {
      const Epoch epoch = route.region.epoch, known = newest(before, route);
      bool is_news = epoch > known && epoch > asked.region.epoch;
      if (kind == Kind::not_leader) {
        is_news = known == epoch || (known == Epoch{0} && route.leader != NodeId{});
        must_ask = route.leader != NodeId{} && known <= epoch;
        may_ask = must_ask || known > epoch;
      } else {
        must_ask |= is_news;
        may_ask |= epoch > known || (epoch == known && epoch > asked.region.epoch);
      }
      check(!is_news || newest(told, route) > epoch || holds(route), "the map learns the news");
      if (holds(route)) explained.insert(route.region.group);
    }
    check(next == Next::ask_again ? may_ask : !must_ask, "it asks again just if there is news");
    check((next == Next::give_up) == (kind == Kind::failed), "it gives up just after `failed`");
    for (const Route& old : before) {
      const bool is_asked = old.region.group == asked.region.group;
      if (holds(old, !is_asked || kind != Kind::not_leader))
        explained.insert(old.region.group);
      else
        check(newest(told, old) >= old.region.epoch || (is_asked && kind == Kind::unknown_region),
              "the map keeps the route of " + show_region(old.region));
    }
    check(kind != Kind::unknown_region || !holds(asked, false), "a wrong route is forgotten");
    check(map.routes().size() == explained.size(),
          "each route was known, or is what the node said");
  }
  void compare() const {}
};

TEST_CASE("5e.35 Any request is divided and joined without loss, with linear work", "[5e.35]") {
  using namespace mvcc;
  using Model = ClientModel;
  check_sequences<Model>(
      {&Model::split<true>, &Model::split<false>, &Model::request<Prewrite, &Prewrite::mutations>,
       &Model::request<Commit, &Commit::keys>, &Model::request<Rollback, &Rollback::keys>,
       &Model::request<Resolve, &Resolve::keys>, &Model::request<Get, &Get::key>,
       &Model::request<CheckStatus, &CheckStatus::primary>,
       &Model::request<Heartbeat, &Heartbeat::primary>, &Model::join_answers},
      4000);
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

TEST_CASE("5e.36 After any region error, a client has the news and its other routes", "[5e.36]") {
  check_sequences<ClientModel>({&ClientModel::split<false>, &ClientModel::hear}, 4000);
}
