# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# These programs have bugs on purpose. GCC detects two of them at compile time, so its warning is turned off.
target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-use-after-free>)
