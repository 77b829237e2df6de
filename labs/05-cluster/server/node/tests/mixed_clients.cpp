// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/tests/mixed_clients.hpp>

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/safepoint.hpp>

#include <set>

namespace testkit::cluster {

namespace {

using patina::base::Random;
using patina::storage::Family;

constexpr std::uint64_t list_count = 4;       // "a" to "d"
constexpr std::uint64_t register_count = 10;  // "e" to "n"

enum class Job : std::uint8_t { append, blind_write, large_write, scan, idle, write_all, read_all };

// The value contains its number and its size, so a reader can check every byte.
std::string padded(std::int64_t number, std::size_t size) {
  std::string value = std::to_string(number) + " " + std::to_string(size) + " ";
  value.resize(std::max(size, value.size()), static_cast<char>('a' + number % 26));
  return value;
}

// One transaction, and its record in the history.
struct Recorded {
  Notes& notes;
  Transaction& transaction;
  isolation::Transaction told;
  bool has_written = false;

  void put(std::uint64_t index, std::size_t size) {
    const std::string key = key_of(list_count + index);
    told.put(key, ++notes.last_value);
    transaction.put(key, padded(notes.last_value, size));
    has_written = true;
  }

  void saw(const std::string& key, const std::optional<std::string>& value) {
    const std::vector<std::int64_t> numbers = list_of(value);
    if (key < key_of(list_count)) return told.read(key, numbers);
    if (!value) return told.get(key, std::nullopt);
    if (numbers.size() == 2 && *value == padded(numbers[0], static_cast<std::size_t>(numbers[1])))
      return told.get(key, numbers[0]);
    notes.broken = "key " + key + " has a value that nobody wrote";
  }

  Task<bool> append(std::uint64_t index) {
    const std::string key = key_of(index);
    const auto list = co_await transaction.get(key);
    if (!list.has_value()) co_return false;
    saw(key, list.value());
    told.append(key, ++notes.last_value);
    transaction.put(key, list.value().value_or("") + " " + std::to_string(notes.last_value));
    has_written = true;
    co_return true;
  }

