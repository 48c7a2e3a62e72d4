// 谁看过: each consent with its readings, those who need none, and refused attempts.

import { h } from '../dom.js';
import { purposeWord, time } from '../words.js';
import { call } from './api.js';
import { t } from './language.js';
import {
  advance, button, form, kindsOf, kindWord, message, note, outcomeOf, recorded,
} from './parts.js';

/**
 * @typedef {import('./parts.js').Consent} Consent @typedef {import('./parts.js').Redraw} Redraw
 * @typedef {{ timeMs: number, reader: string, purpose: string, record: string, consent?: string,
 *   isDenied: boolean }} Reading
 */

/** @param {Reading} reading */
function recordOf({ record }) {
  const [kind, ...key] = record.split('/');
  return [kindWord(kind), ' ', recorded(key.join('/').replace(/^\d+:/, ''))];
}

/**
 * Programs record their purposes in English.
 * @param {Reading} reading
 */
const purposeOf = ({ purpose }) => recorded(t(purposeWord(purpose)?.[0] ?? purpose, purpose));

/** @param {unknown[]} items */
const rows = (items) => h('ul.rows', items.map((item) => h('li', item)));

/** @param {Consent} consent @param {Reading[]} readings @param {Redraw} redraw */
function consentSection(consent, readings, redraw) {
  const { number, grantee, purpose, status, expiresMs } = consent;
  const box = h('div');
  const ask = () => advance(box, message('wait',
    t('撤回后对方不能再打开。已看过的收不回来。', 'They can open nothing more. What they read cannot be recalled.'),
    form([], t('确认撤回', 'Revoke it'), async () => {
      await call('POST', '/revoke', { number });
      await redraw(t('已撤回，对方不能再打开。', 'Revoked; they can open nothing more.'));
    }), button(t('不撤回', 'Keep it'), () => advance(box))));
  const isInForce = status === 'granted';
  return h('section',
    h('div.head',
      h('div', h('h2', recorded(grantee)), h('small', recorded(purpose), ' · ', kindsOf(consent)),
        isInForce && h('small', t(`${time(expiresMs)} 前可以看`, `May read until ${time(expiresMs)}`))),
      isInForce ? button(t('撤回', 'Revoke'), ask, 'small')
        : h('span.small.wait', outcomeOf(consent))),
    box, rows(readings.length === 0 ? [h('small', t('没有看过。', 'Nothing was read.'))]
      : readings.map((one) => [t('调阅了', 'Read '), recordOf(one), h('small', time(one.timeMs))])));
}

/** @param {Redraw} redraw */
export async function readingsPage(redraw) {
  /** @type {{ consents: Consent[], readings: Reading[], failedChecksMs: number[],
   *   isComplete: boolean }} */
  const { consents, readings, failedChecksMs, isComplete } = await call('GET', '/readings');
  const read = readings.filter(({ isDenied }) => !isDenied);
  const given = consents.filter(({ grantedMs }) => grantedMs > 0)
    .sort((a, b) => Number(b.status === 'granted') - Number(a.status === 'granted'));
  const byDuty = read.filter(({ consent }) => !consent);
  /** @param {...unknown} what */
  const refused = (...what) => h('span.bad.refused', what);
  const attempts = [
    ...readings.filter(({ isDenied }) => isDenied).map((one) => [
      refused(recorded(one.reader), t('想看，保管单位没有准许', ' was denied by the custodian')),
      h('small', time(one.timeMs), ' · ', recordOf(one))]),
    ...consents.filter(({ status }) => status === 'refused').map((one) => [
      refused(recorded(one.grantee), t('申请过，您没有同意', ' asked, and you declined')),
      h('small', recorded(one.purpose), ' · ', kindsOf(one))]),
    ...failedChecksMs.map((ms) => [
      refused(t('以您的名义核验身份，没有通过', 'A check in your name failed')), h('small', time(ms))]),
  ];
  const count = new Set(read.map(({ reader }) => reader)).size;
  return [
    h('h1', count === 0 ? t('在本链上，没有人看过您的记录。', 'Nobody read your records on this chain.')
      : t(`在本链上，${count} 家单位看过您的记录。`, `Organisations that read your records on this chain: ${count}`)),
    note(t('就医地和开票的财政部门各有自己的链，在那里的调阅不在此列。',
      "The region of care and the invoice's issuer have chains of their own, whose readings are not listed here.")),
    given.map((one) =>
      consentSection(one, read.filter(({ consent }) => consent === one.number), redraw)),
    attempts.length > 0 && h('section', h('h2', t('没有看成的', 'Refused attempts')), rows(attempts)),
    byDuty.length > 0 && h('section', h('h2', t('保管和经办单位', 'Custodians and agencies')),
      note(t('它们为办理业务调阅，不需要授权，所以不能撤回。有疑问请联系该单位。',
        'They read for their work and need no consent, so there is none to revoke.')),
      rows(byDuty.map((one) => [recorded(one.reader), t('调阅了', ' read '), recordOf(one),
        h('small', time(one.timeMs), ' · ', purposeOf(one))]))),
    !isComplete && message('wait', t('这里只列出最近的。全部记录请到窗口查询。',
      'Only the latest are listed. A counter can show you all.')),
    note(t('每一次打开都先记在链上，任何单位都删不掉。', 'Each opening is recorded first, and nobody can erase it.')),
  ];
}
