// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Describes the game Break Raft (docs/game.md) to the shell that all games share. The page itself
// implements no Raft logic.
import { drawMission, drawVerdict } from "./cards.js";
import { drawDeliverAll } from "./controls.js";
import { attacks, isLevel, isTask, movesMax } from "./levels.js";
import { copyOf, isOver, isWon, openScript, positionAt, reset, setupOf, wantedMove } from "./position.js";
import { say, setup, showAgain, startGame } from "./shell.js";
import { drawStage, keepSelection, select, wayTo } from "./stage.js";

const sandbox = () => ({
  level: setup.level && isTask(setup.level) ? setup.level : "free",
  name: say(setup.native ? "nav.own" : "nav.free"),
});

startGame({
  key: "break-raft",
  hintsFile: "3j-hints.json",
  levels: [...attacks.keys()],
  otherLevels: () => [sandbox()],
  isLevel,
  shortest: (level) => attacks.get(level)?.shortest,
  movesMax,
  setupOf,
  copyOf,
  open: openScript,
  positionAt,
  isWon,
  isOver,
  wantedMove,
  wayTo,
  onArrival: keepSelection,
  draw: drawStage,
  drawMission,
  drawVerdict,
  drawBar: drawDeliverAll,
  actions: {
    reset,
    select(subject) {
      select(subject);
      showAgain();
    },
  },
});
