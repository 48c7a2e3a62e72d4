// A month's claims of all institutions and funds, and those with other provinces.

import { call } from '../api.js';
import { h } from '../dom.js';
import { control, form } from '../forms.js';
import { insuranceOf, kindNamed, linkTo } from '../kinds.js';
import { badge, closeDialogs, recorded, section, table } from '../parts.js';
import { worksAs } from '../posts.js';
import { go, redraw } from '../router.js';
import { button, heading, us } from '../typed.js';
import { amount, t, word } from '../words.js';
import { ask } from './work.js';

/** @type {(kind: any, row: any) => unknown[]} */
const cells = (kind, row) => [
  row.claim ? linkTo({ kind, key: row.claim }) : t('未申报', 'Not claimed'),
  [recorded(row.institution),
    row.homeRegion && h('small', t('跨省清算', 'Between provinces'), ` ${row.period}`)],
  [insuranceOf(row.insurance), h('small', word(`fund.${row.fund}`))],
  [amount(row.askedFen ?? row.unclaimedFen), row.otherSideFen !== undefined
    && h('small', t('对方 ', 'other side '), amount(row.otherSideFen))],
  (row.refusal || row.stale) && h('small.wait', row.refusal ?? t('结算有变', 'Its settlements have changed')),
];

/** @type {(rows: any[]) => unknown} */
function leftOut(rows) {
  const count = rows.reduce((sum, row) => sum + row.leftOutCount, 0);
  const title = t(`未计入的结算：${count} 笔`, `Settlements left out: ${count}`);
  return count > 0 && section(title, badge('reported'), table(
    [word('settlement'), t('机构或省份', 'Institution or province'), t('原因', 'Cause'),
      { right: word('pooledFen') }],
    rows.flatMap((row) => row.leftOut.map((/** @type {any} */ entry) => [
      linkTo({ kind: kindNamed('settlement'), key: entry.settlement }), recorded(row.institution),
      entry.reason, amount(entry.pooledFen)]))));
}

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function monthPage(kind, { key, state }) {
  const period = control({ name: 'period', type: 'string', title: t('所属期（年月）', 'Month (yyyymm)'),
    required: true, attributes: { pattern: '\\d{6}' } }, key || undefined);
  const question = section(t('哪个月？', 'Which month?'), null,
    form([period], t('查看', 'Show'), (/** @type {any} */ values) => go(`/month/${values.period}`)));
  if (!/^\d{6}$/.test(key ?? '')) return [heading({ title: word('month') }), question];
  const { rows } = state.report ?? await call('GET', `/months/${key}`);
  const place = () => control({ name: 'place', type: 'string', required: true,
    title: t('本省区划代码', "The province's region code"), attributes: { pattern: '\\d{6}' } },
  us.region ? `${us.region.slice(0, 2)}0000` : undefined);
  /** @type {(step: string, title: string) => unknown} */
  const act = (step, title) => button(title, () => ask(title, `${title} · ${key}`,
    async (values, say) => {
      say(badge('sent'));
      const report = await call('POST', `/months/${key}/${step}`, values);
      closeDialogs();
      await redraw({ report: report.refused > 0 ? report : undefined });
    }, { controls: [place()] }));
  return [
    heading({
      title: `${word('month')} ${key}`,
      actions: worksAs('handler') && [act('claim', t('一键月结', 'Claim the month')),
        us.rulesVersion > 2 && act('clear', t('跨省清算', 'Clear with other provinces'))],
    }),
    section(word('claim'), badge('reported'), table(
      [word('claim'), t('机构或省份', 'Institution or province'), t('险种和基金', 'Insurance and fund'),
        { right: t('金额（元）', 'Amount (¥)') }, t('说明', 'Note')],
      rows.map((/** @type {any} */ row) => cells(kind, row)))),
    leftOut(rows),
    question,
  ];
}
