// Is this person in order, and who read what?

import { call, desk, hasRole, randomName } from '../api.js';
import { h, svg } from '../dom.js';
import { control, form, textControl } from '../forms.js';
import { addressOf, kindNamed, pluralOf, recordTable, shown } from '../kinds.js';
import { yearDialog } from '../Money/year.js';
import { tableActions } from '../Pages/imports.js';
import { readerTable } from '../Pages/readings.js';
import { factsSection, proofSection, recordHeading } from '../Pages/record.js';
import {
  badge, button, closeDialogs, columns, dialog, heading, listBadge, message, note, pairs, recorded,
  section,
} from '../parts.js';
import { list, read } from '../Proofs/ledger.js';
import { fieldOf } from '../Proofs/schemas.js';
import { go, redraw } from '../router.js';
import { isPermitted } from '../steps.js';
import { timeline } from '../timeline.js';
import { day, dayAt, t, word, yuan } from '../words.js';
import { qrCode } from './qr.js';

const STANDING = 'yilian.accounts.v1.Standing';

/** Who was looked up, by tag. In memory only: an address has a random handle and nothing else. */
const holders = new Map();

// An invoice's code and number are 18 digits too, but seldom have a birthday in the middle.
export const isIdentityNumber = (text) => /^\d{6}(19|20)\d\d[01]\d[0-3]\d{4}[\dX]$/i.test(text);

// ISO 7064, MOD 11-2.
const hasCheckDigit = (text) =>
  [...text].reduce((sum, sign) => (2 * sum + (/\d/.test(sign) ? Number(sign) : 10)) % 11, 0) === 1;

export const identityControl = () => textControl('person', word('person'), '', { class: 'masked' });

export async function lookUp(who) {
  const { account: key } = await call('POST', '/persons', who);
  if (!holders.has(key)) holders.set(key, { key, who, handle: `~${randomName().slice(0, 12)}` });
  return go(addressOf({ kind: kindNamed('account'), key }));
}

const listPage = () => [
  heading({
    title: t('要看谁的账户？', 'Whose account do you need?'),
    below: t('证件号不会留在地址和浏览记录里。', 'The number stays out of addresses and the history.'),
    actions: tableActions(kindNamed('account')),
  }),
  h('div.halves',
    section(t('个人', 'A person'), null, form([identityControl()], t('查询', 'Look up'), lookUp)),
    section(t('单位', 'A unit'), null, form([textControl('unit')], t('查询', 'Look up'), lookUp))),
];

function verdict({ value, proof }) {
  const today = dayAt(proof.timeMs);
  const has = (kind) => value.standings.some((one) => one.kind === kind && one.status === 'IN_FORCE'
    && one.fromDate <= today && today <= (one.untilDate || today));
  if (has('BLACK')) return { tone: 'bad', answer: t('在黑名单上。请查看依据。', 'On the blacklist.') };
  if (has('SUSPENSION')) return { tone: 'wait', answer: t('待遇已暂停。', 'Benefits are suspended.') };
  if (value.status !== 'OPEN') return { tone: 'wait' };
  return { answer: t('账户正常，不在黑名单。', 'The account is open and not on the blacklist.') };
}

async function recordPage(kind, { key: handle }) {
  const holder = [...holders.values()].find((one) => one.handle === handle);
  if (!holder) return listPage();
  const [record, person] =
    await Promise.all([read(kind, holder.key), call('POST', '/persons', holder.who)]);
  const lists = await Promise.all(person.lists.map(async ({ kind: name, year, namespace, key }) =>
    ({ year, kind: kindNamed(name), ...await list(kindNamed(name), namespace, key) })));
  lists.sort((a, b) => desk.kinds.indexOf(a.kind) - desk.kinds.indexOf(b.kind) || b.year - a.year);
  const records = lists.flatMap((one) => one.records);
  const doubts = lists.map((one) => one.kind.doubts?.(one.records));
  const wide = [doubts, await readings([record, ...records]), merged(lists).map(listSection)];
  if (!record.value) {
    const answer = t('还没有开立账户。', 'No account was opened yet.');
    const actions = isPermitted(kind, 'checkIdentity') && button(t('开户', 'Open an account'),
      () => openDialog(holder.who), { key: 'O', look: 'main' });
    return [heading({ above: word('account'), title: title(holder.key), answer, actions }), wide];
  }
  const code = () => showCode(holder.who);
  return [
    recordHeading(record, [
      holder.who.person
        && button(t('个人累计', "The person's year"), () => yearDialog(holder.who.person)),
      hasRole('registrar') && button(t('出示授权码', 'One-time code'), code, { key: 'C' })]),
    columns([wide, timeline(record)],
      [totals(lists), standings(record), latestCheck(record), proofSection(record), factsSection(record)]),
  ];
}

