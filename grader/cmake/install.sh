# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Installs missing packages, or prints the command that installs them. Part of bootstrap.sh.
#
# Interface:
#   patina_install       checks the toolchain, and then installs missing packages with apt-get, after asking if the user
#                        is not root. If the toolchain is too old, or the packages cannot be had, it offers conda-forge
#   patina_require_asio  does the same for asio, which the demo and the workshop room need (exit 75 if it stays missing)
#   patina_require_toml  does the same for toml++, which the demo needs
#
# Invariants: no package is ever removed. A missing package stops a run only if packages.txt marks it as `needed`.

patina_packages=$PATINA_ROOT/grader/cmake/packages.txt

# Prints the release's code name, such as "bookworm". On a system that is derived from Ubuntu, it prints the code name
# of the underlying Ubuntu release.
patina_release() {
  sed -n 's/^UBUNTU_CODENAME=//p; s/^VERSION_CODENAME=//p' /etc/os-release 2>/dev/null | tail -n 1
}

# Prints "kind probe package" for each dependency in packages.txt. $1 selects the column of package names: debian,
# fedora, arch or opensuse.
patina_needs() {
  release=$(patina_release)
  renamed=" "
  while read -r kind probe debian fedora arch opensuse; do
    case $kind in
      needed | faster | wanted | advised) ;;
      "$release") renamed="$renamed$probe=$debian "; continue ;;
      *) continue ;;
    esac
    case $1 in
      debian) package=$debian ;;
      fedora) package=$fedora ;;
      arch) package=$arch ;;
      *) package=$opensuse ;;
    esac
    case $renamed in *" $package="*) package=${renamed#*" $package="} package=${package%% *} ;; esac
    printf '%s %s %s\n' "$kind" "$probe" "$package"
  done <"$patina_packages"
}

# Prints the missing headers. One compiler run checks all of them, which takes no longer than checking one.
patina_absent_headers() {
  headers=$(patina_needs debian | sed -n 's/^[a-z]* header:\([^ ]*\) .*/\1/p')
  for header in $headers; do
    printf '#if !__has_include(<%s>)\nPATINA %s\n#endif\n' \
           "$(printf %s "$header" | sed 's/|/>) \&\& !__has_include(</g')" "$header"
  done | "${CXX:-g++}" -std=c++20 -E -x c++ - | sed -n 's/^PATINA //p'
}

# With -print-file-name, the compiler prints the library's path, or just its name if it finds nothing. On Fedora, a
# sanitizer's library is a linker script that points to a file from another package, so that file must exist too.
patina_finds_library() {
  for file in "lib$1.so" "lib$1.a"; do
    library=$("${CXX:-g++}" "-print-file-name=$file" </dev/null) || :
    [ "$library" != "$file" ] || continue
    named=$(LC_ALL=C sed -n '1s|^INPUT *( *\(/[^ )]*\).*|\1|p; q' "$library" 2>/dev/null) || :
    [ -n "$named" ] && [ ! -e "$named" ] || return 0
  done
  return 1
}

patina_finds_command() { command -v "$1" >/dev/null; }
patina_finds_package() { dpkg-query -s "$1" 2>/dev/null | grep -q '^Status: .* installed$'; }

patina_finds_any() {  # $1 is one of the two functions above, and $2 lists alternatives as "a|b"
  for patina_name in $(echo "$2" | tr '|' ' '); do
    ! "$1" "$patina_name" || return 0
  done
  return 1
}

patina_missing() {  # $1 is a column of packages.txt, and $2 lists the kinds to check
  command -v "${CXX:-g++}" >/dev/null && absent=$(patina_absent_headers) || absent=all
  patina_needs "$1" | while read -r kind probe package; do
    [ "$probe" != command:ninja ] || patina_finds_command make || kind=needed  # CMake needs ninja or make
    case " $2 " in *" $kind "*) ;; *) continue ;; esac
    [ "$package" != - ] || continue  # "-": this system has no such package, or only one that is too old
    case $probe in
      command:*) ! patina_finds_any patina_finds_command "${probe#command:}" || continue ;;
      package:*) ! patina_finds_any patina_finds_package "${probe#package:}" || continue ;;
      library:*) [ "$absent" = all ] || ! patina_finds_library "${probe#library:}" || continue ;;
      header:*) [ "$absent" = all ] || printf '%s\n' "$absent" | grep -qxF "${probe#header:}" || continue ;;
    esac
    printf '%s ' "$package"
  done
}

# A library that was installed by hand will do.
patina_finds_header() {
  printf '#if !__has_include(<%s>)\n#error\n#endif\n' "$1" | "${CXX:-g++}" -E -x c++ - >/dev/null 2>&1
}

# Ubuntu 22.04's asio 1.18 is too old, and lacks this header (lab.cmake).
patina_finds_asio() { patina_finds_header asio/cancellation_signal.hpp; }
patina_finds_toml() { patina_finds_header toml++/toml.h; }

patina_require_asio() { patina_require patina_finds_asio asio.hpp "asio 1.22 or newer" asio; }
patina_require_toml() { patina_require patina_finds_toml toml++/toml.h "toml++ 3.3 or newer" tomlplusplus; }

