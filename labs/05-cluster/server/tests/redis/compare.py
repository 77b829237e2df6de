# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""compare.py PATINA COMMANDS SEED: sends the same generated commands to redis-server and to a cluster.

Replies must be equal, byte for byte, unless a row of "Differences from Redis" in docs/redis.md
allows otherwise. Each rule below returns the name of its row. The last tenth of the commands goes
to servers that want a password.
"""

import collections
import pathlib
import re
import sys

from generate import Generator
from servers import PASSWORD, Connection, pack, patina_cluster, redis_server

CONNECTIONS = 4
MANUAL = pathlib.Path(__file__).parents[5] / "docs/redis.md"
EXPIRY_COMMANDS = b"EXPIRE PEXPIRE EXPIREAT PEXPIREAT SETEX PSETEX".split()


def is_error(reply, start=b""):
    return reply[0] == b"-" and reply[1].startswith(start)


def asks_for_expiry(words):
    first_option = {b"SET": 3, b"GETEX": 2}.get(words[0], len(words))
    options = set(words[first_option:])
    return words[0] in EXPIRY_COMMANDS or bool(options & {b"EX", b"PX", b"EXAT", b"PXAT"})


def selects_another_database(words):
    return words[0] == b"SELECT" and words[1:2] not in ([], [b"0"])


def stand_in(words):
    """What Redis gets instead of a command that would leave it in another state."""
    if asks_for_expiry(words):
        return [b"NO-SUCH-COMMAND"]
    if words[:2] == [b"CLIENT", b"SETINFO"]:
        return [b"SELECT", b"0"] if len(words) == 4 else [b"SELECT"]
    return None


def is_sorted_copy(theirs, ours):
    return theirs[0] == b"*" and ours == (b"*", sorted(theirs[1]))


def scan_difference(words, theirs, ours):
    is_first = words[1] in (b"0", b"", b"-0", b"\0")
    if not is_first and is_error(ours, b"ERR invalid cursor: begin again"):
        return "Cursors"
    if ours[0] != b"*":
        return None
    if theirs[1][0] != (b"$", b"0") or ours[1][0] != (b"$", b"0"):
        return "Cursors"  # compare_scans follows them to their end
    return "Order of keys" if is_sorted_copy(theirs[1][1], ours[1][1]) else None


def without_identity(hello):
    fields = zip(hello[1][::2], hello[1][1::2])
    own = (b"server", b"version", b"id")
    return hello[0], [(name, value[0] if name[1] in own else value) for name, value in fields]


def listed_difference(words, theirs, ours):
    name, is_same_type = words[0], theirs[0] == ours[0]
    if is_error(ours, b"NOAUTH Authentication") and is_error(theirs, (b"ERR", b"EXECABORT")):
        return "Before AUTH"
    if asks_for_expiry(words):
        return "Expiry" if is_error(ours, b"ERR keys do not expire") else None
    if all(is_error(reply, b"ERR string exceeds maximum allowed size") for reply in (theirs, ours)):
        return "Sizes"
    if name == b"SCAN" and theirs[0] == b"*":
        return scan_difference(words, theirs, ours)
    if name == b"KEYS" and is_sorted_copy(theirs, ours):
        return "Order of keys"
    if name == b"RANDOMKEY" and is_same_type and ours[0] == b"$":
        return "Order of keys"
    if name == b"HELLO" and is_same_type and ours[0] in (b"*", b"%"):
        return "Identity" if without_identity(theirs) == without_identity(ours) else None
    if (name == b"TIME" or words == [b"CLIENT", b"ID"]) and is_same_type and not is_error(ours):
        return "Identity"
    if is_same_type and (name in (b"INFO", b"COMMAND", b"CONFIG") or stand_in(words)):
        return "Administration"
    return None


class Client:
    """One connection to each server, and the commands that its MULTI has queued."""

    def __init__(self, ports):
        self.ports = ports
        self.theirs, self.ours = map(Connection, ports)
        self.queued = []

    def close(self):
        self.theirs.close()
        self.ours.close()


class Comparison:
    def __init__(self):
        self.listed = collections.Counter()
        self.seen = collections.Counter()
        self.unlisted = 0
        self.recent = collections.deque(maxlen=12)

    def compare(self, words, theirs, ours):
        if theirs == ours and not asks_for_expiry(words):
            return
        row = listed_difference(words, theirs, ours)
        if row or (theirs == ours and is_error(ours, b"NOAUTH")):
            self.listed[row or "Before AUTH"] += 1
            return
        self.unlisted += 1
        if self.unlisted == 1:
            print("The last commands, by connection:", *self.recent, sep="\n  ")
        print(f"FAIL  {words!r:.200}\n  Redis:  {theirs!r:.300}\n  Patina: {ours!r:.300}")
        if self.unlisted == 10:
            sys.exit(1)

    def compare_exec(self, client, theirs, ours):
        self.seen["ran" if theirs[0] == b"*" else "failed" if is_error(theirs) else "null"] += 1
        if theirs[0] == ours[0] == b"*" and len(theirs[1]) == len(ours[1]) == len(client.queued):
            for each in zip(client.queued, theirs[1], ours[1]):
                self.compare(*each)
        else:
            self.compare([b"EXEC"], theirs, ours)

    def send(self, number, client, pipeline):
        """Returns true iff the servers have closed the connection."""
        capitals = [[word.upper() for word in command.words] for command in pipeline]
        if refused := [i for i, words in enumerate(capitals) if selects_another_database(words)]:
            self.listed["Other databases"] += 1  # Patina refuses what follows, so the connection ends here
            self.send_all(number, client, pipeline[:refused[0] + 1], capitals)
            return True
        return self.send_all(number, client, pipeline, capitals)

    def send_all(self, number, client, pipeline, capitals):
        wires = [pack(stand_in(w)) if stand_in(w) else c.wire for w, c in zip(capitals, pipeline)]
        client.theirs.socket.sendall(b"".join(wires))
        client.ours.socket.sendall(b"".join(command.wire for command in pipeline))
        for words, command in zip(capitals, pipeline):
            theirs, ours = client.theirs.read(), client.ours.read()
            self.recent.append(f"{number}: {command.wire!r:.200}")
            self.seen["commands"] += 1
            self.seen["inline"] += not command.wire.startswith(b"*")
            self.seen["errors"] += is_error(theirs)
            self.seen["RESP3 nulls"] += theirs[0] == b"_"
            if words[0] == b"EXEC":
                self.compare_exec(client, theirs, ours)
            else:
                self.compare(words, theirs, ours)
            if theirs == (b"+", b"QUEUED"):
                client.queued.append(words)
            elif words[0] == b"MULTI" and not is_error(theirs):
                client.queued = []
            if words[0] == b"QUIT" or is_error(theirs, b"ERR Protocol error"):
                self.compare([b"the next read"], client.theirs.read(), client.ours.read())
                return True
        return False

    def compare_scans(self, ports, password):
        """Walks both stores with a small COUNT, and reads each value."""
        stores = []
        for connection in map(Connection, ports):
            connection.run(b"AUTH", password.encode())
            cursor, rows = None, {}
            while cursor != b"0":
                (_, cursor), (_, keys) = connection.run(b"SCAN", cursor or b"0", b"COUNT", b"2")[1]
                rows.update({key: connection.run(b"GET", key) for _, key in keys})
            stores.append((b"*", sorted(rows.items())))
            connection.close()
        self.compare([b"a whole SCAN"], *stores)

    def run(self, program, commands, seed, password):
        with redis_server(password) as redis, patina_cluster(program, password) as nodes:
            clients = [Client((redis, nodes[i % len(nodes)])) for i in range(CONNECTIONS)]
            pipelines = Generator(f"{seed} {password}", bool(password)).pipelines(CONNECTIONS)
            for turn, (number, pipeline) in enumerate(pipelines):
                if self.send(number, clients[number], pipeline):
                    clients[number].close()
                    clients[number] = Client(clients[number].ports)
                if turn % 200 == 0:
                    self.compare_scans(clients[number].ports, password)
                if self.seen["commands"] >= commands:
                    break


def main(program, commands, seed):
    comparison = Comparison()
    comparison.run(program, commands - commands // 10, seed, "")
    comparison.run(program, commands, seed, PASSWORD)
    seen, listed = comparison.seen, comparison.listed
    table = MANUAL.read_text().split("## Differences from Redis")[1].split("\n## ")[0]
    missing = set(listed) - set(re.findall(r"^\| ([^|]+) \|", table, re.MULTILINE))
    if comparison.unlisted or missing:
        sys.exit(f"FAIL  seed {seed}: {comparison.unlisted} differences; rows not in {MANUAL}: {missing}")
    if 0 in (seen[kind] for kind in ("inline", "errors", "RESP3 nulls", "ran", "null", "failed")):
        sys.exit(f"FAIL  too few commands to see every kind of reply: {dict(seen)}")
    print(f"ok    {seen['commands']} commands from seed {seed}: no difference that the manual does not list")
    print(f"      {seen['inline']} inline, {seen['errors']} errors, {seen['RESP3 nulls']} RESP3 nulls")
    print(f"      EXEC: {seen['ran']} ran, {seen['null']} stopped by WATCH, {seen['failed']} failed")
    print("      listed:", ", ".join(f"{row} {count}" for row, count in listed.most_common()))


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), sys.argv[3])
