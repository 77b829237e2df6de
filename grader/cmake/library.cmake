# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Defines the targets with which another project uses Patina as a library (docs/library.md):
#
#   patina::ownership     Box, Rc, RefCell, Result...                    headers
#   patina::concurrency   channels, locks, pool, futures...              headers; needs ownership
#   patina::raft          consensus without threads, clock and network   headers; needs ownership
#   patina::mvcc          transactions and storage engines               database.cmake
#   patina::cluster       the server and its client                      database.cmake
#   patina::testkit       the simulator and the checkers of histories
#   patina::explorer      the schedule explorer; needs Boost.Context
#   patina::instrumented  the explorer for code in C or in any C++ standard; offers only the C++11 headers
#
# The libraries are built from solutions/ and from the labs' given code. This file changes no flag, policy or cache
# variable of the parent project. A handout has no solutions, so it provides only the testkit and the explorer.
include(GNUInstallDirs)
find_package(Threads REQUIRED)
option(PATINA_INSTALL "define what cmake --install copies" ${PROJECT_IS_TOP_LEVEL})
set(testkit "${PROJECT_SOURCE_DIR}/grader/testkit")
set(headers "${CMAKE_INSTALL_INCLUDEDIR}/patina")  # a subfolder, as another package may have a testkit/ too
set(database "${CMAKE_INSTALL_DATADIR}/patina")
set(all "")
if(NOT PROJECT_IS_TOP_LEVEL)
  set(all EXCLUDE_FROM_ALL)  # a parent compiles only what it links
endif()

# The warnings of policy.cmake, without those that GCC wrongly gives for optimised code (modes.cmake). They are never
# errors here, even if the parent project uses -Werror. Instead, the stage `library` of ./test fails on any warning.
set(warnings -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wno-error)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  list(APPEND warnings -Wno-subobject-linkage -Wno-restrict -Wno-array-bounds -Wno-stringop-overflow -Wno-use-after-free)
endif()

