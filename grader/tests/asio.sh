#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does what is given for asio work: futures (lab 02), and on loopback frames, pages and what a node shows
# there (lab 05)? 77 (skipped) where the solutions are absent, or asio is absent or too old (Ubuntu
# 22.04): no task needs asio, only the program of lab 05.
set -eu
cd "$PATINA_ROOT"

printf '#include <asio/version.hpp>\n#if ASIO_VERSION < 102200\n#error\n#endif\n' |
  "${CXX:-c++}" -E -x c++ - >/dev/null 2>&1 ||
  { echo "asio 1.22 or newer is not here (Debian: libasio-dev; Ubuntu 22.04 has only 1.18)"; exit 77; }
printf '#include <openssl/ssl.h>\n#if OPENSSL_VERSION_MAJOR < 3\n#error\n#endif\n' |
  "${CXX:-c++}" -E -x c++ - >/dev/null 2>&1 || echo "skipped: the tests of TLS: OpenSSL 3 is not here (Debian: libssl-dev)"

exec sh grader/tests/own_tests.sh asio_tests
