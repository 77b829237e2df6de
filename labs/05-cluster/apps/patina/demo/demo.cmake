# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# patina_05_<code>_demo, which `./grade demo` starts: the same program as the bench's and the package's, compiled
# to be there soon. Only the code that a request passes is optimised, and nothing at link time.
set(demo patina_05_${code}_demo)
patina_given_sources(hot 04-mvcc 05-cluster)
list(APPEND hot ${units} ${prompt} "${page}")
set(cold ${hot})
set(is_cold "/(apps/(kv|patina/(cli|demo|status))|embedded|server/http)/[^/]+$")
list(FILTER hot EXCLUDE REGEX "${is_cold}")
list(FILTER cold INCLUDE REGEX "${is_cold}")

# Of an inline function that both parts have, a linker keeps the first copy. The cold part is an archive, so that
# it comes last.
add_library(${demo}_cold STATIC EXCLUDE_FROM_ALL ${cold})
target_link_libraries(${demo}_cold PUBLIC patina_05_${code} patina_app_needs Threads::Threads)
add_executable(${demo} EXCLUDE_FROM_ALL ${hot})
target_link_libraries(${demo} PRIVATE ${demo}_cold)
target_link_options(${demo} PRIVATE ${PATINA_FAST_LINK})
set_target_properties(${demo}_cold PROPERTIES PATINA_OPTIMISATION "-O0;-g0")
set_target_properties(${demo} PROPERTIES PATINA_OPTIMISATION "-O1;-g0" RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
patina_join_rooms(${demo}_cold)
patina_join_rooms(${demo})
