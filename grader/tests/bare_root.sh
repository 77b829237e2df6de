# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A machine that has nothing but Debian, in a folder: for tests that ask what happens there. Part of
# debian.sh, container.sh and machines/test_offline.py.
#
# Interface (the folder of the course is the current one):
#   skip WORDS                          ends with 77: this cannot be tested here
#   make_bare_root RELEASE ROOT         trixie, for instance; from the mirror that apt uses here. One that
#                                       is there already is kept, with what was installed in it
#   copy_course ROOT/FOLDER             what ./grade needs, without what is built here
#   enter ROOT USER:GROUP HOME COMMAND  runs a line of sh there, as that user. NETWORK=no: without network
#
# Mounts are made in a namespace of their own: none is left behind, however this ends.

skip() { echo "No bare root of Debian can be used here: $1"; exit 77; }

make_bare_root() {
  [ "$(id -u)" = 0 ] || skip "only root may."
  command -v debootstrap >/dev/null || skip "debootstrap is not installed."
  unshare --mount true 2>/dev/null || skip "this container may not mount."
  # shellcheck disable=SC2016  # apt fills it in
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 2>/dev/null |
             grep -v security | head -n 1)
  [ -n "$mirror" ] || skip "apt knows no mirror of Debian."

  mkdir -p "${2%/*}"
  if [ ! -e "$2/complete" ]; then
    rm -rf "$2"
    debootstrap --variant=minbase "$1" "$2" "$mirror" >"$2.log" 2>&1 ||
      skip "debootstrap failed. $(tail -n 1 "$2.log")"
    echo force-unsafe-io >"$2/etc/dpkg/dpkg.cfg.d/speed"  # as in Debian's own images: no sync for each file
    : >"$2/complete"
  fi
  cp -L /etc/resolv.conf "$2/etc/resolv.conf" 2>/dev/null || :
}

copy_course() {
  mkdir -p "$1"
  for entry in grade CMakeLists.txt CMakePresets.json grader labs solutions; do
    rm -rf "${1:?}/$entry"
    cp -Rp "$entry" "$1/$entry"
  done
}

enter() {
  network=
  [ "${NETWORK:-yes}" = yes ] || network=--net
  # shellcheck disable=SC2016  # for the shell inside
  unshare --mount $network sh -euc '
    mount -t proc proc "$1/proc"
    mount --bind /dev "$1/dev"
    exec chroot --userspec="$2" --groups= "$1" \
      env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME="$3" TERM=dumb sh -c "$4"' sh "$@"
}
