# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Clients that move money and audit it, through whichever nodes are up."""

import concurrent.futures
import contextlib
import random
import threading

from real_nodes import ReplyError

# The names are spread over the key space, so that a backup reads the accounts at different times.
ACCOUNTS = [f"{letter}/account".encode() for letter in "acegimoqsy"]
TOTAL = 100 * len(ACCOUNTS)


def transfer_until(stopped, nodes, node):
    """Moves money until `stopped` is set, and returns the number of acknowledged transfers. Each transfer also
    increments a counter, which reveals a transfer that was lost or applied twice.
    """
    chance, acknowledged, sent = random.Random(node), 0, 0
    while not stopped.wait(0.01):
        with contextlib.suppress(OSError, ReplyError):
            client = nodes.client(node)
            count, *balances = client("MGET", f"count/{node}", *ACCOUNTS)
            assert sum(map(int, balances)) == TOTAL
            assert acknowledged <= int(count or 0) <= sent
            payer, payee = chance.sample(ACCOUNTS, 2)
            for words in (["MULTI"], ["DECRBY", payer, 7], ["INCRBY", payee, 7], ["INCR", f"count/{node}"]):
                client(*words)
            sent += 1
            count = client("EXEC")[-1]
            assert acknowledged < count <= sent
            acknowledged = count
    return acknowledged


@contextlib.contextmanager
def running_bank(nodes):
    nodes.client(1).fill(dict.fromkeys(ACCOUNTS, 100))
    stopped = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        clients = [pool.submit(transfer_until, stopped, nodes, node) for node in nodes.ids]
        try:
            yield
        finally:
            stopped.set()
        assert sum(client.result() for client in clients) > 0