# $1 is the function that finds a library, $2 its header in packages.txt, $3 its name, and $4 its conda package.
patina_require() {
  patina_examine_conda
  ! "$1" || return 0
  # shellcheck disable=SC2154  # set by conda.sh
  ! patina_use_conda || patina_fail 75 "This command needs $3. This adds it to the course's conda environment:" "" \
                                       "  micromamba install -p $patina_conda -c conda-forge $4"
  patina_examine_owner
  patina_lock
  patina_examine_cxx
  patina_needs debian | grep -qxF "wanted header:$2 -" || patina_install
  if ! "$1"; then
    patina_say "This command needs $3, which this system lacks. The labs and their tests work without it."
    patina_offer_conda || exit 75
  fi
  exec 9>&-
}

patina_install() {
  ! patina_use_conda || return 0
  if ! patina_find_toolchain; then
    patina_offer_conda || patina_fail 75 "Patina cannot be built without them. Get them, then start again."
    return 0
  fi
  if [ -d "$(dirname -- "$(command -v "${CXX:-g++}")")/../conda-meta" ]; then
    patina_name_what_is_missing 'needed wanted'  # conda's compiler does not see what apt installs
  elif patina_finds_command apt-get; then
    missing=$(patina_missing debian 'needed faster wanted')
    [ -z "$missing" ] || patina_install_by_apt || patina_do_without_optional
  else
    patina_name_what_is_missing 'needed faster wanted'
  fi || patina_offer_conda ||
    patina_fail 75 "Patina cannot be built without these packages. Install them, then start again."
}

# Called after an installation failed or was declined. apt installs nothing if one package of a list is unavailable, so
# this tries again with only the required packages.
patina_do_without_optional() {
  all_missing=$missing
  missing=$(patina_missing debian needed)
  if [ -n "$missing" ]; then
    [ -n "$patina_may_install" ] && [ "$missing" != "$all_missing" ] && patina_install_by_apt || return 1
  fi
  patina_say "Going on without the optional packages."
}

patina_get_root() {  # $1 is the command that needs root
  patina_as_root=
  [ "$(id -u)" -ne 0 ] || return 0
  patina_as_root=sudo
  patina_say "Some packages are not on this machine yet. This command installs them:" "" "  sudo $1" ""
  patina_finds_command sudo || return 1
  [ -z "${CI:-}" ] || ! sudo -n true 2>/dev/null || return 0  # in CI, use passwordless sudo without asking
  patina_ask "Do it now?" && sudo -v
}

# Installs $missing. False if that fails or is not allowed.
patina_install_by_apt() {
  command="apt-get install -y --no-remove --no-install-recommends ${missing% }"
  patina_may_install=
  patina_get_root "$command" || return 1
  patina_may_install=yes
  patina_say "Installing: ${missing% }"
  # Run apt-get update if the package lists were never fetched, or are so old that they name files that are gone.
  # shellcheck disable=SC2086  # $missing is split into one argument per package
  if ! apt-cache show $missing >/dev/null 2>&1 || ! patina_apt install --no-remove $missing; then
    patina_apt update || :  # an error for one source may not affect our packages
    patina_apt install --no-remove $missing || {
      patina_say "" "$(grep -v -e '^[a-z]*status:' -e '^patina-exit:' "$PATINA_ROOT/build/install.log" | tail -n 30)" \
                 "" "The packages could not be installed. Fix what apt-get says above, or type:" \
                 "" "  ${patina_as_root:+sudo }$command" ""
      return 1
    }
  fi
}

# Runs apt-get with the command `install` or `update`, and shows apt's progress on one line. The full output goes to
# build/install.log.
#   - dpkg gets no pseudo-terminal, because a minimal root file system may have no /dev/pts.
#   - The progress goes to its own file descriptor, 8. apt closes the progress descriptor before it starts dpkg and
#     the packages' scripts. If that descriptor were stdout, those programs would be unable to print.
#   - Descriptor 8 is opened inside sudo, because sudo passes on only descriptors 0 to 2.
patina_apt() {
  verb=$1
  shift
  : >"$PATINA_ROOT/build/install.log"
  {
    $patina_as_root env DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 sh -c 'exec apt-get "$@" 8>&1' apt-get "$verb" -y \
        -o APT::Status-Fd=8 -o DPkg::Lock::Timeout=300 -o APT::Install-Recommends=false \
        -o Dpkg::Use-Pty=0 "$@" \
        </dev/null 2>&1 9>&-
    echo "patina-exit:$?"
  } | (
    code=1
    while IFS= read -r line; do
      printf '%s\n' "$line" >>"$PATINA_ROOT/build/install.log"
      case $line in
        dlstatus:* | pmstatus:*) ! patina_is_progress_due || patina_progress "$(printf '%s' "$line" |
            sed 's/^[a-z]*status:[^:]*:\([0-9]*\)[^:]*:/\1 % /')" ;;
        patina-exit:*) code=${line#patina-exit:} ;;
      esac
    done
    patina_progress_end
    exit "$code"
  )
}

patina_name_what_is_missing() {  # $1 lists the kinds to check
  if command -v dnf >/dev/null; then column=fedora command="sudo dnf install"
  elif command -v pacman >/dev/null; then column=arch command="sudo pacman -S --needed"
  elif command -v zypper >/dev/null; then column=opensuse command="sudo zypper install"
  else column=debian command=
  fi
  missing=$(patina_missing "$column" "$1")
  [ -n "$missing" ] || return 0
  if [ -n "$command" ]; then
    patina_say "Some packages are not on this machine yet. This command installs them:" "" "  $command ${missing% }" ""
  else
    patina_say "Some packages are not on this machine yet. Debian calls them: ${missing% }."
  fi
  [ -z "$(patina_missing "$column" needed)" ] && patina_say "Going on without the optional packages."
}
