// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

'use strict';
// Asks this node every two seconds. Rates are differences between two answers.
const pause = 2000;
const find = (id) => document.getElementById(id);
let before = null;
let samples = [];  // of the last minute

// The English text is the key of its translation, which the build puts into the page.
const language = new URLSearchParams(location.search).get('lang') ?? navigator.language;
const isChinese = /^zh($|-CN|-SG|-Hans)/i.test(language);
const texts = new Map(isChinese ? Object.entries(JSON.parse(find('zh').textContent).texts) : []);
const say = (text, ...values) => (texts.get(text) ?? text).replace(/\{(\d)\}/g, (_, at) => values[at]);

function translatePage() {
  document.documentElement.lang = 'zh';
  find('language').search = '?lang=en';
  const walker = document.createTreeWalker(document, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode());) node.data = texts.get(node.data) ?? node.data;
  for (const part of document.querySelectorAll('[aria-label]')) part.ariaLabel = say(part.ariaLabel);
}
if (isChinese) translatePage();

const words = {
  title: (node) => say('Node {0}', node),
  healthy: say('All nodes are reachable.'),
  silent: (nodes) => say('Unreachable: {0}.', nodes),
  degraded: say('Every Raft group still has a quorum.'),
  troubled: say('The cluster is not fully healthy.'),
  electing: say('An election is in progress.'),
  lost: (lost, all) => say('No quorum in {0} of {1} Raft groups: their requests wait or fail.', lost, all),
  stale: say('This node is unreachable. The data below is stale.'),
  share: (led, held) => say('Leads {0} of its {1} Raft groups', led, held),
  peak: (value) => say('peak {0}', value),
  self: say('this node'),
  down: say('unreachable'),
  leader: say('leader'),
  follower: say('follower'),
  noLeader: say('no leader'),
  noQuorum: say('no quorum'),
};
const nameOf = (node) => `n${node}`;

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

// A node remembers a leader that it can no longer reach. The page does not show that one.
// A region on other nodes has no replicas if none of them has answered.
function assess(group, silent, isElsewhere) {
  const voters = group.replicas.filter((replica) => !replica.is_learner);
  const reachable = voters.filter((voter) => !silent.includes(voter.node));
  group.isLost = voters.length > 0 ? 2 * reachable.length <= voters.length : isElsewhere && silent.length > 0;
  if (group.isLost || silent.includes(group.leader)) group.leader = 0;
}

function leaderOf(region) {
  if (region.isLost) return words.noQuorum;
  return region.leader ? nameOf(region.leader) : words.noLeader;
}

function keysOf(region) {
  if (region.is_map) return 'placement driver';
  const ends = [];
  if (region.begin !== null) ends.push(say('from {0}', region.begin));
  if (region.end !== null) ends.push(say('before {0}', region.end));
  return ends.join(', ') || say('all');
}

// Only the leader of a region knows how far the others are.
function behind(region, node) {
  if (region.leader !== node) return region.leader ? say('ask {0}', nameOf(region.leader)) : say('unknown');
  const late = region.peers.filter((peer) => peer.node !== node && peer.lag > 0);
  return late.map((peer) => `${nameOf(peer.node)}: ${peer.lag}`).join(', ') || say('none');
}

const replicasOf = (region) => region.replicas.map((replica) =>
  [replica.zone, nameOf(replica.node), replica.is_learner && '(learner)'].filter(Boolean).join(' ')
).join(', ');

function showZones(zones, silent) {
  find('zoned').hidden = zones.length === 0;
  fill('zones', zones.map((zone) => [
    zone.zone + (zone.is_preferred ? say(' (preferred)') : ''),
    zone.nodes.map((node) => nameOf(node) + (silent.includes(node) ? say(' (unreachable)') : '')).join(', '),
    String(zone.replicas), String(zone.leaders),
    zone.pd_votes + (zone.leads_pd ? say(', and its leader') : ''),
  ]));
}

