// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the code that the games' pages share, such as the storage of wins, as far as it runs without a browser.
import assert from "node:assert/strict";
import { addressOf, courseOf, fieldsOf, publicAddressOf } from "../../workshop/shell/address.js";
import { setGame } from "../../workshop/shell/game.js";

const items = new Map();
const storage = { getItem: (key) => items.get(key) ?? null, setItem: (key, text) => items.set(key, text) };
Object.defineProperty(globalThis, "localStorage", { value: storage });
setGame({ key: "break-raft" });

let tabs = 0;

async function openTab() {
  const tab = await import(`../../workshop/shell/store.js?${++tabs}`);
  tab.mergeWins();
  return tab;
}

async function mergesWinsOfTabs() {
  items.set("break-raft", '{"0":9,"2":7}'); // as version 0.4.0 stored them
  const [one, other] = [await openTab(), await openTab()];
  one.recordWin("1", 5);
  other.recordWin("6", 5);
  other.recordWin("2", 4);
  one.recordWin("2", 6);
  assert.deepEqual((await openTab()).best, { 0: 9, 1: 5, 2: 4, 6: 5 });
  items.set("break-raft", '{"8":10}'); // a tab that wrote at the same moment
  one.mergeWins();
  assert.deepEqual((await openTab()).best, { 0: 9, 1: 5, 2: 4, 6: 5, 8: 10 });
}

async function ignoresDamagedWins() {
  for (const text of ["", "null", "{", '"text"', '{"1":"5","2":-1,"3":null}']) {
    items.set("break-raft", text);
    assert.deepEqual((await openTab()).best, {});
  }
}

async function keepsPositionsOfTabs() {
  const [one, other] = [await openTab(), await openTab()];
  one.rememberPosition("3", "#one", true);
  other.rememberPosition("4", "#four", true);
  other.rememberPosition("3", "#other", true);
  other.rememberPosition("4", "#a link", false);
  assert.deepEqual(["3", "4", "5"].map(one.rememberedPosition), ["#one", "#four", ""]);
  assert.equal((await openTab()).rememberedPosition("3"), "#other");
}

function readsItsAddresses() {
  const address = addressOf({ level: "8", commands: ["beat 2", "deliver 1 2 nth=2"], at: 1 });
  assert.equal(address, "#level=8&script=beat+2;deliver+1+2+nth%3D2&at=1");
  assert.deepEqual(fieldsOf(address), { level: "8", script: "beat 2;deliver 1 2 nth=2", at: 1, lang: undefined });
}

function sharesNoAddressOfARoom() {
  const address = "https://example.org/patina/game/";
  for (const host of ["192.168.1.7:7300", "[fe80::1]:7300", "laptop:7300", "laptop.local"]) {
    const room = new URL(`http://${host}/game/`);
    assert.equal(publicAddressOf({}, room), undefined);
    assert.equal(publicAddressOf({ course: "/patina/" }, room), undefined);
    assert.equal(publicAddressOf({ course: "/patina/", address }, room), address);
    assert.equal(courseOf({ course: "/patina/", address }, room), "https://example.org/patina/");
    assert.equal(courseOf({ course: "/", address: "https://example.org/game/" }, room), "https://example.org/");
  }
  assert.equal(publicAddressOf({}, new URL(address)), address);
  assert.equal(courseOf({ course: "/patina/", address }, new URL(address)), "/patina/");
}

await mergesWinsOfTabs();
await ignoresDamagedWins();
await keepsPositionsOfTabs();
readsItsAddresses();
sharesNoAddressOfARoom();
