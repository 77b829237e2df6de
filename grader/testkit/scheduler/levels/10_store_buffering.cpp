// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Store buffering: with release and acquire, a thread may miss the flag that the other has raised.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct Airlock {
  atomic<bool> a_in = false;
  atomic<bool> b_in = false;
  atomic<bool> inner = false;
  atomic<bool> outer = false;

  void thread_a() {
    a_in.store(true, release);
    if (!b_in.load(acquire)) {
      inner = true;
      inner = false;
      outer = true;
      outer = false;
    }
    a_in.store(false, release);
  }
  void thread_b() {
    b_in.store(true, release);
    if (!a_in.load(acquire)) {
      alarm_if(inner && outer);
    }
    b_in.store(false, release);
  }

  static void alarm_if(bool are_both_open) { check(!are_both_open, "no false alarm rings"); }
  ValueLabels labels() const {
    return {label("a_in", a_in), label("b_in", b_in), label("inner", inner), label("outer", outer)};
  }
};

struct FixedAirlock : Airlock {
  void thread_a() {
    a_in.store(true, seq_cst);
    if (!b_in.load(seq_cst)) {
      inner = true;
      inner = false;
      outer = true;
      outer = false;
    }
    a_in.store(false, release);
  }
  void thread_b() {
    b_in.store(true, seq_cst);
    if (!a_in.load(seq_cst)) {
      alarm_if(inner && outer);
    }
    b_in.store(false, release);
  }
};

const bool has_store_buffering = add_level<Airlock, FixedAirlock>();

}  // namespace
}  // namespace testkit::scheduler
