# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The build modes. Each build folder has one mode, which never changes: build/grader, build/plain, build/asan,
# build/tsan and build/release.
set(PATINA_MODE "plain" CACHE STRING "grader, plain, asan, tsan or release")
set_property(CACHE PATINA_MODE PROPERTY STRINGS grader plain asan tsan release)

# GCC's manual says that sanitizers cause false warnings about uninitialized variables. With -O3, GCC also gives such a
# false warning for an empty std::optional.
set(PATINA_UNINITIALIZED $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# Turns off GCC's false warnings about optimised code. GCC warns of overlapping copies (GCC bug 105651) and of
# out-of-bounds copies inside std::string. It also reports a use after free when code reads a reference count after one
# of several references was released.
set(PATINA_OPTIMISED "$<$<CXX_COMPILER_ID:GNU>:-Wno-restrict;-Wno-array-bounds;-Wno-stringop-overflow;-Wno-use-after-free>")

# The level of debug information. Information about variables takes a tenth to a third of the compile time. A run that
# only judges, as in CI, needs just functions and line numbers, and can set PATINA_DEBUG_LEVEL=1.
set(PATINA_DEBUG -g$<$<BOOL:$<TARGET_PROPERTY:PATINA_HAS_NO_VARIABLES>>:1>)
if("$ENV{PATINA_DEBUG_LEVEL}" STREQUAL "1")
  set(PATINA_DEBUG -g1)
endif()

# Without -ffold-simple-inlines, GCC emits a function for each instantiation of std::move and std::forward. clangd and
# clang-tidy reject this option, so the targets with a learner's code do not have it.
set(PATINA_FOLD_INLINES "")
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(PATINA_FOLD_INLINES -ffold-simple-inlines)
endif()

# Shortens the compile time of our own tests, and of the libraries of given code. A debugger sees their variables
# only with PATINA_DEBUG_LEVEL=2.
function(patina_compile_quickly target)
  target_compile_options(${target} PRIVATE ${PATINA_FOLD_INLINES})
  if(NOT "$ENV{PATINA_DEBUG_LEVEL}" STREQUAL "2")
    set_target_properties(${target} PROPERTIES PATINA_HAS_NO_VARIABLES ON)
  endif()
endfunction()

# In the modes that judge a learner's code, the checks that compilers and distributions turn on by default are off, so
# that a verdict is the same everywhere (decision 0065). The grader and the database keep the system's hardening.
if(PATINA_MODE MATCHES "^(plain|asan|tsan)$")
  # libstdc++ enables its assertions at -O0. Ubuntu, Arch and Gentoo enable checks of buffers and stack
  # frames by default. Turn all of these off.
  add_compile_options(-U_GLIBCXX_ASSERTIONS -D_GLIBCXX_NO_ASSERTIONS -U_FORTIFY_SOURCE -fno-stack-protector
                      -fno-stack-clash-protection)
  # By default, GCC also traps at unreachable code, and does not clear a whole union for `= {0}`. And it assumes that
  # operator new changes no global state, but our tests count allocations in their own operator new.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-fno-unreachable-traps -fno-assume-sane-operators-new-delete -fzero-init-padding-bits=unions)
  endif()
endif()

add_library(patina_mode INTERFACE)  # linked by every judged program, never by the runner or grader
if(PATINA_MODE STREQUAL "grader")
  # The grader mostly waits for compilers and tests, so it needs little optimisation. Its own tests get none, because
  # they run for seconds but take minutes to compile.
  target_compile_options(patina_mode INTERFACE -O$<IF:$<BOOL:$<TARGET_PROPERTY:PATINA_IS_SELDOM_RUN>>,0,1>
                         ${PATINA_FOLD_INLINES})
elseif(PATINA_MODE STREQUAL "plain")
  # A simulated test runs a thousand simulations, so it gets -Og. That adds a third to its compile time, and at least
  # halves its run time.
  target_compile_options(patina_mode INTERFACE -O$<IF:$<BOOL:$<TARGET_PROPERTY:PATINA_IS_SIMULATED>>,g,0> ${PATINA_DEBUG})
  # Make a function crash if it ends without returning a value. Otherwise it would often return the right value by
  # chance, and the bug would stay hidden.
  target_compile_options(patina_mode INTERFACE -fsanitize=return -fsanitize-undefined-trap-on-error)
elseif(PATINA_MODE STREQUAL "asan")
  target_compile_options(patina_mode INTERFACE
      -O0 ${PATINA_DEBUG} -fno-omit-frame-pointer -fsanitize=address,undefined -fno-sanitize-recover=all
      ${PATINA_UNINITIALIZED})
  target_link_options(patina_mode INTERFACE -fsanitize=address,undefined)
elseif(PATINA_MODE STREQUAL "tsan")
  target_compile_options(patina_mode INTERFACE -O1 ${PATINA_DEBUG} -fsanitize=thread ${PATINA_UNINITIALIZED} ${PATINA_OPTIMISED})
  target_link_options(patina_mode INTERFACE -fsanitize=thread)
elseif(PATINA_MODE STREQUAL "release")
  # A target that must build quickly, such as the demo, sets a lower level in its property PATINA_OPTIMISATION.
  target_compile_options(patina_mode INTERFACE
      -O3 -g1 -DNDEBUG $<TARGET_PROPERTY:PATINA_OPTIMISATION> ${PATINA_UNINITIALIZED} ${PATINA_OPTIMISED})
else()
  message(FATAL_ERROR "PATINA_MODE is '${PATINA_MODE}': use grader, plain, asan, tsan or release, "
                      "or a preset of the same name (cmake --preset plain)")
endif()
