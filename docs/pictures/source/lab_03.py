# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The pictures of lab 03."""

from canvas import Canvas


def replication() -> Canvas:
    canvas = Canvas("Agree on one position, then copy the rest", 420)

    def log(y: int, name: str, terms: str) -> None:
        canvas.text(44, y + 14, name, "ink start")
        for place, term in enumerate(terms):
            canvas.cells(126 + 52 * place, y, 52, [term], {"1": "faint", "2": "bad", "3": "info"}[term])

    canvas.text(44, 58, "index", "faint start")
    for index in range(1, 6):
        canvas.text(98 + 52 * index, 58, str(index), "faint")
    log(72, "leader", "11333")
    log(106, "follower", "112")
    canvas.text(286, 120, "conflict", "bad start")
    canvas.line((126, 140), (126, 146), (226, 146), (226, 140), look="good")
    canvas.text(176, 159, "they agree", "good")
    canvas.text(384, 159, "boxes show terms", "faint end")

    canvas.step(1, 196, "The leader sends entries 3 to 5.")
    canvas.box(44, 214, 182, 28, "after index 2, term 1:", "good")
    canvas.cells(230, 214, 52, ["3", "3", "3"], "info")
    canvas.step(2, 278, "The follower has that position, so it accepts,\nand replaces its entry of term 2.")
    log(304, "follower", "11333")
    canvas.step(3, 376, "Now two of the three nodes have entry 5,\nwhich is of the leader's own term. Entries\n"
                        "1 to 5 are committed.")
    return canvas


def persistence() -> Canvas:
    canvas = Canvas("A promise waits for the disk", 388)
    canvas.lanes({44: "leader", 136: "your node", 252: "its host", 356: "its store"}, 374)
    canvas.message(44, 136, 98, "entry 7")
    canvas.message(136, 252, 130, "Ready")
    canvas.message(252, 356, 160, "write, sync")
    canvas.box(194, 172, 116, 78, "\"I have entry 7\"\nwaits in\nafter_persist", "warn")
    canvas.box(326, 172, 60, 78, "not yet\ndurable", "faint dashed")
    canvas.box(16, 172, 164, 78, "A crash now may lose\nentry 7, but nobody\nrelies on this copy.", "faint dashed")
    canvas.message(356, 252, 280, "durable", "good")
    canvas.arrow((252, 316), (44, 316), look="good")
    canvas.text(194, 304, "\"I have entry 7\"", "good")
    canvas.message(252, 136, 354, "persisted")
    return canvas


def snapshots() -> Canvas:
    canvas = Canvas("A snapshot stands for the log's beginning", 394)
    commands = ["x=1", "y=2", "x=3", "x=4", "y=5", "x=6"]

    def compacted(y: int) -> None:
        canvas.box(44, y, 224, 46, "the state: x=4, y=2\nlast entry: index 4, term 2", "good")

    canvas.step(1, 58, "The leader has applied entries 1 to 4.")
    for index in range(1, 7):
        canvas.text(13.5 + 57 * index, 84, str(index), "faint")
    canvas.cells(44, 96, 57, commands[:4], "good")
    canvas.cells(272, 96, 57, commands[4:], "info")
    canvas.step(2, 152, "It replaces them with a snapshot.")
    compacted(170)
    canvas.cells(272, 179, 57, commands[4:], "info")
    canvas.step(3, 252, "A follower needs entry 2, which is gone. It gets\n"
                        "the snapshot, and later the entries after it.")
    canvas.cells(44, 278, 57, commands[:1])
    canvas.text(108, 292, "the follower's whole log", "faint start")
    canvas.arrow((70, 306), (70, 332))
    compacted(332)
    canvas.cells(272, 341, 57, commands[4:], "info dashed")
    return canvas


def reads() -> Canvas:
    canvas = Canvas("A read first confirms who leads", 396)
    canvas.lanes({40: "client", 146: "leader", 262: "node 2", 356: "node 3"}, 382)
    canvas.message(40, 146, 96, "read x")
    canvas.box(66, 108, 160, 28, "notes commit index 7", "warn")
    canvas.message(146, 262, 166, "round 4?")
    canvas.line((146, 194), (320, 194), look="info")
    canvas.text(204, 182.5, "round 4?", "info")
    canvas.cross(326, 194)
    canvas.text(326, 212, "lost", "bad")
    canvas.message(262, 146, 232, "yes, round 4", "good")
    canvas.box(66, 246, 160, 42, "two of three nodes:\nit still leads", "good")
    canvas.box(66, 298, 160, 42, "waits until entry 7\nis applied", "warn")
    canvas.message(146, 40, 368, "x is 5", "good")
    canvas.text(309, 318, "No log\nentry, and\nno sync.", "faint")
    return canvas


PICTURES = {"3b": replication, "3c": persistence, "3d": snapshots, "3e": reads}
