# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# grader/cmake/lab.cmake sets `target` to this program's CMake target.
target_link_libraries(${target} PRIVATE testkit_03_attack)
