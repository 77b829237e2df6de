// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Nodes: the program of a node, a handful of tasks on an executor, as actors of the simulator.
//
//   struct Greeter { Greeter(Surroundings& surroundings, Executor& executor); ... };
//   Nodes<Greeter> nodes(run.world());
//   const NodeId one = nodes.add(), two = nodes.add();
//   nodes.act(one, [&](Greeter& greeter) { greeter.greet(two); });
//   run.world().run_for(1s);
//
// Interface:
//   Nodes<Node> nodes(world)          each Node is made as Node(surroundings, executor)
//   Nodes<Node> nodes(world, start)   or by start(surroundings, executor), a unique_ptr<Node>
//   nodes.add()                       one more, which starts at once. Its number is that of its
//                                     actor: faults of the world (crash, cut, ...) take actor(id)
//   nodes.add("north-1")              the same, with a name for drawings
//   nodes.act(id, f)                  calls f(node) as a part of the node, whose tasks then go on.
//                                     returns false iff it is down before or after
//   nodes.find(id)                    the node, to look at it; null while it is down
//
// An actor runs its executor after each event until no task can go on; the executor's next timer is
// the actor's. After a restart everything is made anew, and only files are what they were. A crash
// leaves the task that writes by sim::Crashed, and then the executor. The executor goes first, and
// with it all tasks; then the node.
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/executor.hpp>
#include <testkit/cluster/sim_surroundings.hpp>
#include <testkit/machine/program.hpp>

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using patina::Executor;
using patina::cluster::Surroundings;

inline sim::ActorId actor(NodeId id) { return static_cast<sim::ActorId>(id.value()); }

// What a NodeActor is whatever its Node, so that it is compiled once.
class NodeProgram : public machine::Program {
 public:
  NodeProgram(sim::World& world, sim::Process& process, const sim::Duration& jumped);
  ~NodeProgram() override;

  void receive(sim::ActorId from, const sim::PayloadPtr& payload) override;
  void run(const std::function<void()>& something);  // as act()

 protected:
  Surroundings& surroundings() { return surroundings_; }
  void stop();  // as end_tasks()

 private:
  void flush() override;

  SimTransport transport_;
  Surroundings surroundings_;
};

template <class Node>
class NodeActor final : public NodeProgram {
 public:
  using Start = std::function<std::unique_ptr<Node>(Surroundings&, Executor&)>;

  NodeActor(sim::World& world, sim::Process& process, const sim::Duration& jumped,
            const Start& start)
      : NodeProgram(world, process, jumped), start_(start) {}
  ~NodeActor() override { end(); }

  void start() override {
    run([&] { node_ = start_(surroundings(), executor()); });
  }
  Node* node() { return node_.get(); }
  void end() {
    stop();
    node_.reset();
  }

 private:
  const Start& start_;
  std::unique_ptr<Node> node_;
};

template <class Node>
class Nodes {
 public:
  using Start = typename NodeActor<Node>::Start;

  explicit Nodes(sim::World& world)
      : Nodes(world, [](Surroundings& surroundings, Executor& executor) {
          return std::make_unique<Node>(surroundings, executor);
        }) {}
  Nodes(sim::World& world, Start start) : world_(world), core_(std::make_shared<Core>()) {
    core_->start = std::move(start);
    world_.watch(core_->jumps);
  }
  Nodes(const Nodes&) = delete;
  Nodes& operator=(const Nodes&) = delete;
  // What the test has lent to the nodes may go before the world does.
  ~Nodes() {
    for (const NodeId id : ids_)
      if (auto* const of = find_actor(id)) of->end();
  }

  NodeId add() { return add("n" + std::to_string(world_.actors() + 1)); }
  NodeId add(const std::string& name) {
    const auto make = [core = core_, &world = world_](sim::Process& process) {
      return std::make_unique<NodeActor<Node>>(world, process, core->jumps.of(process.id()),
                                               core->start);
    };
    const NodeId id = ids_.emplace_back(world_.add(name, make));
    world_.run_for(sim::Duration(0));
    return id;
  }
  const std::vector<NodeId>& ids() const { return ids_; }

  Node* find(NodeId id) const {
    auto* const of = find_actor(id);
    return of == nullptr ? nullptr : of->node();
  }
  bool act(NodeId id, const std::function<void(Node&)>& something) {
    auto* const of = find_actor(id);
    if (of == nullptr || of->node() == nullptr) return false;
    return world_.enter(actor(id), [&] { of->run([&] { something(*of->node()); }); });
  }

 private:
  // Lives as long as the world, whose factories hold it.
  struct Core {
    Start start;
    machine::Jumps jumps;
  };

  NodeActor<Node>* find_actor(NodeId id) const {
    return dynamic_cast<NodeActor<Node>*>(world_.actor(actor(id)));
  }

  sim::World& world_;
  const std::shared_ptr<Core> core_;
  std::vector<NodeId> ids_;
};

}  // namespace testkit::cluster
