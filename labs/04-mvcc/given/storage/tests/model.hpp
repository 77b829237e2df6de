// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A model of an Engine, three std::maps, and random operations that an engine and it both do.
//
// Interface:
//   Model model(engine, seed)
//   model.write()      a drawn batch, to the engine and to the maps
//   model.look()       takes a View, or lets one go, or compares one that may be old
//   model.compare()    every row of the engine's newest view, both ways
// Keys are few and short, hold zeros and high bytes, and begin with one another.
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <patina/storage/engine.hpp>

#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <catch2/catch.hpp>

namespace engine_tests {

using patina::base::Random;
using patina::storage::Batch;
using patina::storage::Cursor;
using patina::storage::Engine;
using patina::storage::families;
using patina::storage::Family;
using patina::storage::View;

using Rows = std::map<std::string, std::string>;
using Maps = std::array<Rows, std::size(families)>;

inline Rows& of(Maps& maps, Family family) { return maps[static_cast<std::size_t>(family)]; }
inline const Rows& of(const Maps& maps, Family family) {
  return maps[static_cast<std::size_t>(family)];
}

inline void apply(const Batch& batch, Maps& maps) {
  for (const auto& [family, key, value] : batch.changes()) {
    if (value)
      of(maps, family)[key] = *value;
    else
      of(maps, family).erase(key);
  }
}

inline Rows read_forwards(const View& view, Family family) {
  Rows rows;
  const auto cursor = view.cursor(family);
  for (cursor->seek(""); cursor->is_valid(); cursor->next())
    rows.emplace_hint(rows.end(), cursor->key(), cursor->value());
  return rows;
}
inline Rows read_backwards(const View& view, Family family) {
  Rows rows;
  const auto cursor = view.cursor(family);
  for (cursor->seek_last(); cursor->is_valid(); cursor->previous())
    rows.emplace_hint(rows.begin(), cursor->key(), cursor->value());
  return rows;
}
inline Maps read_all(const View& view) {
  Maps maps;
  for (const Family family : families) of(maps, family) = read_forwards(view, family);
  REQUIRE_FALSE(view.failure());
  return maps;
}

class Model {
 public:
  Model(Engine& engine, std::uint64_t seed) : engine_(engine), random_(seed) {}

  void write() {
    const Batch batch = draw_batch();
    REQUIRE(engine_.write(batch));
    apply(batch, maps_);
  }

  void look() {
    if (views_.size() < 4 && random_.chance(1, 3)) views_.push_back({engine_.view(), maps_});
    if (views_.empty()) return;
    const std::size_t nth = random_.below(views_.size());
    walk(*views_[nth].view, views_[nth].maps);
    if (random_.chance(1, 4)) views_.erase(views_.begin() + static_cast<std::ptrdiff_t>(nth));
  }

  void compare() {
    const auto view = engine_.view();
    for (const Family family : families) {
      REQUIRE(read_forwards(*view, family) == of(maps_, family));
      REQUIRE(read_backwards(*view, family) == of(maps_, family));
    }
  }

  Batch draw_batch() {
    Batch batch;
    for (std::uint64_t left = random_.below(5); left > 0; --left) {
      const Family family = families[random_.below(std::size(families))];
      if (random_.chance(2, 5)) {
        batch.erase(family, draw_key());
      } else {
        const char byte = draw_byte();
        const std::string value(random_.below(40), byte);
        batch.put(family, draw_key(), value);
      }
    }
    return batch;
  }
  const Maps& maps() const { return maps_; }

 private:
  struct Seen {
    std::unique_ptr<View> view;
    Maps maps;
  };

  char draw_byte() {
    static constexpr char bytes[] = {'\0', '\1', 'a', 'b', '\x7f', '\x80', '\xff'};
    return bytes[random_.below(std::size(bytes))];
  }
  std::string draw_key() {
    std::string key;
    for (std::uint64_t left = random_.below(4); left > 0; --left) key += draw_byte();
    return key;
  }

  // Looks a key up, and steps about with a cursor.
  void walk(const View& view, const Maps& maps) {
    const Family family = families[random_.below(std::size(families))];
    const Rows& rows = of(maps, family);
    const std::string key = draw_key();
    const auto found = rows.find(key);
    REQUIRE(view.get(family, key) ==
            (found == rows.end() ? std::nullopt : std::optional(found->second)));
    const auto cursor = view.cursor(family);
    REQUIRE_FALSE(cursor->is_valid());
    auto at = rows.end();
    for (int step = 0; step < 12; ++step) {
      move(*cursor, rows, at);
      REQUIRE(cursor->is_valid() == (at != rows.end()));
      if (at == rows.end()) continue;
      REQUIRE(cursor->key() == at->first);
      REQUIRE(cursor->value() == at->second);
    }
  }

  void move(Cursor& cursor, const Rows& rows, Rows::const_iterator& at) {
    const auto before = [&](Rows::const_iterator from) {
      return from == rows.begin() ? rows.end() : std::prev(from);
    };
    const std::uint64_t kind = random_.below(10);
    if (at != rows.end() && kind < 4) return cursor.next(), void(++at);
    if (at != rows.end() && kind < 8) return cursor.previous(), void(at = before(at));
    const std::string key = draw_key();
    if (kind == 9) return cursor.seek_last(), void(at = before(rows.end()));
    if (kind % 2 == 0) return cursor.seek(key), void(at = rows.lower_bound(key));
    cursor.seek_before(key), at = before(rows.lower_bound(key));
  }

  Engine& engine_;
  Random random_;
  Maps maps_;
  std::vector<Seen> views_;
};

// Thousands of operations, seen from views of all ages.
inline void behaves_like_maps(Engine& engine, std::uint64_t seed, int operations) {
  Model model(engine, seed);
  for (int nth = 0; nth < operations; ++nth) {
    nth % 2 == 0 ? model.write() : model.look();
    if (nth % 1000 == 0) model.compare();
  }
  model.compare();
}

}  // namespace engine_tests
