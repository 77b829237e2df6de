// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An instrumented std::string, for the programs that count work (testkit/work.hpp).
//
// In C++20, libstdc++'s headers leave std::string's members to libstdc++.so, where neither basic
// blocks nor calls of memcpy are counted. A program that links this file uses these members
// instead.
#include <string>

template class std::basic_string<char>;
