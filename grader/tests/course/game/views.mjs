// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads requests from the standard input. For each request, prints the view (the game state that the page draws) as the
// WebAssembly build of Break Raft computes it.
import { readFileSync } from "node:fs";
import load from "./raft.mjs";

const raft = await load();
for (const request of JSON.parse(readFileSync(0))) console.log(raft.ccall("view", "string", ["string"], [request]));
