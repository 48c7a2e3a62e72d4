// The rows of a month: one for each institution or province, insurance and fund.

import { fill, h, joined } from '../dom.js';
import { insuranceOf, kindNamed, linkTo, shown } from '../kinds.js';
import { note, recorded, table, withCode } from '../parts.js';
import { fieldOf } from '../Proofs/schemas.js';
import { amount, t, word, yuan } from '../words.js';
import { needWords } from './needs.js';
import { staysButton } from './stays.js';
import { amountCell } from './sums.js';

const ROWS_MAX = 200;

/** @param {any} row */
export const partyOf = (row) => [recorded(row.institutionName || row.institution),
  row.institutionName && h('small', recorded(row.institution)),
  row.homeRegion && h('small', t('跨省清算', 'Between provinces'), ` ${row.period}`),
  row.sort && h('small', row.sort === 'CLEARING' ? t('年度清算', 'Clearing') : t('按点数和稽核调整', 'Adjustment'))];

/**
 * A row's granted amount, or else what is to be claimed.
 * @param {any} row
 */
export const fenOf = (row) =>
  (['SUBMITTED', 'ACCEPTED'].includes(row.status) ? row.askedFen : row.grantedFen ?? row.unclaimedFen);

/** @param {any} row */
const isOpen = ({ status }) => ['SUBMITTED', 'ACCEPTED', 'ASSESSED', 'REVIEWED'].includes(status);

/**
 * Whether the settlements make another sum than the claims, and no open claim has it.
 * @param {any} row
 */
export const isUnclaimed = (row) => row.unclaimedFen !== 0 && !isOpen(row);

/**
 * The things about a row that somebody must look at.
 * @param {any} row
 */
export const rowNotes = (row) => [
  row.pairs.differ > 0 && t(`${row.pairs.differ} 笔结算与票据不符。`, `Settlements that differ from their invoices: ${row.pairs.differ}.`),
  row.heldFen > 0 && t(`${yuan(row.heldFen)}暂不计入。`, `${yuan(row.heldFen)} are held back.`),
  row.unknownAtOrigin > 0 && t(`${row.unknownAtOrigin} 笔等票据来源链预留。`, `Waiting for the invoice's origin: ${row.unknownAtOrigin}.`),
  row.stale && t('结算有变：请审核岗退回，再重新月结。', 'Its settlements have changed: return it, and claim the month again.'),
  row.claim && isUnclaimed(row) && t(`还有 ${yuan(row.unclaimedFen)}的差额没有申报。`, `A difference of ${yuan(row.unclaimedFen)} is not claimed.`),
  row.undividedFen > 0 && t(`${yuan(row.undividedFen)}没有写明由哪项基金支付。`, `No fund is named for ${yuan(row.undividedFen)}.`),
  row.otherSideFen !== undefined && row.otherSideFen + fenOf(row) !== 0
    && t(`对方申报的是 ${yuan(row.otherSideFen)}。`, `The other side claims ${yuan(row.otherSideFen)}.`),
  row.obstacle && !row.payeeLacks && row.unclaimedFen >= 0 && withCode(row.obstacle),
  row.refusal && row.refusal !== row.obstacle && !row.stale && withCode(row.refusal),
  ...(row.notes ?? []).map(withCode),
  ...(row.warnings ?? []).filter((/** @type {any} */ { cause }) =>
    !['fund.unconfirmed', 'claim.settlements_differ'].includes(cause))
    .map((/** @type {any} */ { text }) => withCode(text)),
].filter(Boolean);

/** @type {(row: any, stays: Element) => unknown[]} */
function cells(row, stays) {
  const kind = kindNamed('claim');
  return [
    row.claim ? h('a', { href: linkTo({ kind, key: row.claim }).getAttribute('href') }, partyOf(row)) : partyOf(row),
    [insuranceOf(row.insurance), h('small', joined([word(`fund.${row.fund}`), recorded(row.claim?.replace(/^\d+:/, ''))]))],
    [row.claim ? shown(fieldOf(kind.value, 'status'), row.status) : t('未申报', 'Not claimed'),
      row.payeeLacks && h('small.wait', needWords([row.payeeLacks]))],
    amountCell(fenOf(row)), [rowNotes(row).map((text) => h('small.wait', text)), row.statement && h('small', word('statement'), ' ', linkTo({ kind: kindNamed('statement'), key: row.statement })),
      row.sort && staysButton(row.period, row, stays)],
  ];
}

/**
 * Rows with something to look at stand first. A field finds any other.
 * @param {any[]} rows
 */
export function rowTable(rows) {
  const marked = new Set(rows.filter((row) => rowNotes(row).length > 0));
  const sorted = [...marked, ...rows.filter((row) => !marked.has(row))];
  const [place, stays] = [h('div'), h('div')];
  /** @param {string} text */
  function show(text) {
    const found = sorted.filter((row) => `${row.institutionName} ${row.institution}`.includes(text));
    const rest = found.length - ROWS_MAX;
    fill(place, table([t('机构或省份', 'Institution or province'), t('险种和基金', 'Insurance and fund'),
      word('status'), { right: t('金额（元）', 'Amount (¥)') }, t('说明', 'Note')], found.slice(0, ROWS_MAX).map((row) => cells(row, stays))),
    rest > 0 && note(t(`另有 ${rest} 行，请按名称或代码查找。`, `${rest} more rows: find them by name or code.`)));
  }
  show('');
  const oninput = (/** @type {any} */ { target }) => show(target.value.trim());
  return [rows.length > ROWS_MAX && h('label.finder', h('span', t('按名称或代码查找', 'Find by name or code')),
    h('input', { name: 'party', autocomplete: 'off', oninput })), place, stays];
}

/**
 * The settlements that are left out or differ, each with the cause.
 * @param {any[]} rows
 * @param {boolean} [hasUncompared] Also lists those that have no invoice to be compared with.
 */
export function findingTable(rows, hasUncompared = false) {
  const lines = rows.flatMap((row) => {
    /** @type {Map<string, any>} */
    const bySettlement = new Map([...row.leftOut, ...row.findings.filter((/** @type {any} */ one) =>
      hasUncompared || one.verdict !== 'NOT_COMPARED')].map((one) => [one.settlement, one]));
    return [...bySettlement.values()].map((one) => ({ ...one, row }));
  });
  const rest = lines.length - ROWS_MAX;
  return lines.length > 0 && [table(
    [word('settlement'), t('原因', 'Cause'), { right: word('pooledFen') }],
    lines.slice(0, ROWS_MAX).map(({ settlement, invoice, reason, pooledFen, row }) => [
      [linkTo({ kind: kindNamed('settlement'), key: settlement }),
        rows.length > 1 && h('small', recorded(row.institutionName || row.institution))],
      [withCode(reason), invoice && h('small', joined([word('invoice'), linkTo({ kind: kindNamed('invoice'), key: invoice })], ' '))],
      amount(pooledFen)])),
  rest > 0 && note(t(`另有 ${rest} 笔，见各机构的报销单。`, `${rest} more stand on the institutions' claims.`))];
}
