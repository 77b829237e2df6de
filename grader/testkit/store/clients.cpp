// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/store/clients.hpp>

#include <array>
#include <utility>

#include "history.hpp"
#include "payloads.hpp"

namespace testkit::store {

namespace {

using namespace std::chrono_literals;

constexpr sim::Duration client_timeout = 500ms;
constexpr sim::Duration client_period = 100ms;

std::string unusual_key(std::uint64_t number) {
  constexpr std::array prefixes = {"#", "a key that differs from others only at its end ", "-"};
  return number == 0 ? "" : prefixes[number % prefixes.size()] + std::to_string(number);
}

std::string unusual_value(patina::base::Random& random) {
  const std::array<std::string, 6> values = {
      "", "-", "#1 a", std::string("a\0\n\xff", 4), "a", std::string(300, 'a')};
  return values[random.below(values.size())];
}

class StoreClient final : public sim::Actor {
 public:
  StoreClient(sim::Process& process, sim::Run& run, Clients& all)
      : process_(process),
        run_(run),
        all_(all),
        number_(process.id() - all.workload.nodes),
        stream_("client/" + std::to_string(number_)),
        node_(number_ % all.workload.nodes + 1) {}

  void start() override { pause(); }

  void timer(sim::TimerTag) override {
    if (call_ == 0) return begin_request();
    all_.latencies.push_back(process_.now() - began_);
    node_ = node_ % all_.workload.nodes + 1;
    if (request_.operation == Operation::cas) return attempt();
    if (request_.operation == Operation::get) all_.history.refused(call_, run_.world().events());
    pause();
  }

  void receive(sim::ActorId from, const sim::PayloadPtr& payload) override {
    const auto& answer = static_cast<const ClientPayload&>(*payload);
    if (std::exchange(answer.has_arrived, true)) return;
    if (call_ == 0 || answer.request.id != request_.id) return;
    if (answer.reply) {
      all_.last_replier = from;
      complete(*answer.reply);
    } else if (from == node_) {
      node_ = answer.redirect_to;
      process_.send(node_, std::make_shared<ClientPayload>(request_));
    }
  }

 private:
  // Time is divided into periods. A request and its send time depend only on the number of its
  // period, so when the shrinker removes one request, the others stay the same.
  std::uint64_t period() const { return run_.world().now() / client_period; }
  patina::base::Random draws_of(std::uint64_t nth) const {
    return patina::base::Random::stream(run_.seed() + nth, stream_);
  }

  bool is_hurried() const {
    return all_.is_busy || !all_.keys_to_audit.empty() || all_.owed.contains(number_);
  }

  // Waits until the next request is due. All clients send in the first half of a period, so that
  // their requests overlap.
  void pause() {
    call_ = 0;
    const sim::Duration rest = client_period - run_.world().now() % client_period;
    const sim::Duration offset(draws_of(~period()).below(client_period.count() / 2));
    process_.set_timer(is_hurried() ? 0us : rest + offset, 0);
  }

  void begin_request() {
    if (!is_hurried() && !run_.allows(stream_, period())) return pause();
    patina::base::Random random = draws_of(is_hurried() ? process_.random().next() : period());
    if (!is_hurried() && random.chance(1, 4)) node_ = 1 + random.below(all_.workload.nodes);
    is_owed_ = all_.owed.contains(number_);
    const Operation operation = choose_operation(random);
    const std::uint64_t key = choose_key(random);
    request_ = {number_, request_.id + 1, operation, "k" + std::to_string(key), "", ""};
    if (operation != Operation::get) {
      request_.value = unique_value(request_);
      all_.written_keys.insert(key);
    }
    if (operation == Operation::cas) request_.expected = all_.last_seen[request_.key];
    if (all_.workload.is_unusual) make_unusual(key, random);
    began_ = process_.now();
    call_ = record_request(all_.history, request_, run_.world().events() + 1);
    attempt();
  }

  void make_unusual(std::uint64_t key, patina::base::Random& random) {
    request_.key = unusual_key(key);
    // An id that is cut to 32 bits seems to fall.
    if (random.chance(1, 8)) request_.id += (std::uint64_t{1} << 32) - 2;
    if (request_.operation == Operation::get) return;
    request_.value = unusual_value(random);
    if (request_.operation == Operation::put) return;
    if (request_.value.empty()) request_.value = "a";  // the checker has no swap that erases
    request_.expected = random.chance(1, 2) ? all_.last_seen[request_.key] : unusual_value(random);
  }

  Operation choose_operation(patina::base::Random& random) const {
    const std::uint64_t kind = is_owed_ ? all_.owed.at(number_) : 1 + random.below(5);
    if (kind == 2 || kind == 5 || !all_.keys_to_audit.empty()) return Operation::get;
    return kind > 2 && all_.workload.has_cas ? Operation::cas : Operation::put;
  }

  // The clients keep moving on to new keys, so that a later write does not hide a lost write.
  std::uint64_t choose_key(patina::base::Random& random) {
    if (all_.keys_to_audit.empty())
      return (all_.is_busy ? 0 : period() / 2) + random.below(all_.workload.keys);
    const std::uint64_t key = all_.keys_to_audit.back();
    all_.keys_to_audit.pop_back();
    return key;
  }

  void attempt() {
    process_.send(node_, std::make_shared<ClientPayload>(request_));
    timeout_ = process_.set_timer(client_timeout, 0);
  }

  void complete(const Reply& reply) {
    process_.cancel_timer(timeout_);
    note_seen_value(all_.last_seen[request_.key], request_, reply);
    all_.history.told(call_, answer_for_checker(request_, reply), run_.world().events());
    all_.latencies.push_back(process_.now() - began_);
    ++all_.completed[number_];
    if (is_owed_ && --all_.owed[number_] == 0) all_.owed.erase(number_);
    pause();
  }

  sim::Process& process_;
  sim::Run& run_;
  Clients& all_;
  const std::uint32_t number_;
  const std::string stream_;
  sim::ActorId node_;
  Request request_;
  std::uint32_t call_ = 0;  // the open request's number in the history, or 0 if none is open
  bool is_owed_ = false;
  sim::Time began_{};
  sim::TimerId timeout_ = 0;
};

}  // namespace

std::unique_ptr<sim::Actor> make_store_client(sim::Process& process, sim::Run& run, Clients& all) {
  return std::make_unique<StoreClient>(process, run, all);
}

}  // namespace testkit::store
