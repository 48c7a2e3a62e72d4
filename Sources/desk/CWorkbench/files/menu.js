// The menu has one entry for each job of the operator's position. A job's further pages are tabs.

import { hasRole } from './api.js';
import { h } from './dom.js';
import { kindNamed, pluralOf } from './kinds.js';
import { seesDebts } from './Money/owed.js';
import { link, note } from './parts.js';
import { isListed, worksAs } from './posts.js';
import { us } from './typed.js';
import { t, word } from './words.js';

/**
 * @typedef {{ name: string, title: string }} Page
 * @typedef {{ title: string, jobs: Page[][] }} Group
 */

/** @type {(name: string, title: string, isShown?: unknown) => Page[]} */
const page = (name, title, isShown = true) => (isShown ? [{ name, title }] : []);

const has = (/** @type {string} */ name) => Boolean(kindNamed(name)) && isListed({ name });
const list = (/** @type {string} */ name) => page(name, pluralOf({ name }), has(name));

/** @returns {Group[]} */
function groups() {
  const help = page('help', t('帮助', 'Help'));
  if (us.unit) {
    return [{ title: '', jobs: [page('', t('参保人', 'Persons')), page('residents', word('residents'), kindNamed('account')), help] }];
  }
  /** @type {any[]} */
  const kinds = us.kinds;
  const paysMonths = has('claim') && ['handler', 'reviewer', 'treasurer'].some(worksAs);
  const business = [
    list('claim'), page('paper', word('paper'), has('claim') && worksAs('handler')),
    [...page('month', word('month'), paysMonths), ...list('statement')], page('debts', word('debts'), has('claim') && seesDebts()),
    [...list('fund'), ...list('payment'), ...list('budget')], list('invoice'),
    [...list('settlement'), ...page('reconciliation', word('reconciliation'), has('settlement'))],
    [...list('account'), ...page('residents', word('residents'), has('account')), ...list('authorisation')],
    list('archive'), list('publication'),
  ];
  const placed = business.flat().map(({ name }) => name);
  return [
    { title: '', jobs: [page('', t('待办', 'To do')), [
      ...page('find', t('查询', 'Find')), ...page('readings', t('查阅记录', 'Reading log')),
      ...page('imports', t('导入记录', 'Imports'), kinds.some((kind) => kind.imports && kind.dropsFiles !== false)),
    ], page('reports', t('统计', 'Reports'))] },
    { title: t('业务', 'Work'), jobs: [...business, ...kinds.filter(({ name }) => !placed.includes(name)).map(({ name }) => list(name))] },
    { title: t('系统', 'System'), jobs: [[
      ...page('network', t('网络', 'Network')), ...page('packets', t('跨链件', 'Packets'), ['clerk', 'keeper'].some(hasRole)),
      ...page('block', t('区块', 'Blocks')), ...page('members', t('成员与设置', 'Members and settings')), ...page('votes', t('表决', 'Votes')),
    ], page('staff', t('人员与岗位', 'Staff'), hasRole('manager')), page('rules', t('规则', 'Automation')), help] },
  ];
}

/** The pages that belong to a job without being one of its tabs. */
const PARENTS = new Map([['payable', 'fund'], ['publish', 'publication'], ['transaction', 'block'], ['todo', '']]);

/** The job of the page that is open, and that page's name. */
export function place() {
  const [, first] = location.pathname.split('/');
  const name = PARENTS.get(first) ?? first;
  const job = groups().flatMap(({ jobs }) => jobs).find((pages) => pages.some((one) => one.name === name)) ?? [];
  return { job, here: job.find((one) => one.name === name) };
}

/** @param {unknown} last What follows the last entry. */
export const menu = (last) => h('div.places', groups().map(({ title, jobs }) => {
  const firsts = jobs.flatMap((pages) => pages.slice(0, 1));
  return firsts.length > 0 && [title && note(title), firsts.map(({ name, title: text }) =>
    link(`/${name}`, h('span', text), !name && !us.unit && h('small.count')))];
}), last);

/** The tabs of the open page's job. A single record has none. */
export function tabs() {
  const { job, here } = place();
  const isList = location.pathname === `/${here?.name}`;
  return isList && job.length > 1 && job.map((one) =>
    h('a', { href: `/${one.name}`, 'aria-current': one === here && 'page' }, one.title));
}
