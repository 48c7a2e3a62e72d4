// A hospital's year by points: each step before its clearing, with how far it is.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { isValue, valueButton } from '../Domains/figures.js';
import { addressOf, kindNamed, statusOf } from '../kinds.js';
import { unlessForbidden } from '../Pages/find.js';
import { importDialog } from '../Pages/imports.js';
import { badge, chooseFiles, link, recorded, section } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { button, search } from '../typed.js';
import { t } from '../words.js';

/** @typedef {import('./work.js').Proven<'publication'>} Publication */

const PLANS_MAX = 100;

/** @param {Publication} record */
const entry = (record) => h('p', link(addressOf(record), recorded(record.value.facts.title)), ' ',
  h(record.value.status === 'IN_FORCE' ? 'span' : 'span.wait', statusOf(record)));

/** @type {(title: string, state: unknown, actions?: unknown) => Element} */
const step = (title, state, actions) => h('li', h('strong', title), h('div', state), h('div.actions', actions));

/** @param {string} year */
export async function pointsSection(year) {
  const publications = kindNamed('publication');
  const statements = kindNamed('statement');
  if (!publications || !statements) return null;
  const ofYear = { 'period.min': `${year}01`, 'period.max': `${year}12` };
  const [found, ...tables] = await Promise.all([
    search(publications, { sort: 'PLAN', 'fromDate.min': `${year}0101`, 'fromDate.max': `${year}1231`, limit: PLANS_MAX })
      .catch(unlessForbidden),
    ...['LIST', 'FINDING'].map((sort) => call('GET', `/totals/statement?${new URLSearchParams({ ...ofYear, sort })}`)),
  ]);
  /** @type {Publication[]} */
  const living = found.records.filter((/** @type {Publication} */ { value }) => ['PROPOSED', 'IN_FORCE'].includes(value.status));
  const plans = living.filter((one) => !isValue(one));
  const values = living.filter(isValue);
  const count = (/** @type {string[]} */ ...statuses) =>
    tables.flatMap((totals) => statuses.map((status) => totals.statuses?.[status] ?? 0)).reduce((sum, one) => sum + one, 0);
  /** @type {(status: string, text: string) => unknown} */
  const listed = (status, text) => count(status) > 0
    && link(`/statement?${new URLSearchParams({ ...ofYear, status })}`, text);
  const none = t('还没有。', 'None yet.');
  const isPublisher = worksAs('publisher');
  const answers = joined([
    listed('ISSUED', t(`${count('ISSUED')} 张等医院答复`, `${count('ISSUED')} wait for the hospital`)),
    listed('DISPUTED', t(`${count('DISPUTED')} 张有异议`, `${count('DISPUTED')} disputed`)),
    count('CONFIRMED', 'UPHELD') > 0 && t(`${count('CONFIRMED', 'UPHELD')} 张已确认或维持`, `${count('CONFIRMED', 'UPHELD')} final`),
  ]);
  const all = count('ISSUED', 'DISPUTED', 'CONFIRMED', 'UPHELD');
  return section(t('按点数付费的一年', 'The year by points'), badge('reported'), h('ol.year',
    step(t('发布方案', 'Publish the plan'), plans.length > 0 ? plans.map(entry) : none,
      isPublisher && button(t('发布方案', 'Publish a plan'), () => go(`/publish?sort=PLAN&year=${year}`))),
    step(t('导入分组和扣款', 'Import groups and findings'), all > 0 ? t(`已导入 ${all} 张。`, `${all} tables are imported.`) : none,
      statements.imports && button(t('导入分组或扣款表', 'Import groups or findings'),
        () => chooseFiles((/** @type {File[]} */ files) => importDialog(statements, files)))),
    step(t('医院答复', 'The hospitals answer'), all > 0 ? answers : none),
    step(t('每月月结，含按点数的调整', 'Claim each month, with its adjustment'), h('div.tabs',
      Array.from({ length: 12 }, (_, place) => link(`/month/${100 * Number(year) + place + 1}`, t(`${place + 1} 月`, String(place + 1)))))),
    step(t('确定点值', 'Fix the value of a point'),
      values.length > 0 ? values.map(entry) : t('还没有。没有预算的方案不需要这一步。', 'None yet. A plan without a budget needs none.'),
      isPublisher && plans.filter(({ value }) => value.status === 'IN_FORCE' && !value.head.origin).map((plan, _, some) =>
        h('div', valueButton(plan), some.length > 1 && h('small', recorded(plan.value.facts.title))))),
    step(t('年度清算', 'Clear the year'),
      t('按上方的“年度清算”下发清算单。医院确认后再按一次，即生成报销单。',
        '"Clear the year" issues each hospital its statement. Once that is confirmed, press it again for the claim.'))));
}
