// The page of any record. Its kind may add a verdict, a figure and further sections.

import { pathOf, request } from '../api.js';
import { sheetText } from '../Checker/sheet.js';
import { fileName, openButton } from '../contents.js';
import { download, fill, h } from '../dom.js';
import { qrCode } from '../Domains/qr.js';
import { fourEyes } from '../eyes.js';
import { factsIn, factsOf, headline, labelOf, member, rowsOf, shown, statusOf } from '../kinds.js';
import { chainInWords } from '../messages.js';
import {
  ageWarning, badge, blockLink, button, columns, heading, link, message, note, pairs, payNothing,
  printButton, proofBadge, proofButton, recorded, section, signedBy,
} from '../parts.js';
import { isOriginal } from '../Proofs/commitment.js';
import { read } from '../Proofs/ledger.js';
import { fieldsOf, isEnum, isMessage } from '../Proofs/schemas.js';
import { stepButtons } from '../steps.js';
import { timeline } from '../timeline.js';
import { counted, duration, listed, t, time, word } from '../words.js';
import { CUT_OFF_MS, LATE_MS } from './channels.js';

export async function recordPage(kind, { key, state }) {
  const record = await read(kind, key);
  if (!record.value) return absence(record);
  await kind.prepare?.(record, state);
  const canOpen = record.value.head?.contents.length > 0;
  const { bytes, blinding } = state.original ?? {};
  return [
    record.kind.alerts?.(record),
    await isOriginal(record, bytes, blinding)
      ? message('', badge('original'), ' ',
        t('文件与登记时的原件逐字节相同。', 'The file is byte for byte the one that was recorded.'))
      : state.file && comparison(record, state.file),
    recordHeading(record, canOpen && openButton(record, state.consent, 'O'),
      kind.actions?.(record)),
    originNote(record), lackedContents(record), fourEyes(record), kind.figure?.(record),
    columns([kind.sections?.(record), timeline(record)],
      [proofSection(record), factsSection(record)]),
  ];
}

/** A copy says where it is from, and how old its news may be. */
export function originNote({ news }) {
  if (!news) return null;
  const origin = news.name ? chainInWords(news.name) : recorded(news.chain.slice(0, 8));
  const way = news.hub && t(['，经', chainInWords(news.hub), '转发'], [', passed on by ', chainInWords(news.hub)]);
  const start = [t(['这是', origin, '记录的副本'], ['This is a copy from ', origin]), way, t('。', '. ')];
  if (news.ageMs < CUT_OFF_MS) {
    const age = t(`据路由报告，那里最近 ${duration(news.ageMs)}的变动可能还没有送到。`,
      `A router reports that changes of the last ${duration(news.ageMs)} may not have arrived.`);
    return news.ageMs < LATE_MS ? note(start, age) : message('wait', h('p', start, age));
  }
  return payNothing('wait', h('p', start, h('strong', news.ageMs === undefined
    ? t('不知道那里的消息有多旧，它可能已被更改。', 'The age of its news is unknown, so it may have changed there.')
    : t(`已有 ${duration(news.ageMs)}没有那里的消息，它可能已被更改。`,
      `No news has come from there for ${duration(news.ageMs)}, so it may have changed.`)),
  ' ', link('/network', t('查看网络', 'See the network'))));
}

// As in contracts/records/Record.swift.
export function lackedContents({ value: { head, status } }) {
  const { sequence, contents = [] } = head?.origin ?? {};
  return !Number(sequence) && contents.length > 0 && status !== 'ANNULLED' && message('wait', t(
    `这是副本，有 ${contents.length} 份原件没有送到。请向来源链的保管方索取。`,
    `This copy lacks ${counted(contents.length, 'file')}. Ask the owner on its chain of origin.`));
}

