// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Describes the game You Are the Scheduler (docs/scheduler.md) to the shell that all games share. The page itself runs
// no threads.
import { drawMission, drawVerdict } from "./cards.js";
import { firstMove, isWon, openScript, playedMoves, positionAt, runLine } from "./engine.js";
import { isLevel, lesson, loadLevels, numbered, numberOf, shortestWin } from "./levels.js";
import { beadOfMove } from "./sentences.js";
import { currentPosition, html, navigate, showAgain, startGame } from "./shell.js";
import { drawStage } from "./stage.js";
import { chosenFrames } from "./threads.js";

const beadsMax = 8;

/** Parses a value such as "1 a.cpp:3" into a thread and a source location.
 * @type {(value: string) => [number, string]} */
const threadAndPlace = (value) => [parseInt(value), value.slice(value.indexOf(" ") + 1)];

startGame({
  key: "you-are-the-scheduler",
  hintsFile: "hints.json",
  load: loadLevels,
  levels: numbered,
  listedAs: numberOf,
  isLevel,
  shortest: shortestWin,
  movesMax: () => 10_000,
  setupOf: firstMove,
  scriptOf: (commands) => commands.join(""),
  open: openScript,
  positionAt,
  isWon,
  isOver: ({ view }) => view.end !== "",
  wantedMove: ({ level, at }) => (level === "0" ? lesson[at] : undefined),
  draw: drawStage,
  drawMission,
  drawVerdict,
  drawBar: (position) =>
    [html("span", { "class": "beads", "aria-hidden": true }, ...playedMoves(position).slice(-beadsMax).map(beadOfMove))],
  actions: {
    line: (value) => runLine(...threadAndPlace(value)),
    frame(value) {
      chosenFrames.set(...threadAndPlace(value));
      showAgain();
    },
    async script(script) {
      navigate(await openScript(currentPosition().level, script, Infinity));
    },
  },
});
