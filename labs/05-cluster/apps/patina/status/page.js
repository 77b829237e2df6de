// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

'use strict';
// Asks this node every two seconds. Rates are differences between two answers.
const pause = 2000;
const find = (id) => document.getElementById(id);
let before = null;

// Text enters the page through textContent alone.
function make(tag, text, name) {
  const element = document.createElement(tag);
  element.textContent = text;
  if (name) element.className = name;
  return element;
}

function fill(id, rows) {
  const names = [...find(id).querySelectorAll('th')].map((head) => head.textContent);
  find(id).tBodies[0].replaceChildren(...rows.map((cells) => {
    const row = make('tr', '');
    row.append(...cells.map((cell, i) => {
      const shown = make('td', '');
      shown.dataset.name = names[i];
      if (cell !== '') shown.append(cell instanceof Node ? cell : make('span', cell));
      return shown;
    }));
    return row;
  }));
}

const leaderOf = (region) => region.leader ? `node ${region.leader}` : 'no leader';
function keysOf(region) {
  if (region.is_map) return 'placement driver';
  const ends = [];
  if (region.begin !== null) ends.push(`from ${region.begin}`);
  if (region.end !== null) ends.push(`before ${region.end}`);
  return ends.join(', ') || 'all';
}

// Only the leader of a region knows how far the others are.
function behind(region, node) {
  if (region.leader !== node) return region.leader ? `ask node ${region.leader}` : 'unknown';
  const late = region.peers.filter((peer) => peer.node !== node && peer.lag > 0);
  return late.map((peer) => `node ${peer.node}: ${peer.lag}`).join(', ') || 'none';
}

const replicasOf = (region) => region.replicas.map((replica) =>
  [replica.zone, replica.node, replica.is_learner && '(learner)'].filter(Boolean).join(' ')
).join(', ');

function showZones(zones, silent) {
  find('zoned').hidden = zones.length === 0;
  fill('zones', zones.map((zone) => [
    zone.zone + (zone.is_preferred ? ' (preferred)' : ''),
    zone.nodes.map((node) => node + (silent.includes(node) ? ' (unreachable)' : '')).join(', '),
    String(zone.replicas), String(zone.leaders),
    zone.pd_votes + (zone.leads_pd ? ', and its leader' : ''),
  ]));
}

function showRegions(node, regions, elsewhere) {
  find('map').replaceChildren(...regions.filter((region) => !region.is_map).map((region) => {
    const colour = region.leader && (region.leader - 1) % 5 + 1;  // 0: nobody leads it
    const box = make('li', `region ${region.region}`, `leader-${colour}`);
    const begin = make('small', `from ${region.begin ?? 'the first key'}`);
    box.append(make('small', leaderOf(region)), begin);
    return box;
  }));
  const others = elsewhere.map((region) => [String(region.region), keysOf(region),
    leaderOf(region), '', '', '', behind(region, null), replicasOf(region)]);
  fill('regions', regions.map((region) => [
    region.is_map ? 'PD' : String(region.region), keysOf(region), leaderOf(region),
    String(region.committed), String(region.applied), String(region.durable), behind(region, node),
    replicasOf(region),
  ]).concat(others));
}

const timeText = (us) => us < 1000 ? `${us} µs` : us < 1e6 ? `${us / 1000} ms` : `${us / 1e6} s`;

// The bound that 99 of 100 of the newer ones do not exceed.
function slowest(times, old, bounds) {
  const counts = times.counts.map((count, i) => count - (old ? old.counts[i] : 0));
  const all = counts.reduce((sum, count) => sum + count, 0);
  let left = Math.ceil(all * 0.99);
  const place = counts.findIndex((count) => (left -= count) <= 0);
  if (all === 0) return '';
  return place < bounds.length ? timeText(bounds[place]) : `more than ${timeText(bounds.at(-1))}`;
}

function showRates(now, old, seconds) {
  const rows = [];
  const add = (name, times, was, failed) => {
    const count = times.count - (was ? was.count : 0);
    const most = slowest(times, was, now.bounds_us);
    if (count > 0) rows.push([name, (count / seconds).toFixed(1), most, failed]);
  };
  for (const [list, who] of [['commands', ''], ['questions', ' (RPC)']])
    for (const kind of now[list]) {
      const was = old[list].find((each) => each.kind === kind.kind);
      const failed = kind.failed - (was ? was.failed : 0);
      add(kind.kind + who, kind.times, was && was.times, String(failed));
    }
  add('WAL sync', now.syncs, old.syncs, '');
  add('flush to SQLite', now.flushes, old.flushes, '');
  add('event loop lag', now.loop_late, old.loop_late, '');
  fill('rates', rows);
}

function showSlow(now) {
  const slow = [...now.slow_commands, ...now.slow_questions];
  slow.sort((one, other) => other.ended.localeCompare(one.ended));
  fill('slow', slow.slice(0, 50).map((request) => {
    const link = make('a', request.transaction);
    link.href = `/debug/txn/${request.transaction}`;
    return [request.request, request.kind + (request.failed ? ', failed' : ''), request.about,
      `${request.ms} ms`, request.transaction === '0' ? '' : link, request.ended.slice(11, 19)];
  }));
  find('none').hidden = slow.length > 0;
}

function showState(text, isTrouble) {
  if (find('state').textContent !== text) find('state').textContent = text;
  find('state').className = isTrouble ? 'trouble' : '';
}

async function look() {
  try {
    const [status, regions] = await Promise.all(['/status', '/regions'].map(async (path) => {
      const answer = await fetch(path, {signal: AbortSignal.timeout(5000)});
      if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
      return answer.json();
    }));
    const at = performance.now();
    document.title = find('name').textContent = `Patina node ${status.node}`;
    const silent = status.silent.map((node) => `node ${node} is unreachable`).join(', ');
    showState(silent || 'All nodes are reachable.', silent !== '');
    const repairs = status.repairing > 0 ? ` Repairing ${status.repairing} Raft groups.` : '';
    find('safepoint').textContent = (status.safepoint_ms > 0
      ? `Safepoint: ${new Date(status.safepoint_ms).toLocaleString()}. Older versions are collected.`
      : 'No safepoint yet: every version is kept.') + repairs;
    showRegions(status.node, regions.regions, regions.elsewhere);
    showZones(regions.zones, status.silent);
    showSlow(status);
    if (before) showRates(status, before.status, (at - before.at) / 1000);
    before = {status, at};
  } catch (error) {
    showState('This node is unreachable. The data below is stale.', true);
  }
  setTimeout(look, pause);
}
look();
