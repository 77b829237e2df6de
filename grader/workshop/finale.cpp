// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/finale.hpp>

#include <grader/course/catalogue.hpp>

#include <utility>

namespace grader::workshop {
namespace {

constexpr std::chrono::seconds away_after{3};

}  // namespace

std::vector<std::size_t> cluster_sizes(std::size_t guests, bool has_reference) {
  if (guests < 3 && !has_reference) return {};
  const std::size_t count = guests <= 7 ? 1 : (guests + 4) / 5;
  std::vector<std::size_t> sizes(count, guests / count);
  for (std::size_t i = 0; i < guests % count; ++i) ++sizes[i];
  return sizes;
}

Finale::Finale(Roster& roster, FinaleOptions options)
    : roster_(roster), options_(std::move(options)) {
  if (!roster_.setting("deal").empty()) seat(parse_object(roster_.setting("deal")));
  // Version 0.2.0 stored only "yes", and not which nodes were cut off.
  if (roster_.setting("cut") == "yes") cut();
  if (!roster_.setting("cut").empty()) apply_cut(Json::parse(roster_.setting("cut")));
}

std::vector<std::int64_t> Finale::guests_here() const {
  std::vector<std::int64_t> here;
  for (const auto& [id, remote] : remotes_)
    if (Clock::now() - remote.asked < away_after && roster_.by_id(id) != nullptr)
      here.push_back(id);
  return here;
}

void Finale::deal() {
  const std::vector<std::int64_t> here = guests_here();
  Json clusters = Json::array();
  auto next = here.begin();
  for (const std::size_t size : cluster_sizes(here.size(), !options_.reference.empty())) {
    std::vector<std::int64_t> ids(next, next + static_cast<std::ptrdiff_t>(size));
    next += static_cast<std::ptrdiff_t>(size);
    // Fill the cluster up to 5 or 7 nodes. The id 0 means a node that runs the reference solution.
    if (!options_.reference.empty()) ids.resize(size <= 5 ? 5 : 7, 0);
    clusters.push_back(ids);
  }
  if (clusters.empty()) throw Refusal(409, say("workshop.too-few", here.size()));
  const Json deal = {{"word", random_word(8)}, {"clusters", clusters}};
  dismiss();
  roster_.set("deal", dump(deal));
  seat(deal);
}

void Finale::show() {
  dismiss();
  roster_.set("shown", "yes");
}

void Finale::end() {
  dismiss();
  roster_.set("ended", "yes");
}

void Finale::dismiss() {
  heal();
  roster_.set("deal", "");
  roster_.set("shown", "");
  roster_.set("ended", "");
  for (auto& [id, remote] : remotes_) {
    remote.place = {};
    remote.session.clear();
  }
  locals_.clear();
  relays_.clear();
}

void Finale::seat(const Json& deal) {
  deal_ = text_in(deal, "word");
  for (const Json& ids : deal.at("clusters")) {
    std::vector<std::string> names;
    for (const Json& id : ids) {
      const Guest* const guest = roster_.by_id(id);
      names.push_back(id == 0 ? say("workshop.reference") : guest != nullptr ? guest->name : "");
    }
    Place place{&relays_.emplace_back(names, options_.tick), 0};
    for (const Json& id : ids) {
      ++place.id;
      if (id != 0) remotes_[id.get<std::int64_t>()].place = place;
      if (id != 0 || options_.reference.empty()) continue;
      const auto file = options_.folder / fmt::format("{}-{}.vote", deal_, locals_.size());
      locals_.push_back(
          {place, std::make_unique<Child>(std::vector{options_.reference, file.string()})});
      place.relay->mark_as_reference(place.id);
      place.relay->start(place.id);
    }
  }
}

void Finale::poll(const Guest& guest, const Json& body, const Respond& respond) {
  const std::string session = text_in(body, "session");
  Remote& remote = remotes_[guest.id];
  remote.asked = Clock::now();
  const auto [relay, id] = remote.place;
  if (relay != nullptr && relay->is_held(id)) {
    remote.session.clear();
  } else if (relay != nullptr &&
             (session.empty() || session != remote.session || !relay->is_up(id))) {
    remote.session = random_word(8);
    relay->start(id);
  } else if (relay != nullptr) {
    if (const auto broken = relay->hear(id, body.value("reports", Json()), remote.asked)) {
      remote.session.clear();
      return respond({200, dump({{"rule", broken->rule}, {"broken", broken->sentence}})});
    }
  }
  remote.waiting = respond;
}

void Finale::advance() {
  const Clock::time_point now = Clock::now();
  for (Relay& relay : relays_) relay.advance(now);
  for (Local& local : locals_) run_local(local, now);
  for (auto& [guest, remote] : remotes_) {
    if (!remote.waiting) continue;
    const auto [relay, id] = remote.place;
    std::vector<std::string> inputs;
    if (relay != nullptr && !remote.session.empty()) inputs = relay->take_inputs(id);
    const bool may_start = relay != nullptr && remote.session.empty() && !relay->is_held(id);
    if (inputs.empty() && !may_start && now - remote.asked < std::chrono::milliseconds(500))
      continue;
    const Json answer = {{"session", remote.session},
                         {"deal", deal_},
                         {"inputs", inputs},
                         {"is_stopped", relay != nullptr && relay->is_held(id)},
                         {"has_ended", roster_.setting("ended") == "yes"}};
    std::exchange(remote.waiting, nullptr)({200, dump(answer)});
  }
}

void Finale::run_local(Local& local, Clock::time_point now) {
  const auto [relay, id] = local.place;
  if (relay->is_held(id)) return;
  // The relay marks a node as down if it has been silent for too long. If the node's process is
  // still fine, the silence was caused by the host's machine sleeping, so start the node again.
  if (!relay->is_up(id) && local.process->fate().empty()) relay->start(id);
  Json reports = Json::array();
  for (const std::string& input : relay->take_inputs(id))
    reports.push_back(Json::parse(local.process->ask(input).value_or(""), nullptr, false));
  // A program that was given with --program may break a rule too. It is then stopped.
  if (relay->hear(id, reports, now)) relay->hold(id, true);
}

void Finale::hold(const Json& body, bool is_held) {
  Relay& relay =
      *std::next(relays_.begin(), number_in(body, "cluster", 0, std::ssize(relays_) - 1));
  relay.hold(static_cast<int>(number_in(body, "id", 1, relay.size())), is_held);
}

// Partitions every cluster. The minorities are stored, so that the partition stays the same if the
// room is restarted.
void Finale::cut() {
  Json minorities = Json::array();
  for (const Relay& relay : relays_) minorities.push_back(relay.choose_minority());
  roster_.set("cut", dump(minorities));
  apply_cut(minorities);
}

void Finale::apply_cut(const Json& minorities) {
  std::size_t next = 0;
  for (Relay& relay : relays_) relay.cut(minorities.at(next++).get<std::set<int>>());
}

void Finale::heal() {
  roster_.set("cut", "");
  for (Relay& relay : relays_) relay.cut({});
}

Json Finale::view() const {
  const Clock::time_point now = Clock::now();
  Json clusters = Json::array();
  for (const Relay& relay : relays_) clusters.push_back(relay.view(now));
  const auto waiting = std::ranges::count_if(
      guests_here(), [&](std::int64_t id) { return remotes_.at(id).place.relay == nullptr; });
  return {{"clusters", clusters},
          {"waiting", waiting},
          {"is_shown", roster_.setting("shown") == "yes"},
          {"has_ended", roster_.setting("ended") == "yes"}};
}

}  // namespace grader::workshop
