// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/client_world.hpp>

#include <patina/mvcc/direct_store.hpp>
#include <patina/storage/sqlite_engine.hpp>
#include <patina/storage/sqlite_vfs.hpp>

namespace testkit::mvcc {

OpenStore direct_store() {
  return [](const StoreMachine& machine) {
    return std::make_unique<patina::mvcc::DirectStore>(machine.engine, machine.clock);
  };
}

namespace {

// The store's process, which answers the clients' requests. If it cannot open its database file, it
// ignores all requests until it is restarted.
class StoreProgram final : public machine::Program {
 public:
  StoreProgram(sim::World& world, sim::Process& process, const sim::Duration& jumped,
               const OpenStore& open)
      : Program(world, process, jumped),
        vfs_(process.files(), {process.random().next(), {}}),
        open_(open) {}
  ~StoreProgram() override { end(); }

  void start() override {
    act([&] { executor().spawn(open()).detach(); });
  }
  void receive(sim::ActorId from, const sim::PayloadPtr& payload) override {
    if (!service_) return;
    act([&] { executor().spawn(serve(from, payload)).detach(); });
  }
  patina::storage::Engine* engine() { return rows_.get(); }
  sim::Lane lane() const { return rows_ ? rows_->lane() : sim::Lane(); }
  void end() {
    end_tasks();
    service_.reset();
    rows_.reset();
    engine_.reset();
  }

 private:
  // Opens the database after a pause of one millisecond. The store's timestamps keep increasing
  // across a restart only if the restart takes at least that long.
  patina::Task<> open() {
    co_await patina::sleep_for(1ms);
    patina::storage::SqliteOptions options;
    options.vfs = &vfs_;
    options.checkpoint_pages = 64;  // small, so that crashes hit checkpoints
    options.cache_kib = 256;
    auto opened = patina::storage::SqliteEngine::open("rows.db", options);
    if (!opened.has_value()) co_return process().note("can't open its file");
    engine_ = std::move(*opened);
    rows_ = std::make_unique<ShownRows>(*engine_, moment_of);
    service_ = open_(StoreMachine{executor(), *rows_, offload(), clock()});
  }
  patina::Task<> serve(sim::ActorId from, sim::PayloadPtr payload) {
    const auto& question = dynamic_cast<const Question&>(*payload);
    std::optional<Told> told;
    if (const auto* const request = std::get_if<patina::mvcc::Request>(&question.asked)) {
      auto answer = co_await service_->call(*request);
      if (answer.has_value()) told = std::move(*answer);
    } else {
      const auto timestamp = co_await service_->timestamp();
      if (timestamp.has_value()) told = *timestamp;
    }
    if (told)
      outgoing_.emplace_back(from, std::make_shared<Reply>(question.number, std::move(*told)));
  }
  void flush() override {
    for (auto& [to, reply] : std::exchange(outgoing_, {})) process().send(to, std::move(reply));
  }

  patina::storage::SqliteVfs vfs_;
  std::unique_ptr<patina::storage::SqliteEngine> engine_;
  std::unique_ptr<ShownRows> rows_;  // wraps engine_
  std::unique_ptr<patina::mvcc::Service> service_;
  const OpenStore& open_;
  std::vector<std::pair<sim::ActorId, sim::PayloadPtr>> outgoing_;
};

class ClientProgram final : public machine::Program {
 public:
  ClientProgram(sim::World& world, sim::Process& process, const sim::Duration& jumped,
                std::uint64_t& numbers, const RemoteOptions& remote,
                const patina::mvcc::TransactionOptions& options, const Life& life)
      : Program(world, process, jumped),
        store_(world, process, numbers, remote),
        client_{process.id(), store_, process.random(), options},
        life_(life) {}
  ~ClientProgram() override { end(); }

  void start() override {
    if (life_) act([&] { executor().spawn(life_(client_)).detach(); });
  }
  void receive(sim::ActorId, const sim::PayloadPtr& payload) override {
    act([&] { store_.deliver(dynamic_cast<const Reply&>(*payload)); });
  }
  Client& client() { return client_; }
  sim::Lane lane() const { return store_.lane(); }
  void end() { end_tasks(); }

