// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SharedSubmission: a Submission in an Rc (1b) of a RefCell (1c). A copy is one more owner.
//
// A connection's Pipeline and the Batcher own it together, since a client may leave while its
// commands are in a batch. The batch keeps references into the commands while it awaits other
// nodes, so it holds a mutable borrow until it ends. Any other access in that time fails an
// assertion.
// Thread rule: the executor's thread.
#pragma once

#include <aliases/rc.hpp>
#include <aliases/ref_cell.hpp>
#include <server/resp/submission.hpp>

#include <source_location>
#include <utility>

namespace patina::resp {

class SharedSubmission {
  using Owner = aliases::Rc<aliases::RefCell<Submission>>;
  using Place = std::source_location;

 public:
  explicit SharedSubmission(Submission submission = {})
      : cell_(Owner::make(std::move(submission))) {}

  [[nodiscard]] aliases::Ref<Submission> borrow(Place where = Place::current()) const {
    return cell_->borrow(where);
  }
  [[nodiscard]] aliases::RefMut<Submission> borrow_mut(Place where = Place::current()) const {
    return cell_->borrow_mut(where);
  }

 private:
  Owner cell_;
};

}  // namespace patina::resp
