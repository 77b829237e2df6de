// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes of a key whose order no read shows may have one all the same, because the other order
// would make a cycle with the links that there are. Three rules find such orders; a and b write the
// key:
//
//   a took its snapshot before b committed           -> a committed before b took its snapshot
//   a committed before b, and r reads a's value      -> r misses b
//   a committed before r, which reads b's value      -> a committed before b took its snapshot
#include "isolation_links.hpp"

#include <algorithm>
#include <map>
#include <span>

namespace testkit::isolation {

namespace {

constexpr std::size_t targets_max = 64;
constexpr std::size_t visits_max = 12'000'000;  // links and pairs to look at: or nothing is settled

struct WriteOf {
  std::uint32_t writer;
  std::uint32_t key;
};

// Who reads this transaction's value of a register.
struct Readers {
  std::uint32_t writer;
  std::uint32_t key;
  std::vector<std::uint32_t> readers;
};

class Settling {
 public:
  explicit Settling(Links& links) : links_(links), graph_(links.graph) {
    for (std::uint32_t i = 0; i < links.versions.keys().size(); ++i) gather(i);
  }

  bool run() {
    const std::size_t targets = writes_.size() * 2 + readings_ + readers_.size();
    if (targets / targets_max * graph_.size() + pairs_ > visits_max) return false;
    constexpr std::size_t writes = targets_max / 2;
    for (std::size_t i = 0; i < writes_.size(); i += writes)
      settle_writes(std::span(writes_).subspan(i, std::min(writes, writes_.size() - i)));
    std::size_t from = 0;
    std::size_t size = 0;
    for (std::size_t i = 0; i < readers_.size(); ++i) {
      const std::size_t more = readers_[i].readers.size() + 1;
      if (size + more > targets_max) {
        settle_readers(std::span(readers_).subspan(from, i - from));
        from = i;
        size = 0;
      }
      size += more;
    }
    settle_readers(std::span(readers_).subspan(from));
    return has_new_;
  }

 private:
  void gather(std::uint32_t number) {
    const Key& key = links_.versions.keys()[number];
    if (key.unordered.size() < 2) return;
    for (const std::uint32_t writer : key.unordered) writes_.push_back({writer, number});
    pairs_ += key.unordered.size() * (key.unordered.size() + key.readings.size());
    if (key.is_list) return;
    std::map<std::uint32_t, std::vector<std::uint32_t>> readers;
    for (const Reading& reading : key.readings)
      if (reading.version)
        readers[key.writes.find(*reading.version)->second.writer].push_back(reading.reader);
    for (const auto& [writer, all] : readers) {
      readers_of_[{writer, number}] = all;
      readings_ += all.size();
      for (std::size_t i = 0; i < all.size(); i += targets_max - 1) {
        const auto from = all.begin() + static_cast<std::ptrdiff_t>(i);
        const auto size = static_cast<std::ptrdiff_t>(std::min(targets_max - 1, all.size() - i));
        readers_.push_back({writer, number, {from, from + size}});
      }
    }
  }

  std::uint32_t snapshot(std::uint32_t transaction) const {
    return graph_.node(transaction, Point::snapshot);
  }
  std::uint32_t commit(std::uint32_t transaction) const {
    return graph_.node(transaction, Point::commit);
  }

  // The first and the second rule, for each of these writes as b.
  void settle_writes(std::span<const WriteOf> writes) {
    std::vector<std::uint32_t> targets;
    for (const WriteOf& write : writes) {
      targets.push_back(snapshot(write.writer));
      targets.push_back(commit(write.writer));
    }
    const std::vector<std::uint64_t> reached = graph_.reached(targets);
    for (std::size_t i = 0; i < writes.size(); ++i) {
      const std::uint64_t is_snapshot = std::uint64_t{1} << i * 2;
      const std::uint64_t is_commit = is_snapshot << 1;
      const auto [writer, key] = writes[i];
      for (const std::uint32_t other : links_.versions.keys()[key].unordered) {
        if (other == writer) continue;
        bool is_first = (reached[commit(other)] & is_snapshot) != 0;
        if (!is_first && (reached[snapshot(other)] & is_commit) != 0) {
          links_.before(other, writer, {Because::must_be_first, key, none});
          is_first = has_new_ = true;
        }
        const auto readers = readers_of_.find({other, key});
        if (!is_first || readers == readers_of_.end()) continue;
        for (const std::uint32_t reader : readers->second) {
          if (reader == writer || (reached[snapshot(reader)] & is_commit) != 0) continue;
          links_.missed(reader, writer, key);
          has_new_ = true;
        }
      }
    }
  }

  // The third rule, for each of these writers as b.
  void settle_readers(std::span<const Readers> all) {
    std::vector<std::uint32_t> targets;
    for (const Readers& one : all) {
      targets.push_back(snapshot(one.writer));
      for (const std::uint32_t reader : one.readers) targets.push_back(snapshot(reader));
    }
    const std::vector<std::uint64_t> reached = graph_.reached(targets);
    std::size_t at = 0;
    for (const Readers& one : all) {
      for (const std::uint32_t other : links_.versions.keys()[one.key].unordered) {
        const std::uint64_t from_other = reached[commit(other)] >> at;
        if (other == one.writer || (from_other & 1) != 0) continue;
        for (std::size_t i = 0; i < one.readers.size(); ++i) {
          if ((from_other >> (i + 1) & 1) == 0 || one.readers[i] == other) continue;
          links_.before(other, one.writer, {Because::was_covered, one.key, one.readers[i]});
          has_new_ = true;
          break;
        }
      }
      at += one.readers.size() + 1;
    }
  }

  Links& links_;
  Graph& graph_;
  std::vector<WriteOf> writes_;
  std::vector<Readers> readers_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::vector<std::uint32_t>> readers_of_;
  std::size_t readings_ = 0;
  std::size_t pairs_ = 0;
  bool has_new_ = false;
};

}  // namespace

bool settle(Links& links) { return Settling(links).run(); }

}  // namespace testkit::isolation
