// Is this person in order, and who read what?

import { call, desk, hasRole, Problem, randomName } from '../api.js';
import { contents, hasOwnRight } from '../contents.js';
import { h, svg } from '../dom.js';
import { control, form, textControl } from '../forms.js';
import { addressOf, insuranceOf, kindNamed, pluralOf, recordTable, shown, statusOf } from '../kinds.js';
import { readDebts } from '../Money/owed.js';
import { claimSection, debtSection, yearSection } from '../Money/person.js';
import { tableActions } from '../Pages/imports.js';
import { readerTable } from '../Pages/readings.js';
import { factsSection, proofSection } from '../Pages/record.js';
import {
  ageWarning, badge, button, closeDialogs, columns, dialog, heading, listBadge, message, note, pairs,
  printButton, recorded, section,
} from '../parts.js';
import { list, read } from '../Proofs/ledger.js';
import { decode, fieldOf } from '../Proofs/schemas.js';
import { go, redraw } from '../router.js';
import { isPermitted, stepButtons, stepDialog } from '../steps.js';
import { timeline } from '../timeline.js';
import { counted, day, dayAt, t, word, yuan } from '../words.js';
import { qrCode } from './qr.js';
import { residentsPage } from './residents.js';

const STANDING = 'yilian.accounts.v1.Standing';
/** These hold at once, and only the trail shows their confirmation. */
const CONFIRMED_LATER = ['AID', 'FILING', 'LICENCE'];

/** Who was looked up, by tag. In memory only: an address has a random handle and nothing else. */
const holders = new Map();

// An invoice's code and number are 18 digits too, but seldom have a birthday in the middle.
export const isIdentityNumber = (text) => /^\d{6}(19|20)\d\d[01]\d[0-3]\d{4}[\dX]$/i.test(text);

// ISO 7064, MOD 11-2.
const hasCheckDigit = (text) =>
  [...text].reduce((sum, sign) => (2 * sum + (/\d/.test(sign) ? Number(sign) : 10)) % 11, 0) === 1;

export const identityControl = () => textControl('person', word('person'), '', { class: 'masked' });

/** The address of an account's page. `who` is what was typed, if anything was. */
export function accountAddress({ key }, who = { account: key }) {
  const known = holders.get(key);
  const handle = known?.handle ?? `~${randomName().slice(0, 12)}`;
  if (!known || !who.account) holders.set(key, { key, who, handle });
  return addressOf({ kind: kindNamed('account'), key });
}

export async function lookUp(who) {
  const { account: key } = await call('POST', '/persons', who);
  return go(accountAddress({ key }, who));
}

/** A number that leads to no account may be any other record's. */
async function lookUpPhone(phone) {
  const { account: key } = await call('POST', '/persons', { person: phone });
  const { value } = await read(kindNamed('account'), key);
  return value ? go(accountAddress({ key }, { person: phone })) : go('/find', { text: phone });
}

/** The way from a record to the page of its person. Only index-key holders' proofs name them. */
export function personButton({ closed = [] }) {
  const subject = closed?.length > 0 && kindNamed('account')
    && decode('yilian.records.v1.Subjects', closed).subjects.find(({ part }) => part === 'PERSON');
  return subject?.tag && button(t('参保人', 'The person'), () => go(accountAddress({ key: subject.tag })));
}

const isPhone = (text = '') => /^1[3-9]\d{9}$/.test(text);

/** The name is sealed in the account. It is opened once for each visit, and that is logged. */
async function profileOf(record) {
  const head = record.value?.head;
  if (!hasRole('opener') || !(head?.contents.length > 0) || !hasOwnRight(head)) return {};
  const { files } = await contents(record, { purpose: 'account show' }).catch(() => ({ files: [] }));
  return Object.fromEntries(files.flatMap(({ fields }) => fields ?? []).map(({ key, value }) => [key, value]));
}

function nameDialog({ key }) {
  dialog(t('登记姓名', 'Enter the name'), note(t('姓名加密保存，链上没有明文。', 'The name is sealed; the ledger has no plain text of it.')),
    form([textControl('name', t('姓名', 'Name'))], t('登记', 'Enter'), async (values) => {
      await call('POST', `/account/${key}/name`, values);
      closeDialogs();
      await redraw({});
    }));
}

/** A reviewer who came from the queue has seen neither a name nor a number. */
const isIdentified = (key) => Boolean(holders.get(key)?.isNamed) || !holders.get(key)?.who.account;

