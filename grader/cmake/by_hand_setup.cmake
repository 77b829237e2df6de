# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Included before project() when a build folder is configured without PATINA_MODE. It selects the compiler that ./grade
# would use, or reports what is missing. The targets are in by_hand.cmake.
execute_process(COMMAND sh "${CMAKE_CURRENT_LIST_DIR}/by_hand.sh" compiler "${CMAKE_CXX_COMPILER}"
                OUTPUT_VARIABLE compiler OUTPUT_STRIP_TRAILING_WHITESPACE RESULT_VARIABLE status)
if(NOT status EQUAL 0)
  message(FATAL_ERROR "Patina needs Linux, GCC 16, CMake 4.4 and some packages. "
                      "Run ./grade once: it installs them, or says how.")
endif()
if(compiler)
  set(ENV{CXX} "${compiler}")
endif()
set(PATINA_BY_HAND ON CACHE INTERNAL "was this folder configured without a mode?")
