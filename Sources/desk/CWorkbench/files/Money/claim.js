// A claim: is it my turn, and is the amount right?

import { call, hasRole, pathOf } from '../api.js';
import { layoutPreview, openButton } from '../contents.js';
import { fill, h, joined } from '../dom.js';
import { personButton } from '../Domains/account.js';
import { qrCode } from '../Domains/qr.js';
import { control, form } from '../forms.js';
import {
  addressOf, factsOf, headline, insuranceOf, kindNamed, linkTo, shown, statusOf,
} from '../kinds.js';
import { absence, factsSection, originNote, proofSection } from '../Pages/record.js';
import {
  ageWarning, badge, columns, dialog, failure, message, note, pairs, payNothing, printButton,
  recorded, section,
} from '../parts.js';
import { worksAs } from '../posts.js';
import { read } from '../Proofs/ledger.js';
import { go, redraw } from '../router.js';
import { stepButtons, stepDialog, take } from '../steps.js';
import { detailsOf, timeline } from '../timeline.js';
import { button, heading, us } from '../typed.js';
import { day, t, word, yuan } from '../words.js';
import { calculationList } from './calculation.js';
import { correctButton, proposeCorrection } from './corrections.js';
import { counterPage } from './counter.js';
import { askForPayee, checkedPayee, payeeControls, payeeOf, payeeSection } from './payee.js';
import { causesOf, lateNote, setOffOf } from './debts.js';
import { statedControls } from './entries.js';
import { evidenceOf, readVisible } from './evidence.js';
import { BY_NAME, gateMessages, gateVerdict, overrideControls } from './gate.js';
import { BY_HAND, OPEN_FACTS, doubtControl, fundControls } from './grant.js';
import { calculatedPeriod, isMonthly, needWords } from './needs.js';
import { debtButtons, readDebts } from './owed.js';
import { refusal } from './refusals.js';
import { stageStrip } from './stages.js';
import { grantedOf, groupOf } from './sums.js';
import { noteMessages, visitTables } from './visits.js';
import { ask, goOn, mainButton, run, staffNote } from './work.js';

/** @typedef {import('./work.js').Proven<'claim'>} Proven */

const REFRESH_MS = 1500;

/** @param {Proven} record */
const isDecided = ({ value }) =>
  value.status === 'REVIEWED' && value.decision?.version === value.head.version;
/**
 * A return clears the list of those who handled a claim.
 * @param {Proven} record
 */
export const isReturned = ({ value }) => value.status === 'SUBMITTED' && value.head.hands.length === 0;
/** @param {Proven} record */
export const lacksSecondPayee = ({ value }) =>
  Boolean(value.payee?.enteredBy) && !value.payee?.confirmedBy;

/** @param {Proven} record */
export function nameOf({ kind, value: { facts } }) {
  const business = factsOf(kind).find((/** @type {any} */ { name }) => name === 'business');
  return joined([shown(business, facts.business), recorded(facts.institution)]);
}

