// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The phases of a workshop, which the board's clock displays. The hosts' guides have the same timetables in more
// detail.
import { say } from "./words.js";

/** Each phase with the minute at which it ends. @type {Record<string, [string, number][]>} */
const timetables = {
  "01": [["bugs", 12], ["two-rules", 30], ["left", 60], ["finale", 68], ["survivor", 86], ["home", Infinity]],
  "02": [["ownership", 10], ["play", 20], ["arc", 32], ["write", 68], ["outlook", 80], ["finale", Infinity]],
  "03": [["story", 7], ["rules", 20], ["left", 80], ["finale", Infinity]],
};

/** @type {[string, number][]} */
const withoutTalk = [["write", 90], ["over", Infinity]];

/** @type {(lab: string, minutes: number) => string} */
export function phaseAt(lab, minutes) {
  const [phase, end] = (timetables[lab] ?? withoutTalk).filter(([, until]) => minutes < until)[0];
  return say(`board.${phase}`, end - minutes);
}