 private:
  void flush() override { store_.flush(); }

  RemoteStore store_;
  Client client_;
  const Life life_;
};

}  // namespace

struct ClientWorld::Core {
  OpenStore open;
  RemoteOptions remote;
  patina::mvcc::TransactionOptions options;
  machine::Jumps jumps;
  std::uint64_t numbers = 0;  // the number of the latest request of any client
};

ClientWorld::ClientWorld(sim::Run& run, OpenStore open, const ClientWorldOptions& options)
    : run_(run), core_(std::make_shared<Core>()) {
  core_->open = std::move(open);
  core_->remote.places = options.places;
  core_->remote.patience = options.answer;
  core_->remote.repeats = options.repeats;
  core_->options.ttl = options.ttl;
  core_->options.patience = options.patience;
  run_.world().watch(core_->jumps);
  const auto make = [core = core_, &world = run_.world()](sim::Process& process) {
    return std::make_unique<StoreProgram>(world, process, core->jumps.of(process.id()), core->open);
  };
  core_->remote.store = run_.world().add("store", make);
  run_.show([&world = run_.world()](sim::ActorId id) { return lane_of(world.actor(id)); });
  run_.world().run_for(0ms);
}

ClientWorld::~ClientWorld() {
  for (sim::ActorId id = 1; id <= run_.world().actors(); ++id) {
    sim::Actor* const actor = run_.world().actor(id);
    if (auto* const client = dynamic_cast<ClientProgram*>(actor)) client->end();
    if (auto* const store = dynamic_cast<StoreProgram*>(actor)) store->end();
  }
}

sim::ActorId ClientWorld::add_client(Life life) {
  const auto make = [core = core_, &world = run_.world(),
                     life = std::move(life)](sim::Process& process) {
    return std::make_unique<ClientProgram>(world, process, core->jumps.of(process.id()),
                                           core->numbers, core->remote, core->options, life);
  };
  const std::uint32_t number = Client::number_of(run_.world().actors() + 1);
  const std::string name = "client" + std::to_string(number);
  const sim::ActorId id = run_.world().add(name, make);
  run_.world().run_for(0ms);
  return id;
}

bool ClientWorld::does(sim::ActorId id, const Life& task, sim::Duration limit) {
  const auto has_ended = std::make_shared<bool>(false);
  if (!begins(id, task, has_ended)) return false;
  return run_.world().run_until([&] { return *has_ended || !run_.world().is_up(id); }, limit) &&
         *has_ended;
}

bool ClientWorld::begins(sim::ActorId id, const Life& task,
                         const std::shared_ptr<bool>& has_ended) {
  auto* const program = dynamic_cast<ClientProgram*>(run_.world().actor(id));
  if (program == nullptr) return false;
  return run_.world().enter(id, [&] {
    program->act(
        [&] { program->executor().spawn(until_end(task(program->client()), has_ended)).detach(); });
  });
}

sim::ActorId ClientWorld::store() const { return core_->remote.store; }

int ClientWorld::locks() const {
  auto* const program = dynamic_cast<StoreProgram*>(run_.world().actor(store()));
  const auto view = program->engine()->view();
  const auto cursor = view->cursor(patina::storage::Family::lock);
  int count = 0;
  for (cursor->seek(""); cursor->is_valid(); cursor->next()) ++count;
  return count;
}

sim::Lane ClientWorld::lane_of(sim::Actor* actor) {
  if (const auto* const client = dynamic_cast<ClientProgram*>(actor)) return client->lane();
  if (const auto* const store = dynamic_cast<StoreProgram*>(actor)) return store->lane();
  return {};
}

patina::Task<> ClientWorld::until_end(patina::Task<> task, std::shared_ptr<bool> has_ended) {
  // Nobody awaits this task, so an exception would otherwise be lost.
  try {
    co_await std::move(task);
    *has_ended = true;
  } catch (const std::exception& error) {
    testkit::broke_rule(std::string("an exception ends the work of a client: ") + error.what());
  }
}

}  // namespace testkit::mvcc
