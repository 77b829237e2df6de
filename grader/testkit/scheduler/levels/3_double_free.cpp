// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A double free: a hand-made reference count lets both owners believe that they are the last.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct Photo {
  ~Photo() { before_delete(this); }
};

struct SharedPhoto {
  atomic<int> owners = 2;
  Photo* photo = new Photo;

  void thread_a() {
    owners -= 1;
    if (owners == 0) {
      delete photo;
    }
  }
  void thread_b() {
    owners -= 1;
    if (owners == 0) {
      delete photo;
    }
  }

  ValueLabels labels() const {
    return {label("owners", owners), label_block("photo", "Photo*", photo)};
  }
};

struct FixedSharedPhoto : SharedPhoto {
  void thread_a() {
    if (--owners == 0) {
      delete photo;
    }
  }
  void thread_b() {
    if (--owners == 0) {
      delete photo;
    }
  }
};

const bool has_double_free = add_level<SharedPhoto, FixedSharedPhoto>();

}  // namespace
}  // namespace testkit::scheduler
