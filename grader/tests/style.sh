#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What every file of the course has in common, besides what course-check asks of it. Each complaint
# is a file, a line and what to do.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
complaints=build/style.txt
mkdir -p build
: >"$complaints"

# Not the texts that tests compare with: those are as their makers wrote them.
sources() {
  find CMakeLists.txt grade test .ci grader labs solutions -path grader/tests/data -prune -o \
    -type f \( "$@" \) -print
}

complain() { sed "s|\$|: $1|" >>"$complaints"; }

sources -name '*.[ch]pp' | xargs grep -nHE '[[:space:]]+$' | cut -d: -f1,2 |
  complain 'ends in blanks (take them away)'
sources -name '*.[ch]pp' | xargs grep -nHP '\t' | cut -d: -f1,2 | complain 'holds a tab (two spaces)'
sources -path '*/compile/*.cpp' | LC_ALL=C xargs grep -nH '^// EXPECT: .*[^ -~]' | cut -d: -f1,2 |
  complain 'expects a character outside ASCII (patterns match bytes: write .* for it)'
sources -name '*.json' | while read -r file; do
    [ -z "$(tail -c 1 "$file")" ] || echo "$file"
  done | complain 'ends without a newline'
grep -nE '^ *"id": "[0-9][a-z]' labs/*/lab.json | cut -d: -f1,2 |
  complain 'begins a task or test that takes several lines (write it on one: scripts read it so)'
# Two types of one name in one namespace are one type to the linker, and what it then joins corrupts
# memory. (doctor_programs.hpp holds programs as text.)
find grader/cli grader/course grader/engine grader/gradebook grader/report -name '*.hpp' \
  ! -name doctor_programs.hpp -exec grep -HoE '^(struct|class|enum class) [A-Z][A-Za-z]*( :| \{)' {} + |
  awk -F: '{ split($2, words, " "); name = words[words[2] == "class" ? 3 : 2]
             if (name in seen) print $1 ": " name " is in " seen[name]; seen[name] = $1 }' |
  complain 'too (give one of them another name)'
# A test or a stage that leaves out a check has to say so. (A test without any assertion fails: tests/main.)
sources -name '*_test.cpp' | xargs awk '/^TEST_CASE/ { inside = 1 } /^}/ { inside = 0 }
    /(WARN|SUCCEED)\(/ || inside && /^  (if .* )?return;/ { print FILENAME ":" FNR }' |
  complain 'lets a test pass without its checks (write: return skip("why");)'
grep -nHE '^ *if (\[ "\$\(id -u|command -v )|(id -u|command -v ).*\|\| exit 0$' grader/tests/*.sh |
  grep -vE 'ccache|ninja' | cut -d: -f1,2 |
  complain 'leaves out checks in silence (use can of common.sh, or leave with 77)'
if can "the shell scripts: there is no shellcheck" command -v shellcheck; then
  # The parts of bootstrap.sh share variables, so they are checked through the scripts that source them.
  sources -name '*.sh' -o -name grade -o -name test -o -path .ci/run | while read -r file; do
    case $file in grader/cmake/*) grep -q '^#!' "$file" || continue ;; esac
    echo "$file"
  done | xargs shellcheck -s sh --external-sources --check-sourced -f gcc 2>&1 | sort -u >>"$complaints"
fi
if can "the Python files: there is no flake8" test -x /usr/bin/flake8; then
  # Files that are older than this check only have to parse.
  sources -name '*.py' | grep -vxFf grader/tests/exempt_scripts.txt |
    xargs /usr/bin/flake8 --max-line-length 120 >>"$complaints" 2>&1 || :
  sources -name '*.py' | xargs /usr/bin/flake8 --select E9 >>"$complaints" 2>&1 || :
fi
if can "the JavaScript files: there is no node" command -v node; then
  sources -name '*.js' | xargs -n 1 node --check >>"$complaints" 2>&1 || :
fi

[ ! -s "$complaints" ] || { cat "$complaints"; exit 1; }
echo "ok    $(sources -name '*.[ch]pp' -o -name '*.json' -o -name '*.sh' | wc -l) files"
