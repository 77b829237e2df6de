# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The server's fuzzers. They need clang, and so are a project of their own: ./test --stage fuzz
cmake_minimum_required(VERSION 4.4)
project(fuzz LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_CXX_FLAGS "-O1 -g1 -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all")
include(CheckCXXSourceCompiles)
unset(HAS_LIBFUZZER CACHE)  # check again: libFuzzer may have been installed since the last run
check_cxx_source_compiles([[extern "C" int LLVMFuzzerTestOneInput(const char*, unsigned long) { return 0; }]] HAS_LIBFUZZER)
if(NOT HAS_LIBFUZZER OR CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(STATUS "There are no fuzzers: they need clang 16 or newer, with libFuzzer")
  return()
endif()

get_filename_component(lab ../../.. ABSOLUTE)
file(GLOB folders "${lab}/../*/include" "${lab}/../../solutions/*/src")
include_directories(${folders} "${lab}" "${lab}/apps/patina")
# The linker drops the functions that a fuzzer never calls, so a fuzzer need not list the sources that they depend on.
# ASan must ignore the table of all commands (data_handlers), or the linker would keep the table and every command.
file(CONFIGURE OUTPUT ignored.txt CONTENT "global:*data_handlers*\n")
add_compile_options(-ffunction-sections -fdata-sections "-fsanitize-ignorelist=${CMAKE_BINARY_DIR}/ignored.txt")
add_link_options(LINKER:--gc-sections,-z,start-stop-gc)

function(fuzzer name)  # the further arguments are the source files that the fuzzer needs
  list(TRANSFORM ARGN PREPEND "${lab}/")
  add_executable(${name} ${ARGN} ${name}.cpp)
  set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
endfunction()

fuzzer(frames given/cluster/command.cpp given/cluster/log_record.cpp given/cluster/plan.cpp given/cluster/raft_codec.cpp
       given/codecs/question_codecs.cpp server/net/hello.cpp ../04-mvcc/given/storage/batch.cpp)
fuzzer(http server/http/request.cpp server/http/url.cpp)
fuzzer(options apps/patina/cli/config_file.cpp server/common/zoning.cpp server/net/asio_address.cpp)
find_package(tomlplusplus 3.3 REQUIRED)
target_link_libraries(options PRIVATE tomlplusplus::tomlplusplus)
fuzzer(resp server/resp/command_table.cpp server/resp/data_commands.cpp server/resp/glob.cpp
       server/resp/inline_command.cpp server/resp/parser.cpp server/resp/reply.cpp)
