// One field for everything. What was typed stays out of the address: it may name a person.

import { call, desk, hasRole } from '../api.js';
import { h } from '../dom.js';
import { addressOf, kindNamed, pluralOf, recordTable } from '../kinds.js';
import { button, chooseFiles, heading, note, pairs, section } from '../parts.js';
import { read, search } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { counted, listed, t } from '../words.js';
import { eachProven } from './list.js';

export function find(typed) {
  // Chinese input methods give full-width digits and signs.
  const text = typed.normalize('NFKC').replace(/[‐-―]/g, '-').trim();
  const known = desk.kinds.map((kind) => kind.recognise?.(text)).find(Boolean);
  return known ? known() : go('/find', { text });
}

export async function findFile([file]) {
  await go('/find');
  const { kind, key, facts, blinding } = await call('POST', '/files', file);
  const original = blinding && { blinding, bytes: new Uint8Array(await file.arrayBuffer()) };
  return go(addressOf({ kind: kindNamed(kind), key }), { file: facts, original });
}

/** Kinds that this member may not read have no hits; every other fault is shown. */
export function unlessForbidden(error) {
  if (error.status === 403) return { records: [] };
  throw error;
}

const searchesWords = (kind) => desk.rules.index.includes(kind.name) && hasRole('opener');

async function hitsOf(kind, text) {
  if (/^\d+:\S+$/.test(text)) {
    return { records: [await read(kind, text)].filter(({ value }) => value) };
  }
  const query = kind.query?.(text) ?? (searchesWords(kind) && { text });
  if (!query) return { records: [] };
  const { records, cursor } = await search(kind, query);
  // A single hit opens by itself, so a true proof of another number must not pass for it.
  const matches = ({ value }) => query.text
    || Object.entries(query).every(([name, wanted]) => value.facts[name] === wanted);
  return { records: records.filter(matches), cursor };
}

export async function findPage({ state: { text }, forward }) {
  if (!text) return guide(t('要找哪一条记录？', 'Which record do you need?'));
  if (/^\d{17}[\dX]$/i.test(text)) {
    return guide(t('请核对号码。按身份证号查询需要保管岗。', 'Check the number. Only keepers look up persons.'));
  }
  const kinds = desk.kinds.filter((kind) => !kind.isPersonal);
  const found = await Promise.all(kinds.map((kind) => hitsOf(kind, text).catch(unlessForbidden)));
  const hits = found.flatMap(({ records }) => records);
  if (hits.length === 0) return guide(t('工作台没有找到记录。', 'The desk found no records.'));
  if (hits.length === 1) return forward(addressOf(hits[0]));
  return [
    heading({ title: t(`找到 ${hits.length} 条记录。`, `Found ${counted(hits.length, 'record')}.`) }),
    found.map(({ records, cursor }, index) => records.length > 0
      && section(pluralOf(kinds[index]), eachProven(), recordTable(kinds[index], records),
        cursor && note(t('还有更多，请多写几个词。', 'There are more; add a word.')))),
  ];
}

const guide = (title) => [
  heading({ title, below: t('在上方输入，或在任何页面直接扫码。', 'Type above, or scan on any page.') }),
  h('div.drop', h('p', t('把 XML、OFD、PDF 或二维码照片拖到这里',
    'Drop an XML, OFD or PDF file here, or a picture of its QR code')),
  button(t('选择文件', 'Choose a file'), () => chooseFiles(findFile)),
  note(t('文件只交给本单位的工作台读取，不会上链。', 'Only your own desk reads it; it is not recorded.'))),
  section(t('可以输入什么', 'What the field takes'), null, pairs([
    ...desk.kinds.map((kind) => [pluralOf(kind), kind.hint?.()]),
    [t('其他记录', 'Other records'), t('地区:编号', 'PLACE:NUMBER')],
    desk.kinds.some(searchesWords) && [t('文字', 'Words'), [
      t('姓名、凭证号码或任何内容，查：', 'A name, a voucher number or any other, in: '),
      listed(desk.kinds.filter(searchesWords).map(pluralOf))]],
  ])),
];
