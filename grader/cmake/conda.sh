# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Creates and uses the course's own conda environment, for machines whose packages are missing or too old. Part of
# bootstrap.sh.
#
# Interface:
#   patina_use_conda     puts the environment first in PATH and sets CXX; false if there is none
#   patina_offer_conda   asks whether to create the environment, or prints how to; true if it is in use afterwards
#   patina_make_conda    creates the environment and uses it (exit 75 on failure). REQUIRES: patina_lock
#
# Invariant: the file .complete holds the path at which the environment was fully created. An environment whose creation
# was interrupted is not used. Neither is one that was moved or copied, because its programs have the old path built in.

patina_conda=$PATINA_ROOT/build/.conda

patina_use_conda() {
  [ -f "$patina_conda/.complete" ] && [ "$(cat "$patina_conda/.complete")" = "$patina_conda" ] || return 1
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
  [ ! -f "$patina_conda/.complete" ] ||
    patina_say "The environment in build/.conda was created at another path, and does not work here."
  if ! patina_find_conda >/dev/null; then
    patina_say "Without root: install micromamba, and ./grade gets its tools from conda-forge (docs/install.md)."
    return 1
  fi
  patina_say "Without root, Patina can get its compiler and libraries from conda-forge, into build/.conda" \
             "(about 300 MB to download, 2 GB on disk):" "" "  PATINA_INSTALL=conda ./grade" ""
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
  sed -n '/^dependencies:/,$s/^ *- //p' "$PATINA_ROOT/environment.yml" | tr -d ' \r' |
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
