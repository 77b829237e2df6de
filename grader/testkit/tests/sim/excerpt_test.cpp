// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests which events of a long run a report shows, and the log that lists all events.
#include <testkit/sim/excerpt.hpp>
#include <testkit/sim/run.hpp>

#include <cstdio>
#include <cstdlib>

#include "counting.hpp"

using namespace counting;

namespace {

// Simulates two nodes that display no state. n1 sends "ping 1" to "ping 200" to n2, and then `end`
// is called to fail the run.
Caught run_pings(const std::function<void(Run&)>& end, bool wants_log = false) {
  return records_of("PATINA1 n 80 x 7\nunshrunk\n", [&] {
    if (wants_log) ::setenv("PATINA_ALL_EVENTS", "1", 1);
    simulate(with(even()), [&](Run& run) {
      Scripted::Script pinger;
      pinger.start = [](Process& process) { process.set_timer(10ms, 1); };
      pinger.timer = [](Process& process, TimerTag tag) {
        process.send(2, word("ping " + std::to_string(tag)));
        if (tag < 200) process.set_timer(10ms, tag + 1);
      };
      run.world().add("n1", scripted(pinger));
      run.world().add("n2", scripted({}));
      run.world().run_for(3s);
      end(run);
    });
  });
}

std::ptrdiff_t records_with(const Caught& caught, const std::string& text) {
  return std::ranges::count_if(
      caught.lines, [&](const std::string& line) { return line.find(text) != std::string::npos; });
}

}  // namespace

TEST_CASE("excerpt: each crash that is shown comes with its restart") {
  const Caught caught = run_pings([](Run& run) {
    const std::uint64_t first_crash = run.world().events() + 1;
    for (int i = 0; i < 40; ++i) {
      run.world().crash(2);
      run.world().restart(2);
      run.world().run_for(10ms);
    }
    run.fail("toy.rule", "it fails", {first_crash});
  });
  CHECK(records_with(caught, R"("kind":"crash")") > 1);
  bool is_down = false;
  for (const std::string& line : caught.lines) {
    const bool crashes = line.find(R"("kind":"crash")") != std::string::npos;
    if (!crashes && line.find(R"("kind":"restart")") == std::string::npos) continue;
    CHECK(crashes != is_down);
    is_down = crashes;
  }
  CHECK_FALSE(is_down);
  CHECK(records_with(caught, R"("kind":"restart")") == records_with(caught, R"("kind":"crash")"));
}

TEST_CASE("excerpt: a node that crashes in a write is down from its crash, and not before") {
  const Caught caught = run_pings([](Run& run) {
    Scripted::Script writer;
    writer.start = [](Process& process) { process.set_timer(10ms, 1); };
    writer.timer = [](Process& process, TimerTag) {
      std::unique_ptr<patina::storage::File> file;
      static_cast<void>(process.files().open("log", true, file));
    };
    run.world().add("n3", scripted(writer));
    run.world().run_for(1ms);
    run.world().crash_at_write(3, 1);
    run.world().run_for(20ms);
    run.world().restart(3);
    run.world().run_for(1ms);
    run.fail("toy.rule", "it fails");
  });
  CHECK(records_with(caught, R"("lane":"down")") == 1);
}

TEST_CASE("excerpt: a lack of progress shows the last messages between nodes") {
  const Caught caught = run_pings([](Run& run) { run.fail_in_vain("toy.rule", "a pong", 5); });
  CHECK(records_with(caught, "ping 200") == 1);
  CHECK(records_with(caught, "ping 195") == 1);
}

TEST_CASE("excerpt: a test can ask for an early message, or for the end alone") {
  const Caught early = run_pings([](Run& run) {
    show_arrivals_of("ping 7");
    run.fail("toy.rule", "it fails");
  });
  CHECK(records_with(early, "ping 7") == 1);
  const Caught end = run_pings([](Run& run) {
    show_only_the_end();
    run.fail("toy.rule", "it fails");
  });
  CHECK(records_with(end, "ping 200") == 2);
  CHECK(records_with(end, "ping 196") == 0);
}

TEST_CASE("log: it has every event, and every line that was printed in an event or outside") {
  const auto print_and_fail = [](Run& run) {
    Scripted::Script printer;
    printer.start = [](Process&) { std::fputs("1\n2\n3\n4\n5\n6\n", stderr); };
    run.world().add("n3", scripted(printer));
    run.world().run_for(1ms);
    std::fputs("7\n", stderr);
    run.fail("toy.rule", "it fails");
  };
  const Caught caught = run_pings(print_and_fail, true);
  CHECK(records_with(caught, "ping ") == 400);
  CHECK(records_with(caught, "printed: ") == 7);
  CHECK(count_of(caught, "moment") == 0);
}
