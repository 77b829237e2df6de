// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A cycle in words: its name, and a sentence for each of its steps.
#include "isolation_links.hpp"
#include "isolation_story.hpp"

#include <algorithm>

namespace testkit::isolation {

namespace {

std::string clause(const Operation& operation) { return " " + words_of(operation); }

std::string value_of(const Operation& write) { return std::to_string(write.values[0]); }

class Teller {
 public:
  Teller(const Versions& versions, const Look& look, const std::vector<Step>& cycle)
      : versions_(versions),
        transactions_(versions.transactions()),
        look_(look),
        cycle_(cycle),
        story_(transactions_, anomaly()) {}

  Violation run() {
    for (const Step& step : cycle_) story_.say(fact(step) + ": " + order(step) + ".");
    story_.say(look_.has_snapshots ? "No order of snapshots and commits fits all of this."
                                   : "No serial order of the transactions fits all of this.");
    return story_.end();
  }

 private:
  std::size_t count(Because because) const {
    return static_cast<std::size_t>(
        std::count_if(cycle_.begin(), cycle_.end(),
                      [&](const Step& step) { return step.reason.because == because; }));
  }

  Anomaly anomaly() const;
  Anomaly anomaly_in_time() const;
  bool is_of_one_key() const;
  bool is_seen_later(const Step& missed) const;
  std::string fact(const Step& step);
  std::string list_order(const Step& step);
  std::string order(const Step& step);

  const Versions& versions_;
  const std::deque<TransactionRecord>& transactions_;
  const Look& look_;
  const std::vector<Step>& cycle_;
  Story story_;
};

Anomaly Teller::anomaly() const {
  if (!look_.has_snapshots) return Anomaly::write_skew;
  if (look_.has_calls) return Anomaly::real_time_order;  // without them there was no cycle
  if (cycle_.size() == 1) return Anomaly::early_commit;
  const std::size_t misses = count(Because::missed);
  const bool has_reads = count(Because::was_read) > 0;
  if (count(Because::must_be_first) > 0) return Anomaly::lost_update;
  if (count(Because::time) > 0) return anomaly_in_time();
  if (count(Because::timestamps) > 0) {
    if (misses > 0) return Anomaly::stale_read;
    return has_reads ? Anomaly::read_skew : Anomaly::lost_update;
  }
  if (count(Because::was_covered) > 0) return Anomaly::read_skew;
  if (misses == 0) return has_reads ? Anomaly::circular_flow : Anomaly::dirty_write;
  if (misses > 1) return Anomaly::long_fork;
  return !has_reads && is_of_one_key() ? Anomaly::lost_update : Anomaly::read_skew;
}

Anomaly Teller::anomaly_in_time() const {
  for (const Step& step : cycle_)
    if (step.reason.because == Because::missed && !is_seen_later(step)) return Anomaly::lost_commit;
  const bool is_from_later = count(Because::missed) == 0 && count(Because::was_read) > 0;
  return is_from_later ? Anomaly::circular_flow : Anomaly::stale_read;
}

bool Teller::is_of_one_key() const {
  return std::all_of(cycle_.begin(), cycle_.end(), [&](const Step& step) {
    return step.reason.key == cycle_.front().reason.key;
  });
}

// Does any transaction see the missed write that began when it had been committed?
bool Teller::is_seen_later(const Step& missed) const {
  const Key& key = versions_.keys()[missed.reason.key];
  const Value value = versions_.write_of(missed.to, key).values[0];
  const std::uint32_t place = key.writes.find(value)->second.place;
  return std::any_of(key.readings.begin(), key.readings.end(), [&](const Reading& reading) {
    if (!reading.version || transactions_[reading.reader].begins <= transactions_[missed.to].ends)
      return false;
    if (!key.is_list) return *reading.version == value;
    return place != none && key.writes.find(*reading.version)->second.place >= place;
  });
}

// What is in the answers, or was told with them.
std::string Teller::fact(const Step& step) {
  const std::string from = story_.name(step.from);
  const std::string to = story_.name(step.to);
  const Reason& reason = step.reason;
  const Key* const key = reason.key == none ? nullptr : &versions_.keys()[reason.key];
  switch (reason.because) {
    case Because::is_before:
      return list_order(step);
    case Because::was_read:
      return to + clause(versions_.read_of(step.to, *key)) + ", which " + from + " wrote";
    case Because::missed:
      return from + clause(versions_.read_of(step.from, *key)) + ", without " +
             value_of(versions_.write_of(step.to, *key)) + " of " + to;
    case Because::was_covered:
      return story_.name(reason.witness) + " came after " + from + " and" +
             clause(versions_.read_of(reason.witness, *key)) + " of " + to + ", though " + from +
             clause(versions_.write_of(step.from, *key)) + " too";
    case Because::is_older:
      return from + " and " + to + " both write " + key->name + ", and " + from +
             " has the older commit timestamp";
    case Because::must_be_first:
      return from + " and " + to + " both write " + key->name + ", and " + from +
             " can't be the later one";
    case Because::timestamps:
      return "By their timestamps " + from + " comes before " + to;
    case Because::was_open:
      return from + "'s BEGIN had returned before " + to + " sent its COMMIT";
    case Because::time:
      break;
  }
  return to + " began after " + from + " was told that it had committed";
}

std::string Teller::list_order(const Step& step) {
  const Key& key = versions_.keys()[step.reason.key];
  const auto writer_at = [&](std::size_t place) {
    return key.writes.find(key.order[place])->second.writer;
  };
  const std::string witness =
      story_.name(step.reason.witness) + clause(versions_.read_of(step.reason.witness, key));
  for (std::size_t i = 1; i < key.order.size(); ++i)
    if (writer_at(i - 1) == step.from && writer_at(i) == step.to)
      return witness + ", " + std::to_string(key.order[i - 1]) + " of " + story_.name(step.from) +
             " before " + std::to_string(key.order[i]) + " of " + story_.name(step.to);
  return witness + ", so " + value_of(versions_.write_of(step.to, key)) + " of " +
         story_.name(step.to) + " came later than " + std::to_string(key.order.back()) + " of " +
         story_.name(step.from);
}

// What follows.
std::string Teller::order(const Step& step) {
  const std::string from = story_.name(step.from);
  const std::string to = story_.name(step.to);
  if (!look_.has_snapshots) return from + " comes before " + to;
  return from +
         (step.leaves == Point::commit ? " committed before " : " took its snapshot before ") + to +
         (step.arrives == Point::commit ? " committed" : " took its snapshot");
}

}  // namespace

Violation tell(const Versions& versions, const Look& look, const std::vector<Step>& cycle) {
  return Teller(versions, look, cycle).run();
}

}  // namespace testkit::isolation
