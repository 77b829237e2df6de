# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""recipe_caller.py redis-py RECIPE PORT [SETTINGS]: a program that uses the manual's recipe for BEGIN.

It answers each line of its input with a line, which begins with "error:" after an exception:

    shared WORD...   sends a command through the ordinary client, which has the SETTINGS
    enter [MODE]     begins a transaction with the recipe
    tx WORD...       sends a command in it, and goes on even after an error, as a careless program does
    leave, throw     ends the transaction's body, normally or with an exception

recipe_caller.js does the same for the libraries from npm.
"""

import runpy
import sys

import redis

recipe, port = runpy.run_path(sys.argv[2]), int(sys.argv[3])
settings = eval(f"dict({''.join(sys.argv[4:])})", recipe)
shared = redis.Redis(host="127.0.0.1", port=port, **settings)
kept = []  # The garbage collector must not close a connection that the recipe has left open.


def report(action, *arguments):
    try:
        reply = action(*arguments)
    except Exception as error:
        reply = f"error: {error}"
    print("OK" if reply is True else reply.decode() if isinstance(reply, bytes) else reply, flush=True)


def enter(*mode):
    with recipe["transaction"](*mode, host="127.0.0.1", port=port) as tx:
        kept.append(tx)
        print("OK", flush=True)
        serve(tx)
    return "OK"


def serve(tx):
    for verb, *words in map(str.split, sys.stdin):
        if verb == "leave":
            return
        if verb == "throw":
            raise RuntimeError("thrown")
        report(enter if verb == "enter" else {"shared": shared, "tx": tx}[verb].execute_command, *words)


serve(None)