function openDialog(who) {
  const fact = (name) => fieldOf('yilian.accounts.v1.Facts', name);
  const region = who.person?.match(/^\d{6}(?=\d{9})/)?.[0];
  const choices = ['310', '390'].map((name) => ({ name }));
  dialog(t('开户', 'Open an account'), form([
    textControl('name', who.unit ? t('单位名称', 'Name') : t('姓名', 'Name')),
    control({ ...fact('place'), required: true, attributes: { pattern: '\\d{6}' } }, region),
    ...who.unit ? [] : [control({ ...fact('insurance'), choices })],
  ], t('开户', 'Open the account'), async (values) => {
    await call('POST', '/accounts', { ...who, ...values });
    closeDialogs();
    await redraw();
  }));
}

// Consents are listed by the year in which they end, which would read as the year they were given.
function merged(lists) {
  const consents = lists.filter(({ kind }) => kind.isPersonal);
  const whole = consents.slice(0, 1).map((first) => ({
    ...first, year: '', records: consents.flatMap(({ records }) => records),
    unseen: consents.reduce((sum, { unseen }) => sum + unseen, 0),
  }));
  return [...lists.filter((one) => !consents.includes(one)), ...whole];
}

const listSection = ({ kind, year, records, ...found }) => section(
  `${pluralOf(kind)} ${year}`.trim(), listBadge(found),
  recordTable(kind, records));

// A list of authorisations counts the revoked ones too, so its total says nothing here.
const totals = (lists) => section(t('名下有效记录', 'Records in force'), null,
  pairs(lists.filter(({ kind }) => !kind.isPersonal).map(({ kind, year, inForce, fen }) =>
    [`${pluralOf(kind)} ${year}`,
      [inForce, t(' 件', ''), fen.length > 0 && ` · ${yuan(fen[0])}`]])));

async function readings(records) {
  // The proven value counts openings, so the trails of the others have nothing to tell.
  const opened = records.filter(({ value }) => value?.head?.openings.length > 0);
  const trails = await Promise.all(opened.map(({ kind, key }) => read(kind, key)));
  const uses = trails.flatMap((record) => record.events
    .filter(({ operation }) => operation === 'use').map((event) => ({ record, event })))
    .sort((a, b) => b.event.timeMs - a.event.timeMs);
  return section(t('谁调阅过', 'Who read what'), badge('proven'),
    uses.length === 0 ? note(t('没有人调阅过本页的记录。', 'Nobody read the records on this page.'))
      : readerTable(uses, records[0].proof.timeMs),
    trails.some(({ complete }) => !complete)
      && message('wait', t('更早的调阅不在证明里。', 'The proofs lack earlier readings.')));
}

/** Says whose word a check is: a provider's, a stand-in's, or without them a clerk's. */
export function checkOrigin({ provider, standIn } = {}) {
  if (!provider) return t('柜台核验', 'At the counter');
  return [recorded(provider), standIn ? t('：模拟核验，不核验任何人', ', a mock that checks nobody')
    : t('，有其签名', ', with its signature')];
}

const latestCheck = ({ value: { check, signed } }) => check?.timeMs > 0 && section(
  t('最近一次身份核验', 'Latest identity check'), null,
  pairs([[shown(fieldOf('yilian.accounts.v1.IdentityCheck', 'outcome'), check.outcome),
    checkOrigin(signed ?? undefined)]]));

