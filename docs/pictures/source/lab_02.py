# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The pictures of lab 02."""

from canvas import Canvas


def arc() -> Canvas:
    canvas = Canvas("The last owner destroys the value", 384)
    for x, thread, handle, look in ((44, 1, "Arc", "good"), (158, 2, "Arc", "good"), (272, 3, "ArcWeak", "faint")):
        canvas.box(x, 48, 100, 42, f"thread {thread}\n{handle}", look)
        canvas.arrow((x + 50, 90), (x + 50, 114), look="good" if handle == "Arc" else "faint dashed")

    def block(y: int, strong: int, weak: int) -> None:
        canvas.box(44, y, 328, 38, look="rule")
        canvas.cells(49, y + 5, 94, [f"strong {strong}", f"weak {weak}"], "info")
        canvas.box(237, y + 5, 130, 28, *(("the value", "good") if strong else ("destroyed", "faint dashed")))

    block(114, 2, 2)
    canvas.step(1, 176, "Thread 2 drops its Arc.")
    block(192, 1, 2)
    canvas.step(2, 254, "Thread 1 drops the last Arc.")
    block(270, 0, 1)
    canvas.step(3, 332, "Thread 3 drops its ArcWeak.")
    canvas.box(44, 346, 328, 26, "the block is freed", "faint dashed")
    return canvas


def mutex() -> Canvas:
    canvas = Canvas("The word says whether to wake anybody", 404)
    canvas.lanes({52: "thread A", 200: "the word", 348: "thread B"}, 390)
    canvas.box(140, 76, 120, 28, "0: free")
    canvas.message(52, 140, 134, "lock")
    canvas.box(140, 120, 120, 28, "1: locked", "good")
    canvas.box(18, 142, 68, 110, "holds\nthe lock", "good")
    canvas.message(348, 260, 194, "lock")
    canvas.box(140, 164, 120, 60, "2: locked, and\nsomebody\nmay sleep", "warn")
    canvas.box(314, 206, 68, 112, "sleeps", "faint dashed")
    canvas.message(52, 140, 276, "unlock")
    canvas.box(140, 262, 120, 28, "0: free")
    canvas.arrow((52, 330), (348, 330), look="warn")
    canvas.text(126, 310, "it was 2:\nwake one thread", "warn")
    canvas.box(314, 340, 68, 42, "tries\nagain", "info")
    return canvas


def channel() -> Canvas:
    canvas = Canvas("A side is gone when its last copy is gone", 412)

    def frame(y: int, has_senders: bool, has_receivers: bool) -> None:
        for top in (y, y + 30):
            canvas.box(44, top, 76, 26, *(("Sender", "good") if has_senders else ("gone", "faint dashed")))
            if has_senders:
                canvas.arrow((120, top + 13), (152, (top + 13 + y + 28) / 2))
        canvas.box(152, y + 8, 112, 40, look="rule")
        canvas.cells(158, y + 14, 52, ["m2", "m1"], "info" if has_receivers else "faint dashed")
        canvas.box(296, y + 15, 86, 26, *(("Receiver", "good") if has_receivers else ("gone", "faint dashed")))
        if has_receivers:
            canvas.arrow((264, y + 28), (296, y + 28))

    canvas.text(16, 58, "While both sides live, messages queue up.", "ink start")
    frame(74, True, True)
    canvas.line((16, 144), (384, 144), look="rule")
    canvas.text(16, 164, "If the senders go, the queue still drains.", "ink start")
    frame(180, False, True)
    canvas.text(44, 254, "recv gives m1, m2, and then disconnected.", "info start")
    canvas.line((16, 274), (384, 274), look="rule")
    canvas.text(16, 294, "If the receiver goes instead, the queue is emptied.", "ink start")
    frame(310, True, False)
    canvas.text(208, 368, "destroyed", "faint")
    canvas.text(44, 392, "send(m3) gives disconnected, and m3 back.", "info start")
    return canvas


def pool() -> Canvas:
    canvas = Canvas("A worker that waits does other jobs", 392)
    canvas.lanes({68: "worker 1", 200: "its queue", 332: "worker 2"}, 378)
    canvas.box(18, 78, 100, 28, "join(f, g)", "faint mono")
    canvas.box(282, 78, 100, 62, "has nothing\nto do", "faint dashed")
    canvas.message(68, 178, 132, "offers g")
    canvas.box(178, 118, 44, 52, "g", "warn")
    canvas.message(222, 332, 162, "steals g", "warn")
    canvas.box(18, 144, 100, 56, "runs f", "good")
    canvas.box(282, 174, 100, 130, "runs g", "warn")
    canvas.message(68, 172, 228, "looks for g")
    canvas.box(172, 214, 56, 28, "no g", "faint dashed")
    canvas.box(18, 242, 100, 62, "runs\nother jobs", "info")
    canvas.arrow((332, 324), (68, 324), look="warn")
    canvas.text(266, 338, "sets the latch", "warn")
    canvas.box(18, 336, 100, 42, "returns both\nresults", "good")
    return canvas


def lock_free() -> Canvas:
    canvas = Canvas("The same address is not the same stack", 382)

    def stack(y: int, *nodes: tuple[str, str]) -> None:
        canvas.text(44, y + 14, "top", "ink start mono")
        for place, (name, look) in enumerate(nodes):
            canvas.arrow((74 + 78 * place, y + 14), (102 + 78 * place, y + 14))
            canvas.box(102 + 78 * place, y, 50, 28, name, look)

    canvas.step(1, 62, "Thread 1 begins a pop. It reads the top, A,\nand its next, B. Then it is put to sleep.")
    stack(88, ("A", "info"), ("B", "info"))
    canvas.step(2, 144, "Thread 2 pops A, and then B.")
    stack(162, ("null", "faint dashed"))
    canvas.step(3, 218, "Thread 2 pushes a new value, at A's address.")
    stack(236, ("A", "warn"), ("null", "faint dashed"))
    canvas.step(4, 300, "Thread 1 goes on. The top is \"still\" A, so its\ncompare-exchange from A to B succeeds.")
    stack(334, ("B", "bad"))
    canvas.text(166, 348, "Wrong: B is on top,\nand thread 2 has it too.", "bad start bold")
    return canvas


PICTURES = {"2a": arc, "2b": mutex, "2c": channel, "2d": pool, "2e": lock_free}
