// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/share_counts.hpp>

namespace testkit {
namespace {

int values_with_owner = 0;

}  // namespace

struct Share::Value {
  const void* address;
  int copies;
  std::size_t owners = 0;
  std::size_t weaks = 0;
};

void Share::own_new(const void* address, int copies) { hold(new Value{address, copies}, 1, 0); }

void Share::take(Share& other) {
  hold(other.value_, other.owners_, other.weaks_);
  other.let_go();
}

const void* Share::address() const { return has_value() ? value_->address : nullptr; }

int Share::copies() const { return has_value() ? value_->copies : 0; }

std::size_t Share::owners() const { return has_value() ? value_->owners : 0; }

std::size_t Share::weaks() const { return has_value() ? value_->weaks : 0; }

int Share::values_alive() { return values_with_owner; }

// The counts of the new value are raised before those of the old value are lowered, because both
// may be the same value.
void Share::hold(Value* value, std::size_t owners, std::size_t weaks) {
  if (value != nullptr) {
    if (value->owners == 0 && owners > 0) ++values_with_owner;
    value->owners += owners;
    value->weaks += weaks;
  }
  if (value_ != nullptr) {
    value_->owners -= owners_;
    value_->weaks -= weaks_;
    if (value_->owners == 0 && owners_ > 0) --values_with_owner;
    if (value_->owners + value_->weaks == 0) delete value_;
  }
  value_ = value;
  owners_ = owners;
  weaks_ = weaks;
}

}  // namespace testkit
