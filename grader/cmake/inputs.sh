# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What the grader is built from, known by content: a newer course that is unpacked over this one brings
# files with older times, which neither `find -newer` nor ninja would notice. Part of bootstrap.sh.
#
# Interface:
#   patina_is_fresh      is the wanted program built from the files that are here now, or a larger one,
#                        which can do the same and more? Then patina_grader is its path
#   patina_note_inputs PROGRAM   before a build: a file whose content has changed since the last one is
#                        touched, so that the build system sees it
#   patina_note_built    after a build that succeeded
#
# Invariant: build/.inputs holds the checksums that the last build began with, and build/.built, which
# is there only if that build succeeded, its program and the files' states before they were taken. Where no state has
# changed no file is read: nobody can set the time back at which a file's inode changed.

patina_checksums=$PATINA_ROOT/build/.inputs
patina_built=$PATINA_ROOT/build/.built

# Arguments: further folders, and what find is to do with each file.
patina_find_inputs() {
  (cd "$PATINA_ROOT" && find CMakeLists.txt CMakePresets.json grader/cli grader/course grader/engine \
      grader/report grader/gradebook grader/workshop grader/cmake "$@" 2>/dev/null) || :  # a room may be absent
}
# Name, size, both times and inode. Every start asks, so it leaves out what only the grader's tests are made of.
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
  printf '%s\n' "$patina_now" >"$patina_built"  # touched, or moved away and back
}

patina_note_inputs() {
  rm -f "$patina_built"
  { echo "$1"; patina_states; } >"$patina_built.begun"
  patina_sums >"$patina_checksums.new"
  ! ls "$PATINA_ROOT"/build/*/CMakeCache.txt >/dev/null 2>&1 || patina_touch_changed
  mv "$patina_checksums.new" "$patina_checksums"
}

# Who may not touch the files builds from nothing.
patina_touch_changed() {
  [ -f "$patina_checksums" ] || : >"$patina_checksums"  # built before there were checksums
  LC_ALL=C comm -13 "$patina_checksums" "$patina_checksums.new" | cut -c 67- |
    (cd "$PATINA_ROOT" && xargs -r -d '\n' touch -c --) 2>/dev/null || rm -rf "$PATINA_ROOT"/build/*/
}

patina_note_built() { mv "$patina_built.begun" "$patina_built"; }
