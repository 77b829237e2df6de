// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The English texts that the scripts in this folder display. The server translates this file before it sends it
// (../translated_page.hpp).

/** @type {Record<string, string>} */
const sentences = {
  "role.follower": "follower",
  "role.candidate": "candidate",
  "role.pre-candidate": "pre-vote",
  "role.leader": "leader",
  "role.stale": "old leader",
  "role.down": "down",
  "node.term": "term {0}",
  "node.voted": "voted for {0}",
  "side.majority": "Majority: {0} of {1} nodes",
  "side.minority": "Minority: {0} of {1} nodes",
  "side.quorum": "Can elect a leader and commit",
  "side.no-quorum": "Can neither elect nor commit",
  "side.cut": "network cut",

  "story.leads": "{0} leads term {1}",
  "story.leads-with": "{0} leads term {1}, with {2} of {3} votes",
  "story.heartbeats": "Its heartbeats reset the followers' election timers.",
  "story.survives": "It reaches {0} of {1} nodes, and {2} are enough.",
  "story.stale": "{0} still thinks it leads term {1}. Without a majority, it can commit nothing.",
  "story.stands": "{0} stands for election in term {1}",
  "story.needs": "It needs {0} of {1} votes.",
  "story.waits": "The majority has no leader",
  "story.timers": "The first node whose timer runs out starts an election.",
  "story.no-quorum": "No quorum: nobody can be elected",
  "story.too-few": "That takes {0} of {1} nodes that reach each other. Raft waits rather than risk the data.",

  "advice.no-quorum": "Cluster {0} has lost {1} of its {2} nodes, and has no quorum.",
  "advice.no-spare": "Cluster {0} has lost {1} of its {2} nodes, and cannot spare another.",
  "advice.deal": "Host: click “Deal the clusters” to go on with those who are here.",

  "board.title": "Lab {0}: {1}",
  "board.pair": "Pair",
  "board.passes": "passes",
  "board.open": "still to do",
  "board.length": "90 minutes",
  "board.time": "{0} of 1:30",
  "board.welcome": "Welcome",
  "board.story": "The story",
  "board.rules": "The rules",
  "board.left": "{0} min to the finale",
  "board.finale": "The finale",
  "board.bugs": "Three bugs",
  "board.two-rules": "The two rules",
  "board.survivor": "The bug that survives",
  "board.home": "The way home",
  "board.ownership": "Ownership and threads",
  "board.play": "{0} min left to play",
  "board.arc": "Atomics and Arc",
  "board.write": "{0} min left to write",
  "board.outlook": "From locks to futures",
  "board.over": "Time is up",
  "board.volunteer": "To volunteer, raise your hand: ./grade help-me",
  "board.lower": "Done",
  "board.more": "and {0} more",
  "board.one-stuck": "1 pair is stuck on {1}",
  "board.stuck": "{0} pairs are stuck on {1}",
  "board.hint": "Hint for {0}",
  "board.waiting": "Nodes that wait for a deal: {0}",
  "board.cluster": "Cluster {0}",
  "board.hands": "Hands up: {0}",
  "board.card": "The API card and the slides",
  "board.card-and-game": "The API card, the slides, and a game that needs no laptop",
  "board.reset": "The clock is running. Reset it to 0:00?",
  "board.remove": "Remove {0} from the room?",
  "board.unheard": "The room has not answered your last click. Try it again.",
  "board.silent": "The room does not answer. This page keeps trying.",

  "live.pause": "Pause",
  "live.play": "Play",
  "live.kill": "Kill",
  "live.restart": "Restart",
  "live.propose": "Propose",
  "live.snapshot": "snapshot to {0}",
  "live.heal": "Heal all",
  "live.isolate": "Cut off the leader",
  "live.stopped": "Time has stopped.",
  "live.broken": "Time has stopped: rule {0} is broken.",
  "live.in-node": "This happened in the code of node {0}.",
  "live.log": "Log of {0}",
  "live.replay": "To replay this run: ",
  "live.run": "rules up to {0}, seed {1}, {2} s, event {3}",
  "live.ended": "The program has ended. Start it again: ./grade play 03 live",

  "slides.thread": "thread {0}",
};

/** @type {(id: string, ...values: unknown[]) => string} */
export const say = (id, ...values) => (sentences[id] ?? id).replace(/\{(\d)\}/g, (_, at) => String(values[at]));

/** A node has the same name on every page. @param {number} id */
export const nameOf = (id) => `n${id}`;
