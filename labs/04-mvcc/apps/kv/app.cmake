# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Most of these files use the learner's Transaction. A unity build (one translation unit) compiles it only once.
# grader/cmake/lab.cmake sets `target` to this program's CMake target.
set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
