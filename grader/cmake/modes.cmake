# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A build folder has one mode, for good: build/grader, build/plain, build/asan, build/tsan,
# build/release.
set(PATINA_MODE "plain" CACHE STRING "grader, plain, asan, tsan or release")
set_property(CACHE PATINA_MODE PROPERTY STRINGS grader plain asan tsan release)

# GCC's own manual warns that sanitizers make it see uninitialized variables where there are none. With -O3, GCC 14
# sees them in a std::optional that is empty.
set(PATINA_UNINITIALIZED $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# With optimisation GCC 12 sees overlapping copies (its bug 105651), and copies past the end, in its own
# std::string where there are none. And it takes any use of a shared count, after a release, for a use after free.
set(PATINA_OPTIMISED "$<$<CXX_COMPILER_ID:GNU>:-Wno-restrict;-Wno-array-bounds;-Wno-stringop-overflow;-Wno-use-after-free>")

# What a debugger is to know. Variables take a tenth to a third of the compiler's time, and whoever only
# judges, as CI does, needs functions and lines alone: then PATINA_DEBUG_LEVEL is 1.
set(PATINA_DEBUG -g$<$<BOOL:$<TARGET_PROPERTY:PATINA_HAS_NO_VARIABLES>>:1>)
if("$ENV{PATINA_DEBUG_LEVEL}" STREQUAL "1")
  set(PATINA_DEBUG -g1)
endif()

# Otherwise GCC emits a function for each type that std::move and std::forward see. clangd and clang-tidy refuse this
# option, so no target of a learner's code has it.
set(PATINA_FOLD_INLINES "")
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 12.1)
  set(PATINA_FOLD_INLINES -ffold-simple-inlines)
endif()

# For our own tests, and given code on the reference. A debugger sees their variables only with PATINA_DEBUG_LEVEL=2.
function(patina_compile_quickly target)
  target_compile_options(${target} PRIVATE ${PATINA_FOLD_INLINES})
  if(NOT "$ENV{PATINA_DEBUG_LEVEL}" STREQUAL "2")
    set_target_properties(${target} PROPERTIES PATINA_HAS_NO_VARIABLES ON)
  endif()
endfunction()

# The modes that judge have the defaults of Debian's GCC 12, so that a verdict is the same everywhere (decision 0065).
# The grader and the database keep whatever hardening the system adds.
if(PATINA_MODE MATCHES "^(plain|asan|tsan)$")
  # From GCC 15 on, the library has its assertions at -O0. Ubuntu, Arch and Gentoo check buffers and stack frames.
  add_compile_options(-U_GLIBCXX_ASSERTIONS -D_GLIBCXX_NO_ASSERTIONS -U_FORTIFY_SOURCE -fno-stack-protector
                      -fno-stack-clash-protection)
  patina_add_since_gcc(13 -fno-unreachable-traps)
  # Tests count allocations in their own operator new, and `= {0}` has to clear a whole union.
  patina_add_since_gcc(15 -fno-assume-sane-operators-new-delete -fzero-init-padding-bits=unions)
endif()

add_library(patina_mode INTERFACE)  # linked by every judged program, never by the runner or grader
if(PATINA_MODE STREQUAL "grader")
  # Its time goes to compilers and tests. Its own tests run for seconds and are compiled for minutes.
  target_compile_options(patina_mode INTERFACE -O$<IF:$<BOOL:$<TARGET_PROPERTY:PATINA_IS_SELDOM_RUN>>,0,1>
                         ${PATINA_FOLD_INLINES})
elseif(PATINA_MODE STREQUAL "plain")
  # What is simulated goes through a thousand worlds: it compiles a third longer and takes half the time or less.
  target_compile_options(patina_mode INTERFACE -O$<IF:$<BOOL:$<TARGET_PROPERTY:PATINA_IS_SIMULATED>>,g,0> ${PATINA_DEBUG})
  # Without a trap, a function that lacks its return statement often returns the right value by chance.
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
  # A target that has to be built soon, as the demo, names less in its property PATINA_OPTIMISATION.
  target_compile_options(patina_mode INTERFACE
      -O3 -g1 -DNDEBUG $<TARGET_PROPERTY:PATINA_OPTIMISATION> ${PATINA_UNINITIALIZED} ${PATINA_OPTIMISED})
else()
  message(FATAL_ERROR "PATINA_MODE is '${PATINA_MODE}': use grader, plain, asan, tsan or release, "
                      "or a preset of the same name (cmake --preset plain)")
endif()