/** @param {Proven} record */
export function verdict(record) {
  const { status, facts, payment } = record.value;
  const fen = record.value.facts.assessment?.grantedFen;
  const isMine = Boolean(record.turn.due);
  const isBack = (fen ?? facts.askedFen) < 0;
  const [asks, grants] = isBack ? [t('申请追回 ', 'Asks back '), t('核定追回 ', 'Recovers ')]
    : [t('申请 ', 'Asks for '), t('核定支付 ', 'Grants ')];
  const sum = [fen === undefined ? asks : grants, h('strong', yuan(Math.abs(fen ?? facts.askedFen)))];
  /** @type {(chinese: string, english: string) => string} */
  const waits = (chinese, english) => (isMine ? t(`，等您${chinese}。`, `; waits for your ${english}.`)
    : t(`，等${chinese}。`, `; waits for ${english}.`));
  /** @type {Record<string, string>} */
  const next = {
    SUBMITTED: waits('受理', 'acceptance'), ACCEPTED: waits('核定', 'assessment'),
    ASSESSED: waits('初审', 'first review'), REVIEWED: waits('终审', 'final review'),
    APPROVED: waits('拨付', 'payment'), PAYING: t('，已列入批次，等银行支付。', '; it is in a batch.'),
    PAID: payment ? t('，银行已支付。', '; the bank has paid.') : t('，已办结。', '; nothing is paid.'),
  };
  if (isReturned(record) && !record.value.head.origin) {
    return { tone: 'wait', answer: [t('已退回', 'Returned'), waits('补正', 'correction')], brief: t('已退回', 'Returned') };
  }
  if (isDecided(record)) {
    const answer = [sum, t('，终审已通过，正在票据上入账。', '; it is decided, and being posted.')];
    return { answer, brief: t('入账中', 'Being posted') };
  }
  if (status === 'APPROVED' && causesOf(record).length > 0) {
    return { tone: 'bad', answer: [sum, t('，已止付。', '; it is stopped.')], brief: t('已止付', 'Stopped') };
  }
  const [need] = status === 'APPROVED' ? record.turn.needs : [];
  if (need) {
    const awaited = {
      entry: waits('录入收款账户', 'entry of the payee'), basis: waits('确认依据', 'confirmation of the basis'),
      confirmation: waits('确认收款账户', 'confirmation of the payee'),
    };
    return { tone: 'wait', answer: [sum, awaited[need]], brief: needWords(record.turn.needs) };
  }
  /** @type {Record<string, [string, string]>} */
  const incoming = {
    APPROVED: [waits('列入收款批次', 'batch'), t('待收款', 'To be repaid')],
    PAYING: [t('，已列入批次，等银行报告到账。', '; the bank is to report its arrival.'), t('待到账', 'Awaits the money')],
    PAID: [t('，已到账。', '; the money has arrived.'), t('已收回', 'Repaid')],
  };
  if (isBack && incoming[status]) return { answer: [sum, incoming[status][0]], brief: incoming[status][1] };
  if (status === 'APPROVED' && payment) {
    const answer = [sum, t('，上次没有付出，等再次拨付。', '; the last payment had no effect.')];
    return { tone: 'wait', answer, brief: t('待重付', 'To be paid again') };
  }
  if (next[status]) return { answer: [sum, next[status]] };
  return { tone: 'wait', answer: [statusOf(record), t('。', '.')] };
}

/** @param {Proven} record */
function returnNote({ kind, value, events }) {
  const returned = events.filter(({ operation }) => operation === 'return').pop();
  return value.status === 'SUBMITTED' && returned
    && message('wait', t('这一件被退回。', 'It was returned. '), detailsOf(kind, returned));
}

/**
 * Says who must supply what a batch needs. The first review confirms an entered payee by itself.
 * @param {Proven} record
 */
function needNote(record) {
  const needs = record.turn.needs.filter((need) => need !== 'confirmation' || record.value.status !== 'ASSESSED');
  return needs.length > 0 && causesOf(record).length === 0 && !record.value.head.origin && message('wait',
    t(`还不能列入批次：${needWords(needs)}。该岗位的待办里有这一件。`,
      `No batch takes it yet: ${needWords(needs)}. It is in the queue of the position concerned.`));
}

/** @param {Proven} record */
function strip(record) {
  const [handler, reviewer] = [word('handler'), word('reviewer')];
  const order = ['ACCEPTED', 'ASSESSED', 'REVIEWED', 'APPROVED'];
  /** @type {Record<string, string>} */
  const alike = { SUBMITTED: 'ACCEPTED', PAYING: 'APPROVED' };
  const current = order.indexOf(alike[record.value.status] ?? record.value.status);
  const isStopped = record.value.status === 'APPROVED' && causesOf(record).length > 0;
  return stageStrip(record, [
    { title: t('受理、核定', 'Assessment'), post: handler, ends: ['assess'] },
    { title: t('初审', 'First review'), post: reviewer, ends: ['review'] },
    { title: t('终审', 'Final review'), post: reviewer, ends: ['decide', 'approve'] },
    { title: grantedOf(record) < 0 ? t('收款', 'Repayment') : t('拨付', 'Payment'), post: word('treasurer'), ends: ['paid'] },
  ], isDecided(record) || isStopped ? -1 : current, Boolean(record.turn.due));
}

