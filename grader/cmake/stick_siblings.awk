# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Prints the packages that download.sh puts on the USB stick. The first input file is the output of a simulated install,
# and the second is that of `apt-cache dumpavail`. The result has every package of the install, and its siblings:
# packages that are built from the same source package, and must be upgraded together with it.
#
# For example, the newest libc6-dev needs the newest libc6. A machine that has an older libc6-i386 can upgrade libc6
# only together with libc6-i386, so the stick needs that package too.

FNR == NR { if ($1 == "Inst") chosen[$2] = 1; next }
$1 == "Package:" { name = $2; source[name] = name }
$1 == "Source:" { source[name] = $2 }
/^(Pre-Depends|Depends|Breaks):/ {
  for (i = 3; i <= NF; ++i)
    if ($i == "(=" || $i == "(<<" || $i == "(>>") {
      left[++locks] = name
      right[locks] = $(i - 1)
      sub(/:.*/, "", right[locks])
    }
}

# These packages are left out because they are large and seldom installed: GCC's other languages and targets, debug
# symbols except libc's, and the rest of Boost.
function is_rare(package) {
  if (package ~ /-(dbg|dbgsym|debug|tests)$/) return package != "libc6-dbg"
  if (source[package] ~ /^(gcc-|binutils)/)
    return package ~ /gnat|gdc|phobos|gccgo|go-?[0-9]|gm2|gccrs|cobol|gobjc|offload|-linux|-gnu$|-source$|-test/
  return source[package] ~ /^boost/
}

function follow(from, to) {
  if (!(from in chosen) || to in chosen || source[from] != source[to] || is_rare(to)) return 0
  return chosen[to] = 1
}

END {
  do {
    added = 0
    for (i = 1; i <= locks; ++i) added += follow(left[i], right[i]) + follow(right[i], left[i])
  } while (added)
  for (name in chosen) print name
}
