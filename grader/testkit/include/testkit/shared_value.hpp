// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A value type for testing a shared pointer. It is over-aligned, and has a base class at a nonzero
// offset. It counts its copies, throws on demand, and runs a callback in its destructor by means of
// a Reentrant.
//
// Interface:
//   SharedValues values;                    state that a test's values share; must outlive them
//   SharedValue value(values);
//   values.on_drop([&] { ... });            runs in each destructor; values.dying is the value
//
// Invariants: a move makes a new value, so the destructor of a moved-from value calls back too.
// Thread rule: one thread at a time.
#pragma once

#include <functional>
#include <memory>

namespace testkit {

struct Callbacks;
class Reentrant;
class SharedValue;

class SharedValues {
 public:
  // If `logs` is false, the values are not Tracked and run no callback. check_no_growth needs that.
  explicit SharedValues(bool logs = true);
  ~SharedValues();

  void on_drop(std::function<void()> callback);
  bool is_destroying(const void* address) const { return dying != nullptr && dying == address; }

  const bool is_logged;
  bool throws = false;  // each constructor throws a Refusal
  int alive = 0;
  const SharedValue* dying = nullptr;

  struct Refusal {};

 private:
  friend class SharedValue;
  std::unique_ptr<Callbacks> callbacks_;
};

struct FirstBaseOfValue {
  virtual ~FirstBaseOfValue();
};
struct SecondBaseOfValue {
  virtual ~SecondBaseOfValue();
};

class alignas(256) SharedValue final : public FirstBaseOfValue, public SecondBaseOfValue {
 public:
  explicit SharedValue(SharedValues& values);
  SharedValue(const SharedValue& other);
  SharedValue(SharedValue&& other) noexcept(false);
  SharedValue& operator=(const SharedValue& other);
  SharedValue& operator=(SharedValue&& other) noexcept;
  ~SharedValue() override;

  int copies = 0;  // 0 for an original, 1 for its copy, 2 for a copy of that copy, and so on

 private:
  SharedValues& values_;
  std::unique_ptr<Reentrant> life_;
};

}  // namespace testkit
