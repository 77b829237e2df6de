// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1b: the cost of the calls that move, write or destroy a value. Test 1b.35 measures the calls that
// change the reference counts.
#include <testkit/catch.hpp>
#include <testkit/work.hpp>

#include <patina/rc.hpp>

#include <cstddef>
#include <utility>
#include <vector>

// The contract: "each call costs O(1), however many owners and weak pointers there are".
TEST_CASE("1b.36 No call gets slower with more owners or Weaks of its value", "[1b.36]") {
  using Rc = patina::Rc<int>;
  const auto scenario = [](testkit::Meter& meter) {
    std::vector<Rc> owners;
    std::vector<patina::Weak<int>> weaks;
    // Makes n values, each with one owner and n Weaks.
    const auto renew = [&] {
      owners.clear();
      for (int i = 0; i < meter.size(); ++i) {
        owners.push_back(Rc::make(i));
        weaks.resize(weaks.size() + meter.size(), owners.back().downgrade());
      }
    };
    weaks.reserve(3 * static_cast<std::size_t>(meter.size()) * meter.size());
    renew();
    meter.each("move an owner", [&](int i) { owners[i] = Rc(std::move(owners[i])); });
    meter.each("copy and assign a Weak", [&](int i) { weaks[i] = weaks[i + 1]; });
    meter.each("make_mut of a value with Weaks", [&](int i) { owners[i].make_mut() = 0; });
    renew();
    meter.each("try_unwrap", [&](int i) { static_cast<void>(std::move(owners[i]).try_unwrap()); });
    renew();
    meter.each("drop the last owner of a value with Weaks", [&](int) { owners.pop_back(); });
    owners.resize(meter.size(), Rc::make(0));
    meter.each("make_mut of a shared value", [&](int i) { owners[i].make_mut() = 1; });
  };
  testkit::check_work(scenario, 20);
}
