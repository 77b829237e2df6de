// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// This file exists only for the type checker. The game is served as one flat folder, in which ../shell/shell.js
// replaces it.
export * from "../shell/shell.js";
