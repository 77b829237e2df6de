#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The room of a meetup, its finale, and ./grade play 03 live, all on loopback. The tests are in workshop/.
#
#   workshop.sh            the board and what it refuses
#   workshop.sh all        also the finale, live, a whole evening in headless Chromium, and each lab's path
#   workshop.sh NAME...    these files of workshop/
set -eu
cd "$PATINA_ROOT"
[ -d solutions ] || { echo "There are no solutions here."; exit 77; }
work=$PATINA_ROOT/build/workshop-test
mkdir -p "$work"
cmake --build build/grader --target grader workshop >"$work/log" 2>&1 || { cat "$work/log"; exit 1; }
case $* in
  '') set -- test_board ;;
  all) set -- test_board test_finale test_live evening commands paths ;;
esac

compile() {  # name, a folder whose files replace the reference's, and the compiler's other words
  name=$1 own=$2
  shift 2
  for folder in solutions/0[123]-*/src labs/0[123]-*/include grader/testkit/include; do set -- "$@" "-I$folder"; done
  "${CXX:-c++}" -std=c++20 "-I$own" "$@" -o "$work/$name"
}

# The reference of 3a with one mistake, and the starters of the later tasks.
make_tree() {  # name, mutant
  raft=03-raft/src/patina/raft
  rm -rf "$work/$1-tree"
  mkdir -p "$work/$1-tree/solutions/$raft"
  cp "labs/$raft"/*.hpp "$work/$1-tree/solutions/$raft"
  for file in election terms timer votes; do cp "solutions/$raft/$file.hpp" "$work/$1-tree/solutions/$raft"; done
  patch -sp1 -d "$work/$1-tree" <"grader/mutants/03-raft/$2.diff"
}
make_tree mutant 3a-votes-whenever-asked
make_tree miscount 3a-counts-refusals
mutant=$work/mutant-tree/solutions/03-raft/src

case $* in *test_finale*)
  node=labs/03-raft/apps/room-node/main.cpp
  cp "$(build/grader/grader play 03 room-node --tree solutions -- --where | tail -n 1)" "$work/reference"
  compile mutant "$mutant" "$node"
  compile miscount "$work/miscount-tree/solutions/03-raft/src" "$node"
  for alternate in grader/alternates/03-raft/3a-*; do compile "alternate-${alternate##*/}" "$alternate/src" "$node"; done
esac
case $* in *test_live*)
  build/grader/grader play 03 live --tree solutions -- --help >/dev/null
  cp build/plain/bin/patina_03_solutions_on_solutions_app_live "$work/live"
  objects=build/plain/CMakeFiles/patina_03_solutions_on_solutions_app_live.dir/labs/03-raft/apps/live
  compile live-mutant "$mutant" labs/03-raft/apps/live/subject.cpp "$objects/main.cpp.o" "$objects/stage.cpp.o" \
    build/plain/libtestkit_03.a build/plain/libtestkit_03_nodes.a build/plain/libtestkit_sim.a build/plain/libtestkit.a
esac
cd grader/tests/workshop
python3 -B -W ignore -m unittest "$@" 2>&1
echo "ok    $*"
