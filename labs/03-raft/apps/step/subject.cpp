// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Creates the Raft nodes with the same code as the tests use.
#include "../../tests/subject.cpp"
