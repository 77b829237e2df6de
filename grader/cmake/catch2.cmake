# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Finds Catch2, in whichever major version is installed. Version 2.13 is one header, and version 3 is a library.
#
#   catch2                 the target that tests link
#   PATINA_CATCH2_MAJOR    2 or 3; selects the source of the test runner (testkit.cmake)
#   PATINA_CATCH2_LIBRARY  the library with Catch2's compiled code, if there is one
#
# The search results are not cached, because a system upgrade may replace Catch2 2 with Catch2 3.
# Debian's package of 2.13 also ships a compiled library of all of Catch2, which includes a main function. We rename
# that function and link the test runner to the library. The runner then compiles in a seventh of the time.
add_library(catch2 INTERFACE)
find_path(PATINA_CATCH2_HEADER catch2/catch.hpp NO_CACHE)
if(PATINA_CATCH2_HEADER)
  set(PATINA_CATCH2_MAJOR 2)
  target_include_directories(catch2 SYSTEM INTERFACE "${PATINA_CATCH2_HEADER}")
  find_library(PATINA_CATCH2_COMPILED Catch2WithMain PATHS "${PATINA_CATCH2_HEADER}/../lib" NO_DEFAULT_PATH NO_CACHE)
  if(PATINA_CATCH2_COMPILED AND CMAKE_OBJCOPY)
    set(PATINA_CATCH2_LIBRARY "${CMAKE_BINARY_DIR}/libcatch2.a")
    execute_process(COMMAND "${CMAKE_OBJCOPY}" -D --redefine-sym main=catch2_main
                    "${PATINA_CATCH2_COMPILED}" "${PATINA_CATCH2_LIBRARY}.new" RESULT_VARIABLE status ERROR_QUIET)
    if(status EQUAL 0)
      # Copy only if different. Otherwise every run of CMake would relink all test programs.
      file(COPY_FILE "${PATINA_CATCH2_LIBRARY}.new" "${PATINA_CATCH2_LIBRARY}" ONLY_IF_DIFFERENT)
      target_compile_definitions(catch2 INTERFACE PATINA_CATCH2_IS_COMPILED)
      target_link_libraries(catch2 INTERFACE "${PATINA_CATCH2_LIBRARY}")
    else()
      unset(PATINA_CATCH2_LIBRARY)
    endif()
  endif()
else()
  find_package(Catch2 3 REQUIRED)
  set(PATINA_CATCH2_MAJOR 3)
  target_include_directories(catch2 INTERFACE "${CMAKE_SOURCE_DIR}/grader/testkit/catch2_v3")
  target_link_libraries(catch2 INTERFACE Catch2::Catch2)
  set(PATINA_CATCH2_LIBRARY "$<TARGET_FILE:Catch2::Catch2>")
endif()
