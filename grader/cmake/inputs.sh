# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Decides from checksums whether the grader's sources have changed. Timestamps are not enough: a newer course that is
# unpacked over this one brings files with older times, and neither `find -newer` nor ninja would notice them. Part of
# bootstrap.sh.
#
# Interface:
#   patina_is_fresh             is the wanted program, or a larger one that can replace it, built from the current
#                               sources? If so, patina_grader is its path
#   patina_note_inputs PROGRAM  call this before a build. It touches each file whose content has changed since the last
#                               build, so that the build system notices the change
#   patina_note_built           call this after a successful build
#
# Invariant: build/.inputs holds the checksums from the start of the last build. build/.built exists only if that build
# succeeded. It holds the program's name, and each file's metadata (patina_states) from just before the checksums were
# computed. If no metadata has changed, no file needs to be read. That is safe because the metadata includes the inode's
# change time (ctime), which cannot be set back.

patina_checksums=$PATINA_ROOT/build/.inputs
patina_built=$PATINA_ROOT/build/.built

# Runs find on the grader's sources. The arguments are more folders to search, followed by find's tests and actions.
patina_find_inputs() {
  (cd "$PATINA_ROOT" && find CMakeLists.txt CMakePresets.json grader/cli grader/course grader/engine \
      grader/report grader/gradebook grader/workshop grader/cmake "$@" 2>/dev/null) || :  # a folder may be absent
}
# Prints each file's name, size, mtime, ctime and inode. This runs at every start, so it skips the files that only the
# grader's tests are built from.
patina_states() { patina_find_inputs grader/tests/stages/table -type f -printf '%p %s %T@ %C@ %i\n'; }
patina_sums() {
  (cd "$PATINA_ROOT" && patina_find_inputs grader/testkit grader/tests -type f -print0 |
    xargs -0 sha256sum | LC_ALL=C sort)
}

patina_is_fresh() {
  [ -f "$patina_built" ] && read -r patina_found <"$patina_built" || return 1
  case $patina_found:$patina_wanted in
    grader:* | learner:learner | learner:everyday | everyday:everyday | *:demo) ;;
    *) return 1 ;;
  esac
  patina_grader=$patina_build_folder/$patina_found
  [ -x "$patina_grader" ] || return 1
  patina_is_usable "$patina_build_folder/CMakeCache.txt" && patina_is_same_system || return 1
  patina_now=$(echo "$patina_found"; patina_states)
  [ "$patina_now" != "$(cat "$patina_built")" ] || return 0
  patina_sums | cmp -s - "$patina_checksums" || return 1
  printf '%s\n' "$patina_now" >"$patina_built"  # only metadata changed, for example by touch
}

patina_note_inputs() {
  rm -f "$patina_built"
  { echo "$1"; patina_states; } >"$patina_built.begun"
  patina_sums >"$patina_checksums.new"
  ! ls "$PATINA_ROOT"/build/*/CMakeCache.txt >/dev/null 2>&1 || patina_touch_changed
  mv "$patina_checksums.new" "$patina_checksums"
}

# If the user is not allowed to touch the files, the build folders are deleted, which forces a full rebuild.
patina_touch_changed() {
  [ -f "$patina_checksums" ] || : >"$patina_checksums"  # the last build recorded no checksums
  LC_ALL=C comm -13 "$patina_checksums" "$patina_checksums.new" | cut -c 67- |
    (cd "$PATINA_ROOT" && xargs -r -d '\n' touch -c --) 2>/dev/null || rm -rf "$PATINA_ROOT"/build/*/
}

patina_note_built() { mv "$patina_built.begun" "$patina_built"; }