function(patina_library name)
  cmake_parse_arguments(PARSE_ARGV 1 given "" "" "FOLDERS;SOURCES;NEEDS")
  set(target patina_${name})
  set(scope INTERFACE)
  if(given_SOURCES)
    set(scope PUBLIC)
    add_library(${target} STATIC ${all} ${given_SOURCES})
    target_compile_options(${target} PRIVATE -O2 -g1)  # optimised, as one test runs a thousand executions
    target_compile_options(${target} PRIVATE ${warnings})
    set_target_properties(${target} PROPERTIES CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ON CXX_SCAN_FOR_MODULES OFF
                          UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  else()
    add_library(${target} INTERFACE)
  endif()
  add_library(patina::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  target_compile_features(${target} ${scope} cxx_std_20)
  target_link_libraries(${target} ${scope} ${given_NEEDS})
  foreach(folder ${given_FOLDERS})
    target_include_directories(${target} ${scope} "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/${folder}>")
    if(PATINA_INSTALL)
      install(DIRECTORY "${folder}/" DESTINATION "${headers}" FILES_MATCHING PATTERN "*.hpp" PATTERN "*.h"
              REGEX "testkit/(attack|cluster|machine|mvcc|raft|storage|store)$" EXCLUDE
              REGEX "testkit/(by_field|differences|explore/held_clock|explore/timed_wait)\\.hpp$" EXCLUDE
              REGEX "testkit/(borrow_counts|channel_ledger|drawn_programs|drawn_selects|item_ledger|operation_table|polled_task)\\.hpp$" EXCLUDE
              REGEX "testkit/(share_counts|shared_value|task_model)\\.hpp$" EXCLUDE
              REGEX "testkit/(catch|growth|noted_call|noted_parts|reach|reentrant|sequences|sharing_model|signals|work)\\.hpp$" EXCLUDE)
    endif()
  endforeach()
  target_include_directories(${target} ${scope} "$<INSTALL_INTERFACE:${headers}>")
  if(PATINA_INSTALL)
    install(TARGETS ${target} EXPORT patina ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}")
  endif()
endfunction()

if(EXISTS "${PROJECT_SOURCE_DIR}/solutions")
  patina_library(ownership FOLDERS solutions/01-ownership/src labs/01-ownership/include)
  patina_library(concurrency NEEDS patina_ownership Threads::Threads
                 FOLDERS solutions/02-concurrency/src labs/02-concurrency/include)
  patina_library(raft NEEDS patina_ownership FOLDERS solutions/03-raft/src labs/03-raft/include)
  include("${CMAKE_CURRENT_LIST_DIR}/database.cmake")
  if(PATINA_INSTALL)
    foreach(folder labs/04-mvcc/include labs/04-mvcc/given solutions/04-mvcc/src labs/05-cluster/aliases
                   labs/05-cluster/include labs/05-cluster/given labs/05-cluster/server solutions/05-cluster/src)
      install(DIRECTORY ${folder}/ DESTINATION "${database}/${folder}" PATTERN tests EXCLUDE PATTERN README.md EXCLUDE)
    endforeach()
    install(FILES grader/cmake/database.cmake grader/cmake/given.cmake DESTINATION "${database}/grader/cmake")
  endif()
endif()

# Each folder compiles as one file, which takes a third of the time.
file(GLOB sources CONFIGURE_DEPENDS "${testkit}/*.cpp")
list(FILTER sources EXCLUDE REGEX "/(runner_[^/]*|noted_call|pch|signals)\\.cpp$")  # those are for the course's tests
patina_library(testkit_core SOURCES ${sources} FOLDERS grader/testkit/include labs/01-ownership/include)
file(GLOB sim CONFIGURE_DEPENDS "${testkit}/sim/*.cpp")
file(GLOB check CONFIGURE_DEPENDS "${testkit}/check/*.cpp")
patina_library(testkit SOURCES ${sim} ${check} NEEDS patina_testkit_core FOLDERS labs/03-raft/include)
set_source_files_properties(${sim} PROPERTIES UNITY_GROUP sim)
set_source_files_properties(${check} PROPERTIES UNITY_GROUP check)
set_target_properties(patina_testkit PROPERTIES UNITY_BUILD_MODE GROUP)

# Code that links the explorer is compiled with -fsanitize=thread, but linked without ThreadSanitizer's runtime. The
# explorer implements the runtime's hooks itself, and so it sees every memory access.
find_library(PATINA_BOOST_CONTEXT boost_context)
mark_as_advanced(PATINA_BOOST_CONTEXT)
if(PATINA_BOOST_CONTEXT)
  file(GLOB sources CONFIGURE_DEPENDS "${testkit}/explore/*.cpp" "${testkit}/explore/runtime/*.cpp")
  patina_library(explorer SOURCES ${sources} FOLDERS labs/02-concurrency/include
                 NEEDS patina_testkit_core Threads::Threads ${CMAKE_DL_LIBS}
                       "$<BUILD_INTERFACE:${PATINA_BOOST_CONTEXT}>" $<INSTALL_INTERFACE:boost_context>)
  patina_library(instrumented FOLDERS grader/testkit/include NEEDS $<LINK_ONLY:patina_explorer>)
  target_compile_definitions(patina_explorer PUBLIC PATINA_EXPLORE)
  # The explorer renames its own calls of memcpy and others in assembly (explore/runtime/interpose.hpp).
  # _FORTIFY_SOURCE and link-time optimisation would interfere with that.
  target_compile_options(patina_explorer PRIVATE -U_FORTIFY_SOURCE -fno-lto)

  # The linker redirects the program's calls of these functions to explore/runtime/. Calls from shared libraries are not
  # redirected.
  set(wrapped memcpy memmove memset memcmp strlen strcpy malloc calloc aligned_alloc posix_memalign munmap
      read recv poll epoll_wait __assert_fail __cxa_atexit __cxa_thread_atexit _ZSt21__glibcxx_assert_failPKciS0_S0_
      _ZSt29_Rb_tree_insert_and_rebalancebPSt18_Rb_tree_node_baseS0_RS_
      _ZSt28_Rb_tree_rebalance_for_erasePSt18_Rb_tree_node_baseRS_ _ZNSt8__detail15_List_node_base7_M_hookEPS0_
      _ZNSt8__detail15_List_node_base9_M_unhookEv _ZNSt8__detail15_List_node_base11_M_transferEPS0_S1_)
  list(TRANSFORM wrapped PREPEND "LINKER:--wrap=")
  target_link_options(patina_explorer INTERFACE ${wrapped})

  # A program explores only if explored_programs.cmake has found all its code instrumented.
  include("${CMAKE_CURRENT_LIST_DIR}/explored_programs.cmake")
  target_link_options(patina_explorer INTERFACE
      "$<$<NOT:$<BOOL:$<TARGET_PROPERTY:PATINA_IS_CHECKED>>>:LINKER:--defsym=patina_has_unseen_code=__tsan_init>")

  # Without -fno-builtin, GCC would inline memcpy and similar functions after it has instrumented the code, and the
  # explorer would miss those accesses. The explorer would also miss the accesses of the precompiled std::string in
  # libstdc++.so, which is not instrumented. With _GLIBCXX_ASSERTIONS, std::string is compiled as part of the test
  # instead, in every C++ standard.
  set(frameworks testkit/explore/frameworks)
  foreach(target patina_explorer patina_instrumented)
    target_compile_options(${target} INTERFACE -fsanitize=thread -U_FORTIFY_SOURCE -fno-lto
        -fno-builtin-memcpy -fno-builtin-memmove -fno-builtin-memset -fno-builtin-memcmp -fno-builtin-strcpy
        $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wno-tsan> $<$<NOT:$<CONFIG:Debug,RelWithDebInfo>>:-g1>)
    target_compile_definitions(${target} INTERFACE _GLIBCXX_ASSERTIONS)
    target_include_directories(${target} BEFORE INTERFACE "$<BUILD_INTERFACE:${testkit}/include/${frameworks}>"
                               "$<INSTALL_INTERFACE:${headers}/${frameworks}>")
  endforeach()
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|AMD64|amd64)$")
    target_compile_definitions(patina_explorer INTERFACE PATINA_EXPLORE_STD)
  else()
    message(WARNING "On ${CMAKE_SYSTEM_PROCESSOR}, patina::explorer can't run std::thread or thread_local: that needs "
                    "x86-64. Give your code the types of testkit/model.hpp (docs/library.md, \"Other processors\").")
  endif()
else()
  message(STATUS "There is no patina::explorer: it needs Boost.Context (Debian: libboost-context-dev)")
endif()

if(PATINA_INSTALL)
  include(CMakePackageConfigHelpers)
  set(package "${CMAKE_INSTALL_LIBDIR}/cmake/patina")
  install(EXPORT patina NAMESPACE patina:: FILE patina-targets.cmake DESTINATION "${package}")
  configure_package_config_file("${CMAKE_CURRENT_LIST_DIR}/patina-config.cmake.in" patina-config.cmake
                                INSTALL_DESTINATION "${package}" PATH_VARS database)
  write_basic_package_version_file(patina-config-version.cmake COMPATIBILITY SameMajorVersion)
  install(FILES "${CMAKE_CURRENT_BINARY_DIR}/patina-config.cmake"
          "${CMAKE_CURRENT_BINARY_DIR}/patina-config-version.cmake"
          "${CMAKE_CURRENT_LIST_DIR}/explored_programs.cmake" DESTINATION "${package}")
endif()
