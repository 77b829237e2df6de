# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

cmake_minimum_required(VERSION 4.4)
project(five_bugs LANGUAGES CXX)
add_subdirectory(../../../.. patina)

add_executable(five_bugs main.cpp)
target_link_libraries(five_bugs PRIVATE patina::explorer)
