// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the message encoding and the journal that are provided for task 3k.
#include <catch2/catch.hpp>
#include <patina/store/journal.hpp>
#include <patina/store/wire.hpp>
#include <testkit/sim.hpp>

namespace {

struct JournalOwner final : testkit::sim::Actor {
  explicit JournalOwner(testkit::sim::Process& process) : journal(process.files()) {}
  void receive(testkit::sim::ActorId, const testkit::sim::PayloadPtr&) override {}
  void timer(testkit::sim::TimerTag) override {}

  patina::store::Journal journal;
};

}  // namespace

TEST_CASE("wire: any text and number are unpacked as they were packed") {
  patina::base::Random random(1);
  for (int round = 0; round < 1000; ++round) {
    std::string text(random.below(5), ' ');
    for (char& letter : text) letter = " -#1a\0"[random.below(6)];
    const std::uint64_t number = random.next();
    const std::string bytes = patina::store::pack(text, number, text);
    patina::store::Unpacker in(bytes);
    REQUIRE(in.text() == text);
    REQUIRE(in.number() == number);
    REQUIRE(in.text() == text);
    REQUIRE(in.is_done());
  }
}

TEST_CASE("journal: each crash keeps all synced records, and a prefix of the others") {
  testkit::sim::World world(1);
  world.add("n1", [](auto& process) { return std::make_unique<JournalOwner>(process); });
  std::vector<std::string> appended;
  std::size_t synced = 0;
  for (int life = 0; life < 100; ++life) {
    world.restart(1);
    world.step();
    patina::store::Journal& journal = static_cast<JournalOwner*>(world.actor(1))->journal;
    REQUIRE(journal.recovered().size() >= synced);
    REQUIRE(journal.recovered().size() <= appended.size());
    appended.resize(journal.recovered().size());
    REQUIRE(journal.recovered() == appended);
    world.crash_at_sync(1, 1 + life % 2);
    world.enter(1, [&] {
      for (;;) {
        for (const int size : {700, 0, 300}) journal.append(appended.emplace_back(size, life));
        journal.sync();
        synced = appended.size();
      }
    });
  }
}