/** @type {(record: Proven, papers: any, gate: object, stated?: object) => unknown} */
function dueButton(record, papers, gate, stated) {
  const { version } = record.value.head;
  const step = record.turn.due ?? null;
  const { facts } = record.value;
  const fen = grantedOf(record);
  const question = fen < 0 ? t(`追回 ${yuan(-fen)}？`, `Recover ${yuan(-fen)}?`) : t(`支付 ${yuan(fen)}？`, `Pay ${yuan(fen)}?`);
  const named = (/** @type {string | null} */ wanted) =>
    record.kind.steps.find((/** @type {any} */ one) => one.name === wanted);
  // Under older rules no approval takes a claim that leaves an invoice without a fen.
  const grantsNothing = record.value.facts.invoices.length > 0 && record.value.facts.assessment?.grantedFen === 0
    && setOffOf(record) === 0 && record.value.sharesFen.length === 0;
  if (grantsNothing && ['review', 'decide', 'approve'].includes(step ?? '')) {
    return mainButton(word('claim.refuse'), () => stepDialog(record, named('refuse')));
  }
  if (step === 'review') {
    const title = t('初审通过', 'Pass the first review');
    /** @type {(payee: object, say: import('./work.js').Say) => Promise<void>} */
    const pass = async (payee, say) => {
      await run(record, 'pass', { version, ...payee }, 'review', say);
      document.querySelector('dialog')?.close();
      await goOn(record);
    };
    const payee = lacksSecondPayee(record) ? checkedPayee(papers) : {};
    return mainButton(title, () => (payee ? ask(title, question, (_, say) => pass(payee, say))
      : askForPayee(title, papers, pass, message('wait', h('p.answer', question)))));
  }
  if (step === 'namePayee') {
    const title = word('claim.namePayee');
    return mainButton(title, () => askForPayee(title, papers, async (payee, say) => {
      await take(record, step, { version, ...payee }, say);
      document.querySelector('dialog')?.close();
      await redraw();
    }));
  }
  if (step === 'enterPayee') {
    const title = word('claim.enterPayee');
    return mainButton(title, () => ask(title, t('请照收款人的银行卡或协议原件录入。审核岗会再录一次。',
      "Type it from the payee's bank card or original agreement. A reviewer types it again."), async (typed, say) => {
      await take(record, 'namePayee', { version, ...payeeOf(typed) }, say);
      document.querySelector('dialog')?.close();
      await redraw();
    }, { controls: payeeControls() }));
  }
  if (step === 'decide' || step === 'approve') {
    const title = t('终审通过', 'Approve');
    /** @type {(notes?: { code: string }[], above?: any) => unknown} */
    const confirm = (notes, above) => ask(title, question, async (values, say) => {
      // A page without a calculation learns of these objections only from the step itself.
      const problem = await take(record, step, { version, ...values }, say).then(() => null, (error) => {
        if (!['claim.other_payer', ...BY_NAME].includes(error.cause ?? error.code)) throw error;
        return error;
      });
      document.querySelector('dialog')?.close();
      await (problem ? confirm([{ code: problem.cause ?? problem.code }], refusal(problem)) : goOn(record));
    }, { controls: overrideControls(gate, notes), above });
    return mainButton(title, () => confirm(papers.calculation?.notes));
  }
  if (step === 'post') {
    const title = t('入账并完成终审', 'Post and complete');
    return mainButton(title, () => ask(title, question, async (_, say) => {
      await run(record, 'post', {}, 'complete', say);
      document.querySelector('dialog')?.close();
      await redraw();
    }));
  }
  if (step === 'grant' && papers.payers?.length > 0) {
    const canGrant = papers.calculation || BY_HAND.includes(papers.problem?.code);
    const isStated = papers.problem || stated;
    const correct = papers.applicant && !record.value.facts.corrects
      && (() => go(`${addressOf(record)}?correct`));
    const isDue = correct && isReturned(record);
    return [
      isStated && button(t('补充说明', 'Further facts'), () => statementDialog(stated)),
      correct && !isDue && button(word('claim.update'), correct),
      canGrant && grantButton(record, papers, stated, !isDue),
      isDue && mainButton(word('claim.update'), correct),
    ];
  }
  if (['grant', 'accept', 'assess'].includes(step ?? '') && facts.corrects.length > 0 && /-C\d+$/.test(record.key)) {
    const title = t('重新核定', 'Assess again');
    return mainButton(title, () => proposeCorrection(facts.corrects, title));
  }
  if (['accept', 'assess'].includes(step ?? '') && isMonthly(record)) {
    return h('a.button', { href: `/month/${facts.period}` }, t('去重新月结', 'Claim the month again'));
  }
  if (['grant', 'accept', 'assess'].includes(step ?? '') && calculatedPeriod(record)) {
    return h('a.button', { href: `/month/${calculatedPeriod(record)}` }, t('去重新核算', 'Calculate it again'));
  }
  const name = step === 'grant' ? (record.value.status === 'SUBMITTED' ? 'accept' : 'assess') : step;
  const plain = named(name);
  if (plain) return mainButton(word(`claim.${name}`), () => stepDialog(record, plain));
  return step === 'pay' && h('a.button', { href: `/payable?${groupOf(record)}` }, t('去生成批次', 'Make a batch'));
}

