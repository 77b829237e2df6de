#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does the compiler cache notice a header that is saved while it compiles? It must not keep an object
# under a text that it was not made of. 77 (skipped) without ccache.
set -eu
command -v ccache >/dev/null || { echo "There is no ccache here."; exit 77; }
work=$PATINA_ROOT/build/compiler_cache
rm -rf "$work"
mkdir -p "$work"
CCACHE_SLOPPINESS=$(sed -n 's/.*CCACHE_SLOPPINESS=\([a-z_,]*\).*/\1/p' "$PATINA_ROOT/grader/cmake/policy.cmake")
export CCACHE_SLOPPINESS CCACHE_DIR="$work/cache"
cd "$work"

# A compiler whose user saves the header twice while it works: after ccache has had it preprocessed, and
# before the real compilation.
cat >g++ <<'END'
#!/bin/sh
save() { [ ! -e "$1" ] || mv "$1" answer.hpp; }
case " $* " in *" -E "*) ;; *) save third.hpp ;; esac
PATH=${PATH#*:} command g++ "$@" || exit
save second.hpp
END
chmod +x g++
put() { printf 'constexpr int answer = %s;\n' "$1" >"$2"; touch -d '2001-01-01' "$2"; }
printf '#include "answer.hpp"\nint main() { return answer; }\n' >main.cpp
put 1 answer.hpp
put 2 second.hpp
put 3 third.hpp
PATH=$work:$PATH ccache g++ -c main.cpp -o main.o

put 2 answer.hpp  # back to what ccache had seen when it noted what the object is made of
PATH=$work:$PATH ccache g++ -c main.cpp -o main.o
g++ main.o -o main
answer=0
./main || answer=$?
[ "$answer" = 2 ] || { echo "The header says 2, and the program that ccache gave says $answer."; exit 1; }
cd "$PATINA_ROOT"
rm -rf "$work"
echo "ok    ccache keeps no object under a text that it was not made of"