function identification({ key, value }) {
  const waits = value.changes.length > 0
    || value.standings.some(({ kind, status }) => status === 'PROPOSED' || CONFIRMED_LATER.includes(kind));
  if (!waits || isIdentified(key) || !hasRole('reviewer')) return null;
  const label = t('材料上的身份证号或单位代码', "The identity number or unit's code on the papers");
  return section(t('复核之前：是谁的材料？', 'Before you confirm: whose papers are these?'), null,
    form([textControl('person', label, '', { class: 'masked' })], t('核对', 'Compare'), async ({ person }) => {
      for (const who of [{ person }, { unit: person }]) {
        if ((await call('POST', '/persons', who)).account !== key) continue;
        accountAddress({ key }, who);
        return redraw({});
      }
      throw new Problem({ code: 'request.invalid', field: 'person' }).saying(
        t('这个账户不是材料上的人。', 'This account belongs to somebody else.'),
        t('请核对号码。号码无误的，不要复核，请告知登记的同事。', 'Check the number. If it is right, do not confirm the entry, and tell its author.'));
    }));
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

async function recordPage(kind, { key: handle, state }) {
  const holder = [...holders.values()].find((one) => one.handle === handle);
  if (!holder) return listPage();
  const [record, person] =
    await Promise.all([read(kind, holder.key), call('POST', '/persons', holder.who)]);
  const lists = await Promise.all(person.lists.map(async ({ kind: name, year, namespace, key }) =>
    ({ year, kind: kindNamed(name), ...await list(kindNamed(name), namespace, key) })));
  lists.sort((a, b) => desk.kinds.indexOf(a.kind) - desk.kinds.indexOf(b.kind) || b.year - a.year);
  const records = lists.flatMap((one) => one.records);
  const ofClaims = lists.filter((one) => one.kind.name === 'claim');
  const claims = ofClaims.flatMap((one) => one.records);
  const [profile, debts] = await Promise.all([state.profile ??= profileOf(record),
    claims.some(({ value }) => value.debt || value.overpaid.length > 0) ? readDebts() : []]);
  holder.isNamed = Boolean(profile.name);
  const own = debts.filter(({ claim }) => claims.some(({ key }) => key === claim));
  const number = profile.person ?? holder.who.person;
  // A phone number is no owner's number, so nothing is recorded under it.
  const who = holder.who.unit ? holder.who : number && !isPhone(number) && { person: number };
  const wide = [
    debtSection(own), lists.map((one) => one.kind.doubts?.(one.records)),
    kindNamed('claim') && (claims.length > 0 || !holder.who.unit) && claimSection(ofClaims, own),
    number && desk.rulesVersion > 2 && yearSection(number,
      lists.filter((one) => ['invoice', 'settlement'].includes(one.kind.name)).map(({ year }) => year)),
    merged(lists.filter((one) => !ofClaims.includes(one))).map(listSection),
    await readings([record, ...records]),
  ];
  const owedFen = own.reduce((sum, { fen }) => sum + fen, 0);
  const owing = owedFen > 0 && h('strong.bad', t(`欠款 ${yuan(owedFen)}。`, `Owes ${yuan(owedFen)}. `));
  const ending = numberEnd(who || holder.who);
  const named = { above: profile.name ? ending : word('account'), title: recorded(profile.name) || ending };
  if (!record.value) {
    const answer = [owing, t('还没有开立账户。', 'No account was opened yet.')];
    const actions = who && isPermitted(kind, 'checkIdentity') && button(t('开户', 'Open an account'),
      () => openDialog(who), { key: 'O', look: 'main' });
    return [heading({ ...named, answer, actions }), wide];
  }
  const { tone, answer = [statusOf(record), t('。', '.')] } = verdict(record);
  const registers = isPermitted(kind, 'checkIdentity');
  return [
    ageWarning([record.proof]),
    heading({
      ...named, tone, answer: [owing, answer],
      actions: [
        registers && !profile.name && hasRole('opener') && button(t('登记姓名', 'Enter the name'), () => nameDialog(record)),
        who && hasRole('registrar') && button(t('出示授权码', 'One-time code'), () => showCode(who), { key: 'C' }),
        stepButtons(record), printButton()],
    }),
    identification(record),
    columns([wide, timeline(record)],
      [standings(record), totals(lists), latestCheck(record), proofSection(record), factsSection(record)]),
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
  pairs(lists.filter(({ kind }) => !kind.isPersonal && kind.name !== 'claim')
    .map(({ kind, year, inForce, fen, records }) => [`${pluralOf(kind)} ${year}`, [
      inForce, t(' 件', ''), fen.length > 0 && ` · ${yuan(fen[0])}`,
      records.length > inForce
        && h('small', t(`另有 ${records.length - inForce} 件不计入`, `${records.length - inForce} more do not count`))]])));

async function readings(records) {
  // The proven value counts openings, so the trails of the others have nothing to tell.
  const opened = records.filter(({ value }) => value?.head?.openings.length > 0);
  const trails = await Promise.all(opened.map(({ kind, key }) => read(kind, key)));
  const uses = trails.flatMap((record) => record.events
    .filter(({ operation }) => operation === 'use').map((event) => ({ record, event })))
    .sort((a, b) => b.event.timeMs - a.event.timeMs);
  return section(t('谁调阅过', 'Who read what'), badge('proven'),
    uses.length === 0 ? note(t('没有人调阅过本页的记录。', 'Nobody read the records on this page.'))
      : h('details.fold', h('summary', t(`${uses.length} 次调阅`, counted(uses.length, 'reading'))),
        readerTable(uses, records[0].proof.timeMs)),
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

/** The entry of a standing payee: only a second typing confirms it. */
const isPayee = ({ number }) => /^payee-[0-9a-f]{24}$/.test(number);

function standings(record) {
  const { value, kind } = record;
  const said = (one, name) => shown(fieldOf(STANDING, name), one[name]);
  const offer = (name, title, one) => kind.steps.filter((step) => step.name === name && step.permitted)
    .map((step) => button(title, () => stepDialog(record, step, { kind: one.kind, number: one.number }), { look: 'plain' }));
  const waits = (one) => one.status === 'PROPOSED' || value.changes.includes(one)
    || (one.status === 'IN_FORCE' && CONFIRMED_LATER.includes(one.kind));
  return section(t('身份与待遇', 'Status entries'), null,
    value.standings.length === 0 ? note(t('没有登记。', 'None is recorded.'))
      : pairs([...value.standings, ...value.changes].map((one) => [[said(one, 'kind'), ' ', one.number], [
        value.changes.includes(one) ? t('修改待复核', 'Change proposed') : said(one, 'status'),
        h('small', `${one.place} · ${day(one.fromDate)} – ${day(one.untilDate || '')}`),
        one.scope && h('small', one.kind === 'ENROLMENT' ? insuranceOf(one.scope) : recorded(isPayee(one) ? one.scope.split(' ', 3).join(' ') : one.scope)),
        h('div.remedies', waits(one) && !isPayee(one) && one.by !== desk.member && isIdentified(record.key)
          && offer('confirmStanding', t('复核', 'Confirm'), one),
          one.status !== 'ENDED' && !value.changes.includes(one) && offer('endStanding', t('终止', 'End'), one)),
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

function numberEnd({ person, unit } = {}) {
  const end = (person ?? unit)?.slice(-4);
  if (isPhone(person)) return t(`手机尾号 ${end}`, `Phone ending in ${end}`);
  return end ? t(`证件尾号 ${end}`, `Number ending in ${end}`) : word('account');
}

const title = (key) => numberEnd(holders.get(key)?.who);

export const account = {
  words: {
    account: ['账户'], residents: ['居民名单', 'Residents'], 'account.open': ['开户', 'Opened'], close: ['注销', 'Close account'],
    addTag: ['登记手机号', 'Enter a phone number', 'Phone number or code entered'],
    endTag: ['解除手机号', 'Remove a phone number', 'Phone number or code removed'], standing: ['身份与待遇', 'Status entry'],
    checkIdentity: ['柜台核验', 'Check at the counter'], recordCheck: ['机构核验', 'Check by a provider'],
    adoptFiling: ['接收异地备案', 'Enter a filing'], sendFiling: ['发送异地备案', 'Send a filing'],
    reportVoucher: ['上报结算凭证', 'Report a voucher'], payee: ['用 account payee 再录一次发放账户', 'Type the standing payee again, with account payee'],
    answerQuery: ['答复他链查询', 'Answer a query'], passDocument: ['转发文件', 'Pass a document on'],
    shareCodes: ['同步目录与政策', 'Share codes between chains'],
    setStanding: ['登记身份与待遇'], confirmStanding: ['复核身份与待遇'], endStanding: ['终止身份与待遇'],
    moveEnrolment: ['转移参保'], ID_CARD: ['身份证', 'Identity card'], SMS: ['短信', 'SMS'],
    BLACK: ['黑名单', 'Blacklist'], WHITE: ['白名单', 'Whitelist'],
  },
  isPersonal: true,
  handle: (key) => holders.get(key)?.handle ?? '',
  addressOf: accountAddress,
  further: [],
  keys: { setStanding: 'S', confirmStanding: 'A' },
  versionOf: ({ events }) => Number(events.at(-1).sequence) + 1,
  hides: (step, { key }) => step === 'confirmStanding' && !isIdentified(key),
  proposes: () => ({ standing: { status: null, by: null }, check: { timeMs: null }, tag: null }),
  details: { setStanding: 'yilian.accounts.v1.SetStanding' },
  recognise(text) {
    const person = text.replace(/^(\d{6})[\s-]+(\d{4}) ?(\d{4})[\s-]+/, '$1$2$3').toUpperCase();
    const phone = text.replace(/^\+?86|[\s-]/g, '');
    if (isPhone(phone)) return () => lookUpPhone(phone);
    return isIdentityNumber(person) && hasCheckDigit(person) && (() => lookUp({ person }));
  },
  hint: () => t('身份证号，或登记过的手机号（保管岗）', 'An identity number or an entered phone number (index-key holders only)'),
  pages: { residents: residentsPage },
  title, verdict, recordPage, listPage,
};
