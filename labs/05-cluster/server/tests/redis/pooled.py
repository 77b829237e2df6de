# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""pooled.py PORT WAY FORM: a careless program, which runs a transaction through redis-py's pool.

WAY names one of the functions below, and FORM is BEGIN or TXN. The program moves 30 from alice to bob, and may set
`order` outside the transaction. It prints "committed" and "paid" for the writes that were acknowledged.
"""

import contextlib
import sys
import threading

import redis

client = redis.Redis(host="127.0.0.1", port=int(sys.argv[1]))


def begin():
    """Sends the first half of the transfer, and returns a function that sends the transaction's other commands."""
    if sys.argv[3] == "TXN":
        prefix = ["TXN", client.execute_command("TXN", "BEGIN")]
    else:
        prefix = []
        with contextlib.suppress(redis.ResponseError):
            client.execute_command("BEGIN")
    client.execute_command(*prefix, "DECRBY", "alice", 30)
    return lambda *words: client.execute_command(*prefix, *words)


def finish(run):
    run("INCRBY", "bob", 30)
    run("COMMIT")
    print("committed")


def pay():
    client.set("order", "paid")
    print("paid")


def restart():
    run = begin()
    input("restart the node\n")
    finish(run)


def exception():
    """The program leaves its transaction open, as after an exception, and goes on."""
    with contextlib.suppress(redis.ResponseError):
        begin()
    pay()


def shared():
    run = begin()
    other = threading.Thread(target=pay)
    other.start()
    other.join()
    run("ROLLBACK")


def busy():
    """Another caller takes the pool's only connection for a moment, so the pool opens a second one."""
    run = begin()
    with client.client():
        finish(run)


try:
    globals()[sys.argv[2]]()
except redis.RedisError as error:
    print(f"refused: {error}")
