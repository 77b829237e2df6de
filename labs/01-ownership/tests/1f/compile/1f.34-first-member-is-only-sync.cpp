// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1f: PATINA_DERIVE_SEND checks every member, and checks it for Send, not for Sync.
// EXPECT: Job opts in to Send, but its member ticket is not Send
#include <testkit/catch.hpp>

#include <patina/send.hpp>

struct Ticket {
#ifdef PATINA_TWIN
  PATINA_UNSAFE_SEND(Ticket, true);
#else
  PATINA_UNSAFE_SYNC(Ticket, true);
#endif
};

struct Job {
  Ticket ticket;
  int number;
  PATINA_DERIVE_SEND(Job, ticket, number);
};

TEST_CASE("1f.34 A class can't opt in to Send if its first member is only Sync", "[1f.34]") {
  testkit::step("opt in to Send with a member that is Send, but not Sync");
  CHECK(patina::Send<Job>);
}
