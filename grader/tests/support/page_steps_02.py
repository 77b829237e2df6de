# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For task pages of lab 02, lists which parts of the reference a learner writes in each step of the page. page_steps.py
uses this table to rebuild the learner's code after a step, and page_step.py explains the fields.
"""

from page_step import Step

STEPS: dict[str, list[Step]] = {
    "2c": [
        Step(["make a channel", "be one more", "be one sender", "be one receiver", "void leave()", "note that the"]),
        Step(["put the message", "take the oldest", "bool is_full(", "however long", "what is there now"]),
        Step(["count the messages", "if there is room now", "as long as the patience"],
             {r"is_over = patience.is_none\(\)": "is_over = true", r"\w+_\.notify_\w+\(\);": "{}"}),
        Step([], {r"unread\.swap.*": ""}),
    ],
    "2d": [
        Step(["on a new thread", "join all threads"]),
        Step(["make the workers", "stopping_.store", "let a worker call", "run one job", "find a job",
              "steal the oldest", "look for an announcement"]),
        Step(["say whether it is done", "say that it is done", "sleep until it is set", "call f on a worker"]),
        Step(["take the job back", "run other jobs", "call f here"],
             {r"if \(round == idle_rounds\) break;": "", r"rt::asymmetric_thread_fence_light\(\);": "return false;"}),
        Step([]),
        Step(["halve the range", "call f for each index"]),
    ],
    "2g": [
        Step(["wait until no writer", "come in to read if", "leave, and wake the writer"]),
        Step(["say whether anybody", "PATINA_UNSAFE_SEND"],
             {r"if \(!try_lock_read\(\)\) \[\[.*": "while (!try_lock_read()) continue;"}),
        Step(["announce yourself", "come in to write if", "leave, and wake those", "bool retry_write(",
              "void leave_with_notes("]),
        Step(["become a reader"]),
        Step(["come in to read, or give up", "come in to write, or give up"]),
        Step(["say whether it is done", "call f if nobody", "bool is_mine(", "give the value", "keep the value"]),
        Step(["wait until all have come"]),
    ],
    "2h": [
        Step(["do the first case"]),
        Step(["wait until a message is due", "say when the next", "std::optional<T> take(", "make a channel with"]),
        Step(["wait for a receiver", "wait for a sender", "tell the receivers", "tell the senders", "stand in line",
              "leave the line", "bool stand_in_line("],
             {r"(?s)if \(ready \|\| patience.*deadline\(\);\n  \}":
              'if (ready || patience.is_none()) return ready;\n  not_implemented("2h", "wait");'}),
    ],
    "2i": [
        Step(["push at the bottom", "pop the newest", "steal the oldest", "T* pop_last("],
             {r"rt::atomic_thread_fence\(.*": ""}),
        Step([], {r"make_room\(bottom\);": "{}"}),
        Step(["deque_is_there"]),
        Step(["partition the items", "sort a few items", "choose a pivot"],
             {r"run.size\(\) > (200|4096|std::max.*)": "false", r"has_before && ": "false && ",
              r"is_plain =[^;]*;": "is_plain = false;"}),
    ],
    "2j": [
        Step(["dropping a guard", "put the call into a bag", "outlives its guards", "write down, where all",
              "Record& claim("], {r"if \(is_full\) flush\(\);": "static_cast<void>(is_full);"}),
        Step(["write down the epoch", "seal the open bag"], {r"rt::atomic_thread_fence\(.*": ""}),
        Step([]),
        Step(["begin with one node", "Node* node = head_", "hang a node", "move the head", "say whether the head",
              "whatever T is?"], {r"if \(tail == head\)": "if (false)"}),
    ],
    "2k": [
        Step(["keep the first failure", "wait until no child runs"], {r"if \(why\) \{": "if (false) {"}),
        Step(["leave a stop_callback"]),
        Step(["take the lock if", "hand the lock to"]),
        Step(["pass on what was handed over"]),
        Step(["put the value in", "take the first message", "promise the room"]),
        Step(["pass on the room", "empty the line"]),
    ],
    "2l": [
        Step(["make the eventfd", "count the milliseconds", "wait in the kernel"]),
        Step(["take a token", "EPOLL_CTL_DEL, fd", "answer what was told", "forget what was told", "try while it",
              "keep what is told", "void arm("], {r" \| EPOLLHUP \| EPOLLERR": ""}),
        Step([], {r"arm\(\);": "{}"}),
        Step([], {r"reactor_\.control\(EPOLL_CTL_DEL.*": ""}),
    ],
}
