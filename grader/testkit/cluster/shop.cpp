// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/shop.hpp>

#include <testkit/cluster/members.hpp>
#include <testkit/sim/excerpt.hpp>

namespace testkit::oncall {

using namespace std::chrono_literals;

// One node of the simulated shop. The node is also the Service that the learner's layers call. In
// that role it models the network link to the cluster, and delays some reads when that link is
// congested.
class ShopNode final : public mvcc::Service {
 public:
  ShopNode(cluster::Surroundings& machine, Executor& executor, const Layers& layers, Customers& all)
      : all_(all),
        random_(all.world.stream("link/" + to_string(machine.id))),
        telemetry_(all.monitor, all.world, cluster::actor(machine.id)),
        disk_(layers.disk_retry(machine.files, telemetry_)),
        files_(layers.sync_filter(*disk_, telemetry_)),
        around_{machine.id, machine.driver,  machine.clock,     machine.transport,
                *files_,    machine.offload, machine.background},
        member_(around_, executor, config(machine.id)),
        reads_(layers.hedged_reads(*this, executor, telemetry_)),
        cache_(layers.read_cache(*reads_, telemetry_)),
        commits_(layers.commit_retry(*cache_, telemetry_)) {
    telemetry_.count("node_starts");
    telemetry_.log(member_.node() != nullptr ? "starts" : "cannot start: " + member_.why);
    const std::uint32_t before = (cluster::actor(machine.id) - 1) * customers_per_node;
    for (std::uint32_t i = 1; i <= customers_per_node; ++i)
      member_.run(go_shopping(all, before + i, *commits_, telemetry_));
  }

  ~ShopNode() override { telemetry_.mute(); }

  Task<TimestampReply> timestamp() override { return member_.node()->service().timestamp(); }

  Task<Reply> call(mvcc::Request request) override {
    const bool is_read =
        std::holds_alternative<mvcc::Get>(request) || std::holds_alternative<mvcc::Scan>(request);
    if (is_read) ++all_.usage.read_requests;
    Task<Reply> sent = member_.node()->service().call(std::move(request));
    Reply reply = co_await sent;
    if (is_read && all_.traffic.is_congested && random_.chance(1, 10))
      co_await patina::sleep_for(std::chrono::milliseconds(random_.between(300, 600)));
    co_return reply;
  }

  std::string why_stopped() {
    if (member_.node() == nullptr) return member_.why;
    const auto& failure = member_.node()->failure();
    return failure ? failure->what : "";
  }

 private:
  // Uses a real node's limits for flushing and for the size of a log segment. A simulated run never
  // reaches these limits, so it never has to create another file. An injected disk error therefore
  // never hits an operation on the directory.
  static patina::cluster::NodeConfig config(cluster::NodeId id) {
    const patina::cluster::NodeConfig real;
    patina::cluster::NodeConfig config = cluster::config_of(id, shop_nodes);
    config.flush_rows = real.flush_rows;
    config.segment_bytes = real.segment_bytes;
    return config;
  }

  Customers& all_;
  patina::base::Random random_;
  NodeTelemetry telemetry_;
  std::unique_ptr<Directory> disk_;
  std::unique_ptr<Directory> files_;
  cluster::Surroundings around_;
  cluster::Member member_;
  std::unique_ptr<mvcc::Service> reads_;
  std::unique_ptr<mvcc::Service> cache_;
  std::unique_ptr<mvcc::Service> commits_;
};

Shop::Shop(sim::Run& run, const Layers& layers, Monitor& monitor)
    : run_(run),
      customers_{run.world(), monitor},
      nodes_(run.world(), [this, layers](cluster::Surroundings& machine, Executor& executor) {
        return std::make_unique<ShopNode>(machine, executor, layers, customers_);
      }) {
  sim::show_only_the_end();
  cluster::tell_payload = cluster::tell_node_payload;
  for (sim::ActorId node = 1; node <= shop_nodes; ++node) nodes_.add();
}

Shop::~Shop() = default;

bool Shop::run_until(const std::function<bool()>& is_done, sim::Duration limit) {
  const auto& complaint = customers_.complaint;
  run_.world().run_until([&] { return complaint || is_done(); }, limit);
  if (complaint) run_.fail("oncall.customers", *complaint);
  return is_done();
}

void Shop::serve(const Traffic& traffic, sim::Duration duration) {
  customers_.traffic = traffic;
  run_until([] { return false; }, duration);
}

void Shop::serve_through_faults(const Traffic& traffic, sim::Duration duration) {
  const sim::Swarm swarm =
      sim::draw_swarm(run_.seed(), {.safety = duration, .disk_errors = false, .down_max = 1});
  for (const auto& [name, value] : swarm.drawn) run_.tell(name, value);
  nemesis_.emplace(run_.world(), swarm, sim::Actors{1, 2, 3});
  nemesis_->begin();
  serve(traffic, duration);
  nemesis_->heal();
}

Usage Shop::measure(const Traffic& traffic, int Usage::*counter, int count) {
  const std::uint64_t since = run_.world().events();
  customers_.traffic = traffic;
  customers_.usage = {};
  if (!run_until([&] { return customers_.usage.*counter >= count; }, 30s))
    run_.fail_in_vain("oncall.gain",
                      "the shop serves fewer than " + std::to_string(count) + " requests in 30 s",
                      since);
  return customers_.usage;
}

void Shop::expect_service() {
  const std::uint64_t since = run_.world().events();
  customers_.usage = {};
  serve({}, 1ms);
  for (sim::ActorId node = 1; node <= shop_nodes; ++node)
    if (const std::string why = why_stopped(node); !why.empty())
      run_.fail("oncall.customers", "the customers on n" + std::to_string(node) +
                                        " complain: \"The shop is down.\" The node says: " + why);
  const auto& served = customers_.usage.served;
  if (!run_until([&] { return served.size() == shop_nodes * customers_per_node; }, 20s))
    run_.fail_in_vain("oncall.customers",
                      "a customer complains: \"I have been trying to edit my cart for 20 s.\"",
                      since);
}

void Shop::set_disk_errors(std::uint32_t per_million) {
  for (sim::ActorId node = 1; node <= shop_nodes; ++node)
    run_.world().set_disk(
        node, {.write_error_per_million = per_million, .sync_error_per_million = per_million});
}

void Shop::cut_power() {
  for (sim::ActorId node = 1; node <= shop_nodes; ++node) run_.world().crash(node);
  for (sim::ActorId node = 1; node <= shop_nodes; ++node) run_.world().restart(node);
}

std::string Shop::why_stopped(sim::ActorId node) const {
  ShopNode* const found = nodes_.find(cluster::NodeId{node});
  return found == nullptr ? "it is down" : found->why_stopped();
}

}  // namespace testkit::oncall
