// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/shop_disk_drill.hpp>

#include <testkit/sim/run.hpp>

namespace testkit::oncall {
namespace {

using namespace std::chrono_literals;
using patina::storage::Errno;

struct DiskOwner final : sim::Actor {
  void receive(sim::ActorId, const sim::PayloadPtr&) override {}
  void timer(sim::TimerTag) override {}
};

// Makes one random change to both the file and its model.
Errno change_file(patina::storage::File& file, std::string& model, patina::base::Random& random) {
  const std::size_t offset = random.below(model.size() + 1);
  if (random.chance(1, 4)) {
    step("truncate the file to " + std::to_string(offset) + " bytes");
    model.resize(offset);
    return file.truncate(offset);
  }
  const auto letter = static_cast<char>('a' + random.below(26));
  const std::string data(1 + random.below(1500), letter);
  step("write " + std::to_string(data.size()) + " bytes at " + std::to_string(offset));
  model.replace(offset, data.size(), data);
  return file.write(offset, data);
}

// Changes and syncs the file twice. Returns the contents that the file must have afterwards, or
// nothing if a change or a sync has reported an error.
std::optional<std::string> fill_file(sim::Run& run, patina::storage::File& file) {
  sim::World& world = run.world();
  patina::base::Random random = world.stream("drill");
  std::string model;
  const auto change_and_sync = [&](int changes) {
    for (int i = 0; i < changes; ++i)
      if (change_file(file, model, random) != Errno::none) return false;
    return file.sync() == Errno::none;
  };
  const std::uint64_t before = world.writes(1) + world.syncs(1);
  if (!change_and_sync(3) || world.writes(1) + world.syncs(1) > before + 4)
    run.fail("oncall.gain", "on a healthy disk, three changes and a sync fail, or cost more");
  const std::uint64_t syncs = world.syncs(1);
  if (file.sync() != Errno::none || world.syncs(1) != syncs)
    run.fail("oncall.gain", "a second sync of an unchanged file fails, or reaches the disk");
  const std::uint32_t rates[] = {0, 500'000, 900'000};
  world.set_disk(1, {.write_error_per_million = rates[random.below(3)],
                     .sync_error_per_million = rates[1 + random.below(2)]});
  if (!change_and_sync(1 + static_cast<int>(random.below(4)))) return std::nullopt;
  return model;
}

}  // namespace

void drill_disk(const Layers& layers, std::source_location where) {
  const auto body = [&](sim::Run& run) {
    step("drill: one file on a disk that begins to fail");
    sim::World& world = run.world();
    Directory* disk = nullptr;
    world.add("disk", [&](sim::Process& process) {
      disk = &process.files();
      return std::make_unique<DiskOwner>();
    });
    world.run_for(1ms);
    std::optional<std::string> promised;
    world.enter(1, [&] {
      NoTelemetry telemetry;
      const auto lower = layers.disk_retry(*disk, telemetry);
      const auto layer = layers.sync_filter(*lower, telemetry);
      std::unique_ptr<patina::storage::File> file;
      if (layer->open("file", true, file) != Errno::none || layer->sync() != Errno::none)
        run.fail("oncall.cause", "a file cannot be created on a healthy disk");
      promised = fill_file(run, *file);
    });
    if (!promised) return;
    world.crash(1);
    world.restart(1);
    world.run_for(1ms);
    std::unique_ptr<patina::storage::File> file;
    std::string found;
    if (disk->open("file", false, file) != Errno::none ||
        file->read(0, file->size(), found) != Errno::none || found != *promised)
      run.fail("oncall.cause", "sync() reported success, but a crash has changed the file");
  };
  sim::simulate(sim::seeds(1000), body, where);
}

}  // namespace testkit::oncall