/** The page is calculated again with the handler's statements. */
const statementDialog = (stated = {}) => dialog(t('补充说明', 'Further facts'),
  form(Object.values(statedControls(stated)), t('再试算', 'Calculate'), (/** @type {object} */ values) => {
    document.querySelector('dialog')?.close();
    return redraw({ stated: values });
  }));

/** @type {(record: Proven, papers: any, stated: any, isMain: boolean) => unknown} */
function grantButton(record, { calculation, problem }, stated, isMain) {
  const grantedFen = OPEN_FACTS.includes(problem?.code) ? undefined : calculation?.grantedFen;
  const isByHand = grantedFen === undefined;
  const title = isByHand ? t('手工核定并送审', 'Assess by hand') : t('核定并送审', 'Assess and send for review');
  const controls = () => [
    control({ name: 'grantedFen', type: 'sint64', title: t('核定支付', 'Granted'), required: true },
      grantedFen),
    control({ name: 'reason', type: 'string', required: isByHand,
      title: isByHand ? t('理由', 'Reason') : t('改金额的理由', 'Reason for a change') }, ''),
    ...fundControls(),
    ...(problem ? [doubtControl(!isByHand)] : []),
  ];
  const question = isByHand ? t('算不出金额。审核岗会看到提示。', 'Nothing is calculated. The reviewers see a mark.')
    : t(`按目录和政策应付 ${yuan(grantedFen)}。`, `Catalogue and policy give ${yuan(grantedFen)}.`);
  return (isMain ? mainButton : button)(title, () => ask(title, question, async (values, say) => {
    await run(record, 'grant', { ...stated, ...values, version: record.value.head.version }, 'assess', say);
    document.querySelector('dialog')?.close();
    await redraw({});
  }, { controls: controls() }));
}

/**
 * The counter's page, filled in with a returned claim.
 * @type {(record: Proven, papers: any, visit: import('./work.js').Visit) => unknown}
 */
