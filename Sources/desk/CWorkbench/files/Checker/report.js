// Says what a checked proof shows, and what it does not.

import { actorOf, actTitle, copyNotice, historyOf } from '../actWords.js';
import { desk } from '../api.js';
import { h, joined } from '../dom.js';
import { factsOf, member, rowsOf, statusOf } from '../kinds.js';
import { badge, note, pairs, recorded, section, signedBy, table } from '../parts.js';
import { chain } from '../Proofs/ledger.js';
import { decode } from '../Proofs/schemas.js';
import { isHashed, isImpossible } from '../verifier/src/names.js';
import { counted, duration, t, time, word, yuan } from '../words.js';
import { failureOf, gapOf, notesOf } from './history.js';
import { legacyInvoice } from './legacy.js';
import { moneyBox, moneyOf } from './money.js';
import { publicKey } from './sheet.js';

/** The proof of a list may have a thousand records, and a trail many more events. */
const RECORDS_MAX = 20;
const EVENTS_MAX = 200;
/** A true proof of such a record must not look like leave to use it. */
const ENDED = ['ANNULLED', 'REVERSED', 'REVOKED', 'WITHDRAWN', 'REFUSED'];

/** @param {any} record */
export const hasEnded = ({ value }) => ENDED.includes(value.status);

/** @param {string} namespace */
export const kindOf = (namespace) =>
  /** @type {any} */ (desk).kinds.find((/** @type {any} */ kind) => kind.namespace === namespace);

/**
 * The records among proven facts. An absent one has no value.
 * @param {any[]} facts
 */
export const recordsIn = (facts) => facts.filter(({ namespace }) => kindOf(namespace))
  .map(({ namespace, key, value, events = [], complete, proof }) => {
    const kind = kindOf(namespace);
    const read = () => (proof.legacy ? legacyInvoice(value) : decode(kind.value, value));
    return { kind, key, events, complete, proof, value: value ? read() : null };
  });

/** @param {{ kind: any, key: string }} record */
export const nameOf = ({ kind, key }) => joined([word(kind.name), recorded(publicKey(key))], ' ');

/** @param {any} record */
function trailWords({ events: { length }, complete }) {
  if (length === 0) return t('不含轨迹', 'its history is not in this proof');
  const events = counted(length, 'event');
  return complete ? t(`${length}\u00a0条轨迹完整`, `its history of ${events} is complete`)
    : t(`只含最近 ${length}\u00a0条轨迹`, `this proof has only its latest ${events}`);
}

/** @param {any[]} facts @param {any[]} records */
export function sentence(facts, records) {
  const [{ proof }] = facts;
  const age = duration(Date.now() - proof.timeMs);
  const asOf = t(`截至 ${time(proof.timeMs)}（${age}前），${signedBy(proof)}。`,
    `As of ${time(proof.timeMs)}, ${age} ago; ${signedBy(proof)}.`);
  const [record] = records;
  if (records.length !== 1) {
    const title = t(`证明有效，含 ${records.length} 条记录。`,
      `The proof is valid, and has ${counted(records.length, 'record')}.`);
    const failed = records.filter(failureOf).map((one) => [nameOf(one), t('：', ': '), failureOf(one), ' ']);
    return { tone: failed.length > 0 ? 'wait' : '', title, answer: [failed, asOf] };
  }
  if (!record.value && isHashed(record.key)) {
    const title = t('这份证明不能说明记录不存在。', 'This proof does not show that the record is absent.');
    const why = t('账本把这样的号码存为散列值。请重新索取证明。',
      'The ledger files such a number under its hash. Ask for a new proof.');
    return { tone: isImpossible(record.key) ? 'bad' : 'wait', title, answer: [nameOf(record), t('：', ': '), why] };
  }
  if (!record.value) {
    const title = t('已证明：当时账本里没有这条记录。', 'Proven: the ledger had no such record then.');
    return { tone: 'wait', title, answer: [nameOf(record), t('。', '. '), asOf] };
  }
  const [money, failure, gap] = [moneyOf(record), failureOf(record), gapOf(record)];
  const lead = money?.figures.slice(-2).map(([label, fen]) => `${label} ${yuan(fen)}`).join(t('，', '. '));
  return {
    tone: hasEnded(record) || money?.isWary || failure ? 'wait' : 'ok',
    title: [failure && [failure, h('br')], t('记录确在账本中，', 'The record is on the ledger; '), h('wbr'), trailWords(record),
      t('。', '.')],
    answer: [lead && [h('strong', lead), t('。', '. ')],
      nameOf(record), t('，', ', '), h('strong', statusOf(record)), t('。', '. '),
      gap && [h('strong', gap), ' '], asOf],
  };
}

