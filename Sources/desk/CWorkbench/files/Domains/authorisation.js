// A consent from its request to its end (docs/spec/26-authorisations.md).

import { call, desk, randomName } from '../api.js';
import { openButton } from '../contents.js';
import { h } from '../dom.js';
import { control, form, textControl } from '../forms.js';
import { addressOf, factsOf, kindNamed, linkTo, pluralOf, purposeOf, unitOf } from '../kinds.js';
import { absence, proofSection, recordHeading } from '../Pages/record.js';
import { button, columns, dialog, icon, note, pairs, section } from '../parts.js';
import { read, search } from '../Proofs/ledger.js';
import { go, redraw } from '../router.js';
import { isPermitted, take } from '../steps.js';
import { detailsOf, timeline } from '../timeline.js';
import { DAY_MS, dayAt, t, time, word } from '../words.js';
import { consentPage, isOver, isOursToRegister, terms } from './consent.js';
import { qrCode } from './qr.js';

const DECISION = 'yilian.authorisations.v1.Decision';
const inFours = (text) => text.match(/.{1,4}/g).join(' ');
const isUsedUp = ({ facts, used }) => facts.uses > 0 && used >= facts.uses;
const opensForUs = (record) => record.value.status === 'GRANTED' && !isOver(record)
  && record.value.facts.grantee === desk.organisation && !isUsedUp(record.value);

/** A consent in force that names a record. */
async function covering({ kind, key }) {
  const query = { status: 'GRANTED', grantee: desk.organisation, 'expiresMs.min': Date.now() };
  for (;;) {
    const { records, cursor } = await search(kindNamed('authorisation'), query);
    const found = records.find((one) =>
      opensForUs(one) && one.value.facts.records.includes(`${kind.namespace}/${key}`));
    if (found || !cursor) return found;
    query.cursor = cursor;
  }
}

function verdict(record) {
  const { status, facts } = record.value;
  const waiting = (answer, brief) => ({ tone: 'wait', answer, brief });
  if (status === 'REVOKED') {
    return waiting(t('授权已撤回，不能再打开。', 'Consent was revoked; it no longer opens.'));
  }
  if (status === 'REFUSED') {
    const reason = record.events.slice(-1).map((event) => detailsOf(record.kind, event));
    return waiting([t('没有得到同意。可以请其自带材料。', 'Declined. They can bring the papers. '), reason]);
  }
  if (isOver(record)) return waiting(t('已到期，请重新申请。', 'Expired; ask again.'), t('已到期', 'Expired'));
  if (isUsedUp(record.value)) {
    return waiting(t('次数已用完，请重新申请。', 'Used up; ask again.'), t('已用完', 'Used up'));
  }
  if (status === 'REQUESTED') {
    return waiting(facts.custodian ? t('等保管单位同意。', "Waits for the custodian's consent.")
      : t('等本人同意。', "Waits for the person's consent."));
  }
  const until = time(facts.expiresMs);
  return { answer: t(`已同意，${until} 前可以打开。`, `Consent was given; it opens until ${until}.`) };
}

function progress({ events }, waits) {
  const stage = (title, ...operations) => {
    const event = events.find(({ operation }) => operations.includes(operation));
    return h(event ? 'li.ok' : 'li', h('strong', event && icon('proven'), ' ', title),
      h('small', event ? time(event.timeMs) : '–'));
  };
  const since = time(events[0].timeMs);
  const consent = waits
    ? h('li.wait', h('strong', t('等同意', 'Waiting')), h('small', t(`${since} 起`, `since ${since}`)))
    : stage(t('同意', 'Consent'), 'accept', 'grant');
  return h('ol.strip', stage(t('申请', 'Request'), 'request'),
    consent, stage(t('首次调阅', 'First reading'), 'use'));
}

async function invitation({ key }) {
  const { url } = await call('GET', '/patientPage');
  const way = url
    ? t('请本人用手机扫码，核验身份后表示是否同意。也可以把此码带到登记其账户的窗口。',
      'The person scans this with a phone and answers there, or takes it to their registrar.')
    : t('请本人把此码带到登记其账户的窗口，核验身份后表示是否同意。',
      'The person takes this code to the registrar of their account, and answers there.');
  return section(t('给本人扫', 'For the person to scan'), null,
    h('div.invitation', await qrCode(url ? `${url}/consent/${key}` : key), h('div', h('p', way),
      note(t('扫不了？输入授权号：', 'No scanner? Type the number:')), h('code', inFours(key)),
      note(t('有了答复，本页会自己更新。', 'This page changes by itself when they have answered.')))));
}

