#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What does ./grade do on a machine that is not as it should be? Each check plays with a small course
# whose "grader" prints what its one source file said when it was built, by a cmake that rebuilds only
# what is newer, as ninja does. The everyday program hands over the verb `prove`, as the real one does. Checks
# that need another user are skipped unless this is root.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
work=$PATINA_ROOT/build/start
rm -rf "$work"
mkdir -p "$work/bin" "$work/home"
unset CXX CCACHE_DIR
export HOME="$work/home" PATH="$work/bin:$PATH"
checks=0 failures=0

tool() { cat >"$work/bin/$1"; chmod +x "$work/bin/$1"; }  # name; the script comes by stdin

tool cmake <<'END'
#!/bin/sh
if [ "$1" = --version ]; then
  echo "cmake version 3.22.1"
elif [ "$1" = --preset ]; then
  mkdir -p build/grader
  printf 'CMAKE_HOME_DIRECTORY:INTERNAL=%s\nCMAKE_CXX_COMPILER:STRING=%s\n' \
         "$PWD" "$(command -v "${CXX:-g++}")" >build/grader/CMakeCache.txt
  : >build/grader/build.ninja
else
  [ -z "${CMAKE_FAILS:-}" ] || { echo "$CMAKE_FAILS"; exit 1; }
  source=$2/../../grader/cli/main.cpp
  [ ! "$2/$4" -nt "$source" ] || exit 0
  {
    echo '#!/bin/sh'
    [ "$4" = grader ] || echo '[ "${1:-}" != prove ] || PATINA_WHOLE=1 exec sh "$PATINA_ROOT/grade" "$@"'
    printf 'echo "%s; CCACHE_DIR=$CCACHE_DIR; %s $*"\n' "$(cat "$source")" "$4"
  } >"$2/$4"
  chmod +x "$2/$4"
fi
END
tool ccache <<'END'
#!/bin/sh
[ -n "${HOME:-}" ] || exit 1
echo "$HOME/.cache/ccache"
END
tool old-clang++ <<'END'
#!/bin/sh
echo "PATINA clang 14"
END
tool apt-get </dev/null  # installs nothing

new_course() {
  course=$work/course-$1
  mkdir -p "$course/grader/cli"
  cp "$PATINA_ROOT/grade" "$PATINA_ROOT/CMakeLists.txt" "$course"
  cp -R "$PATINA_ROOT/grader/cmake" "$course/grader"
  echo "as it was" >"$course/grader/cli/main.cpp"
}

expect() {  # what it must print, what is checked; then the command
  wanted=$1 title=$2
  shift 2
  checks=$((checks + 1))
  "$@" >"$work/out" 2>&1 || :
  if grep -qF -- "$wanted" "$work/out"; then return; fi
  failures=$((failures + 1))
  printf '%s\n  wanted: %s\n' "FAIL $title" "$wanted"
  sed 's/^/  printed: /' "$work/out"
}

replace_by_older() {  # text of the new main.cpp
  echo "$1" >"$work/newer"
  touch -d '2001-01-01' "$work/newer"
  mv "$work/newer" "$course/grader/cli/main.cpp"
}

new_course help
mkdir -p "$course/grader/report"
cp -R "$PATINA_ROOT/grader/report/messages" "$course/grader/report"
cp "$PATINA_ROOT/grader/cli/main.cpp" "$course/grader/cli"
expect "  next       " "--help names the verbs before there is a grader" "$course/grade" --help
expect "  solution   Show one" "a sentence on two lines is found too" "$course/grade" --help
# shellcheck disable=SC2016  # for the shell inside
expect "no build" "and builds nothing" sh -c '[ -e "$1/build" ] || echo no build' sh "$course"

new_course asio
echo "$(PATINA_ROOT=$course sh -c '. "$PATINA_ROOT/grader/cmake/install.sh"; patina_release') libasio-dev -" |
  cat - "$PATINA_ROOT/grader/cmake/packages.txt" >"$course/grader/cmake/packages.txt"
if can "a release without asio: this system names no release" grep -q _CODENAME=. /etc/os-release; then
  expect "needs asio 1.22" "a release whose asio is too old has no demo" env CXX=false "$course/grade" demo
  # shellcheck disable=SC2016  # for the shell inside
  expect "no build" "and says so before it builds" sh -c '[ -e "$1/build/grader" ] || echo no build' sh "$course"
  expect "as it was" "its other verbs work" "$course/grade" run 1a
fi

new_course content
expect "as it was" "the first start builds the grader" "$course/grade"
replace_by_older "from a newer course"
expect "from a newer course" "a newer course with older times is built" "$course/grade"
replace_by_older "from a third course"  # as long as the text before
expect "from a third course" "and so is the one after it" "$course/grade"
sed -i 's/third/fifth/' "$course/build/grader/everyday"
touch "$course/grader/cli/main.cpp"
expect "from a fifth course" "a file that was only touched builds nothing" "$course/grade"

expect "everyday run 1a" "an everyday verb needs the everyday program alone" "$course/grade" run 1a
expect "grader prove 1a" "another verb has the whole grader built" "$course/grade" prove 1a
expect "grader run 1a" "which then is used for every verb" "$course/grade" run 1a
replace_by_older "from a sixth course"
expect "everyday run 1a" "until the course changes" "$course/grade" run 1a
expect "sixth course; CCACHE_DIR=; grader prove" "and it is built from what is there then" "$course/grade" prove
replace_by_older "from a third course"

echo "an older release" >"$course/build/.release"
expect "from a third course" "after an upgrade of the system all is built anew" "$course/grade"

