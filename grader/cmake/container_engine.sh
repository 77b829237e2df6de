# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Finds Podman or Docker, and provides the image `patina`. Part of container.sh and container_image.sh.
#
# Interface ($root is the course's folder):
#   choose_engine                        sets `engine` to one that is running, and `labels` to the labels of its image
#                                        `patina`, or to "absent". Exits with 75 if there is no such engine
#   prepare_image                        makes sure that the image fits this course, or exits with 75
#   build_image FOLDER TARGET OPTION...  builds the image from the Containerfile in FOLDER

: "${root:?}"
newline='
'
IFS=$newline  # lists have one item per line, because paths may contain spaces
export MSYS_NO_PATHCONV=1 MSYS2_ARG_CONV_EXCL='*'  # stops Git Bash from turning /course into a Windows path

# shellcheck source=grader/cmake/language.sh
. "$root/grader/cmake/language.sh"

say() { for line; do (PATINA_ROOT=$root; patina_translated "$line"); done >&2; }
fail() { code=$1; shift; say "$@"; exit "$code"; }
has() { command -v "$1" >/dev/null; }
native_path() { if has cygpath; then cygpath -m "$1"; else printf '%s\n' "$1"; fi; }

labels_of() {  # Docker prints an empty line for an absent image
  found=$("$engine" image inspect --format '{{.Config.Labels}}' "$1" 2>/dev/null </dev/null) || found=absent
  printf '%s\n' "$found"
}

choose_engine() {
  advice=
  for engine in ${PATINA_ENGINE:-podman${newline}docker}; do
    has "$engine" || continue
    labels=$(labels_of patina)
    [ "$labels" = absent ] || return 0  # this saves the call of `info`, which is slow
    ! "$engine" info >/dev/null 2>&1 </dev/null || return 0
    advice=$advice$newline"${engine} is installed, but it is not running."$newline
    case $engine in
      podman) advice=$advice"Type: podman machine start (before the first time: podman machine init)" ;;
      *) advice=$advice"Start Docker Desktop." ;;
    esac
  done
  # shellcheck disable=SC2086  # $advice is split into one argument per line
  [ -z "$advice" ] || fail 75 "Patina needs Linux, so it runs in a container here." $advice "Then start again."
  [ -z "${PATINA_ENGINE:-}" ] || fail 75 "PATINA_ENGINE is $PATINA_ENGINE, which is not installed. Install it, or unset this."
  [ "$(uname -s)" != Linux ] || fail 75 "The container needs Podman or Docker. Install one, then start again."
  fail 75 "Patina needs Linux. There are three ways to get it on this machine (docs/containers.md):" \
          "  - Install Podman or Docker, and type ./grade again. It then runs in a container." \
          "  - Open this folder in its dev container, with VS Code or GitHub Codespaces." \
          "  - On Windows, install WSL (wsl --install), and clone the course there."
}

# An image fits a course if both have the same recipe: the same Containerfile and the same packages.
recipe_of() { cat "$1/Containerfile" "$1/grader/cmake/environment.yml" | cksum | tr -cd 0-9; }
version_of() { sed -n 's/^project(patina VERSION \([0-9.]*\).*/\1/p' "$1/CMakeLists.txt"; }
has_label() { case $1 in *"patina.$2"[!0-9.]*) ;; *) return 1 ;; esac; }  # $1 is the labels, and $2 is NAME:VALUE

build_image() (
  cd "$1" || exit
  checksum=$(recipe_of .) target=$2
  shift 2
  "$engine" build -t patina --label "patina.recipe=$checksum" --build-arg "RECIPE=$checksum" --target "$target" "$@" \
      -f Containerfile grader/cmake >&2
)

adopt_image() { has_label "$(labels_of "$1")" "recipe:$recipe" && "$engine" tag "$1" patina; }

# Each folder tries the published image once, even if an image that fits is there: that one may lack the compiled code
# of this version. An image from the host's stick has that code, so a guest downloads nothing.
wants_published_image() {
  published=$(sed -n '/^[^#]/{p;q;}' "$root/grader/cmake/image.txt")
  [ -n "$published" ] || return 1
  has_label "$labels" "recipe:$recipe" || return 0
  ! has_label "$labels" "compiled:$(version_of "$root")" && ! grep -qsxF -- "$published" "$root/build/.image"
}

take_published_image() {
  printf '%s\n' "$published" >"$root/build/.image"
  ! adopt_image "$published" || return 0
  say "Downloading the container's image: ${published}"
  ! { "$engine" pull "$published" >&2 && adopt_image "$published"; } || return 0
  say "That image cannot be had, or does not fit this version of the course. Going on without it."
  return 1
}

# If the build fails, for example at a workshop without internet, an older image is used.
prepare_image() {
  recipe=$(recipe_of "$root")
  # An image that Podman has saved gets this name when Docker loads it.
  has_label "$labels" "recipe:$recipe" || ! adopt_image localhost/patina || labels=$(labels_of patina)
  ! { wants_published_image && take_published_image; } || return 0
  ! has_label "$labels" "recipe:$recipe" || return 0
  say "Building the container's image. This needs the internet and a few minutes."
  ! build_image "$root" course || return 0
  [ "$labels" != absent ] || fail 75 "The image could not be built: ${engine} says why above." \
                                     "If Docker Hub is out of reach, docs/containers.md says how to use a mirror." \
                                     "Without internet, take it from the host's stick: ${engine} load -i patina.tar"
  say "The image could not be rebuilt. Going on with the older one."
}
