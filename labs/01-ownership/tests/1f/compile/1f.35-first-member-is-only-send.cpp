// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1f: PATINA_DERIVE_SYNC checks every member, and checks it for Sync, not for Send.
// EXPECT: Board opts in to Sync, but its member ticket is not Sync
#include <testkit/catch.hpp>

#include <patina/send.hpp>

struct Ticket {
#ifdef PATINA_TWIN
  PATINA_UNSAFE_SYNC(Ticket, true);
#else
  PATINA_UNSAFE_SEND(Ticket, true);
#endif
};

struct Board {
  Ticket ticket;
  int number;
  PATINA_DERIVE_SYNC(Board, ticket, number);
};

TEST_CASE("1f.35 A class can't opt in to Sync if its first member is only Send", "[1f.35]") {
  testkit::step("opt in to Sync with a member that is Sync, but not Send");
  CHECK(patina::Sync<Board>);
}
