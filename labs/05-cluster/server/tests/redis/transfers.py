# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""transfers.py PORT PREFIX: runs the manual's transfer from several threads, with default settings, until it is killed.

Half of the threads hold a connection for each transfer, as the manual does ("held"). The others send each command
through the pool ("pool"). For each NAME, which is PREFIX/WAY/THREAD/NUMBER, a thread first repeats a plain SET of
note/NAME until it is acknowledged. It then moves 30 from a/NAME to z/NAME, and prints NAME and "OK" or the error.

transfers.mjs and transfers.go do the same with the other libraries.
"""

import contextlib
import itertools
import os
import sys
import threading
import time

import redis
from example import transfer


def is_set(client, key):
    with contextlib.suppress(redis.RedisError):
        return client.set(key, 1)


def work(client, way, thread):
    for number in itertools.count():
        name = f"{sys.argv[2]}/{way}/{thread}/{number}"
        while not is_set(client, f"note/{name}"):
            time.sleep(0.05)
        try:
            with client.client() if way == "held" else contextlib.nullcontext(client) as connection:
                transfer(connection, f"a/{name}", f"z/{name}", 30)
            outcome = "OK"
        except redis.RedisError as error:
            outcome = error
        os.write(1, f"{name} {outcome}\n".encode())


shared = redis.Redis(host="127.0.0.1", port=int(sys.argv[1]))
for arguments in itertools.product([shared], ["held", "pool"], range(3)):
    threading.Thread(target=work, args=arguments).start()
