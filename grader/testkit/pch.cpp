// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Empty on purpose: the grader looks up the command for this file to learn how tests are compiled
// (grader/cmake/lab_tests.cmake).
