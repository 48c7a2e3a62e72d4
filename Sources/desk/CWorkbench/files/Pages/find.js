// One field for everything. What was typed stays out of the address: it may name a person.

import { call, desk, hasRole } from '../api.js';
import { checkDropped } from '../Checker/dropped.js';
import { readSheet } from '../Checker/sheet.js';
import { h } from '../dom.js';
import { addressOf, kindNamed, pluralOf, recordTable } from '../kinds.js';
import { button, chooseFiles, heading, link, note, pairs, section } from '../parts.js';
import { read, search } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { counted, listed, t } from '../words.js';
import { eachProven, namesOf } from './list.js';

const ROWS = 20;
/** Fewer signs begin too many numbers. */
const BEGINNING_MIN = 3;
const END_MIN = 4;

export function find(typed) {
  // Chinese input methods give full-width digits and signs.
  const text = typed.normalize('NFKC').replace(/[‐-―]/g, '-').trim();
  // A page may take scans for itself.
  if (!dispatchEvent(new CustomEvent('scan', { detail: text, cancelable: true }))) return null;
  const sheet = readSheet(typed);
  if (sheet) return goToSheet(sheet);
  const [, printed, key] = /^(?:public\.)?([a-z]+)\/(\d+:\S+)$/.exec(text) ?? [];
  if (kindNamed(printed)) return go(addressOf({ kind: kindNamed(printed), key }));
  const known = desk.kinds.map((kind) => kind.recognise?.(text)).find(Boolean);
  if (known) return known();
  const hash = /^(?:0x)?([\da-f]{64})$/i.exec(text)?.[1];
  if (hash) return go(`/transaction/${hash.toLowerCase()}`);
  const height = /^(?:#|区块|block)\s*(\d{1,15})$/i.exec(text.replaceAll(',', ''))?.[1];
  return height ? go(`/block/${Number(height)}`) : go('/find', { text, typed: typed.trim() });
}

function goToSheet({ namespace, key }) {
  const kind = desk.kinds.find((one) => one.namespace === namespace);
  return go(kind && key ? addressOf({ kind, key }) : `/${kind?.name ?? namespace}`);
}

export async function findFile([file]) {
  if (await checkDropped(file)) return null;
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

export const searchesWords = (kind) => desk.rules.index.includes(kind.name) && hasRole('opener');

const numberOf = (key) => key.slice(key.indexOf(':') + 1);

/**
 * The searches of a kind for a text. Each has its `query`, whether a hit `fits`, and whether it
 * `opens` by itself if it is the only one. `ifCut` is asked too if there are more hits than rows.
 */
function searchesOf(kind, text, typed) {
  const own = kind.query?.(text);
  // A single hit opens by itself, so a true proof of another number must not pass for it.
  const hasOwn = ({ value }) => Object.entries(own).every(([name, is]) => value.facts[name] === is);
  if (own) return [{ query: own, fits: hasOwn, opens: () => true }];
  function ofNumber(number) {
    const opens = ({ key }) => numberOf(key) === number;
    const whole = { query: { text: number, textIn: 'number' }, fits: opens, opens };
    const fits = ({ key }) => key.includes(`:${number}`);
    return number.length < BEGINNING_MIN ? whole
      : { query: { text: number, textIn: 'beginning' }, fits, opens, ifCut: whole };
  }
  // Names keep their full-width brackets.
  const ofName = (name) => ({
    query: { text: typed, textIn: name }, fits: ({ value }) => value.facts[name].includes(typed),
  });
  // A record that was made from an application has another number than the applicant knows.
  const isAppliedFor = ({ value }) => value.facts.application === text;
  const applied = { query: { text, textIn: 'application' }, fits: isAppliedFor, opens: () => true };
  const end = text.toUpperCase();
  const ending = { query: { text: end, textIn: 'end' }, fits: ({ key }) => key.endsWith(end) };
  const isPlain = /^[\w.-]{1,50}$/.test(text);
  return [
    ...isPlain ? [...new Set([text, text.toUpperCase()])].map(ofNumber) : [],
    kind.isFoundByEnd && isPlain && text.length >= END_MIN && ending,
    kind.filters.includes('application') && applied,
    // Any other number is on the ledger as its digest.
    !isPlain && /\d/.test(text) && { query: { text: typed, textIn: 'number' } },
    ...text.length > 1 && /\p{L}/u.test(text) ? namesOf(kind).map(ofName) : [],
    searchesWords(kind) && { query: { text }, opens: () => true },
  ].filter(Boolean);
}

/** `faults` are those of the searches that gave no answer. */
async function hitsOf(kind, text, typed) {
  const found = { kind, hits: [], faults: [], hasMore: false };
  if (/^\d+:\S+$/.test(text)) {
    const record = await read(kind, text).catch(unlessForbidden);
    return { ...found, hits: record.value ? [{ record, opens: true }] : [] };
  }
  // The search of one large kind may take too long; the hits of the others still help.
  function unlessTooCostly(error) {
    if (error.field !== 'query') return unlessForbidden(error);
    found.faults.push(error);
    return { records: [] };
  }
  async function ask({ query, fits = () => true, opens = () => false, ifCut }) {
    const { records, cursor } =
      await search(kind, { ...query, limit: ROWS }).catch(unlessTooCostly);
    if (cursor && ifCut) await ask(ifCut);
    const isNew = ({ key }) => !found.hits.some(({ record }) => record.key === key);
    const hits = records.filter(fits).filter(isNew);
    found.hits.push(...hits.map((record) => ({ record, opens: opens(record) })));
    found.hasMore ||= Boolean(cursor);
  }
  for (const one of searchesOf(kind, text, typed)) await ask(one);
  found.hits.sort((a, b) => b.opens - a.opens);
  return found;
}

/** The text as a block's number, if the chain is that high. */
async function blockOf(text) {
  if (!/^[1-9]\d{0,14}$/.test(text)) return null;
  const { nodes } = await call('GET', '/network');
  return nodes.some(({ status }) => Number(status?.height) >= Number(text)) ? text : null;
}

export async function findPage({ state: { text, typed = text }, forward }) {
  if (!text) return guide(t('要找哪一条记录？', 'Which record do you need?'));
  if (/^\d{17}[\dX]$/i.test(text)) {
    return guide(t('请核对号码。按身份证号查询需要保管岗。',
      'Check the number. Only index-key holders look up persons.'));
  }
  const kinds = desk.kinds.filter((kind) => !kind.isPersonal);
  const [block, ...found] =
    await Promise.all([blockOf(text), ...kinds.map((kind) => hitsOf(kind, text, typed))]);
  const hits = found.flatMap((one) => one.hits);
  const isWhole = found.every(({ faults }) => faults.length === 0);
  if (hits.length === 0 && block && isWhole) return forward(`/block/${block}`);
  if (hits.length === 1 && hits[0].opens && !block && isWhole) {
    return forward(addressOf(hits[0].record));
  }
  if (hits.length === 0 && !block) {
    return guide(t('工作台没有找到记录。', 'The desk found no records.'), unsearched(found, text));
  }
  const hasMore = found.some((one) => one.hasMore);
  return [
    heading({
      title: hasMore ? t(`找到的不止 ${hits.length} 条。`, `Found more than ${hits.length} records.`)
        : t(`找到 ${hits.length} 条记录。`, `Found ${counted(hits.length, 'record')}.`),
      below: block
        && link(`/block/${block}`, t(`也可能是区块 ${block}`, `It may also be block ${block}`)),
    }),
    found.map((one) => one.hits.length > 0 && section(pluralOf(one.kind), eachProven(),
      recordTable(one.kind, one.hits.map(({ record }) => record)),
      one.hasMore && more(one, typed))),
    !isWhole && unsearched(found, text),
  ];
}

/** A text that is in the name of an institution is no secret, and may stand in an address. */
function more({ kind, hits }, typed) {
  const name = namesOf(kind)
    .find((one) => hits.some(({ record }) => record.value.facts[one].includes(typed)));
  return note(name
    ? link(`/${kind.name}?${new URLSearchParams({ [`${name}.part`]: typed })}`,
      t('在列表中查看全部', 'See all in the list'))
    : t('还有更多，请多写几位或几个词。', 'There are more; add digits or a word.'));
}

function unsearched(found, text) {
  const named = (test) => listed(found.filter(test).map(({ kind }) => pluralOf(kind)));
  const slow = named(({ faults }) => faults.length > 0);
  const off = named(({ kind }) => kind.indexable && !desk.rules.index.includes(kind.name));
  const on = named(({ kind }) => desk.rules.index.includes(kind.name));
  return section(t('没有查的地方', 'Where the desk did not look'), null, pairs([
    slow && [slow, t('没有查完。请写完整的编号，或到列表里按月份筛选。',
      'The search did not finish. Type the whole number, or filter the list by month.')],
    /^1\d{10}$/.test(text) && [t('手机号', 'Phone numbers'), t('只有登记在账户上的手机号才查得到，而且需要保管岗。请改用身份证号。',
      "Only an index-key holder finds them, and only if they are entered on the person's account. Try the identity number.")],
    text.length < BEGINNING_MIN && [t('编号的开头', 'Beginnings of numbers'),
      t(`至少要写 ${BEGINNING_MIN} 位。`, `They need at least ${BEGINNING_MIN} characters.`)],
    off && [t('姓名和原件内容', 'Names of persons, and contents'), h('p',
      t(`全文检索没有开：${off}。`, `Full text is off for: ${off}. `),
      hasRole('manager') ? link('/rules', t('到“规则”里打开', 'Turn it on in Automation'))
        : t('管理岗可以打开。', 'A manager can turn it on.'))],
    on && !hasRole('opener') && [t('全文检索', 'Full text'),
      t(`只有查阅岗能用：${on}。`, `Only openers may use it: ${on}.`)],
    [t('别的单位的记录', 'Records of other units'), t(
      '只查了您的岗位可以列出的记录。别的票据请写完整的代码和号码。',
      'Only records that your position may list. For other invoices, type code and number.')],
    [t('别的链', 'Other chains'), t('只查了这条链。', 'Only this chain was searched.')],
  ]));
}

const guide = (title, limits) => [
  heading({ title, below: t('在上方输入，或在任何页面直接扫码。', 'Type above, or scan on any page.') }),
  limits,
  h('div.drop', h('p', t('把 XML、OFD、PDF 或二维码照片拖到这里',
    'Drop an XML, OFD or PDF file here, or a picture of its QR code')),
  button(t('选择文件', 'Choose a file'), () => chooseFiles(findFile)),
  note(t('文件只交给本单位的工作台读取，不会上链。', 'Only your own desk reads it; it is not recorded.'))),
  section(t('可以输入什么', 'What the field takes'), null, pairs([
    ...desk.kinds.map((kind) => [pluralOf(kind), kind.hint?.()]),
    kindNamed('claim') && [t('受理单号', "A claim's number"), t('回执上的号码，或它的最后四位以上', 'As on the receipt, or at least its last four characters')],
    [t('任何记录', 'Any record'), t('编号、档号或它的开头；也可以写 地区:编号',
      'Its number or the beginning of it, or REGION:NUMBER')],
    [t('机构', 'Institutions'), t('名称的一部分，如“人民医院”', 'A part of the name')],
    [t('区块与交易', 'Blocks and transactions'), t('区块号，或 64 位的交易号', 'The number, or the hash')],
    desk.kinds.some(searchesWords) && [t('文字', 'Words'), [
      t('姓名、凭证号码或任何内容，查：', 'A name, a voucher number or any other, in: '),
      listed(desk.kinds.filter(searchesWords).map(pluralOf))]],
  ])),
];
