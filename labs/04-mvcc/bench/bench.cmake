# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# This benchmark reuses lab 03's benchmark code, which counts allocations, syncs and pages, and decides where files may
# be stored. grader/cmake/lab.cmake sets `target` to the benchmark's CMake target.
target_sources(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/03-raft/bench/main.cpp")
target_include_directories(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/03-raft/bench")
