// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// transfers.mjs PORT PREFIX: transfers.py for ioredis and node-redis. PREFIX begins with the library's name.
// The tasks of one way share a client. ioredis has no pool, so both of its clients are single connections.
import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";
import { createClient, createClientPool } from "redis";
import { transfer } from "./example.mjs";

const [port, prefix] = process.argv.slice(2);
const url = `redis://127.0.0.1:${port}`;

function connect(way) {
  if (prefix.startsWith("ioredis")) return new Redis(url).on("error", () => {});
  return (way === "held" ? createClient : createClientPool)({ url }).on("error", () => {}).connect();
}

async function work(client, way, task) {
  for (let number = 0; ; number++) {
    const name = `${prefix}/${way}/${task}/${number}`;
    while (!(await client.set(`note/${name}`, "1").catch(() => false))) await sleep(50);
    const done = transfer(client, `a/${name}`, `z/${name}`, 30);
    console.log(name, await done.then(() => "OK", (error) => error.message));
  }
}

for (const way of ["held", "pool"]) {
  const client = await connect(way);
  for (const task of [0, 1, 2]) work(client, way, task);
}
