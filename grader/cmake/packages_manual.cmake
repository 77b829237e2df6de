# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Writes the manual of the package patina-cluster: cmake -DFOLDER=PATH -P packages_manual.cmake
#
# Some links point to files that are not in the package, such as a chapter of the book. Each such link is replaced by
# its text and the file's path in the course.
foreach(page operations queries redis transactions zones)
  file(READ "${CMAKE_CURRENT_LIST_DIR}/../../docs/${page}.md" text)
  string(REGEX REPLACE "\\[([^][]+)\\]\\(\\.\\./([^)]+)\\)" "\\1 (`\\2` in the course)" text "${text}")
  string(REGEX REPLACE "\\[([^][]+)\\]\\(([^):/]+/[^)]+)\\)" "\\1 (`docs/\\2` in the course)" text "${text}")
  file(WRITE "${FOLDER}/${page}.md" "${text}")
endforeach()