export function recordHeading(record, ...actions) {
  const { tone, answer = [statusOf(record), t('。', '.')] } = record.kind.verdict?.(record) ?? {};
  return [ageWarning([record.proof]), heading({
    above: record.kind.nameOf && word(record.kind.name), title: headline(record), answer, tone,
    actions: [actions, stepButtons(record), printButton()],
  })];
}

export const absence = (record) => [
  ageWarning([record.proof]),
  heading({
    title: headline(record), tone: 'wait',
    answer: t('账本里没有这条记录。请核对号码。', 'No such record on the ledger. Check the number.'),
    actions: record.kind.whenAbsent?.(record),
  }),
  proofBadge({ ...record.proof, name: fileName(record) }, t('证明不存在', 'Proven absent')),
];

async function saveCertificate(record) {
  const response = await request('GET', `${pathOf(record.kind, record.key)}/certificate`);
  download(`${fileName(record)}-${t('存证证明', 'certificate')}.pdf`, await response.blob());
}

// Printing cannot wait for the desk, so the code is drawn before. A sheet without it is still true.
function sheetCode(record) {
  const place = h('span');
  qrCode(sheetText(record)).then((code) => {
    code.setAttribute('class', 'sheet-code');
    fill(place, code);
  }, () => {});
  return place;
}

export function proofSection(record) {
  const proof = { ...record.proof, name: fileName(record) };
  return section(t('本页验证了什么', 'What this page checked'), proofBadge(proof),
    pairs([
      [t('本浏览器核对', 'Checked by this browser'), signedBy(proof)],
      [[t('区块 ', 'Block '), blockLink(proof.height)], time(proof.timeMs)],
    ]),
    h('p.printed.digest', sheetCode(record), h('small', t('区块摘要', 'Digest of the block')),
      h('code', proof.digest)),
    h('div.actions.apart',
      button(t('出具存证证明', 'Certificate'), () => saveCertificate(record), { look: 'plain' }),
      proofButton(proof, 'plain'), link('/help/proof', t('证明说明什么', 'What a proof says'))));
}

export function factsSection(record) {
  const { kind, value } = record;
  const isFurther = ({ name }) =>
    kind.further?.includes(name) ?? !['head', 'facts', 'status', 'custody', 'workers'].includes(name);
  return section(t('登记内容', 'Facts'), null, pairs([
    ...rowsOf(factsOf(kind), factsIn(record)), ...rowsOf(fieldsOf(kind.value).filter(isFurther), value),
    value.head && [word('owner'), member(value.head.owner)],
    ...(value.head?.readers ?? []).map((one) => [t('长期授权单位', 'Reader'), member(one.member)]),
  ]));
}

// A print states only some facts. Enums are the recorder's findings, and not the file's.
const statements = (fields, file, ledger) => fields.flatMap((field) => {
  const [said, proven] = [file?.[field.name], ledger?.[field.name] ?? null];
  if (!said || field.repeated || isEnum(field.type)) return [];
  if (isMessage(field.type)) return statements(fieldsOf(field.type), said, proven);
  return [{ field, said, proven }];
});

function comparison({ kind, value }, file) {
  const all = statements(factsOf(kind), file, value.facts);
  const differing = all.filter(({ said, proven }) => said !== proven);
  const names = listed(all.map(({ field }) => labelOf(field)));
  const scope = h('p', t(`只核对了${names}。交款人、签章和其余内容没有核对。`,
    `Compared: ${names}. The payer, the signature and the rest were not.`));
  if (differing.length === 0) {
    return message('', t(`文件中的 ${all.length} 项与链上一致。`,
      `${all.length} facts in the file agree with the ledger.`), scope);
  }
  return payNothing('bad', h('strong', t('文件与链上不符。不要据此付款。',
    'The file differs from the ledger. Pay nothing on it.')),
  differing.map(({ field, said, proven }) => note(labelOf(field), t('：文件 ', ': file '),
    shown(field, said), t('，链上 ', ', ledger '), shown(field, proven) || '–')), scope);
}
