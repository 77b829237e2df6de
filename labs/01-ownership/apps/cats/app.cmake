# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# These programs have their bugs on purpose, and GCC finds two of them when it compiles.
target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-use-after-free>)
