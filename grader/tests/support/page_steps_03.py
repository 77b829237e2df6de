# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For task pages of lab 03, lists which parts of the reference a learner writes in each step of the page. page_steps.py
uses this table to rebuild the learner's code after a step, and page_step.py explains the fields.
"""

from page_step import Step

STEPS: dict[str, list[Step]] = {
    "3b": [
        Step(["void refuse_append", "check that the logs agree"]),
        Step(["Index index_held_by", "a majority holds", "append the no-op", "append the commands"]),
        Step(["Index last_for_message", "send a peer the entries"]),
        Step(["void on_agreed", "learn from a peer's answer"], {r"answer\.hint_\w+ = .*": ""}),
        Step([], {r"detail::on_refused\(.*": ""}),
    ],
    "3c": [
        Step(["note what is on disk", "HardState handed;", "anything for a Ready", "take out what", "durable now"],
             {r"(state\.)?persistence\.durable(_term)? = .*": "", r"if \(state.role == Role::leader\) adv.*": ""}),
        Step(["which messages have to wait", "say up to where"]),
        Step(["read the record at"]),
        Step(["read the snapshot", "write a record", "sync what was written", "make segment"],
             {r"(?s)std::uint64_t first = 1;.*?(?=return replayed_)": "PATINA_TRY(begin_segment(1));"}),
        Step(["apply the segment's records"], {r'files_\.has\("snapshot"\)': "false"}),
        Step(["replace the snapshot"],
             {r"return files_\.missing.*": "{}", r"const bool is_cut = .*": "const bool is_cut = false;",
              r"offset == 0 && replayed_": "false && replayed_", r"PATINA_TRY\(file_\.truncate.*": "",
              r"if \(offset == 0\) return begin_segment.*\n.*": "return {};"}),
        Step([], {r"PATINA_TRY\(files_\.sync\(\)\);  // file names.*": "", r"PATINA_TRY\(file_\.write\(synced.*": ""}),
    ],
    "3f": [
        Step(["bool is_left_out = false", "bool ascends", "put the entry's configuration", "go back to the conf",
              "find the configuration that is in force", "say since when"]),
        Step(["refuse the change", "end a change whose", "say whether the answer", "say whether this node may"],
             {r"(?s)if \(detail::is_changing.*?Refusal::none\};": "return {};",
              r"if \(state.role == Role::leader\) detail::follow_members.*": ""}),
        Step([], {r"if \(state.members.index > state.commit_index\) return;": "return;"}),
        Step([], {r"if \(state.configuration.is_voter\(state.id\(\)\)\) return;": "return;",
                  r"return state.members.is_left_out.*": "return false;"}),
        Step([], {r"message\.session = .*": "{}", r"peer\.session = .*": "",
                  r"return peer != nullptr && peer->session.*": "return true;"}),
    ],
    "3g": [
        Step(["how many messages", "how many bytes", "remember a message", "forget the messages", "forget all",
              "struct Sent"]),
        Step(["struct NextMessage", "send a peer what it lacks", "free the window", "so much more may wait",
              "count what the log holds", "as not committed", "data no more"],
             {r"if \(!fits_window.*": "", r"peer\.inflights\.(add|free_to)\(.*": ""}),
        Step([], {r"if \(peer.next_index <= state.log.base\(\).index\)": "if (false)",
                  r"!detail::is_out_of_date\(peer, answer\)": "false"}),
        Step([], {r"return state\.uncommitted_bytes \+ bytes.*": "return true;",
                  r"state\.uncommitted_bytes [-+]= .*": "{}"}),
    ],
    "3h": [
        Step(["note what is on disk already", "struct Out", "note that this Ready is out", "note that all Readies",
              "say up to where the log"],
             {r"(writes\.)?durable_term = .*": "", r"if \(state.role == Role::leader\) advance_commit.*": ""}),
        Step(["say which messages have to wait", "SnapshotPtr snapshot; ", "send the piece that follows",
              "SnapshotPtr without_data", "the collected snapshot without its data"],
             {r"writes\.durable = std::min.*": "", r"for \(Writes::Out& out.*": "",
              r"if \(state.persistence.is_install\) return.*": "",
              r"std::min\(state\.writes\.durable, .*": "state.writes.durable;"}),
        Step([]),
        Step(["send a piece of the snapshot"], {r"state.now >= out.sent_at .*": "false)"}),
        Step([]),
    ],
    "3i": [
        Step(["stand for election at once\""]),
        Step(["begin to hand leadership over", "tell the node to stand", "struct Round", "bool has_echoed",
              "begin a round", "find the newest round"]),
        Step(["has promised not to vote"],
             {r"(?s)\+\+state\.round;.*?state\.now\}\);": "", r"state\.lease\.until = .*": ""}),
        Step(["answer the read, if"],
             {r"state\.lease\.is_given_up = true;": "", r"if \(state.role != Role::leader \|\| state.lease.*": "",
              r"return state.configuration.agrees\(\[&\]\(NodeId node\) \{ return node ==.*": "return false;",
              r"if \(state.log.term_at\(state.commit_index\).*": "", r"if \(state.applied_index < .*": ""}),
    ],
}
