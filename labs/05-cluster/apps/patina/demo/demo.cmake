# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds patina_05_<code>_demo, which `./grade demo` starts. It is the same program that the benchmark and the package
# use, but built for a short compile time. It has two translation units, one for each of two cores, so that templates
# are instantiated twice and not once per folder. The hot unit holds the code on a request's path, and only that unit is
# optimised. The cold unit holds the rest.
#
# Each unit is compiled as a single file, so two sources of one unit must not define the same name in the same
# namespace, even an anonymous one.
set(demo patina_05_${code}_demo)
patina_given_sources(bodies 04-mvcc 05-cluster)
set(hot ${prompt} ${bodies} ${units} "${page}")
set(cold ${hot})
foreach(seldom_run
    "apps/(kv|patina/(backup|cli|demo|status))/[^/]*" "apps/patina/node/guards" "embedded/page"
    "given/shell/words" "given/mvcc/(direct_store|store|hold_desk|locking|compiled_hold|compiled_collect)"
    "server/http/[^/]*" "server/observability/(exposition|flame_graph|json|key_rows|log_line|rows_audit|text)"
    "given/fleet/[^/]*" "server/node/(bootstrap|data_folder|replica_survey|surveyor)"
    "server/pd/(advisor|gc_worker|node_changes|region_heartbeats|replica_planner|safe_change|scheduler|zone_[a-z_]*)"
    "server/raftstore/(identity_file|membership|refusal|snapshot_receiver|snapshot_sender|sql_columns)"
    "server/query/[^/]*" "server/client/(query|plan_cursor)" "server/raftstore/(answer_plan|evaluate_plan)"
    "server/net/(authority|openssl)" "server/resp/(client|snapshot_command)")
  list(FILTER hot EXCLUDE REGEX "/${seldom_run}\\.cpp$")
endforeach()
list(REMOVE_ITEM cold ${hot})

# If both units define an inline function, the linker keeps the first copy. The cold unit is a static library, so it is
# linked last, and the optimised copy wins.
add_library(${demo}_cold STATIC EXCLUDE_FROM_ALL ${cold})
target_link_libraries(${demo}_cold PUBLIC patina_05_${code} patina_app_needs Threads::Threads)
if(code STREQUAL "labs_on_auto")  # the grader has chosen, for each task, the learner's code or the reference
  target_include_directories(${demo}_cold BEFORE PUBLIC "${CMAKE_BINARY_DIR}/overlay/05-cluster/patina")
endif()
add_executable(${demo} EXCLUDE_FROM_ALL ${hot})
target_link_libraries(${demo} PRIVATE ${demo}_cold)
target_link_options(${demo} PRIVATE ${PATINA_FAST_LINK})
target_compile_options(${demo}_cold PUBLIC $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)  # see given.cmake
set_target_properties(${demo} ${demo}_cold PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
set_target_properties(${demo}_cold PROPERTIES PATINA_OPTIMISATION "-O0;-g0")
set_target_properties(${demo} PROPERTIES PATINA_OPTIMISATION "-O1;-g0" RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
if(code STREQUAL "labs_on_auto")  # keep assertions: a Box that passes the tests need not compile with NDEBUG
  set_property(TARGET ${demo} ${demo}_cold APPEND PROPERTY PATINA_OPTIMISATION -UNDEBUG)
endif()