function standings({ value }) {
  const said = (one, name) => shown(fieldOf(STANDING, name), one[name]);
  return section(t('身份与待遇', 'Status entries'), null,
    value.standings.length === 0 ? note(t('没有登记。', 'None is recorded.'))
      : pairs([...value.standings, ...value.changes].map((one) => [[said(one, 'kind'), ' ', one.number], [
        value.changes.includes(one) ? t('修改待复核', 'Change proposed') : said(one, 'status'),
        h('small', `${one.place} · ${day(one.fromDate)} – ${day(one.untilDate || '')}`),
      ]])));
}

async function showCode(who) {
  const { code, expiresMs } = await call('POST', '/codes', who);
  const [bar, clock] = [svg('rect.posted', { height: 4 }), h('span', { role: 'timer' })];
  const [picture, wholeMs] = [await qrCode(code), expiresMs - Date.now()];
  const box = dialog(t('一次性授权码', 'One-time code'), h('div.code', picture,
    h('div.countdown', svg('svg', { 'aria-hidden': 'true' }, bar), clock),
    note(t('请申请单位扫码。此码打不开任何记录，仍需本人同意。',
      'The unit that asks scans it. It opens nothing: the person must still consent.'))));
  (function tick() {
    const leftMs = Math.max(0, expiresMs - Date.now());
    bar.setAttribute('width', `${100 * leftMs / wholeMs}%`);
    clock.textContent = new Date(leftMs).toISOString().slice(15, 19);
    if (leftMs === 0) picture.replaceWith(message('wait', t('此码已过期。', 'The code has expired.')));
    else if (box.open) setTimeout(tick, 1000);
  })();
}

function title(key) {
  const end = Object.values(holders.get(key)?.who ?? {})[0]?.slice(-4);
  return end ? t(`证件尾号 ${end}`, `Number ending in ${end}`) : word('account');
}

export const account = {
  words: {
    account: ['账户'], 'account.open': ['开户', 'Opened'], close: ['注销', 'Close account'],
    addTag: ['关联标识'], endTag: ['解除标识'], standing: ['身份与待遇', 'Status entry'],
    checkIdentity: ['柜台核验', 'Check at the counter'], recordCheck: ['机构核验', 'Check by a provider'],
    adoptFiling: ['接收异地备案', 'Enter a filing'], sendFiling: ['发送异地备案', 'Send a filing'],
    answerQuery: ['答复他链查询', 'Answer a query'], passDocument: ['转发文件', 'Pass a document on'],
    shareCodes: ['同步目录与政策', 'Share codes between chains'],
    setStanding: ['黑白名单与待遇'], confirmStanding: ['复核名单或待遇'], endStanding: ['终止名单或待遇'],
    moveEnrolment: ['转移参保'], ID_CARD: ['身份证', 'Identity card'], SMS: ['短信', 'SMS'],
    BLACK: ['黑名单', 'Blacklist'], WHITE: ['白名单', 'Whitelist'],
  },
  isPersonal: true,
  handle: (key) => holders.get(key)?.handle ?? '',
  further: [],
  keys: { setStanding: 'S', confirmStanding: 'A' },
  offers: (step, { value }) => ({
    addTag: false, endTag: false, // Nobody can type a tag.
    confirmStanding: [...value.standings, ...value.changes].some(({ kind, status }) =>
      status === 'PROPOSED' || ['AID', 'FILING', 'LICENCE'].includes(kind)),
  })[step],
  proposes: () => ({ standing: { status: null, by: null }, check: { timeMs: null } }),
  recognise(text) {
    const person = text.replace(/^(\d{6})[\s-]+(\d{4}) ?(\d{4})[\s-]+/, '$1$2$3').toUpperCase();
    return isIdentityNumber(person) && hasCheckDigit(person) && (() => lookUp({ person }));
  },
  hint: () => t('身份证号（保管岗）', 'An identity number (index-key holders only)'),
  title, verdict, recordPage, listPage,
};