  Task<bool> scan(bool is_backward) {
    const patina::mvcc::Range all("", std::nullopt, patina::mvcc::Range::no_limit, is_backward);
    const auto pairs = co_await transaction.scan(all);
    if (!pairs.has_value()) co_return false;
    std::map<std::string, std::optional<std::string>> found;
    for (const patina::mvcc::Pair& each : pairs.value()) found[each.key] = each.value;
    for (std::uint64_t i = 0; i < list_count + register_count; ++i)
      saw(key_of(i), found[key_of(i)]);
    co_return true;
  }
};

// Keeps a transaction open for longer than garbage collection normally keeps old versions.
Task<void> stay_open(FaultyCluster& cluster, NodeId id, patina::mvcc::Timestamp start,
                     sim::Time opened) {
  co_await patina::sleep_for(2500ms);
  const Machine& own = cluster.machine(id);
  const bool was_reachable =
      cluster.calm_since && *cluster.calm_since <= opened && !own.is_leaving && !own.may_be_refused;
  if (was_reachable && cluster.safepoint() > start)
    cluster.notes.broken = "the safepoint has passed an open transaction of node " + to_string(id);
}

Task<bool> do_job(Recorded& it, Job job, Random& random) {
  const std::uint64_t first = random.below(register_count);
  bool is_fine = true;
  if (job == Job::append || job == Job::idle) is_fine = co_await it.append(first % list_count);
  if (job == Job::scan || job == Job::read_all) is_fine = co_await it.scan(first % 2 == 0);
  if (job == Job::append && random.chance(1, 2)) it.put(first, 0);
  if (job == Job::blind_write) {
    co_await patina::sleep_for(std::chrono::milliseconds(random.below(300)));
    it.put(first % 2, random.chance(1, 4) ? small_value_bytes : 0);
  }
  if (job == Job::large_write)
    for (std::uint64_t i = random.between(3, register_count); i > 0; --i)
      it.put((first + i) % register_count,
             random.chance(1, 3) ? small_value_bytes : random.below(small_batch_bytes));
  if (job == Job::write_all) {
    for (std::uint64_t i = 0; i < list_count && is_fine; ++i) is_fine = co_await it.append(i);
    for (std::uint64_t i = 0; i < register_count; ++i) it.put(i, small_value_bytes >> i % 4);
  }
  co_return is_fine;
}

// Runs the job as one transaction. Returns true iff that transaction has committed.
Task<bool> run_job(FaultyCluster& cluster, Host& host, Job job, Random& random) {
  Notes& notes = cluster.notes;
  if (host.node() == nullptr) co_return false;
  patina::cluster::ClusterService& service = host.node()->service();
  const NodeId id = host.node()->config().id;
  const sim::Time opened = cluster.world().now();
  patina::cluster::OpenTransaction entry(service.open_transactions());
  entry.is_explicit = true;
  const auto client = static_cast<std::uint32_t>(notes.history.transactions().size() + 1);
  isolation::Transaction told = notes.history.begin(client, notes.now());
  const patina::mvcc::TransactionOptions options{1s, 2s};
  auto begun = co_await Transaction::begin(service, options);
  bool is_fine = begun.has_value();
  if (is_fine) {
    entry.begun(begun->start());
    told.began(notes.now());
    told.start_timestamp(begun->start().value());
    if (job == Job::idle) co_await stay_open(cluster, id, begun->start(), opened);
    Recorded recorded{notes, begun.value(), told};
    is_fine = co_await do_job(recorded, job, random);
    if (is_fine) {
      told.committing(notes.now());
      const TransactionOutcome outcome = co_await begun->commit();
      const bool has_committed = outcome.kind == TransactionOutcome::Kind::committed;
      if (has_committed && recorded.has_written) told.commit_timestamp(outcome.at.value());
      end(told, outcome, notes);
      co_return has_committed;
    }
  }
  told.abort(notes.now());
  co_return false;
}

Task<void> insist_on(FaultyCluster& cluster, Host& host, Job job) {
  Random random = cluster.world().stream("insist/" + std::to_string(cluster.notes.now()));
  while (true) {
    const bool has_committed = co_await run_job(cluster, host, job, random);
    if (has_committed) co_return;
    co_await patina::sleep_for(100ms);
  }
}

using Rows = std::map<std::pair<Family, std::string>, std::string>;

Rows rows_of(const patina::cluster::Node& node) {
  Rows rows;
  const auto view = node.view();
  for (const Family family : patina::storage::families) {
    const auto cursor = view->cursor(family);
    for (cursor->seek(""); cursor->is_valid(); cursor->next())
      if (cursor->key() != patina::mvcc::safepoint_row)
        rows[{family, std::string(cursor->key())}] = cursor->value();
  }
  return rows;
}

// Each key has one commit record, and at most one long value.
bool has_no_garbage(const Rows& rows) {
  std::map<Family, std::uint64_t> counts;
  std::set<std::string> keys;
  for (const auto& [place, value] : rows) {
    ++counts[place.first];
    const auto version = patina::mvcc::decode_version(place.second);
    if (place.first == Family::write && version) keys.insert(version->key);
  }
  return counts[Family::lock] == 0 && counts[Family::write] == keys.size() &&
         keys.size() >= list_count + register_count &&
         counts[Family::data] <= list_count + register_count;
}

}  // namespace

Task<void> mixed_client(FaultyCluster& cluster, Host& host) {
  static constexpr Job jobs[] = {Job::append,      Job::append,      Job::append,      Job::append,
                                 Job::blind_write, Job::blind_write, Job::blind_write, Job::scan,
                                 Job::large_write, Job::large_write};
  Random random = cluster.world().stream("client/" + std::to_string(cluster.notes.now()));
  while (!cluster.notes.is_over) {
    const Job job = random.chance(1, 25) ? Job::idle : jobs[random.below(std::size(jobs))];
    co_await run_job(cluster, host, job, random);
    co_await patina::sleep_for(std::chrono::milliseconds(random.between(1, 200)));
  }
}

Task<void> append_a_little(FaultyCluster& cluster, Host& host) {
  return insist_on(cluster, host, Job::append);
}

Task<void> write_everything(FaultyCluster& cluster, Host& host) {
  return insist_on(cluster, host, Job::write_all);
}

Task<void> read_everything(FaultyCluster& cluster, Host& host) {
  return insist_on(cluster, host, Job::read_all);
}

void check_recovery(FaultyCluster& cluster) {
  cluster.notes.is_over = true;
  cluster.settle();
  const auto read = [&](Host& host) { return read_everything(cluster, host); };
  cluster.finish(cluster.members().front(), read);
  judge(cluster.notes);
  cluster.finish(cluster.members().back(),
                 [&](Host& host) { return write_everything(cluster, host); });
  const patina::mvcc::Timestamp before = cluster.safepoint();
  cluster.run_until("the safepoint advances", [&] { return cluster.safepoint() > before; });
  cluster.run_until("all replicas have the same rows, and no old versions", [&] {
    std::optional<Rows> first;
    for (const NodeId id : cluster.members()) {
      if (cluster.node(id) == nullptr) return false;
      const Rows rows = rows_of(*cluster.node(id));
      if (!has_no_garbage(rows) || (first && rows != *first)) return false;
      first = rows;
    }
    return true;
  });
  cluster.finish(cluster.members().back(), read);
  judge(cluster.notes);
}

}  // namespace testkit::cluster
