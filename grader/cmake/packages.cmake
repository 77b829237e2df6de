# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The .deb and .tar.gz packages that cpack builds. The stage `packages` of ./test installs them.
#
#   build/grader    patina-grader: lib/patina/VERSION/grader, for clones of this version (installed.sh)
#   build/release   patina-cluster: bin/patina, the program of lab 05, built from the solutions
#
# The install step rebuilds the program first, so a package is never older than its sources.
if(NOT EXISTS "${CMAKE_SOURCE_DIR}/LICENSE")
  return()  # a temporary copy for judging a submission
elseif(PATINA_MODE STREQUAL "release" AND NOT EXISTS "${CMAKE_SOURCE_DIR}/solutions/05-cluster")
  return()  # a handout
elseif(NOT PATINA_MODE MATCHES "^(grader|release)$")
  return()
endif()
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)  # building `all` would compile all of the grader's tests
set(CPACK_PACKAGE_VENDOR "The Patina Authors")
set(CPACK_PACKAGE_CONTACT "The Patina Authors <patina@localhost>")
set(CPACK_RESOURCE_FILE_LICENSE "${CMAKE_SOURCE_DIR}/LICENSE")
set(CPACK_GENERATOR DEB TGZ)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY "${CMAKE_SOURCE_DIR}/build/packages")
set(CPACK_PROJECT_CONFIG_FILE "${CMAKE_CURRENT_LIST_DIR}/packages_tools.cmake")

function(patina_ask command result)  # runs a shell command with the functions of bootstrap.sh
  execute_process(COMMAND sh -c "PATINA_ROOT=$PWD; . grader/cmake/bootstrap.sh; ${command}"
                  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}" OUTPUT_VARIABLE answer OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(${result} "${answer}" PARENT_SCOPE)
endfunction()

# Adds the install step that builds `target` and installs it under the name `program`. `place` is the folder to install
# into, relative to the prefix. It may contain ${VERSION}, the checksum of the grader's sources. `strip` is the option
# for the strip command.
function(patina_package target program place strip)
  # A GCC that was installed by hand has its own libstdc++, which no package provides on other machines.
  execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libstdc++.a
                  OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE)
  cmake_path(NORMAL_PATH runtime)
  if(IS_ABSOLUTE "${runtime}" AND NOT runtime MATCHES "^(/usr)?/lib(64)?/" AND NOT PATINA_CONDA)
    target_link_options(${target} PRIVATE -static-libstdc++ -static-libgcc)
  endif()
  cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
  install(CODE "
    execute_process(COMMAND \"${CMAKE_COMMAND}\" --build \"${CMAKE_BINARY_DIR}\" --target ${target} -j ${cores}
                    COMMAND_ERROR_IS_FATAL ANY)
    execute_process(COMMAND sh -c \"PATINA_ROOT=$PWD; . grader/cmake/bootstrap.sh; patina_version\"
                    WORKING_DIRECTORY \"${CMAKE_SOURCE_DIR}\" OUTPUT_VARIABLE VERSION
                    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    set(folder \"\${CMAKE_INSTALL_PREFIX}/${place}\")
    file(INSTALL DESTINATION \"\${folder}\" TYPE PROGRAM RENAME ${program} FILES \"$<TARGET_FILE:${target}>\")
    execute_process(COMMAND \"${CMAKE_STRIP}\" ${strip} \"\$ENV{DESTDIR}\${folder}/${program}\")")
endfunction()

if(PATINA_MODE STREQUAL "grader")
  set(CPACK_PACKAGE_NAME patina-grader)
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "The grader of the Patina course, built. The labs need GCC 16 and CMake 4.4")
  # The package depends on, or recommends, the packages that ./grade would install (packages.txt).
  patina_ask("patina_needs debian | sed -n 's/^needed .* //p' | paste -sd , -" CPACK_DEBIAN_PACKAGE_DEPENDS)
  patina_ask("patina_needs debian | sed -e '/^advised/d' -e '/^needed/d' -e '/ -$/d' -e 's/.* //' | paste -sd , -"
             CPACK_DEBIAN_PACKAGE_RECOMMENDS)
  patina_package(grader grader "lib/patina/\${VERSION}" --strip-all)
else()
  set(CPACK_PACKAGE_NAME patina-cluster)
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "A small sharded, replicated, transactional key-value store")
  set(CPACK_DEBIAN_PACKAGE_SECTION database)
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS redis-tools)
  find_package(OpenSSL 3 QUIET)
  if(NOT OpenSSL_FOUND)
    install(CODE "message(FATAL_ERROR \"Without OpenSSL the cluster would stay on one machine. Type this, then start again: \"
                          \"sudo apt-get install --no-remove libssl-dev && cmake build/release\")")
  endif()
  # Keep the function names, because a node's flame graph shows them.
  patina_package(patina_05_solutions_on_solutions_app_patina patina bin --strip-debug)
  install(FILES "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina/patina.1" DESTINATION share/man/man1)
  install(CODE "set(FOLDER \"${CMAKE_BINARY_DIR}/manual\")")
  install(SCRIPT "${CMAKE_CURRENT_LIST_DIR}/packages_manual.cmake")
  install(DIRECTORY "${CMAKE_BINARY_DIR}/manual/" DESTINATION share/doc/patina-cluster)
  install(FILES "${CMAKE_SOURCE_DIR}/LICENSE" DESTINATION share/doc/patina-cluster RENAME copyright)
endif()
include(CPack)
