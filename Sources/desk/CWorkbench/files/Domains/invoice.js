// May I pay on this invoice, and how much?

import { call, desk, pathOf } from '../api.js';
import { h, joined, svg } from '../dom.js';
import { addressOf, kindNamed, linkTo, organisation } from '../kinds.js';
import { readVisible } from '../Money/evidence.js';
import { recordPage } from '../Pages/record.js';
import { button, message, note, recorded, section, table } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { amount, DAY_MS, listed, t, time, word, yuan } from '../words.js';
import { isIdentityNumber, personButton } from './account.js';
import { shares } from '../verifier/src/money.js';
import { endingOf } from './shares.js';

const named = (code, number) => ({ kind: kindNamed('invoice'), key: `${code}:${number}` });
const isOurs = ({ unit, chain }) => unit === desk.organisation && !chain;
const unitOf = ({ unit, chain }) =>
  (chain ? unit + t('（他链）', ' (another chain)') : organisation(unit));
const stranger = () => t('他链单位', 'a unit of another chain');
const holdOf = ({ value: { hold }, proof }) => (hold?.expiresMs > proof.timeMs ? hold : null);

/** How much was posted, and by whom, as a sentence. */
function reimbursed(value) {
  const { posted, elsewhere } = shares(value);
  const units = new Map(value.postings.map((one) => [one.unit + one.chain, unitOf(one)]));
  const who = joined([...units.values(), elsewhere > 0 && stranger()], t('、', ', '));
  return posted > 0 && t([who, `已报销 ${yuan(posted)}。`],
    [`${yuan(posted)} was already reimbursed by `, who, '. ']);
}

/** Why nothing at all can be paid on it, if that is so. */
function ending(value) {
  const related = value.relatedNumber && linkTo(named(value.relatedCode, value.relatedNumber));
  const cause = endingOf(value);
  if (!cause) return null;
  const more = related
    && { reversed: t('红票：', 'Red invoice: '), red: t('冲销：', 'It reverses ') }[cause.name];
  return {
    brief: cause.brief, tone: cause.name === 'red' ? '' : 'bad',
    answer: [cause.brief, t('，不能使用。', '; it cannot be used. '), more && [more, related]],
  };
}

function verdict(record) {
  const { value, proof } = record;
  const [ended, hold, { left, posted }] = [ending(value), holdOf(record), shares(value)];
  if (ended) return ended;
  const paid = reimbursed(value);
  if (left === 0) {
    const brief = t('已全部报销', 'Reimbursed in full');
    return { tone: 'wait', brief, answer: [brief, t('，不能再报。', '; nothing is left. '), paid] };
  }
  if (hold ? !isOurs(hold) : value.use?.lockedUntilMs > proof.timeMs) {
    const who = hold ? unitOf(hold) : stranger();
    const until = time(hold?.expiresMs ?? value.use.lockedUntilMs);
    return {
      tone: 'wait', brief: t('已锁定', 'Locked'),
      answer: [paid, t([who, `锁定到 ${until}。请等解锁或与其联系。`],
        ['Locked by ', who, ` until ${until}. Wait or ask them.`])],
    };
  }
  const differs = value.link?.differing.length > 0;
  const valid = posted > 0 ? t(`已报销 ${yuan(posted)}`, `${yuan(posted)} reimbursed`)
    : t('有效', 'Valid');
  return {
    tone: differs || paid ? 'wait' : '', brief: differs ? t('与结算不符', 'Differs') : valid,
    answer: [
      paid || t('票据有效，', 'Valid; '),
      h('strong', t(`还可报销 ${yuan(left)}`, `${yuan(left)} can still be reimbursed`)), t('。', '. '),
      differs && t('与结算不符，请先核对。', 'It differs from its settlement; check first. '),
      hold && t(`本单位锁定到 ${time(hold.expiresMs)}。`, `You hold it until ${time(hold.expiresMs)}.`),
    ],
  };
}

const figure = ({ value }) => [
  openClaims.map((claim) => message('wait', h('p', t('这张票据在报销单 ', 'This invoice is in the claim '),
    linkTo(claim), t(' 里，入账随其终审办理。', ', whose approval posts on it. '),
    claim.value && claim.kind.verdict(claim).answer))),
  bar(value), value.link?.settlement && h('div.linked', comparison(value.link)),
];

