// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The search for the key at which a region is split. The rows that it looks at are counted.
#include <patina/mvcc/key.hpp>
#include <patina/storage/memory_engine.hpp>
#include <server/raftstore/middle_search.hpp>
#include <testkit/catch.hpp>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

using patina::cluster::KeyRange;
using patina::cluster::MiddleSearch;
using patina::storage::Family;

namespace {

std::string name_of(int key) { return "key" + std::to_string(100'000 + key); }

// Counts the rows on which its cursors stand.
class CountingView final : public patina::storage::View {
 public:
  explicit CountingView(const patina::storage::Engine& engine) : real_(engine.view()) {}
  std::optional<std::string> get(Family family, std::string_view key) const override {
    return real_->get(family, key);
  }
  std::unique_ptr<patina::storage::Cursor> cursor(Family family) const override {
    return std::make_unique<Counting>(real_->cursor(family), rows);
  }
  mutable std::size_t rows = 0;

 private:
  struct Counting final : patina::storage::Cursor {
    Counting(std::unique_ptr<patina::storage::Cursor> cursor, std::size_t& count)
        : real(std::move(cursor)), rows(count) {}
    void seek(std::string_view key) override { real->seek(key), ++rows; }
    void seek_before(std::string_view key) override { real->seek_before(key), ++rows; }
    void seek_last() override { real->seek_last(), ++rows; }
    void next() override { real->next(), ++rows; }
    void previous() override { real->previous(), ++rows; }
    bool is_valid() const override { return real->is_valid(); }
    std::string_view key() const override { return real->key(); }
    std::string_view value() const override { return real->value(); }
    std::unique_ptr<patina::storage::Cursor> real;
    std::size_t& rows;
  };
  std::unique_ptr<patina::storage::View> real_;
};

struct Region {
  explicit Region(int keys, std::size_t value_bytes = 100) {
    patina::storage::Batch batch;
    for (int key = 0; key < keys; ++key)
      batch.put(Family::write,
                patina::mvcc::encode_version(name_of(key), patina::mvcc::Timestamp{2}),
                std::string(value_bytes, 'x'));
    REQUIRE(engine.write(batch).has_value());
  }
  // The middle; and in `most` how many rows one step has looked at.
  std::optional<std::string> search(std::size_t bytes, const KeyRange& keys = {}) {
    MiddleSearch search(keys, bytes);
    for (bool is_last = false; !is_last;) {
      const CountingView view(engine);
      is_last = search.look(view);
      most = std::max(most, view.rows);
    }
    return search.middle();
  }
  patina::storage::MemoryEngine engine;
  std::size_t most = 0;
};

}  // namespace

TEST_CASE("A node looks at no more rows at once in a large region than in a small one") {
  Region small(1'000), large(20'000);
  CHECK(small.search(10'000).has_value());
  CHECK(large.search(10'000).has_value());
  CHECK(small.most == MiddleSearch::rows_a_step + 1);
  CHECK(large.most == small.most);
}

TEST_CASE("A node looks at few long values at once") {
  Region region(100, 100'000);
  CHECK(region.search(10'000).has_value());
  CHECK(region.most <= 4);
}

TEST_CASE("A region is split at a key with about half of the bytes before it") {
  Region region(10'000);
  const std::string middle = region.search(100'000).value();
  CHECK(middle > name_of(4'900));
  CHECK(middle < name_of(5'100));
  const KeyRange part{name_of(2'000), name_of(4'000)};
  const std::string of_part = region.search(100'000, part).value();
  CHECK(of_part > name_of(2'900));
  CHECK(of_part < name_of(3'100));
}

TEST_CASE("A region that is small, or begins with its only key, stays whole") {
  CHECK_FALSE(Region(100).search(100'000));
  CHECK_FALSE(Region(1, 100'000).search(1'000, {name_of(0), std::nullopt}));
}
