// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// For the type checker. The game is served as one folder, where the shared file takes this one's place.
export * from "../pages/dom.js";
