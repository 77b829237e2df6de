// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Looks up each requested position in the exported state graphs, as the page does. Prints the resulting views, without
// the state numbers ("to").
import { readFileSync } from "node:fs";
import { viewIn } from "../../../workshop/scheduler/graph.js";

const { graphs, requests } = JSON.parse(readFileSync(0));
const views = requests.map(([level, variant, moves]) => viewIn(graphs[level][variant], moves));
console.log(JSON.stringify(views, (key, value) => (key === "to" ? undefined : value)));
