// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 4a in this file. Give each test a unique title and a unique tag, such as
// [4a.my7] or [4a.my-idea].
//
// You design the encoding yourself, so test its properties and not exact bytes: decoding returns
// the value that was encoded, and encoded keys sort as the contract says. Try awkward keys: empty
// ones, zero bytes, and keys that begin with another key.
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>

#include <string>

using namespace patina::mvcc;

TEST_CASE("A key decodes again, and its newer version sorts first", "[4a.my1]") {
  for (const std::string& key : {std::string("a"), std::string("ab")}) {
    testkit::step("try the key " + key);
    CHECK(decode_key(encode_key(key)) == key);
    CHECK(encode_version(key, Timestamp{20}) < encode_version(key, Timestamp{10}));
  }
}

TEST_CASE("A lock decodes again", "[4a.my2]") {
  Lock lock;
  lock.primary = "a";
  lock.start = Timestamp{10};
  CHECK(decode_lock(encode(lock)) == lock);
}
