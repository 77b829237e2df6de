// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: the cost of encoding and decoding long keys, and values with many "later fields". Those are
// fields that a later version of the format appends to a lock or a record.
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/storage/bytes_io.hpp>
#include <testkit/check.hpp>
#include <testkit/mvcc/print.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;

TEST_CASE("4a.18 Long keys and many later fields take no more work for each byte", "[4a.18]") {
  check_work([](Meter& meter) {
    std::string key, bytes;
    for (int i = 0; i < 40 * meter.size(); ++i) key += static_cast<char>(i);
    meter.all("encode a key", [&] { bytes = encode_key(key); });
    meter.all("decode it", [&] { check(decode_key(bytes) == key, "the key comes back"); });
    patina::storage::ByteWriter writer;
    for (int i = 0; i < meter.size(); ++i) {
      writer.byte(static_cast<std::uint8_t>(128 + i % 128));
      writer.text(i == 0 ? key : "field");
    }
    const std::string fields = std::move(writer).take();
    const Lock lock{LockKind::put, key, newest - 1, UINT64_MAX, newest, ""};
    const patina::mvcc::Record record{RecordKind::rollback, newest - 1, {}};
    meter.all("decode a lock", [&] { REQUIRE(decode_lock(encode(lock) + fields) == lock); });
    meter.all("and a record", [&] { REQUIRE(decode_record(encode(record) + fields) == record); });
  });
}
