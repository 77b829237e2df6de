// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test's model of a RefCell: the number of borrows of each kind that the cell must have.
//
// Interface:
//   counts.count(counts.readers, this_line());    one more reader, borrowed at this line
//   --counts.readers;                             one reader fewer
//
// Thread rule: one thread at a time.
#pragma once

#include <string>

namespace testkit {

struct BorrowCounts {
  int readers = 0;
  int writers = 0;
  // The number of with() and with_mut() callbacks that are running. Each of them also counts as a
  // reader or a writer.
  int functions_running = 0;
  std::string first_line;  // the line of the first borrow since the cell was last free

  bool is_free() const { return readers + writers == 0; }
  void count(int& borrows, const std::string& line) {
    if (is_free()) first_line = line;
    ++borrows;
  }
};

}  // namespace testkit
