// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/reentrant.hpp>
#include <testkit/shared_value.hpp>

#include <utility>

namespace testkit {

SharedValues::SharedValues(bool logs)
    : is_logged(logs), callbacks_(std::make_unique<Callbacks>()) {}

SharedValues::~SharedValues() = default;

void SharedValues::on_drop(std::function<void()> callback) {
  callbacks_->on_drop = std::move(callback);
}

FirstBaseOfValue::~FirstBaseOfValue() = default;

SecondBaseOfValue::~SecondBaseOfValue() = default;

SharedValue::SharedValue(SharedValues& values) : values_(values) {
  if (values.throws) throw SharedValues::Refusal();
  if (values.is_logged) life_ = std::make_unique<Reentrant>("value", 0, *values.callbacks_);
  ++values.alive;
}

SharedValue::SharedValue(const SharedValue& other) : SharedValue(other.values_) {
  copies = other.copies + 1;
}

SharedValue::SharedValue(SharedValue&& other) noexcept(false) : SharedValue(other.values_) {
  copies = other.copies;
}

// NOLINTNEXTLINE(bugprone-unhandled-self-assignment): it only counts.
SharedValue& SharedValue::operator=(const SharedValue& other) {
  copies = other.copies + 1;
  return *this;
}

SharedValue& SharedValue::operator=(SharedValue&& other) noexcept {
  copies = other.copies;
  return *this;
}

SharedValue::~SharedValue() {
  const SharedValue* const outer = std::exchange(values_.dying, this);
  life_.reset();
  values_.dying = outer;
  --values_.alive;
}

}  // namespace testkit
