#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Do the programs of the labs do what their scripts say? Of every labs/NN/apps/NAME/x.txt that has an
# x.out beside it, the reference's output must be that, to the letter, three times in a row: what
# threads do one time in three shows. A script waits for conditions and never for time. Only a real
# cluster's timestamps are masked. An exit code other than 0 is the output's last line.
#
#   apps.sh             compares
#   apps.sh --once      compares each script once, as in ./test, but for those that mostly wait for a cluster
#   apps.sh --rewrite   writes x.out anew: look at the difference before you commit it
set -eu
cd "$PATINA_ROOT"
grader=$PATINA_ROOT/build/grader/grader
printed=$PATINA_ROOT/build/app.out

[ -d solutions ] || { echo "There are no solutions here to run the programs on."; exit 77; }

play() {  # script
  folder=${1%/*} lab=${1#labs/} lab=${lab%%-*}
  "$grader" play "$lab" "${folder##*/}" "$1" --tree solutions >"$printed.raw" 2>&1 </dev/null ||
    echo "(exit code $?)" >>"$printed.raw"
  grep -v ' s so far)$' "$printed.raw" |  # signs of life of slow builds
    sed 's/@[0-9]\{15,\}/@TIMESTAMP/g' >"$printed"
}

attempts="1 2 3"
[ "${1-}" != --once ] || attempts=1
failures=0
for wanted in labs/*/apps/*/*.out; do
  [ -f "$wanted" ] || { echo "No program has a script with its output."; exit 1; }
  script=${wanted%.out}.txt
  case ${1-}:$script in --once:*/patina/lose.txt | --once:*/patina/zone.txt) continue ;; esac
  for attempt in $attempts; do
    play "$script"
    [ "${1-}" != --rewrite ] || cp "$printed" "$wanted"
    if diff "$wanted" "$printed" >"$printed.diff"; then continue; fi
    echo "FAIL  $script (attempt $attempt): < is what $wanted says, > what was printed"
    cat "$printed.diff"
    failures=$((failures + 1))
    continue 2
  done
  echo "ok    $script"
done
[ "$failures" -eq 0 ] || { echo "$failures scripts differ."; exit 1; }
