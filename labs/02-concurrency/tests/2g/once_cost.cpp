// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g: checks the promise of Once and OnceCell that "once it is done, a call costs one load". The
// test makes their memory read-only, so a load still works, but a lock or a compare-exchange
// crashes.
#include <testkit/catch.hpp>

#include <patina/once.hpp>

#include <sys/mman.h>

using namespace testkit;

namespace once_cost {

struct Done {
  patina::Once once;
  patina::OnceCell<int> cell;

  void call_all() const {
    once.call([] {});
    static_cast<void>(once.is_done());
    static_cast<void>(cell.get_or_init([] { return 7; }));
    static_cast<void>(cell.get());
  }
};

}  // namespace once_cost

TEST_CASE("2g.40 A Once that is done, and a OnceCell with a value, are only read", "[2g.40]") {
  using once_cost::Done;
  void* const memory =
      ::mmap(nullptr, sizeof(Done), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  REQUIRE((memory != MAP_FAILED));
  step("call, is_done, get_or_init and get, for the first time");
  Done* const done = new (memory) Done;
  done->call_all();
  step("make their memory read-only, and call them again");
  const Death death = death_of([&] {
    ::mprotect(memory, sizeof(Done), PROT_READ);
    done->call_all();
  });
  check(death.how == Death::How::returned,
        "once it is done, a call only loads: it takes no lock, and tries no compare-exchange");
  std::destroy_at(done);
  ::munmap(memory, sizeof(Done));
}