expect "is not used" "a CXX that came too late is told" env CXX=old-clang++ "$course/grade"
expect "from a third course" "and is no reason to stop" env CXX=old-clang++ "$course/grade"
new_course installed
version=$(PATINA_ROOT=$course sh -c '. "$PATINA_ROOT/grader/cmake/bootstrap.sh"; patina_version')
mkdir -p "$HOME/.local/lib/patina/$version"
printf '#!/bin/sh\necho "from a package"\n' >"$HOME/.local/lib/patina/$version/grader"
chmod +x "$HOME/.local/lib/patina/$version/grader"
expect "from a package" "a grader of this version that is installed is used" "$course/grade"
expect "from a package" "and again" "$course/grade"
echo "my own change" >"$course/grader/cli/main.cpp"
expect "my own change" "one of another version is not" "$course/grade"
rm -r "$HOME/.local"

# The real everyday program, beside a ./grade that only tells how it was called.
everyday=$PATINA_ROOT/build/grader/everyday
if can "the everyday program: it is not built" test -x "$everyday"; then
  mkdir "$work/told"
  # shellcheck disable=SC2016  # for the script
  echo 'echo "whole: $PATINA_WHOLE, $*"' >"$work/told/grade"
  told() { env PATINA_ROOT="$work/told" "$everyday" "$@"; }
  expect "whole: 1, prove --full 1a --help" "a verb that it lacks is handed over, with all its words" \
         told prove --full 1a --help
  expect "whole: 1, run 1a --mode judge --submission ." "and so is judge mode" \
         told run 1a --mode judge --submission .
  expect "whole: 1, run 1a --format json" "and so is a report for programs" told run 1a --format json
  expect 'There is no command "rnu"' "a verb that nobody has is not" told rnu 1a
  "$everyday" --help >"$work/everyday"
  "$PATINA_ROOT/build/grader/grader" --help >"$work/whole"
  same_help() { cmp "$work/whole" "$work/everyday" && echo "the same help"; }
  expect "the same help" "both programs have the same help" same_help
fi

new_course compiler
expect "needs g++ 12 or clang 16" "a CXX that is too old is told" env CXX=old-clang++ "$course/grade"
expect "unset CXX" "with what to type" env CXX=old-clang++ "$course/grade"

# ccache may stand in for every compiler, and then tells them apart by the name that it is called by.
tool stand-in <<'END'
#!/bin/sh
case $0 in *clang*) echo "PATINA clang 16" ;; *) echo "PATINA g++ 12" ;; esac
END
ln -s stand-in "$work/bin/my-g++"
ln -s stand-in "$work/bin/my-clang++"
expect "as it was" "a compiler behind ccache builds" env CXX=my-g++ "$course/grade"
expect "CXX=my-clang++ is not used" "another one behind ccache is told" env CXX=my-clang++ "$course/grade"

new_course full
expect "Make room" "a build that runs out of room is no fault of the course" \
       env CMAKE_FAILS="/usr/bin/ld: final link failed: No space left on device" "$course/grade"
expect "The grader could not be built" "another build that fails is told as it is" \
       env CMAKE_FAILS="main.cpp:1:1: error: expected a declaration" "$course/grade"
if can "a full disk: only root can mount one" may_mount; then
  # shellcheck disable=SC2016  # for the shell inside
  expect "Make room" "a disk that is full from the start is told" unshare --mount sh -euc '
    mount -t tmpfs -o size=64k full "$1/build"
    exec "$1/grade"' sh "$course"
fi

# A package may be installed without the header that the course includes.
tool g++ <<'END'
#!/bin/sh
cat >/dev/null
echo "PATINA nlohmann/json.hpp"
END
cat >"$course/missing" <<'END'
set -eu
. "$PATINA_ROOT/grader/cmake/bootstrap.sh"
patina_missing debian needed
END
expect "nlohmann-json3-dev" "what the compiler does not find is missing" \
       env PATINA_ROOT="$course" sh "$course/missing"
tool g++ <<'END'
#!/bin/sh
case $1 in -print-file-name=*) echo "${1#*=}" ;; esac
END
expect "libboost-context-dev" "a library whose headers alone are there is missing" \
       env PATINA_ROOT="$course" sh "$course/missing"
rm "$work/bin/g++"

as_learner() { setpriv --reuid=12345 --regid=12345 --clear-groups -- "$@"; }
if can "another user's folders: only root can change the user" as_learner true; then
  new_course owner
  "$course/grade" >/dev/null 2>&1
  chown 12345:12345 "$course"
  expect "sudo chown -R 12345:12345 '$course/build'" "folders that sudo made are given back" as_learner "$course/grade"
  chown -R 12345:12345 "$course"
  expect "CCACHE_DIR=$course/build/ccache" "a home that cannot be written to needs none" as_learner "$course/grade"
  expect "CCACHE_DIR=$course/build/ccache" "and neither does no home" as_learner env -u HOME "$course/grade"
fi

# Git for Windows turns line ends into what no shell reads, unless the course forbids it.
if can "line ends in a clone: there is no git" command -v git; then
  as_author() { git -C "$work/origin" -c user.name=x -c user.email=x@example.org "$@"; }
  mkdir "$work/origin"
  cp "$PATINA_ROOT/grade" "$PATINA_ROOT/.gitattributes" "$work/origin" || :
  git init -q "$work/origin"
  as_author add -A
  as_author commit -qm course
  git -c core.autocrlf=true clone -q "$work/origin" "$work/clone"
  expect "is 0" "a clone with core.autocrlf=true has no line ends that a shell cannot read" \
         echo "The number of such lines is $(grep -c "$(printf '\r')" "$work/clone/grade" || :)"
fi

expect "  gradescope" "./test lists its stages when it does not know one" "$PATINA_ROOT/test" --stage nowhere

[ "$failures" = 0 ] || exit 1
rm -rf "$work"
echo "ok    $checks checks of ./grade"
