#!/bin/sh
# Judges what was handed in. The course is in the image: see the Dockerfile.
set -eu
judge=/opt/patina/grader/engine/package/judge.sh
if [ ! -f "$judge" ]; then
  echo "This image lacks the course. Your teacher has to make it from the Dockerfile of this lab."
  exit 1
fi
sh "$judge" autolab "$1" report.txt @WHAT@ --time-limit @SECONDS@
cat report.txt  # its last line is for Autolab
