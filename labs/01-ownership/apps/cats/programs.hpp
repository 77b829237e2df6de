// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The programs on the slides of the ownership workshop. Most have a bug on purpose.
#pragma once

namespace plain {  // plain.cpp: C++ and its standard library
void local();
void leak();
void double_free();
void dangling();
void basket();
void two_baskets();
void unique();
void unique_moved();
void aliasing();
}  // namespace plain

namespace with_box {  // with_box.cpp: your Box
void leak();
void double_free();
void moved();
void dangling();
}  // namespace with_box

namespace checked {  // checked.cpp: the checked references of tasks 1c and 1d
void borrow();
void ref_cell();
}  // namespace checked