function correctionPage(record, { applicant, region, relation }, visit) {
  const { facts: { invoices, insurance }, head: { version } } = record.value;
  const typed = { person: applicant.identityNumber, name: applicant.name, insurance, region, relation };
  return counterPage(record.kind, visit,
    { key: record.key, version, invoices: [...invoices], typed, note: returnNote(record) });
}

/** @type {(record: Proven, papers: any, stored: any) => unknown} */
function calculationSection(record, { calculation: today, problem, typed }, stored) {
  // A granted claim has the steps of the policy's version that granted it.
  const isGranted = ['APPROVED', 'PAYING', 'PAID', 'RECOVERED'].includes(record.value.status);
  const calculation = isGranted && stored.visits?.length > 0 ? undefined : today;
  const { assessment, totalFen, invoices } = record.value.facts;
  const isOpen = ['SUBMITTED', 'ACCEPTED'].includes(record.value.status);
  const figures = (isOpen && calculation)
    || (assessment && { ...assessment, totalFen, setOffFen: setOffOf(record) });
  const steps = !calculation && [noteMessages(stored.notes), visitTables(stored.visits)];
  const title = t('钱是怎么算的', 'How it was calculated');
  if (invoices.length === 0) return stored.visits?.length > 0 && section(title, badge('reported'), steps);
  const differs = !isOpen && calculation && calculation.grantedFen !== assessment?.grantedFen
    && ['ASSESSED', 'REVIEWED'].includes(record.value.status);
  const isUncalculated = !isOpen && BY_HAND.includes(problem?.code);
  const isByHand = !isOpen && assessment && (typed || !assessment.catalogue || isUncalculated);
  return section(title,
    badge(figures === calculation ? 'reported' : 'proven'),
    isByHand && payNothing('wait', t('这是手工核定的。请对照费用清单原件；理由见轨迹。',
      'This was assessed by hand. Compare it with the original fee list; the history has the reason.')),
    differs && payNothing('wait', t(`按现行目录和政策应付 ${yuan(calculation.grantedFen)}。改动的理由见轨迹。`,
      `Today's catalogue and policy give ${yuan(calculation.grantedFen)}. The history has the reason.`)),
    figures ? calculationList(figures, calculation) : note(t('还没有核定。', 'Not assessed yet.')),
    steps, problem && !isUncalculated && refusal(problem));
}

/** @type {(invoice: import('./work.js').Proven<'invoice'>, claim: Proven, state: any, isShown: boolean) => unknown} */
function invoiceSection(invoice, claim, state, isShown) {
  const { facts } = invoice.value;
  const sheet = h('div');
  if (isShown) {
    // Drawing the page again must not be another reading.
    state[invoice.key] ??= layoutPreview(invoice, `报销审核 ${claim.key}`).catch(failure);
    fill(sheet, note(t('正在打开票据…', 'Opening the invoice…')));
    state[invoice.key].then((/** @type {Element} */ element) => fill(sheet, element));
  }
  return section([word('invoice'), ' ', linkTo(invoice)], badge('proven'),
    note(joined([recorded(facts.institutionName), day(facts.issueDate), yuan(facts.amountFen)])),
    note(invoice.kind.verdict(invoice).answer), originNote(invoice), sheet);
}

/**
 * The sheet that the applicant takes home.
 * @param {Proven} record
 */
