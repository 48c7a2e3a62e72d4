// Buttons that run a whole workflow of the desk, and the way on to the next piece of work.

import { h } from '../dom.js';
import { form } from '../forms.js';
import { titleOf } from '../kinds.js';
import { readTasks } from '../Pages/todo.js';
import { announce, badge, dialog, message, payWarnings } from '../parts.js';
import { confirm } from '../Proofs/ledger.js';
import { go, redraw } from '../router.js';
import { done, sendOnce } from '../steps.js';
import { button, us } from '../typed.js';
import { dayAt, happened, t } from '../words.js';

/**
 * @typedef {{ kind: any, key: string, isNew?: boolean }} Named
 * @typedef {'entry' | 'confirmation' | 'basis'} Need What a claim lacks before a batch takes it.
 * @typedef {{ steps: string[], others: string[], due?: string, needs: Need[], hasHandled: boolean }} Turn
 *   The steps that the desk offers this operator with a record.
 * @typedef {(...content: unknown[]) => void} Say
 * @typedef {{ key: string, query: Record<string, string>, state: any,
 *   every: (ms: number, look: () => Promise<void>) => void }} Visit
 * @typedef {import('../values').Values} Values
 */

/**
 * A record of one of these kinds.
 * @template {keyof Values} Kind
 * @typedef {Named & { value: Values[Kind], turn: Turn, events: any[], proof: any, closed?: any,
 *   news: any, isReported?: boolean }} Proven
 */

/**
 * Marks a claim or batch that somebody reviewed without a staff number.
 * @param {Proven<'claim' | 'fund'>} record
 */
export const staffNote = ({ value }) =>
  value.workers.some((one) => one.reviews && !one.staff)
  && message('wait', t('有一次审核没有工号：只知道岗位不同，不知道是不是同一个人。',
    'A review has no staff number: the positions differ, but the person may be the same.'));

/**
 * A number that no other counter draws, such as `LX261227A41F09`.
 * @param {string} sort
 */
export function newNumber(sort) {
  const drawn = [...crypto.getRandomValues(new Uint8Array(3))]
    .map((byte) => byte.toString(16).padStart(2, '0')).join('').toUpperCase();
  return `${sort}${String(dayAt(Date.now())).slice(2)}${drawn}`;
}

/** @param {string} sort */
export const newName = (sort) => `${us.region.slice(0, 2)}0000:${newNumber(sort)}`;

/**
 * Runs a workflow once, however often it is asked for, and proves the receipt of its `step`.
 * @param {Named} record
 * @param {string} route
 * @param {object} body
 * @param {string} step
 * @param {Say} say
 */
export async function run(record, route, body, step, say) {
  const answer = await sendOnce(record, route, body, say);
  /** @type {any[]} */
  const receipts = answer.receipts;
  const checks = await Promise.all(
    receipts.map((one) => confirm(one, step).then(() => true, () => false)));
  // A repeated workflow has nothing left to do, so it has no success to prove.
  if (checks.includes(true)) {
    announce(badge('proven'), `${happened(step, record.kind)} · `, h('bdi', titleOf(record)));
    done.unshift({ record, step });
  } else {
    announce(badge('reported'), t('已经办过，不用再交。', 'Already done; nothing to do.'));
  }
  dispatchEvent(new Event('step'));
  return answer;
}

/**
 * After a decision, the next record of the same kind that waits. The tour stays with its own.
 * @param {Named} record
 */
export async function goOn({ kind }) {
  if (document.querySelector('.tour')) return redraw();
  const here = location.pathname;
  /** @type {{ address: string, stage: string }[]} */
  const tasks = await readTasks().catch(() => []);
  // The operator may have gone elsewhere while the step was under way.
  if (location.pathname !== here) return;
  const next = tasks.find(({ address, stage }) =>
    stage === 'review' && address !== here && address.startsWith(`/${kind.name}/`));
  await (next ? go(next.address) : redraw());
}

/**
 * @param {unknown} text
 * @param {() => unknown} act
 */
export const mainButton = (text, act) => button(text, act, { key: 'A', look: 'main' });

/**
 * Asks once more before money moves.
 * @param {string} title
 * @param {unknown} question
 * @param {(values: any, say: Say) => Promise<unknown>} act
 * @param {{ controls?: object[], above?: unknown, action?: string }} more
 */
export function ask(title, question, act, { controls = [], above, action } = {}) {
  return dialog(title, payWarnings(), message('wait', h('p.answer', question)), above,
    form(controls, action ?? t('确认', 'Confirm'), act));
}
