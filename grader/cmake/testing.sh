# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Shell functions for ./test, in addition to those of bootstrap.sh. stage.sh uses them too.
#
# Interface:
#   patina_stages LABELS            prints the stages that have one of these labels, such as "default|ci", in order.
#                                   With "", it prints all stages
#   patina_field_of FIELD STAGE...  prints that field of each stage's declaration, one line per stage
#   patina_install_for STAGE...     installs the packages of these stages and of the stage `build`, if it can
#   patina_offer_linters STAGE...   offers to install these stages' linters from conda-forge, if the system has another
#                                   version
#   patina_fingerprint              prints one checksum of the course's files and the compiler's version
#   patina_has_passed STAGE         has the stage passed on the files whose fingerprint is PATINA_FINGERPRINT?
#   patina_tell_skips STAGE...      prints the checks that these stages skipped when they last ran
#
# Invariant: build/stages/NAME.log is the last output of a stage, and build/stages/NAME.passed holds the
# fingerprint of the course on which it passed. A stage that runs other stages sets PATINA_RECORDS to another folder,
# so that their records are not overwritten.

export PATINA_LANG=en  # tests read English sentences, whatever the locale
patina_records=${PATINA_RECORDS:-$PATINA_ROOT/build/stages}

patina_stage_table() { sh "$PATINA_ROOT/grader/cmake/stage_table.sh" "$@"; }

patina_stages() { patina_stage_table runs | awk -F '\t' -v "labels=$1" 'labels == "" || $2 ~ labels { print $1 }'; }

patina_field_of() {
  patina_stage_table "$1" | { shift; awk -F '\t' -v "stages= $* " 'index(stages, " " $1 " ") { print $2 }'; }
}

# The conda environment that ./grade creates has no Python, so the first ./test adds pytest, git and patch.
patina_install_into_conda() {
  # shellcheck disable=SC2154  # set by conda.sh
  [ ! -x "$patina_conda/bin/pytest" ] && manager=$(patina_find_conda) || return 0
  patina_say "Adding pytest, git and patch to the environment in build/.conda."
  "$manager" install --yes --quiet --freeze-installed --prefix "$patina_conda" --override-channels \
      --channel conda-forge pytest git patch >&2 9>&- ||
    patina_say "Going on without them: what needs them will be skipped."
}

patina_install_for() (
  table=$PATINA_ROOT/grader/tests/packages.txt
  [ -f "$table" ] || exit 0
  if patina_use_conda; then
    patina_install_into_conda
    exit
  fi
  command -v apt-get >/dev/null || exit 0
  patina_packages=$PATINA_ROOT/build/stage-packages.txt
  patina_field_of packages build "$@" | awk 'NR == FNR { if (/^[a-z]+:/) probe[$2] = $1; else if (!/^#/) print; next }
    { for (i = 1; i <= NF; ++i) if (!seen[$i]++) print "wanted", ($i in probe ? probe[$i] : "package:" $i), $i }' \
    "$table" - >"$patina_packages"
  missing=$(patina_missing debian wanted)
  [ -n "$missing" ] || exit 0
  if (patina_install_by_apt); then
    touch -c "$PATINA_ROOT"/build/*/CMakeCache.txt  # CMake looks for the new libraries at the next build
  else
    patina_say "Going on without them: what needs them will be skipped."
  fi
)

patina_offer_linters() {
  linters=$(patina_field_of linters "$@" | tr " " "\n" | sort -u)
  # shellcheck disable=SC2086  # $linters is split into one argument per linter
  [ -z "$linters" ] || sh "$PATINA_ROOT/grader/tests/linters.sh" offer $linters ||
    patina_say "Going on without them: what needs them will be skipped."
}

# Runs find on the course's files and folders. The arguments are find's tests and actions.
patina_find_sources() (
  cd "$PATINA_ROOT" && find . -mindepth 1 \( -path ./build -o -path ./.grader -o -path ./.git \) -prune -o "$@"
)

patina_fingerprint() (
  cd "$PATINA_ROOT" || exit
  {
    "${CXX:-c++}" --version
    patina_find_sources -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
  } | sha256sum | cut -c 1-32
)

patina_has_passed() { grep -qsx "$PATINA_FINGERPRINT" "$patina_records/$1.passed"; }

patina_tell_skips() {
  for stage; do
    sed -n "s/^skipped: /  $stage: /p" "$patina_records/$stage.log" 2>/dev/null || :
  done | sed '1s/^/\nSkipped on this machine:\n/'
}