function covered(record) {
  const { facts } = record.value;
  const opens = opensForUs(record);
  const rows = facts.records.map((name) => {
    const [namespace, ...rest] = name.split('/');
    const one = { kind: kindNamed(namespace), key: rest.join('/') };
    return one.kind
      && [word(namespace), h('div.apart', linkTo(one), opens && openButton(one, record))];
  });
  const byNumber = (kind) => form([textControl('key', word(kind.name) + t('编号', ' number'))],
    t('查询', 'Look up'), ({ key }) => go(addressOf({ kind, key }), { consent: record }));
  return (rows.length > 0 || opens) && section(t('授权的记录', 'Records that it covers'), null,
    rows.length > 0 ? pairs(rows) : facts.kinds.map(kindNamed).filter(Boolean).map(byNumber));
}

async function recordPage(kind, { key, every }) {
  const record = await read(kind, key);
  if (!record.value) return absence(record);
  const { status, facts } = record.value;
  const waits = status === 'REQUESTED' && !isOver(record);
  if (waits || status === 'GRANTED') {
    every(waits ? 1000 : 3000, async () => {
      if ((await read(kind, key)).events.length > record.events.length) await redraw();
    });
  }
  const ask = isOursToRegister(record) && button(t('请本人确认', 'Ask the person'),
    () => go(`/consent/${key}`), { key: 'A', look: 'main' });
  const invites = waits && !facts.custodian && facts.grantee === desk.organisation;
  return [
    recordHeading(record, ask), progress(record, waits),
    columns([invites && await invitation(record), covered(record), timeline(record)],
      [section(t('授权内容', 'What is asked'), null, terms(record)), proofSection(record)]),
  ];
}

/** With a `wanted` record it proposes that record's kind and day. */
function requestDialog(code, wanted) {
  const kind = kindNamed('authorisation');
  const record = { kind, key: randomName(), isNew: true };
  const ticks = desk.kinds.filter((one) => one.layout).map((one, index) =>
    control({ name: one.name, type: 'bool', title: pluralOf(one) },
      wanted ? one === wanted.kind : index === 0));
  const kinds = {
    name: 'kinds', read: () => ticks.filter((tick) => tick.read()).map(({ name }) => name),
    element: h('fieldset.ticks', h('legend', t('看什么', 'What')), ticks.map((tick) => tick.element)),
  };
  const now = Date.now();
  const dated = wanted && factsOf(wanted.kind).find((field) => unitOf(field) === 'day');
  const date = dated && wanted.value.facts[dated.name];
  const [purpose, ...limits] = Object.entries({
    purpose: '', fromDate: date || dayAt(now - 365 * DAY_MS), untilDate: date || dayAt(now),
    expiresMs: now + 7 * DAY_MS, uses: 10,
  }).map(([name, value]) =>
    control({ ...factsOf(kind).find((field) => field.name === name), required: true }, value));
  dialog(t('申请授权', 'Ask for consent'),
    code && note(t('已扫到本人的授权码。', "The person's one-time code was scanned.")),
    form([purpose, kinds, ...limits], t('申请', 'Request'), async (facts, say) => {
      await take(record, 'request', { facts, code }, say);
      await go(addressOf(record));
    }));
}

const askButton = (wanted, key) => isPermitted(kindNamed('authorisation'), 'request') && button(
  t('申请授权', 'Ask for consent'), () => requestDialog(undefined, wanted), { key, look: 'main' });

function recognise(text) {
  if (text.startsWith('yilian:')) return () => requestDialog(text);
  const key = text.replaceAll(' ', '').toLowerCase().replace(/^https?:\/\/[^/]+\/consent\//, '');
  return /^[\da-f]{32}$/.test(key) && (() => go(`/authorisation/${key}`));
}

export const authorisation = {
  words: {
    authorisation: ['授权'], request: ['申请', 'Request', 'Requested'],
    accept: ['登记同意', 'Consent', 'Consent given'], refuse: ['拒绝', 'Refuse', 'Refused'],
    askPerson: ['登记同意', 'Consent'], grant: ['授权'], answerUses: ['答复调阅', 'Answer readings'], registrars: ['信任的登记机构'],
  },
  isPersonal: true,
  title: (key) => inFours(key.slice(0, 8)).toUpperCase(),
  nameOf: ({ value }) => purposeOf(value.facts.purpose),
  columns: ['grantee', 'purpose', 'expiresMs'],
  details: {
    use: 'yilian.authorisations.v1.Use', approve: DECISION, refuse: DECISION, revoke: DECISION,
  },
  keys: { accept: 'A', refuse: 'R', revoke: 'W' },
  // A person answers on the consent page, and not by these buttons.
  hides: (step) => !['approve', 'accept', 'refuse', 'revoke'].includes(step),
  proposes: () => ({ person: null, unit: null }),
  listActions: () => askButton(null, 'A'),
  hint: () => t('授权号，或本人出示的授权码', "Its number, or a person's one-time code"),
  decisions: {
    answerUses: () => [t('本人已同意。要准许调阅吗？', 'Consent was given. Release the keys?'),
      t('准许调阅', 'Release the keys'), t('拒绝', 'Deny')],
  },
  pages: { consent: consentPage },
  verdict, recordPage, recognise, covering, askButton,
};
