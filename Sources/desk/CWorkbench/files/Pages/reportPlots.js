// The plots of a report. Each repeats a table of the page, so screen readers skip them.

import { h, svg } from '../dom.js';
import { go } from '../router.js';
import { day, t, yuan } from '../words.js';
import { grouped, monthName, rowsAddress } from './reportWords.js';

/** @typedef {{ month: number, days: { day: number, count: number, fen: number }[] }} Month */

const [TOP, BOTTOM] = [22, 150];

/** @param {number} share */
const percent = (share) => `${(100 * share).toFixed(2)}%`;

/**
 * The amount of each day of a month.
 * @param {Month} figures
 */
function daily({ month, days }) {
  const length = new Date(Math.floor(month / 100), month % 100, 0).getDate();
  return Array.from({ length }, (_, index) =>
    days.find((one) => one.day === month * 100 + index + 1)?.fen ?? 0);
}

/**
 * A scale from zero to a round amount. Recoveries are below zero.
 * @param {number[]} amounts
 */
function scaleOf(amounts) {
  /** @param {number} fen */
  function round(fen) {
    const step = 10 ** Math.floor(Math.log10(Math.max(fen, 100)));
    return Math.ceil(fen / step) * step;
  }
  const [least, most] = [-round(-Math.min(0, ...amounts)), round(Math.max(100, ...amounts))];
  /** @param {number} fen */
  const y = (fen) => BOTTOM - (BOTTOM - TOP) * (fen - least) / (most - least);
  return { most, y };
}

/** @param {ReturnType<typeof scaleOf>} scale @param {number} length @param {unknown} marks */
function frame({ most, y }, length, marks) {
  const tick = (/** @type {number} */ number) => svg('text',
    { x: percent((number - 0.5) / length), y: BOTTOM + 18, 'text-anchor': 'middle' }, number);
  const level = (/** @type {number} */ fen) =>
    svg(`line.${fen ? 'grid' : 'axis'}`, { x1: 0, x2: '100%', y1: y(fen), y2: y(fen) });
  return svg('svg.report-plot', { height: BOTTOM + 24, 'aria-hidden': 'true' },
    [most, most / 2, 0].map(level), marks,
    svg('text', { x: 0, y: TOP - 7 }, t(`${grouped(most / 100)} 元`, `¥${grouped(most / 100)}`)),
    [1, 5, 10, 15, 20, 25, length].map(tick));
}

/**
 * A bar for each day, which opens the day's rows.
 * @param {Month} figures
 */
export function dayBars(figures) {
  const amounts = daily(figures);
  const [scale, { length }] = [scaleOf(amounts), amounts];
  return frame(scale, length, figures.days.map(({ day: date, fen }) => {
    const height = Math.max(2, Math.abs(scale.y(fen) - scale.y(0)));
    return svg('rect', {
      x: percent((date % 100 - 0.85) / length), width: percent(0.7 / length), height,
      y: fen < 0 ? scale.y(0) : scale.y(0) - height,
      onclick: () => go(rowsAddress({ month: figures.month, day: date })),
    }, svg('title', `${day(date)} ${yuan(fen)}`));
  }));
}

/**
 * The running sums of two months.
 * @param {Month} now
 * @param {Month} last
 * @param {number} today
 */
export function runningSums(now, last, today) {
  const [current, before] = [now, last].map((figures) => {
    let sum = 0;
    const past = daily(figures).filter((_, index) => figures.month * 100 + index < today);
    return [0, ...past.map((fen) => { sum += fen; return sum; })];
  });
  const scale = scaleOf([...current, ...before]);
  /** @param {string} look @param {number[]} sums */
  const line = (look, sums) => svg(`polyline.${look}`,
    { points: sums.map((fen, index) => `${index},${scale.y(fen).toFixed(1)}`).join(' ') });
  const stretched = { viewBox: `0 0 31 ${BOTTOM}`, height: BOTTOM, preserveAspectRatio: 'none' };
  return frame(scale, 31, svg('svg', stretched, line('last', before), line('now', current)));
}

/** @param {Month} now @param {Month} last */
export const legend = (now, last) => h('small.report-legend',
  h('i.now'), monthName(now.month), h('i.last'), monthName(last.month));

/**
 * A bar in a row of a table.
 * @param {number} value
 * @param {number} most
 */
export const shareBar = (value, most) => svg('svg.report-share', { 'aria-hidden': 'true' },
  value > 0 && svg('rect', { width: percent(Math.max(0.005, value / most)), height: '100%' }));