async function receipt(record) {
  const { url } = await call('GET', '/patientPage');
  const { facts } = record.value;
  const fen = grantedOf(record);
  dialog(t('受理回执', 'Receipt'), pairs([
    [t('受理单号', 'Number'), recorded(record.key)],
    [t('受理单位', 'Agency'), recorded(us.organisations[facts.agency])],
    [t('受理日期', 'Day'), day(facts.date)],
    ...fen < 0 ? [[t('应退回基金（以终审为准）', 'To repay, unless a review changes it'), yuan(-fen)]] : [
      [word('invoice'), joined(facts.invoices)], [t('费用总额', 'Total costs'), yuan(facts.totalFen)],
      [t('核定支付（以终审为准）', 'Granted, unless a review changes it'), yuan(fen)]],
  ]), url && h('div.code', await qrCode(`${url}/claims`),
    note(t('扫码查看报销进度，以及谁看过您的记录。', 'Scan to see the progress, and who read your records.'))),
  h('div.actions', printButton())).classList.add('receipt');
}

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function claimPage(kind, visit) {
  const { key, state, every } = visit;
  if (key === 'new') return counterPage(kind, visit, undefined);
  /** @type {Proven} */
  const record = await read(kind, key);
  if (!record.value) return absence(record);
  const { facts, head, payment, status } = record.value;
  const step = record.turn.due ?? null;
  const mayOpen = hasRole('opener') && (worksAs('handler') || worksAs('reviewer'));
  const opens = mayOpen && facts.invoices.length > 0
    && (state.opens || ['grant', 'review', 'decide', 'approve', 'namePayee'].includes(step ?? ''));
  const isCalculated = !head.origin && !facts.institution && facts.assessment
    && (worksAs('handler') || worksAs('reviewer'));
  const [gate, invoices, evidence, debts, papers, stored] = await Promise.all([gateVerdict(record, step),
    readVisible(facts.invoices.map((/** @type {string} */ one) => `invoice/${one}`)), evidenceOf(record),
    causesOf(record).length > 0 || grantedOf(record) < 0 ? readDebts().catch(() => []) : [],
    opens ? call('POST', `${pathOf(kind, key)}/papers`, state.stated ?? {}).catch((problem) => ({ problem })) : {},
    isCalculated ? call('GET', `${pathOf(kind, key)}/calculation`).catch(() => ({})) : /** @type {any} */ ({})]);
  if ('correct' in visit.query && 'applicant' in papers) return correctionPage(record, papers, visit);
  if (isDecided(record)) {
    every(REFRESH_MS, async () => {
      if ((await read(kind, key)).value?.status !== status) await redraw();
    });
  }
  const debt = debts.find(({ claim }) => claim === key);
  /** @type {(name: string, keys: string[]) => unknown[]} */
  const linked = (name, keys) => [word(name), keys.length > 0
    && keys.map((one) => h('div', linkTo({ kind: kindNamed(name), key: one })))];
  return [
    ageWarning([record.proof]),
    heading({
      above: joined([word('claim'), insuranceOf(facts.insurance), day(facts.date)]),
      title: headline(record), ...verdict(record),
      actions: [
        worksAs('handler') && facts.assessment && !head.origin && !step
          && button(t('受理回执', 'Receipt'), () => receipt(record), { key: 'H' }),
        mayOpen && !opens && facts.invoices.length > 0
          && button(t('查看材料', 'Show the papers'), () => redraw({ opens: true }), { key: 'O' }),
        facts.invoices.length === 0 && head.contents.length > 0 && openButton(record, null, 'O'),
        personButton(record), debt && debtButtons(debt),
        stored.visits?.length > 0 && correctButton(record),
        stepButtons(record), dueButton(record, papers, gate, state.stated),
      ],
    }),
    state.isNew && message('', t('已受理并送审。可以打印回执交给本人。',
      'Accepted and sent for review. The receipt is for the person.')),
    ['review', 'decide', 'approve'].includes(step ?? '') && staffNote(record),
    originNote(record), gateMessages(gate, stored.notes), needNote(record), returnNote(record), lateNote(record, debt), strip(record),
    evidence, h('div.halves.papers', h('div', calculationSection(record, papers, stored),
      payeeSection(record, papers)),
      h('div', invoices.map((one) => invoiceSection(one, record, state, opens)))),
    columns(timeline(record), [
      facts.invoices.length + facts.settlements.length + payment.length > 0 && section(t('相关', 'Related'), null, pairs([linked('invoice', facts.invoices),
        linked('settlement', facts.settlements), linked('payment', payment ? [payment] : [])])),
      proofSection(record), factsSection(record)]),
  ];
}
