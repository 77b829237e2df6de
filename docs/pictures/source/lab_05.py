# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The pictures of lab 05."""

from canvas import Canvas


def rpc() -> Canvas:
    canvas = Canvas("A deadline travels as the time that is left", 396)
    canvas.lanes({116: "caller", 284: "server"}, 380)
    canvas.text(16, 58, "its clock", "faint start")
    canvas.text(384, 58, "its clock", "faint end")
    for y, clock, event, look in ((96, 0, "calls", "ink"), (300, 100, "timed_out", "bad"),
                                  (346, 105, "ignores it", "ink")):
        canvas.text(16, y, f"{clock} ms\n{event}", f"{look} start")
        canvas.line((108, y), (116, y), look=look)
    for y, clock, event, look in ((136, 7010, "starts", "ink"), (270, 7095, "responds", "ink"),
                                  (362, 7110, "deadline", "warn")):
        canvas.text(384, y, f"{clock} ms\n{event}", f"{look} end")
        canvas.line((284, y), (310, y), look=look)
    canvas.box(110, 96, 12, 204, look="warn")
    canvas.text(130, 210, "waits\n100 ms", "warn start")
    canvas.box(278, 136, 12, 134, look="good")
    canvas.text(270, 210, "does the\nwork", "good end")
    canvas.arrow((122, 96), (278, 136), look="info")
    canvas.text(214, 94, "\"100 ms left\"", "info")
    canvas.arrow((278, 270), (116, 346), look="info")
    canvas.text(230, 340, "the response,\ntoo late", "info")
    return canvas


def regions() -> Canvas:
    canvas = Canvas("A split raises the epoch", 376)
    canvas.box(16, 48, 368, 42, "region 1, epoch 1\nall keys")
    canvas.arrow((200, 90), (200, 126))
    canvas.text(210, 107, "split at m", "ink start")
    canvas.box(16, 128, 182, 42, "region 1, epoch 2\nthe keys before m", "info")
    canvas.box(202, 128, 182, 42, "region 2, epoch 2\nm, and the keys after it")
    canvas.text(54, 196, "Region 1 then gets three requests:", "ink start")
    canvas.arrow((30, 338), (30, 170), look="info")
    for y, request, response, look in ((216, "key a\nepoch 2", "served", "good"),
                                       (266, "key a\nepoch 1", "epoch_changed,\nalthough a has not moved", "bad"),
                                       (316, "key m\nepoch 2", "epoch_changed:\na range excludes its end", "bad")):
        canvas.line((30, y + 21), (54, y + 21), look="info")
        canvas.box(54, y, 90, 42, request, "info")
        canvas.arrow((144, y + 21), (176, y + 21))
        canvas.box(176, y, 208, 42, response, look)
    return canvas


def timestamps() -> Canvas:
    canvas = Canvas("A new leader starts at the logged mark", 384)

    def x_at(timestamp: int) -> float:
        return 44 + timestamp * 0.044

    def frame(y: int, mark: int, *spans: tuple[int, int, str, str]) -> None:
        for begin, end, text, look in spans:
            canvas.box(x_at(begin), y, x_at(end) - x_at(begin) - 2, 28, text, look)
        canvas.line((x_at(mark), y - 4), (x_at(mark), y + 50), look="warn")
        canvas.text(x_at(mark) - 6, y + 43, f"mark {mark}", "warn end bold")

    canvas.step(1, 62, "Leader 1 allocates timestamps from memory,\nbelow the mark in PD's log.")
    frame(90, 3000, (0, 1000, "used", "info"), (1000, 3000, "free", "faint dashed"))
    canvas.step(2, 170, "At 1600, past halfway, it logs a higher mark.")
    frame(190, 4600, (0, 1600, "used", "info"), (1600, 4600, "free", "faint dashed"))
    canvas.step(3, 278, "It crashes. Leader 2 cannot know how far it got,\nso it logs a new mark, and starts at 4600.")
    frame(306, 7600, (0, 4600, "perhaps used: skipped", "faint"), (4600, 5600, "used", "good"),
          (5600, 7600, "free", "faint dashed"))
    canvas.text(x_at(4600), 349, "4600", "faint")
    return canvas


def routing() -> Canvas:
    canvas = Canvas("Each region error repairs the route", 400)
    canvas.lanes({78: "cached route for z", 272: "node 1", 356: "node 2"}, 388)
    for y, route, look in ((76, "region 1, epoch 1\non node 1", "faint"), (176, "region 1, epoch 1\non node 2", "warn"),
                           (294, "region 2, epoch 2\non node 2", "good")):
        canvas.box(14, y, 128, 42, route, look)
    canvas.message(142, 272, 98, "get z")
    canvas.arrow((272, 156), (78, 156), (78, 176), look="bad")
    canvas.text(175, 144, "not_leader: try node 2", "bad")
    canvas.arrow((142, 198), (356, 198), look="info")
    canvas.text(207, 186.5, "get z", "info")
    canvas.arrow((356, 274), (78, 274), (78, 294), look="bad")
    canvas.text(175, 253, "epoch_changed: region 2\nhas the keys from m on", "bad")
    canvas.arrow((142, 316), (356, 316), look="info")
    canvas.text(207, 304.5, "get z", "info")
    canvas.arrow((356, 370), (78, 370), look="good")
    canvas.text(175, 358, "the value", "good")
    return canvas


PICTURES = {"5a": rpc, "5b": regions, "5d": timestamps, "5e": routing}
