# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""first_program.py PORT PASSWORD: what a newcomer to redis-py writes, with its default settings."""

import concurrent.futures
import sys

import redis

port, password = int(sys.argv[1]), sys.argv[2] or None
client = redis.Redis(host="127.0.0.1", port=port, password=password)

assert client.ping()
assert client.set("greeting", "hello") and client.get("greeting") == b"hello"
assert client.set("greeting", "bye", nx=True) is None
assert client.mget("greeting", "missing") == [b"hello", None]
assert client.incrbyfloat("price", 2.5) == 2.5
assert client.info()["role"] == "master"
assert client.config_get("appendonly") == {"appendonly": "yes"}

for is_transaction in (True, False):
    pipeline = client.pipeline(transaction=is_transaction)
    assert pipeline.set("n", 1).incr("n").ping().get("n").execute() == [True, 2, True, b"2"]

try:
    client.set("lock", "mine", nx=True, px=3000)
    raise AssertionError("a key has an expiry")
except redis.ResponseError as error:
    assert "keys do not expire" in str(error)

lock = client.lock("lock")
assert lock.acquire()
try:
    lock.release()
    raise AssertionError("a script has run")
except redis.ResponseError:
    assert client.delete("lock") == 1


def add_one(pipeline):
    count = int(pipeline.get("count") or 0)
    pipeline.multi()
    pipeline.set("count", count + 1)


with concurrent.futures.ThreadPoolExecutor(4) as pool:
    list(pool.map(lambda _: client.transaction(add_one, "count"), range(100)))
assert client.get("count") == b"100"

client.mset({f"user:{i}": i for i in range(50)})
assert sorted(client.scan_iter(match="user:*")) == sorted(client.keys("user:*"))
assert client.dbsize() == 54
assert client.flushall() and client.dbsize() == 0
print(f"ok    redis-py {redis.__version__}" + (", with a password" if password else ""))
