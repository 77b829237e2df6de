#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Can programs take `patina` for Redis? Generated commands go to both, and the replies may differ only as docs/redis.md
# says. Then a first program runs with redis-py, and with npm's redis and ioredis, all with their default settings.
# Their current versions are installed into build/redis-clients; Debian's older redis-py runs too, and speaks RESP2.
# 77 (skipped) without solutions, Python or redis-server.
#
#   redis.sh [COMMANDS [SEED]]   100,000 commands from seed 1, unless told otherwise
#   PATINA_PROGRAM=FILE          tests that program instead of building the reference
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
command -v python3 >/dev/null || { echo "There is no python3 here."; exit 77; }
command -v redis-server >/dev/null || { echo "There is no redis-server here."; exit 77; }
redis-server --version | grep -q ' v=7\.0\.' || { echo "The replies are those of Redis 7.0, and this is another."; exit 77; }

target=patina_05_solutions_on_solutions_app_patina
program=${PATINA_PROGRAM:-build/plain/bin/$target}
[ -n "${PATINA_PROGRAM-}" ] || sh grader/tests/own_tests.sh --build $target
scripts=grader/tests/redis
clients=$PATINA_ROOT/build/redis-clients
export PYTHONDONTWRITEBYTECODE=1

python3 $scripts/compare.py "$program" "${1:-100000}" "${2:-1}"

mkdir -p "$clients"
if can "Debian's redis-py: it is not installed" /usr/bin/python3 -c 'import redis'; then
  python3 $scripts/servers.py "$program" /usr/bin/python3 $scripts/first_program.py
fi
if can "redis-py 8: pip cannot install it" python3 -m pip install --retries 1 --upgrade --target "$clients/python" 'redis==8.*'; then
  PYTHONPATH=$clients/python python3 $scripts/servers.py "$program" python3 $scripts/first_program.py
fi
if can "npm's redis and ioredis: they need Node.js 20" node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)' &&
  can "npm's redis and ioredis: npm cannot install them" npm install --prefix "$clients" --ignore-scripts redis@6 ioredis@6; then
  NODE_PATH=$clients/node_modules python3 $scripts/servers.py "$program" node $scripts/first_program.js
fi