function showRegions(node, groups) {
  const regions = groups.filter((group) => !group.is_map).sort((one, other) => one.position - other.position);
  find('map').replaceChildren(...regions.map((region) => {
    const tone = region.isLost ? 'bad' : region.leader ? 'good' : 'warn';
    const box = make('li', say('region {0}: {1}', region.region, leaderOf(region)), tone);
    const begin = make('small', region.begin === null ? say('from the first key') : say('from {0}', region.begin));
    box.append(begin);
    return box;
  }));
  fill('regions', [...groups.filter((group) => group.is_map), ...regions].map((region) => [
    region.is_map ? 'PD' : String(region.region), keysOf(region), leaderOf(region),
    String(region.committed ?? ''), String(region.applied ?? ''), String(region.durable ?? ''),
    behind(region, region.peers ? node : null), replicasOf(region),
  ]));
}

const dateText = (ms) => `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
const timeText = (us) => us < 1000 ? `${us} µs` : us < 1e6 ? `${us / 1000} ms` : `${us / 1e6} s`;

const sum = (numbers) => numbers.reduce((all, number) => all + number, 0);
const since = (times, old) => times.counts.map((count, i) => count - (old ? old.counts[i] : 0));

// The upper bound of the bucket that holds the p99; null without requests.
function p99Of(counts, bounds) {
  let left = Math.ceil(sum(counts) * 0.99);
  return left > 0 ? bounds[counts.findIndex((count) => (left -= count) <= 0)] ?? Infinity : null;
}

const boundText = (us, bounds) => us === Infinity ? say('more than {0}', timeText(bounds.at(-1))) : timeText(us);

function showChart(id, text, limit = Infinity) {
  const chart = find(id);
  const last = samples.at(-1);
  const peak = Math.max(...samples.map((sample) => sample[id] ?? 0));
  const x = (at) => 60 - (last.at - at) / 1000;
  const y = (sample) => 99 - 95 * Math.min(sample[id], limit) / (Math.min(peak, limit) || 1);
  const known = samples.filter((sample) => sample[id] !== null);
  const bar = (sample, top) => `M${x(sample.from)} 100V${top}H${x(sample.at)}V100`;
  const draw = (name, parts) => chart.querySelector(name).setAttribute('d', parts.join(''));
  draw('.outage', samples.filter((sample) => sample.isLost).map((sample) => bar(sample, 0)));
  draw('.area', known.map((sample) => bar(sample, y(sample))));
  draw('.line', known.map((sample, i) =>
    `${known[i - 1]?.at === sample.from ? 'L' : 'M'}${x(sample.from)} ${y(sample)}H${x(sample.at)}`));
  chart.querySelector('strong').textContent = last[id] === null ? '–' : text(last[id]);
  chart.querySelector('small').textContent = peak > 0 ? words.peak(text(peak)) : '';
}

function showCharts(now, at, isLost) {
  const bounds = now.bounds_us;
  const kinds = ['commands', 'questions'].flatMap((list) => now[list].map(({kind, times}) =>
    since(times, before.status[list].find((old) => old.kind === kind)?.times)));
  const counts = (kinds[0] ?? []).map((_, i) => sum(kinds.map((kind) => kind[i])));
  if (counts.some((count) => count < 0)) return;  // the node has restarted
  const ops = 1000 * sum(counts) / (at - before.at);
  samples = samples.filter((sample) => at - sample.at < 60000);
  samples.push({from: before.at, at, ops, p99: p99Of(counts, bounds), isLost});
  showChart('ops', (rate) => `${rate.toFixed(rate < 10 ? 1 : 0)} ops/s`);
  showChart('p99', (us) => boundText(us, bounds), bounds.at(-1));
}

function showNodes(status, groups) {
  const replicas = groups.flatMap((group) => group.replicas);
  const nodes = new Set([status.node, ...status.silent, ...replicas.map((replica) => replica.node)]);
  find('nodes').replaceChildren(...[...nodes].sort((a, b) => a - b).map((node) => {
    const held = replicas.filter((replica) => replica.node === node);
    const led = groups.filter((group) => group.leader === node).length;
    const role = status.silent.includes(node) ? 'down' : led > 0 ? 'leader' : 'follower';
    const tone = {down: 'bad', leader: 'good', follower: 'faint'}[role];
    const facts = [words.share(led, held.length), held[0]?.zone, node === status.node && words.self];
    const card = make('li', '', `card ${role}`);
    card.append(make('strong', nameOf(node)), make('span', words[role], `badge ${tone}`),
      make('p', facts.filter(Boolean).join(' · '), 'faint'));
    return card;
  }));
}

function showRates(now, old, seconds) {
  const rows = [];
  const add = (name, times, was, failed) => {
    const count = times.count - (was ? was.count : 0);
    const most = boundText(p99Of(since(times, was), now.bounds_us), now.bounds_us);
    if (count > 0) rows.push([name, (count / seconds).toFixed(1), most, failed]);
  };
  for (const [list, who] of [['commands', ''], ['questions', ' (RPC)']])
    for (const kind of now[list]) {
      const was = old[list].find((each) => each.kind === kind.kind);
      const failed = kind.failed - (was ? was.failed : 0);
      add(kind.kind + who, kind.times, was && was.times, String(failed));
    }
  add(say('WAL sync'), now.syncs, old.syncs, '');
  add(say('flush to SQLite'), now.flushes, old.flushes, '');
  add(say('event loop lag'), now.loop_late, old.loop_late, '');
  fill('rates', rows);
}

function showSlow(now) {
  const slow = [...now.slow_commands, ...now.slow_questions];
  slow.sort((one, other) => other.ended.localeCompare(one.ended));
  fill('slow', slow.slice(0, 50).map((request) => {
    const link = make('a', request.transaction);
    link.href = `/debug/txn/${request.transaction}`;
    return [request.request, request.kind + (request.failed ? say(', failed') : ''), request.about,
      `${request.ms} ms`, request.transaction === '0' ? '' : link, `${request.ended.slice(11, 19)} UTC`];
  }));
  find('none').hidden = slow.length > 0;
}

function showState(text, tone) {
  if (find('state').textContent !== text) find('state').textContent = text;
  find('state').className = `banner ${tone}`;
  document.querySelector('main').classList.toggle('stale', text === words.stale);
}

function showHealth({silent, warnings, repairing}, groups) {
  find('warnings').replaceChildren(...warnings.map((warning) => make('li', warning)));
  find('warnings').hidden = warnings.length === 0;
  const lost = groups.filter((group) => group.isLost).length;
  const reach = silent.length > 0 ? words.silent(silent.map(nameOf).join(', ')) : words.healthy;
  if (lost > 0) showState(`${words.lost(lost, groups.length)} ${reach}`, 'bad');
  else if (groups.some((group) => !group.leader)) showState(`${reach} ${words.electing}`, 'warn');
  else if (silent.length > 0) showState(`${reach} ${words.degraded}`, 'warn');
  else if (warnings.length > 0 || repairing > 0) showState(`${reach} ${words.troubled}`, 'warn');
  else showState(reach, 'good');
}

async function look() {
  try {
    const [status, regions, obstacle] = await Promise.all(['/status', '/regions', '/health'].map(async (path) => {
      const answer = await fetch(path, {signal: AbortSignal.timeout(5000)});
      if (path === '/health') return answer.ok ? '' : answer.text();
      if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
      return answer.json();
    }));
    if (obstacle) status.warnings.unshift(obstacle);
    const at = performance.now();
    document.title = find('name').textContent = words.title(nameOf(status.node));
    const groups = [...regions.regions, ...regions.elsewhere];
    for (const group of groups) assess(group, status.silent, regions.elsewhere.includes(group));
    showHealth(status, groups);
    find('guarded').hidden = !status.are_keys_hidden;
    showNodes(status, groups);
    const repairs = status.repairing > 0 ? say(' Repairing {0} Raft groups.', status.repairing) : '';
    find('safepoint').textContent = (status.safepoint_ms > 0
      ? say('Safepoint: {0}. Older versions are collected.', dateText(status.safepoint_ms))
      : say('No safepoint yet: every version is kept.')) + repairs;
    showRegions(status.node, groups);
    showZones(regions.zones, status.silent);
    showSlow(status);
    if (before) showRates(status, before.status, (at - before.at) / 1000);
    if (before) showCharts(status, at, groups.some((group) => group.isLost));
    before = {status, at};
  } catch (error) {
    showState(words.stale, 'bad');
    before = null;
  }
  setTimeout(look, pause);
}
look();
