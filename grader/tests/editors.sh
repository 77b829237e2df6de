#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Do VS Code's settings fit the course, and do bash, zsh and fish complete ./grade? editors.py has the checks. They run in
# a copy under build/editors whose ./grade builds nothing.
set -eu
cd "$PATINA_ROOT"
command -v python3 >/dev/null || { echo "There is no python3."; exit 77; }
copy="$PATINA_ROOT/build/editors/my course"

rm -rf "${copy%/*}"
mkdir -p "$copy/grader/cli" "$copy/grader/report" "$copy/build/grader"
cp -R grader/editors grader/cmake "$copy/grader"
cp -R grader/report/messages "$copy/grader/report"
cp grader/cli/main.cpp "$copy/grader/cli"
ln -s "$PATINA_ROOT/labs" "$copy/labs"
printf '#!/bin/sh\ntouch started\n' >"$copy/grade"
chmod +x "$copy/grade"
python3 grader/tests/editors.py "$copy"
