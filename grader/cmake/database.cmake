# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Defines patina::mvcc and patina::cluster (docs/library.md). They are installed as sources, and are compiled only by a
# project that links them. A project that does not link them neither waits for that build nor needs SQLite
# (docs/decisions/README.md). Both library.cmake and the installed package include this file. It expects labs/ and solutions/
# two folders above itself.
cmake_policy(VERSION 4.4)
include("${CMAKE_CURRENT_LIST_DIR}/given.cmake")

function(patina_database_library name lab)  # further arguments are the libraries to link
  set(target patina_${name})
  patina_given_sources(sources ${lab})
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${sources})
  add_library(patina::${name} ALIAS ${target})
  target_include_directories(${target} PUBLIC "${patina_SOURCE_DIR}/solutions/${lab}/src"
                             "${patina_SOURCE_DIR}/labs/${lab}/include")
  patina_given_headers(${target} PUBLIC ${lab})
  patina_join_rooms(${target})
  target_link_libraries(${target} PUBLIC ${ARGN})
  # Keep the warning options of the user's project from applying to these sources and their headers.
  target_compile_options(${target} PRIVATE -w -fsigned-char)
  get_target_property(folders ${target} INTERFACE_INCLUDE_DIRECTORIES)
  set_target_properties(${target} PROPERTIES CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ON CXX_SCAN_FOR_MODULES OFF
                        INTERFACE_SYSTEM_INCLUDE_DIRECTORIES "${folders}")
endfunction()

function(patina_database)
  get_filename_component(patina_SOURCE_DIR "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../.." ABSOLUTE)

  # We avoid find_package, because its targets and variables could clash with those of the user's project.
  find_path(PATINA_SQLITE_HEADERS sqlite3.h)
  find_path(PATINA_ASIO_HEADERS asio/cancellation_signal.hpp)  # asio 1.18, which is too old, lacks it
  find_path(PATINA_OPENSSL_HEADERS openssl/provider.h)         # since OpenSSL 3
  find_library(PATINA_SQLITE_LIBRARY sqlite3)
  find_library(PATINA_SSL_LIBRARY ssl)
  find_library(PATINA_CRYPTO_LIBRARY crypto)
  mark_as_advanced(PATINA_SQLITE_HEADERS PATINA_ASIO_HEADERS PATINA_OPENSSL_HEADERS
                   PATINA_SQLITE_LIBRARY PATINA_SSL_LIBRARY PATINA_CRYPTO_LIBRARY)
  if(NOT PATINA_SQLITE_HEADERS OR NOT PATINA_SQLITE_LIBRARY)
    message(STATUS "There is no patina::mvcc or patina::cluster: they need SQLite (Debian: libsqlite3-dev)")
    return()
  endif()
  set(OpenSSL_FOUND OFF)
  if(PATINA_OPENSSL_HEADERS AND PATINA_SSL_LIBRARY AND PATINA_CRYPTO_LIBRARY)
    set(OpenSSL_FOUND ON)
  endif()

  patina_database_library(mvcc 04-mvcc patina::concurrency patina::raft "${PATINA_SQLITE_LIBRARY}")
  target_include_directories(patina_mvcc SYSTEM PUBLIC "${PATINA_SQLITE_HEADERS}")
  patina_database_library(cluster 05-cluster patina_mvcc)
  if(PATINA_ASIO_HEADERS)
    target_include_directories(patina_cluster SYSTEM PUBLIC "${PATINA_ASIO_HEADERS}")
  endif()
  if(OpenSSL_FOUND)
    target_include_directories(patina_cluster SYSTEM PUBLIC "${PATINA_OPENSSL_HEADERS}")
    target_link_libraries(patina_cluster PUBLIC "${PATINA_SSL_LIBRARY}" "${PATINA_CRYPTO_LIBRARY}")
  endif()
endfunction()

if(NOT TARGET patina_mvcc AND cxx_std_20 IN_LIST CMAKE_CXX_COMPILE_FEATURES)
  patina_database()
endif()