/** @param {any} record */
function recordSections(record) {
  const { kind, value, events } = record;
  if (!value) return section(nameOf(record), badge('proven', t('证明不存在', 'Proven absent')));
  const notes = new Map(notesOf(record).map((text, at) => [events[at], text]));
  const acts = historyOf(record);
  const rows = acts.slice(-EVENTS_MAX).reverse().map((act) => {
    const said = notes.get(act.events[0]?.raw);
    return [[actTitle(act, kind), said && [t('：', ': '), recorded(said)]], time(act.timeMs), actorOf(act)];
  });
  const raw = h('details', h('summary', t(`${events.length} 条原始事件`, counted(events.length, 'raw event'))),
    table([t('事件', 'Event'), t('时间', 'Time'), t('办理单位', 'By')],
      events.slice(-EVENTS_MAX).reverse().map((/** @type {any} */ { sequence, operation, timeMs, actor }) =>
        [h('code', `${sequence}\u00a0${operation}`), time(Number(timeMs)), member(actor)])));
  const money = moneyOf(record);
  return [
    section(nameOf(record), badge('proven', undefined), money && moneyBox(money), copyNotice(record), pairs([
      [word('check'), failureOf(record)], [word('status'), statusOf(record)], ...rowsOf(factsOf(kind), value.facts ?? {}),
      value.head && [word('owner'), member(value.head.owner)],
      !publicKey(record.key) && [t('是谁的', 'Whose'), t('本页不能说明', 'This page cannot tell')],
    ])),
    rows.length > 0 && section(t('轨迹', 'History'), badge('proven', undefined),
      table([t('事件', 'Event'), t('时间', 'Time'), t('办理单位', 'By')], rows),
      rows.length < acts.length
        && note(t(`只显示最近 ${rows.length} 条。`, `Only the latest ${rows.length} are shown.`)),
      raw),
  ];
}

/** @param {any[]} facts @param {any[]} records */
export function provenSections(facts, records) {
  const shown = records.slice(0, RECORDS_MAX);
  const rest = facts.length - shown.length;
  return [
    shown.map(recordSections),
    rest > 0 && note(t(`另有 ${rest} 项也已证明，本页不显示。`,
      `Also proven, and not shown here: ${counted(rest, 'item')}.`)),
  ];
}

/** In groups of four, for comparing by eye. */
const fingerprint = () => h('code.fingerprint', chain.id.replace(/.{4}(?!$)/g, '$& '));

/** @param {any} [proof] */
export const chainSection = (proof) => section(t('依据哪条链', 'The chain'), null,
  pairs([
    [t('名称', 'Name'), recorded(/** @type {any} */ (chain).genesis.name)],
    [t('指纹', 'Fingerprint'), fingerprint()],
    proof && [t('区块', 'Block'), String(proof.height)],
    proof && [signedBy(proof), joined(proof.signers.map(recorded), t('、', ', '))],
  ]),
  note(t('请把指纹与主管部门公布的比对。名称谁都可以起，指纹不同就是另一条链。',
    'Compare the fingerprint with the published one. Anybody can give a chain this name.')));

export const limitsSection = () => section(t('证明不说明什么', 'What is not proven'), null,
  h('ul.limits', [
    t('不证明登记的事属实，只证明谁在何时登记了什么。',
      'That the facts are true. A proof says who recorded what, and when.'),
    t('不证明之后没有变化：记录可能已被报销、更正或作废。',
      'That nothing changed since. The record may have been paid, corrected or annulled.'),
    t('不证明经办的是哪一个人，只证明单位和岗位。', 'Which person acted. The chain proves organisations and positions.'),
    t('不证明纸件或 PDF 页面上的文字，请以本页显示的为准。',
      'The words on a sheet or on the pages of a PDF file. Only this page counts.'),
  ].map((text) => h('li', text))));
