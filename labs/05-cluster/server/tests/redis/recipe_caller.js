// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// recipe_caller.js LIBRARY RECIPE PORT [SETTINGS]: a program that uses the manual's recipe for BEGIN
// with ioredis or node-redis. recipe_caller.py describes its input and output.
"use strict";
const readline = require("node:readline");
const { runInThisContext } = require("node:vm");

const [library, recipe, port, settingsText = ""] = process.argv.slice(2);
const settings = runInThisContext(`({${settingsText}})`);
const lines = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();

async function connect() {
  if (library === "ioredis") {
    const Redis = require("ioredis");
    return new Redis(Number(port), "127.0.0.1", settings).on("error", () => {});
  }
  const socket = { host: "127.0.0.1", port: Number(port) };
  return require("redis").createClient({ socket, ...settings }).on("error", () => {}).connect();
}

function send(client, words) {
  return library === "ioredis" ? client.call(...words) : client.sendCommand(words);
}

async function enter(shared, mode) {
  const { transaction } = await import(recipe);
  const body = (tx) => {
    console.log("OK");
    return serve(shared, tx);
  };
  return transaction(shared, body, ...mode);
}

async function serve(shared, tx) {
  for (let line = await lines.next(); !line.done; line = await lines.next()) {
    const [verb, ...words] = line.value.split(" ");
    if (verb === "leave") return "OK";
    if (verb === "throw") throw new Error("thrown");
    const reply = verb === "enter" ? enter(shared, words) : send({ shared, tx }[verb], words);
    console.log(await reply.then(String, (error) => `error: ${error.message}`));
  }
  return process.exit();
}

connect().then(serve);
