# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Most of these files use the learner's Transaction: as one unit they compile it once.
# grader/cmake/lab.cmake gives `target`, the program.
set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
