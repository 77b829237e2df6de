# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Detects problems that make build/ unusable, and tells the user how to fix them. Part of bootstrap.sh. The checks run
# at every start, so they must be fast.
#
# Interface:
#   patina_examine          exits with 75 if another user owns our folders, or if CXX is too old. In a container, it
#                           also links the outputs in build/ to the laptop's folder
#   patina_examine_room     exits with 75 if the disk has no space for the build's logs and records
#   patina_is_usable CACHE  can the build folder with this CMakeCache.txt still be used?
#   patina_is_same_system   was build/ created on the current release of the operating system?
#
# Ensures: once build/grader exists, CXX is the compiler that built it, so that all of build/ uses the same compiler.
# A build/grader that an older toolchain made does not count.

patina_examine() {
  patina_examine_owner
  patina_link_outputs
  patina_examine_conda
  patina_examine_cxx
  patina_find_room_for_ccache
}

# Files that `sudo ./grade` creates belong to root, so later runs without sudo cannot write to them.
patina_examine_owner() {
  [ "$(id -u)" -ne 0 ] || return 0
  foreign=$(cd "$PATINA_ROOT" &&
              find build .grader -name .conda -prune -o \
                   ! -type l ! -user "$(id -u)" ! -writable -print -quit 2>/dev/null) || :
  [ -n "$foreign" ] || return 0
  folders=
  for folder in build .grader; do
    [ ! -d "$PATINA_ROOT/$folder" ] || folders="$folders '${PATINA_HOST_ROOT:-$PATINA_ROOT}/$folder'"
  done
  patina_fail 75 "$foreign belongs to $(stat -c %U "$PATINA_ROOT/$foreign"), as after a sudo ./grade, and you may not write to it." \
                 "Type this, then start again without sudo:" \
                 "" "  sudo chown -R $(id -u):$(id -g)$folders"
}

# In our containers, build/ is a volume that the laptop cannot see. So each file or folder in build/ that users need to
# reach, such as submit/, is a symlink to the same place in the laptop's folder. The Containerfile sets PATINA_VOLUME
# and PATINA_OUTPUTS.
patina_link_outputs() {
  [ "${PATINA_VOLUME-}" = "$PATINA_ROOT/build" ] && [ -w "${PATINA_OUTPUTS-}" ] || return 0
  for output in submit/ packages/ game/ site/dist/ grader.log; do
    link=$PATINA_VOLUME/${output%/}
    [ ! -e "$link" ] || continue
    case $output in
      */) mkdir -p "$PATINA_OUTPUTS/$output" "${link%/*}" ;;
      *) touch "$PATINA_OUTPUTS/$output" ;;
    esac
    # ln fails harmlessly if the path exists by now. That happens if it was a dangling link whose target we have just
    # created, if no volume is mounted, or if ./grade in another terminal was faster.
    ln -sT "$PATINA_OUTPUTS/${output%/}" "$link" 2>/dev/null || [ -e "$link" ] ||
      patina_fail 75 "$link could not be made. Make room on the container's disk, then start again."
  done
}

patina_fail_full() {
  patina_fail 75 "The disk is full, or your share of it. Make room, then start again."
}

# Checks that one megabyte can be written. If a build runs out of space later, patina_build reports that.
patina_examine_room() {
  probe=$PATINA_ROOT/build/.probe
  said=$(export LC_ALL=C
         { mkdir -p "$PATINA_ROOT/build" && head -c 1000000 /dev/zero >"$probe"; } 2>&1) || :
  rm -f "$probe"
  case $said in *'No space left on device'* | *'Disk quota exceeded'*) patina_fail_full ;; esac
}

patina_compiler_of() { sed -n 's/^CMAKE_CXX_COMPILER:[A-Z]*=//p' "$1" 2>/dev/null || :; }  # $1 is a CMakeCache.txt

# Comparing the resolved paths is not enough: if ccache wraps the compilers, g++ and clang++ are both symlinks to
# ccache. So this also compares the results of patina_kind_of.
patina_is_same_compiler() {
  [ "$(readlink -f -- "$(command -v "$1")")" = "$(readlink -f -- "$2")" ] &&
    [ "$(patina_kind_of "$1")" = "$(patina_kind_of "$2")" ]
}

patina_examine_cxx() {
  cached=$(patina_compiler_of "$patina_build_folder/CMakeCache.txt")
  { [ -x "$cached" ] && ! patina_is_outdated "$patina_build_folder/CMakeCache.txt"; } || cached=
  # A copied course may have cached the conda compiler of the clone that it was copied from. Ignore that compiler.
  case $cached in */build/.conda/*) [ "$cached" = "${CXX:-}" ] || cached= ;; esac
  if [ -n "${CXX:-}" ] && [ -z "$cached" ] && ! patina_is_new_enough "$CXX"; then
    kind=$(patina_kind_of "$CXX")
    patina_fail 75 "CXX is $CXX, which is ${kind:-no C++ compiler}: Patina needs g++ 16 or clang 16, or newer." \
                   "Type this to build with the system's g++, or set CXX to a newer one; then start again:" \
                   "" "  unset CXX"
  fi
  [ -n "$cached" ] || return 0
  if [ -n "${CXX:-}" ] && ! patina_is_same_compiler "${CXX%% *}" "$cached"; then
    patina_say "CXX=$CXX is not used: what is built here was built with $cached. To build everything with yours:" \
               "" "  rm -r '$PATINA_ROOT/build'" ""
  fi
  CXX=$cached
  export CXX
}

# A build folder records its own path and its compiler. So it has to be recreated after the course was moved or copied,
# after the compiler was removed, or if its toolchain is too old. A build folder that was created at this path for
# another source tree is kept.
patina_is_usable() {
  if grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$PATINA_ROOT" "$1"; then
    [ -x "$(patina_compiler_of "$1")" ] && ! patina_is_outdated "$1"
  else
    grep -qxF "CMAKE_CACHEFILE_DIR:INTERNAL=${1%/*}" "$1"
  fi
}

# A system upgrade invalidates the builds: it replaces the libraries that they link, and may replace Catch2 2 with 3.
patina_is_same_system() {
  [ ! -f "$PATINA_ROOT/build/.release" ] || [ "$(cat "$PATINA_ROOT/build/.release")" = "$(patina_release)" ]
}

# ccache fails every build if its cache folder in the user's home is not writable, or if there is no home folder. In
# that case the cache goes into build/.
patina_find_room_for_ccache() {
  [ -z "${CCACHE_DIR:-}" ] && command -v ccache >/dev/null || return 0
  room=$(ccache --get-config cache_dir 2>/dev/null) || :
  if ! mkdir -p "$room" 2>/dev/null || [ -n "$(find "$room" -maxdepth 1 ! -writable -print -quit)" ]; then
    CCACHE_DIR=$PATINA_ROOT/build/ccache
    export CCACHE_DIR
  fi
}
