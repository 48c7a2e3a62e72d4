// Settlements, and the daily reconciliation of an institution's books with its proven list.

import { joined } from '../dom.js';
import { control, form } from '../forms.js';
import {
  factsOf, insuranceOf, kindNamed, labelOf, linkTo, member, recordTable, statusOf,
} from '../kinds.js';
import {
  ageWarning, button, columns, failure, heading, link, listBadge, note, pairs, printButton, recorded,
  section,
} from '../parts.js';
import { list } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { offers, stepDialog } from '../steps.js';
import { counted, day, listed, t, word, yuan } from '../words.js';

/** As in Documents/Settlements/CodeList.swift. */
const INSURANCES = {
  310: ['职工基本医疗保险', 'Basic, employees'], 320: ['公务员医疗补助', 'Civil servants'],
  330: ['大额医疗费用补助', 'Large expenses'], 340: ['离休人员医疗保障', 'Retired veteran cadres'],
  350: ['一至六级残疾军人医疗补助', 'Disabled soldiers'], 370: ['企业补充医疗保险', 'Company supplement'],
  390: ['城乡居民基本医疗保险', 'Basic, residents'], 392: ['城乡居民大病医疗保险', 'Serious illness, residents'],
  510: ['生育保险', 'Maternity'],
};

const address = (query) => `/reconciliation?${new URLSearchParams(query)}`;

function verdict(record) {
  const { status, facts, pair } = record.value;
  if (!['SETTLED', 'CONFIRMED'].includes(status)) {
    return { tone: 'wait', answer: statusOf(record) + t('，不再计入。', '; it no longer counts.') };
  }
  if (pair?.differing.length > 0) {
    const brief = t('暂不计入月结', 'Held back from its month');
    const reasons = listed(pair.differing.map((name) => word(name)));
    return { tone: 'wait', brief, answer: `${brief}${t('：', ': ')}${reasons}` };
  }
  if (pair?.awaitsOrigin) {
    const brief = t('待来源链预留', 'Awaits its reservation');
    const answer = t('票据来源链预留基金支付金额之前，暂不计入月结。',
      "It counts in no month until its invoice's origin has reserved the funds' share.");
    return { tone: 'wait', brief, answer };
  }
  const [total, pooled] = [facts.totalFen, facts.pooledFen].map(yuan);
  const shares = t(`。共 ${total}，统筹基金支付 ${pooled}。`, `. The fund paid ${pooled} of ${total}.`);
  return { answer: statusOf(record) + shares };
}

function comparison({ inForce, fen: [proven = 0] }, typed) {
  const sum = t(`${inForce} 件，共 ${yuan(proven)}。`,
    `${counted(inForce, 'settlement')}, ${yuan(proven)}.`);
  if (!/^-?\d+$/.test(typed)) return { title: sum };
  if (Number(typed) === proven) return { title: t('账目一致：', 'The totals agree: ') + sum };
  const gap = yuan(Math.abs(typed - proven));
  const side = typed > proven ? t('多', 'above') : t('少', 'below');
  const title = t(`您的总额比链上${side} ${gap}。`, `Your total is ${gap} ${side} the ledger's.`);
  return { tone: 'bad', title };
}

async function reconciliation(kind, { query }) {
  const fact = (name) => factsOf(kind).find((field) => field.name === name);
  const names = ['institution', 'insurance', 'date'];
  const own = { ...fact('totalFen'), title: t('您账上的总额', 'Total in your books') };
  // The link on a settlement may bring a code of its place.
  const codes = new Set([...Object.keys(INSURANCES), query.insurance].filter(Boolean));
  const choices = { insurance: [...codes].map((name) => ({ name })) };
  const fields = names.map((name) => ({ ...fact(name), required: true, choices: choices[name] }));
  const question = section(t('您的账', 'Your books'), null, form(
    [...fields, own].map((field) => control(field, query[field.name])), t('对账', 'Compare'),
    (values) => go(address(values))));
  const asking = heading({ title: t('核对哪家机构、哪一天？', 'Which institution, and which day?') });
  if (!names.every((name) => query[name])) return [asking, question];
  const key = names.map((name) => query[name]).join(':');
  const found = await list(kind, 'settlement.institution', key).catch((error) => error);
  if (found.code === 'request.invalid') {
    found.saying(t('机构代码或日期写得不对。', "The institution's code or the day is malformed."),
      t('请填机构的代码，不是名称。', 'Give the code of the institution, not its name.'));
  }
  if (found instanceof Error) return [asking, failure(found), question];
  return [
    found.records.length === 0 && ageWarning([found.proof]),
    heading({
      above: joined([recorded(query.institution), insuranceOf(query.insurance), day(query.date)]),
      ...comparison(found, query.totalFen), actions: printButton(),
    }),
    section(t('当日结算', 'Settlements of the day'), listBadge(found),
      found.records.length ? recordTable(kind, found.records) : note(t('没有结算。', 'None.'))),
    columns(question, section(t('有效结算合计', 'Sums of those in force'), null,
      pairs(kind.sums.map((name, index) => (fact(name) || found.fen[index])
        && [fact(name) ? labelOf(fact(name)) : word(name), yuan(found.fen[index] ?? 0)])))),
  ];
}