function bar(value) {
  const total = value.facts.amountFen;
  if (ending(value) || total === 0) return null;
  const { fund, posted, left } = shares(value);
  const parts = [
    ['fund', 0, fund, t('基金已付', 'paid by the fund')],
    ['posted', fund, posted, t('已入账', 'posted')],
    ['left', fund + posted, left, t('还可报销', 'still open')],
  ];
  const percent = (fen) => `${100 * fen / total}%`;
  return h('div.shares',
    svg('svg', { 'aria-hidden': 'true' }, parts.map(([look, from, fen]) =>
      svg(`rect.${look}`, { x: percent(from), width: percent(fen), y: 1, height: 12 }))),
    h('ul', h('li', h('b', amount(total)), h('small', t('票面金额（元）', 'Amount (¥)'))),
      parts.map(([look, , fen, label]) =>
        h('li', h('b', amount(fen)), h('small', h(`i.${look}`), label)))),
    value.head.origin && note(t('这是他链票据的副本，以开票链为准。',
      'This is a copy; the chain that recorded the invoice has the last word.')));
}

const sections = ({ value: { postings } }) =>
  postings.length > 0 && section(t('谁报销过', 'Who reimbursed it'), null, table(
    [t('单位', 'Unit'), word('postingId'), t('时间', 'Time'), { right: t('金额（元）', 'Amount (¥)') }],
    postings.map((one) =>
      [unitOf(one), recorded(one.postingId), time(one.timeMs), amount(one.amountFen)])));

function comparison({ settlement, differing, accepted = [] }) {
  const other = linkTo({ kind: kindNamed('settlement'), key: settlement });
  if (accepted.length > 0) {
    return note(t('与结算 ', 'Differs from settlement '), other,
      t(' 不符，已经两人认可：', ', which two members accepted: '), listed(accepted.map((name) => word(name))));
  }
  const fields = listed(differing.map((name) => word(name)));
  return fields
    ? message('wait',
      h('p', t('与结算 ', 'Differs from settlement '), other, t(' 不符：', ': '), fields))
    : note(t('已与结算核对一致：', 'Agrees with settlement '), other);
}

/** What may be a double claim among one person's invoices. The ledger allows both. */
function doubts(records) {
  const valid = records.filter(({ value }) => !ending(value));
  const visit = ({ value: { facts } }) => [facts.issueDate, facts.amountFen].join();
  const twins = [...new Set(valid.map(visit))]
    .map((same) => valid.filter((one) => visit(one) === same)).filter(({ length }) => length > 1);
  const doubt = (text, some) => message('wait', h('p', text, joined(some.map(linkTo), ', ')));
  const repeated = valid.filter(({ value }) => value.postings.length > 1);
  return [
    twins.map((some) => doubt(t('日期和金额都相同，请核对是否重复：',
      'Same day and amount; check for a double claim: '), some)),
    repeated.length > 0 && doubt(t('报销过不止一次，合计未超票面：',
      'Reimbursed more than once, within its amount: '), repeated),
  ];
}

/** The invoice that a typed or scanned text names, with the facts that a QR code states. */
export function invoiceIn(text) {
  const typed = /^(\d{8})[\s:·-]*(\d{10})$/.exec(text);
  if (typed && !isIdentityNumber(text)) return named(typed[1], typed[2]);
  if (!/^CZ-EI-[^,]*(,[^,]*){6}/i.test(text)) return null;
  const [, , code, number, , date, sum] = text.split(',');
  const file = { code, number, issueDate: Number(date), amountFen: Math.round(100 * sum) };
  return { ...named(code, number), file };
}

function recognise(text) {
  const found = invoiceIn(text);
  return found && (() => go(addressOf(found), { file: found.file }));
}

/** The open claims of the invoice on the screen. Their approval posts exactly what they grant. */
let openClaims = [];

async function invoicePage(kind, visit) {
  const asks = kindNamed('claim') && ['handler', 'reviewer', 'reimburser'].some(worksAs);
  const answer = asks && await call('GET', `${pathOf(kind, visit.key)}/claims`);
  const keys = answer.claims ?? [];
  const known = await readVisible(keys.map((key) => `claim/${key}`));
  openClaims = keys.map((key) => known.find((one) => one.key === key) ?? { kind: kindNamed('claim'), key });
  return recordPage(kind, visit);
}

const claimButton = ({ key }, text) => worksAs('handler') && kindNamed('claim')
  && button(text, () => go('/claim/new', { invoices: [key] }), { key: 'C', look: 'main' });

function claimAction(record) {
  if (openClaims.length > 0) {
    return button(t('打开报销单', 'Open the claim'), () => go(addressOf(openClaims[0])), { key: 'B' });
  }
  return !ending(record.value) && shares(record.value).left > 0
    && claimButton(record, t('新建报销', 'New claim'));
}

