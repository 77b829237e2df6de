# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Creates and uses the course's own conda environment, for machines whose toolchain or packages are missing or too old.
# Part of bootstrap.sh.
#
# Interface:
#   patina_use_conda     puts the environment first in PATH and sets CXX; false if there is none
#   patina_offer_conda   asks whether to create the environment, or prints how to; true if it is in use afterwards
#   patina_make_conda    creates the environment and uses it (exit 75 on failure). REQUIRES: patina_lock
#
# Invariant: the file .complete holds the path at which the environment was fully created. An environment whose creation
# was interrupted is not used. Neither is one that was moved or copied, because its programs have the old path built in.
# Nor is one whose compiler or CMake is too old.

patina_conda=$PATINA_ROOT/build/.conda

patina_is_conda_outdated() {  # conda-meta has a file NAME-VERSION-BUILD.json for each package
  for patina_name in 'gxx-1[0-5].' 'cmake-3.' 'cmake-4.[0-3].'; do
    # shellcheck disable=SC2231  # $patina_name is a pattern
    for patina_record in "$patina_conda"/conda-meta/$patina_name*; do
      [ ! -e "$patina_record" ] || return 0
    done
  done
  return 1
}

patina_use_conda() {
  [ -f "$patina_conda/.complete" ] && [ "$(cat "$patina_conda/.complete")" = "$patina_conda" ] || return 1
  ! patina_is_conda_outdated || return 1
  PATH=$patina_conda/bin:${PATH#"$patina_conda/bin:"}
  CXX=$patina_conda/bin/g++
  export PATH CXX
}

# The installers of mamba and conda define shell functions, which a script cannot call. They export the program's path
# in MAMBA_EXE or CONDA_EXE, so those variables are tried too.
patina_find_conda() {
  for patina_name in "${MAMBA_EXE:-}" micromamba mamba "${CONDA_EXE:-}" conda; do
    ! patina_finds_command "$patina_name" || { command -v "$patina_name"; return; }
  done
  return 1
}

patina_offer_conda() {
  if patina_is_conda_outdated; then
    patina_say "The environment in build/.conda has an older compiler or CMake, and has to be created again."
  elif [ -f "$patina_conda/.complete" ]; then
    patina_say "The environment in build/.conda was created at another path, and does not work here."
  fi
  if ! patina_find_conda >/dev/null; then
    patina_say "Without root: install micromamba, and ./grade gets its tools from conda-forge (docs/install.md)."
    return 1
  fi
  patina_say "Without root, Patina can get its toolchain and libraries from conda-forge, into build/.conda." \
             "They are about 300 MB to download, and take 2 GB on disk:" \
             "" "  PATINA_INSTALL=conda ./grade" ""
  patina_ask "Get them from conda-forge now?" && patina_make_conda
}

patina_make_conda() {
  manager=$(patina_find_conda) ||
    patina_fail 75 "There is no micromamba, mamba or conda here. Install one (docs/install.md), then start again."
  case $patina_conda in *[[:space:]:%]*)  # these characters are special in PATH or in the compiler's specs file
    patina_fail 75 "conda's compiler does not work in a folder with a space, : or % in its path: $PATINA_ROOT" \
                   "Move or rename the course's folder, then start again." ;;
  esac
  patina_say "Creating the environment in build/.conda with ${manager##*/}."
  rm -rf "$patina_conda"
  # Use `create`, whose options are the same in micromamba, mamba and conda. The options of `env create` differ.
  sed -n '/^dependencies:/,$s/^ *- //p' "$PATINA_ROOT/grader/cmake/environment.yml" | tr -d ' \r' |
    xargs "$manager" create --yes --prefix "$patina_conda" --override-channels --channel conda-forge >&2 9>&- ||
    patina_fail 75 "" "The environment could not be created. Fix what ${manager##*/} says above, then start again."
  # Delete the existing builds, because they were not made with the new environment's compiler.
  rm -rf "$PATINA_ROOT"/build/*/ "$patina_built" "$patina_installed"
  printf '%s\n' "$patina_conda" >"$patina_conda/.complete"
  patina_say "./grade uses this environment from now on. You need not activate it."
  patina_use_conda
}

patina_examine_conda() {
  case ${PATINA_INSTALL:-} in
    '') patina_use_conda || : ;;
    conda)
      ! patina_use_conda || return 0
      patina_lock
      patina_use_conda || patina_make_conda
      exec 9>&- ;;
    *) patina_fail 2 "PATINA_INSTALL is \"$PATINA_INSTALL\". Set it to conda, or unset it." ;;
  esac
}
