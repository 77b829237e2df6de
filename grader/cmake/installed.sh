# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# If a package has installed a grader, every clone of the same version uses that grader instead of building its own.
# Part of bootstrap.sh.
#
# Interface:
#   patina_version          prints one checksum of all the grader's sources
#   patina_finds_installed  is a grader with this clone's checksum installed? If so, patina_grader is its path, and the
#                           packages that the labs need are installed
#
# Packages install the grader at lib/patina/VERSION/grader, so that several versions can coexist (packages.cmake).
# Invariant: build/.installed caches the result of the search: this clone's path, the grader's path, the compiler, and
# the metadata that the source files had at the time. If none of these has changed, no source file is read.

patina_installed=$PATINA_ROOT/build/.installed

patina_version() {
  (cd "$PATINA_ROOT" &&
     find CMakeLists.txt grader/cmake/grader.cmake grader/cmake/policy.cmake grader/cmake/modes.cmake grader/cli \
          grader/course grader/engine grader/report grader/gradebook \
          -type f \( -name '*.[ch]pp' -o -name '*.cmake' -o -path CMakeLists.txt \) -print0 2>/dev/null |
     LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c 1-16)
}

patina_remembers_installed() {
  [ -f "$patina_installed" ] || return 1
  { read -r root && read -r patina_grader && read -r compiler; } <"$patina_installed" || return 1
  [ "$root" = "$PATINA_ROOT" ] && [ -x "$patina_grader" ] || return 1
  [ "$(patina_states)" = "$(sed 1,3d "$patina_installed")" ] || return 1
  [ "$compiler" = - ] || { CXX=$compiler; export CXX; }
}

patina_finds_installed() {
  ! patina_remembers_installed || return 0
  version=
  for place in "${HOME:-}/.local" /usr/local /usr; do
    [ -d "$place/lib/patina" ] || continue
    version=${version:-$(patina_version)}
    patina_grader=$place/lib/patina/$version/grader
    [ -x "$patina_grader" ] || continue
    # Skip an installed grader that cannot start, for example because a shared library is missing.
    (cd "$PATINA_ROOT" && "$patina_grader" --help >/dev/null 2>&1) || continue
    patina_lock
    patina_install
    patina_forget_unusable_builds
    patina_note_inputs grader
    {
      printf '%s\n' "$PATINA_ROOT" "$patina_grader" "${CXX:--}"
      patina_states
    } >"$patina_installed"
    exec 9>&-
    return 0
  done
  patina_grader=$patina_build_folder/grader
  return 1
}