export const invoice = {
  words: {
    invoice: ['票据'], putBlue: ['开具并上链', 'Issued and recorded'], RECORDED: ['已上链'],
    putRed: ['红票上链', 'Red invoice recorded'], putDetail: ['附加文件', 'File added'],
    reverse: ['冲红', 'Reversed'], restore: ['恢复', 'Restored'], REVERSED: ['已冲红'],
    lock: ['锁定', 'Lock', 'Locked'], unlock: ['解锁', 'Unlock', 'Unlocked'],
    post: ['入账', 'Post', 'Posted'], unpost: ['撤销入账', 'Undo posting', 'Posting undone'],
    print: ['登记打印', 'Log a print'], exchangePaper: ['换开纸票', 'Exchange for paper'],
    reportPayment: ['登记支付', 'Report payment', 'Payment reported'],
    share: ['共享至他链', 'Share', 'Shared with another chain'],
    matchPayer: ['按手机号匹配交款人', 'Match the payer', 'Payer matched by phone'],
    confirmPayer: ['确认交款人', 'Confirm the payer', 'Payer confirmed'],
    confirmEvidence: ['已核验来源链的证据', "Its origin's evidence checked"],
    stateFunds: ['已登记其他基金支付', 'Other funds stated'],
    supply: ['已补统筹基金支付金额', "Fund's share supplied"],
    pass: ['转交开票链', 'Passed on to the origin'],
    replace: ['由来源链的票据取代', "Replaced by its origin's"],
    join: ['纸票与电子票据合并记账', 'Joined with its paper or e-invoice'],
    reportPaper: ['向来源链登记纸票入账', "Report a paper's postings"],
    tellPaper: ['通知报销纸票的省份', "Tell the paper's province"],
    'invoice.reserve': ['预留基金支付', "Funds' share reserved"],
    'invoice.copy': ['副本送达', 'Copy', 'Copy arrived'],
    refuseShare: ['他链拒收', 'Refused by the other chain'],
    reservePaper: ['其纸票已用于报销', 'Its paper claimed'],
    uploadSettlement: ['上传结算', 'Its settlement reported'],
    recordRed: ['登记红票', 'Record a red invoice'],
    transferPostings: ['向来源链移交入账', 'Send postings to the origin'],
    ask: ['查验'], reply: ['答复'], unsettle: ['结算已撤销', 'Settlement ended'],
    amountFen: ['金额'], postingId: ['凭证号', 'Voucher'], region: ['区划'], prints: ['打印次数'],
    institutionName: ['开票单位', 'Institution name'], paperCode: ['纸票代码'], paperNumber: ['纸票号码'],
    signed: ['签章', 'Seal'], NOT_CHECKED: ['未核验'], NOT_SIGNED: ['未签章'], VERIFIED: ['已核验'],
    NOT_CHECKABLE: ['无法核验'], id: ['结算ID', 'Settlement id'],
  },
  title: (key) => key.replace(':', ' · '),
  nameOf: ({ value: { facts } }) => joined([recorded(facts.institutionName), yuan(facts.amountFen)]),
  columns: ['institutionName', 'issueDate', 'amountFen'],
  further: ['prints'],
  details: {
    lock: 'yilian.invoices.v1.Lock', post: 'yilian.invoices.v1.Post',
    unpost: 'yilian.invoices.v1.Unpost', exchangePaper: 'yilian.invoices.v1.ExchangePaper',
  },
  listActions: () => [
    button(t('与结算不符', 'Differing'), () => go('/invoice?comparison=DIFFERS')),
    button(t('未核对', 'Not compared'), () => go('/invoice?comparison=NOT_COMPARED')),
  ],
  keys: { lock: 'L', unlock: 'U', post: 'B', confirmPayer: 'A' },
  hides: (step) => step === 'post' && openClaims.length > 0,
  proposes: (step, { value }) => ({
    // A copy is locked and posted on its origin too, where the desk knows who sent it.
    channel: value.head.origin?.channel || null, recipient: null,
    ...{
      lock: { expiresMs: Date.now() + DAY_MS },
      post: { amountFen: shares(value).left },
      unpost: value.postings.find(isOurs), reportPayment: value.postings.find(isOurs),
    }[step],
  }),
  // The value tells only of the last comparison.
  differs: (event, { value, events }) => value.link?.differing.length > 0
    && event === events.filter(({ operation }) => operation === 'link').at(-1),
  query: (text) => (/^\d{10}$/.test(text) ? { number: text } : null),
  hint: () => t('8 位代码加 10 位号码、号码，或二维码', 'Code and number, the number, or the QR code'),
  recordPage: invoicePage,
  actions: (record) => [personButton(record), claimAction(record)],
  whenAbsent: (record) => claimButton(record, t('向开票链调取，新建报销', 'Fetch it for a new claim')),
  verdict, figure, sections, doubts, recognise,
};
