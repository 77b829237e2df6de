#!/bin/sh
# Judges what was handed in. The course is in the image: see the Dockerfile.
set -eu
judge=/opt/patina/grader/engine/package/judge.sh

# Autolab has no result that means "not judged": without a line of scores, it records 0 for each problem.
fail() {
  echo "$1"
  echo "Your work was NOT JUDGED. Autolab shows 0 points for it, which is not your grade. Ask your teacher to regrade it."
  exit 1
}

[ -f "$judge" ] || fail "This image lacks the course. Your teacher has to make it from the Dockerfile of this lab."
sh "$judge" autolab "$1" report.txt @WHAT@ --time-limit @SECONDS@ || fail "The grader has failed."
cat report.txt  # Autolab reads the scores from the last line
