// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// a<T>(): some value of type T, for the uses in names.txt. Unlike std::declval it may be called
// in code that is linked. That code never runs. Thread rule: none.
#pragma once

#include <cstdlib>

template <class T>
T a() {
  std::abort();
}
