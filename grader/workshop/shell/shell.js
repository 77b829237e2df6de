// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The shell is the code that all games share: the look, translations, the position in the URL, undo and redo, stored
// wins, hints, and links to share.
//
// A game is a folder beside this one. It is served as one flat folder, together with this folder's files, base.css
// and ../pages/dom.js, so none of its files may have the name of one of those. It consists of:
//   shell.js          the line `export * from "../shell/shell.js"`, for the type checker. This file takes its place
//   a module          calls startGame() with a Game (game.js describes each field), and imports only "./shell.js"
//   en.json, zh.json  its sentences. They extend or override those in shell.en.json and shell.zh.json. The shell
//                     needs title, about.site, about.native, trouble.server, win.above, win.all, win.boast,
//                     win.course, mission.new and N.title for each level; for drawLesson() also lesson.step,
//                     lesson.N, lesson.N.title and lesson.N.do
//   index.html        runs loading.js first, links base.css and page.css, and has these ids (../game/index.html shows how they nest):
//                       course, levels, language         in the masthead
//                       loading, game                    shown while the page loads; shown afterwards
//                       mission, verdict, about          the shell fills them
//                       first-screen                     optional: holds mission and play, and fills a phone's screen
//                       stage                            the game fills it
//                       bar, with trouble and steps      errors; Reset, Undo, Redo and the count of moves
//                       editor, with moves and script    optional: the moves as a list and as text
//                     An element with data-say="ID" gets that sentence as its text, and data-label="ID" as its label.
//
// A button says what it does in `data-do` and `data-with`, as button() writes them. The shell knows move (with a
// command), go (with a count of commands), undo, redo, reset, level (with a level), hint, hide-hints, run, copy-script,
// copy-link, challenge and language. A game adds its own in Game.actions. Only one action runs at a time. If it throws,
// the position stays and the page shows the error's message.
//
// On the site, docs/pictures/FOLDER.png is the picture in the previews of links to the folder (grader/site/previews.py).
//
// setup.json (setup.js) says whether a native program computes the views. Then askProgram() reaches it through
// ../step.cpp. Otherwise the game reads its own static files, for instance with loadJson().
export * from "./address.js";
export * from "./buttons.js";
export * from "./dom.js";
export * from "./game.js";
export * from "./panels.js";
export * from "./play.js";
export * from "./screen.js";
export * from "./setup.js";
export * from "./store.js";
export * from "./words.js";
