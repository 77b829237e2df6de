// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The interface that a game implements for the shell, which is the code that all games share. Level "0" is the tutorial
// (the lesson). A command is the text of one move.

/** A level, its commands, how many of them are played, and the view after those. Redo plays the next command.
 * @template [View=any]
 * @typedef {{level: string, commands: string[], at: number, view: View, trouble?: string}} Position */

/**
 * @template [View=any]
 * @typedef {object} Game
 * @property {string} key  names the game in the browser's storage
 * @property {string} hintsFile  {language: {level: [hint, ...]}}. The file may be missing
 * @property {() => Promise<unknown>} [load]  runs once, after setup.json and the translations have been loaded
 * @property {string[]} levels  the numbered levels, in their order
 * @property {() => {level: string, name: string}[]} [otherLevels]  listed after those, such as the learner's own code
 * @property {(level: string) => string} [listedAs]  maps an unlisted variant, such as "3-fixed", to its listed level
 * @property {(level: string) => boolean} isLevel  is this a valid level for a URL?
 * @property {(level: string) => number | undefined} shortest  the fewest moves that win; such a win earns a star
 * @property {(level: string) => number} movesMax
 * @property {(commands: string[]) => number} [setupOf]  how many of the first commands are setup, and not moves
 * @property {(commands: string[]) => string} [scriptOf]  joins the commands for the URL. The default joins with ";"
 * @property {(position: Position<View>) => string} [copyOf]  for "Copy script". By default the played script
 * @property {(level: string, script: string, at: number) => Promise<Position<View>>} open  reads a script from an
 *   address or the editor, and plays at most `at` commands. It throws a message for the player if the script is bad
 * @property {(level: string, commands: string[], at: number) => Promise<Position<View>>} positionAt  like `open`, but
 *   takes a list of commands
 * @property {(position: Position<View>) => boolean} isWon
 * @property {(position: Position<View>) => boolean} isOver  can no move follow?
 * @property {(position: Position<View>) => string | undefined} wantedMove  the only move that the lesson allows
 * @property {(command: string) => Element | null} [wayTo]  the element to press so that this move's button appears
 * @property {(next: Position<View>, previous?: Position<View>) => void} [onArrival]  runs before a new position is drawn
 * @property {(position: Position<View>, isMove: boolean) => Promise<void> | void} draw  fills the stage, and whatever
 *   else is the game's own. If it animates a move, it returns a promise, for which the verdict waits
 * @property {(position: Position<View>) => Element[]} drawMission  draws the level's goal; the shell adds the hints
 * @property {(position: Position<View>) => Element[]} drawVerdict  draws the result; empty until the run is over
 * @property {(position: Position<View>) => Element[]} [drawBar]  more buttons beside Undo and Redo
 * @property {(command: string, position: Position<View>, index: number) => string} [nameOf]  a move's label in the list
 * @property {Record<string, (value: string, pressed: HTMLElement) => unknown>} [actions]  extra click handlers,
 *   by the button's `data-do`
 */

/** The game on this page. @type {Game} */
export let game;

/** @param {Game} chosen */
export function setGame(chosen) {
  game = chosen;
}

/** @param {string[]} commands */
export const firstMoveOf = (commands) => game.setupOf?.(commands) ?? 0;

/** @param {Position} position */
export const movesOf = ({ commands, at }) => Math.max(0, at - firstMoveOf(commands));

/** @param {string[]} commands */
export const scriptOf = (commands) => game.scriptOf?.(commands) ?? commands.join(";");
