// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// This file exists only for the type checker. A game is served as one flat folder, in which ../pages/dom.js replaces
// it.
export * from "../pages/dom.js";
