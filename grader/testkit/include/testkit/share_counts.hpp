// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test's model of a shared pointer: the reference counts that the pointer must report.
//
// Interface:
//   Share owner, weak;                 a Share models one or more owners, or Weaks, of one value
//   owner.own_new(address, copies);    the first owner of a value
//   other.own(owner)                   a copy of an owner; own(owner, 256) models 256 copies
//   weak.watch(owner)                  a Weak that points to the owner's value
//   other.take(owner), owner.let_go()  a move, and a drop
//   owner.owners(), owner.weaks()      the value's strong and weak count; 0 if there is no value
//
// Thread rule: one thread at a time.
#pragma once

#include <cstddef>

namespace testkit {

class Share {
 public:
  Share() = default;
  Share(const Share&) = delete;
  Share& operator=(const Share&) = delete;
  ~Share() { let_go(); }

  void own_new(const void* address, int copies);
  void own(const Share& other, std::size_t count = 1) { hold(other.value_, count, 0); }
  void watch(const Share& other, std::size_t count = 1) { hold(other.value_, 0, count); }
  void take(Share& other);  // REQUIRES: `other` is another Share
  void let_go() { hold(nullptr, 0, 0); }

  bool has_value() const { return value_ != nullptr; }  // true even if the value was destroyed
  bool shares_with(const Share& other) const { return has_value() && value_ == other.value_; }
  const void* address() const;
  int copies() const;
  std::size_t owners() const;
  std::size_t weaks() const;
  bool is_alone() const { return owners() + weaks() == 1; }

  static int values_alive();  // counts the live values of all Shares in the process

 private:
  struct Value;
  void hold(Value* value, std::size_t owners, std::size_t weaks);

  Value* value_ = nullptr;
  std::size_t owners_ = 0;  // what this Share adds to the counts of its value
  std::size_t weaks_ = 0;
};

}  // namespace testkit
