# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Checks that dpkg-shlibdeps and file are installed; cpack reads this script before it makes a package. Without these
# tools, cpack would make a .deb that does not list the shared libraries that it depends on.
if(CPACK_GENERATOR STREQUAL "DEB")
  find_program(PATINA_SHLIBDEPS dpkg-shlibdeps)
  find_program(PATINA_FILE file)
  if(NOT PATINA_SHLIBDEPS OR NOT PATINA_FILE)
    message(FATAL_ERROR "To make a .deb, type this first: sudo apt-get install --no-remove dpkg-dev file\n"
                        "For the .tar.gz alone, add to the command: -G TGZ")
  endif()
endif()
