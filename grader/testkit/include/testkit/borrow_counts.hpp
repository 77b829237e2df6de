// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The borrows that a RefCell must have, as a model keeps them.
//
// Interface:
//   counts.count(counts.readers, this_line());    one more reader, which this line has taken
//   --counts.readers;                             one reader fewer
//
// Thread rule: one thread at a time.
#pragma once

#include <string>

namespace testkit {

struct BorrowCounts {
  int readers = 0;
  int writers = 0;
  int functions_running = 0;  // of with and with_mut; each is also a reader or a writer
  std::string first_line;     // of the first borrow since the cell was last free

  bool is_free() const { return readers + writers == 0; }
  void count(int& borrows, const std::string& line) {
    if (is_free()) first_line = line;
    ++borrows;
  }
};

}  // namespace testkit
