// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// For the type checker. The game is served as one folder, where the shell's file takes this one's place.
export * from "../shell/shell.js";