export const settlement = {
  words: {
    settlement: ['结算'], reconciliation: ['日对账'], totalFen: ['总金额'],
    void: ['作废', 'Void', 'Voided'], refund: ['退费', 'Refund', 'Refunded'],
    link: ['票据与结算核对', 'Compare with an invoice', 'Invoice and settlement compared'],
    compareCopy: ['核对他链结算', 'Compare the copy', "Compared with another chain's settlement"],
    reserve: ['重新核对', 'Compare again', 'Reservation made'],
    decide: ['提出差异处理', 'Propose a decision', 'Decision proposed'],
    confirmDecision: ['复核差异处理', 'Confirm the decision', 'Decision confirmed'],
    ACCEPT: ['认可', 'Accept the pair'], RELEASE: ['解除', 'Release them'], verdict: ['处理意见'],
    otherInvoice: ['结算属于另一张票据', 'The settlement belongs to another invoice'],
    otherSettlement: ['票据已有另一笔结算', 'Another settlement has the invoice'],
    invoiceEnded: ['票据已冲红或其结算已撤销', 'The invoice is reversed, or its settlement was revoked'],
    refusedAtOrigin: ['票据来源链拒绝上传', "The invoice's origin refused its upload"],
    numberTwice: ['结算编号重复', 'Another settlement has its number'],
    WAIVE: ['免于预留', 'Waive the reservation'],
    reserveShare: ['在来源链预留基金支付金额', 'Reserve shares at the origin'],
    compare: ['票实核对', 'Compare'], sync: ['与财政同步', 'Sync with finance'],
    linkLate: ['关联后到的结算', 'Link late settlements'],
    pooledFen: ['统筹基金支付', 'Pooled fund'], selfPaidFen: ['个人自付', 'Self-paid'],
    seriousFen: ['大病、大额支付', 'Serious illness'], civilFen: ['公务员补助', 'Civil servants'],
    aidFen: ['医疗救助', 'Medical aid'], otherFundsFen: ['其他基金'], familyFen: ['家庭共济', 'Family accounts'],
    'settlement.supply': ['补记基金明细', 'Supply the funds', 'Funds supplied'],
    enterPaper: ['录入纸质票据', 'Enter a paper', 'Paper entered'], putPaper: ['纸质票据上链', 'Paper recorded'],
    ...INSURANCES,
  },
  nameOf: ({ value: { facts } }) => joined([recorded(facts.institutionName), day(facts.date)]),
  columns: ['institutionName', 'date', 'totalFen'],
  further: [],
  sections: ({ value: { invoice, pair, facts: { institution, insurance, date } } }) =>
    section(t('相关', 'Related'), null, pairs([
      [t('核对一致的票据', 'Invoice that agrees'),
        invoice && linkTo({ kind: kindNamed('invoice'), key: invoice })],
      [t('不符的票据', 'Invoice that differs'),
        !invoice && pair?.invoice && linkTo({ kind: kindNamed('invoice'), key: pair.invoice })],
      [t('待复核的意见', 'Proposed decision'), pair?.proposer
        && joined([word(pair.proposal.verdict), pair.proposal.invoice, member(pair.proposer)])],
      [word('reconciliation'), link(address({ institution, insurance, date }), day(date))],
    ])),
  actions: (record) => record.kind.steps.filter(({ name }) => name === 'confirmDecision' && offers(record, name))
    .map((step) => button(word(step.name), () => stepDialog(record, step), { look: 'main' })),
  proposes: (step, { value: { pair, facts } }) => ({
    decide: { invoice: pair?.invoice || facts.invoice },
    confirmDecision: { invoice: pair?.proposal?.invoice, verdict: pair?.proposal?.verdict },
  })[step] ?? {},
  decisions: {
    linkLate: () => [
      t('外地的结算指向本单位的票据。要关联吗？关联后，对方撤销结算会使票据不能再用。',
        'Another region settled our invoice. Link them? If it then revokes, the invoice ends.'),
      t('关联', 'Link'), t('不关联', 'Do not link')],
  },
  verdict,
  pages: { reconciliation },
};
