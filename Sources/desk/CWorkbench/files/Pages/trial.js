// The tour of a trial chain: one login takes a claim through all posts, each as its own person.

import { call } from '../api.js';
import { $, h } from '../dom.js';
import { keepDraft } from '../Money/entries.js';
import { newName } from '../Money/work.js';
import { announce, link, message, note, recorded, section } from '../parts.js';
import { button, heading } from '../typed.js';
import { t } from '../words.js';

/**
 * @typedef {{ papers: Record<string, string>, claim?: string, claimStatus?: string, batch?: string,
 *   batchStatus?: string }} Progress
 * @typedef {{ person: string, title: string, hint: unknown, address: (now: Progress) => string }} Stop
 */

const WAIT_MS = 500;
/** A decided claim is posted on another chain first. */
const WAITS_MAX = 120;
const [ANSWER, AGAIN] = [8, 9];

/** @param {Progress} now */
function atCounter({ papers: { invoice, person, name, insurance, region, account } }) {
  const typed = { person, name, insurance, region, account };
  return keepDraft({ key: newName('LX'), invoices: [invoice], typed });
}

/** @type {(papers: Record<string, string>) => Stop[]} */
function stops({ payingAccount }) {
  const claim = (/** @type {Progress} */ now) => `/claim/${now.claim}`;
  const batch = (/** @type {Progress} */ now) => `/fund/${now.batch}`;
  const press = t('按蓝色按钮。', 'Press the blue button.');
  const review = t('三个人各自看到要付给谁、付多少，与报销单逐笔核对过。', 'Three people each see who gets how much, compared with the claims. ') + press;
  return [
    ['admin', t('受理岗：扫票据', 'Handler: scan the invoice'),
      t('票据已扫入，参保人和账号已填好。等试算出来，再按它下面的蓝色按钮。',
        'The invoice is scanned, and the entries are typed. Wait for the calculation, then press the blue button below it.'),
      (/** @type {Progress} */ now) => (now.claim ? claim(now) : atCounter(now))],
    ['review-1', t('审核一岗：初审', 'First reviewer: check the claim'),
      t('按蓝色按钮，照本人的银行卡录入户名和账号。', "Press the blue button, and type holder and account from the patient's card."), claim],
    ['review-2', t('审核二岗：终审', 'Second reviewer: approve it'),
      t('终审后金额先在财政链的票据上入账，别处就不能再报。', 'The amount is then posted on the invoice at finance, so nobody else pays it. ') + press, claim],
    ['treasurer', t('基金财务岗：生成批次', 'Treasurer: make a batch'),
      t(`付款账号是 ${payingAccount}。`, `The paying account is ${payingAccount}. `) + press,
      (/** @type {Progress} */ now) => `/payable?insurance=${now.papers.insurance}`],
    ['review-1', t('审核一岗：批次初审', 'First reviewer: review the batch'), review, batch],
    ['review-2', t('审核二岗：批次复审', 'Second reviewer: recheck it'), review, batch],
    ['review-3', t('审核三岗：批次复核', 'Third reviewer: approve it'), review, batch],
    ['treasurer', t('基金财务岗：下达', "Treasurer: save the bank's file"), press, batch],
    ['treasurer', t('银行：回盘', 'Bank: answer'),
      t('真实的银行在自己的工作台拖入回盘文件。这里按“下一步”，以银行的密钥回盘为已支付。',
        'A real bank drops its answer at its own desk. Here "Next" reports the payments with its key.'), batch],
    ['admin', t('受理岗：同一张票据再报一次', 'Handler: claim the same invoice again'),
      t('银行已支付。再报一次，会被拦下。', 'The bank has paid. See how the second claim is stopped.'), atCounter],
    ['admin', t('任何人：核验存证证明', 'Anybody: check the certificate'),
      t('按“出具存证证明”，再把下载的 PDF 拖回本页。', 'Press "Certificate", and drop the saved PDF on this page.'),
      (/** @type {Progress} */ now) => `/invoice/${now.papers.invoice}`],
  ].map(([person, title, hint, address]) => /** @type {Stop} */ ({ person, title, hint, address }));
}

/** @returns {{ at: number, papers: Record<string, string> } | null} */
const underWay = () => JSON.parse(sessionStorage.tour ?? 'null');

/**
 * The stop that the ledger says is due. The last two leave no trace on it.
 * @param {Progress} now
 */
function due({ claimStatus = '', batchStatus = '' }) {
  if (claimStatus === 'PAID') return Math.max(AGAIN, (underWay()?.at ?? 0) + 1);
  const ofBatch = ['ACCEPTED', 'REVIEWED', 'RECHECKED', 'APPROVED', 'ORDERED'];
  if (claimStatus === 'PAYING') return 4 + Math.max(0, ofBatch.indexOf(batchStatus));
  return ['ASSESSED', 'REVIEWED', 'APPROVED'].indexOf(claimStatus) + 1;
}

/** @returns {Promise<Progress>} */
async function settled() {
  for (let round = 0; ; round += 1) {
    const now = await call('GET', '/trial');
    if (now.claimStatus !== 'DECIDED') return now;
    if (round === WAITS_MAX) return { ...now, claimStatus: 'REVIEWED' };
    announce(t('正在财政链上入账…', "Posting on the finance bureau's chain…"));
    await new Promise((resume) => setTimeout(resume, WAIT_MS));
  }
}

/** Becomes the person of the stop that is due. The page is loaded anew, as at any login. */
async function goOn() {
  let now = await settled();
  if (underWay()?.at === ANSWER && due(now) === ANSWER) now = await call('POST', '/trial/answer', {});
  const [at, all] = [due(now), stops(now.papers)];
  if (at === underWay()?.at && location.pathname !== '/trial') {
    return announce(t('请先办完这一步。', 'Finish this step first.'));
  }
  const { token } = await call('POST', '/trial/person', { person: all[at]?.person ?? 'admin' });
  sessionStorage.removeItem('post');
  Object.assign(sessionStorage, { token, tour: JSON.stringify({ at, papers: now.papers }) });
  location.assign(all[at]?.address(now) ?? '/trial');
}

/** The line above every page while the tour is under way. */
export function drawTour() {
  const { at = 0, papers } = underWay() ?? {};
  const all = papers ? stops(papers) : [];
  if (!all[at]) return;
  $('nav.pages').before(h('aside.tour', { 'aria-label': t('试用导览', 'The tour') },
    h('p', link('/trial', `${at + 1}/${all.length}`), ' ', h('strong', all[at].title), h('small', all[at].hint)),
    button(t('下一步', 'Next'), goOn)));
}

/** The tour's patient shows the reviewer a bank card. */
export function tourCard() {
  const { at, papers } = underWay() ?? {};
  return at === 1 && papers && message('', t('试用：本人的银行卡是 ', "Trial: the patient's card says "),
    recorded(papers.name), ' ', recorded(papers.account.replace(/\d{4}(?=\d)/g, '$& ')));
}

export async function trialPage() {
  /** @type {Progress} */
  const now = await call('GET', '/trial');
  const all = stops(now.papers);
  const at = now.claimStatus === 'PAID' ? Math.max(AGAIN, underWay()?.at ?? 0) : due(now);
  const isDone = at >= all.length;
  function begin() {
    if (at >= AGAIN) sessionStorage.tour = JSON.stringify({ at: isDone ? ANSWER : at - 1, papers: now.papers });
    return goOn();
  }
  return h('div.prose',
    heading({
      title: isDone ? t('这笔报销付了一次，也只能付一次。', 'The claim was paid once, and cannot be paid again.')
        : t('五分钟：从一张票据到银行付款。', "Five minutes, from an invoice to the bank's payment."),
      below: t(['海南的参保人', recorded(now.papers.name), '看病垫付了全款，现在来窗口报销。您依次担任每个岗位，每一步都记在各自的工号下。数据都是虚构的。'],
        [recorded(now.papers.name), ', insured in Hainan, paid a hospital in full, and comes to the counter. You take each position in turn, '
          + 'under its own staff number. All data is invented.']),
      actions: isDone ? button(t('再看最后两步', 'The last two steps again'), begin)
        : button(at > 0 ? t('继续', 'Go on') : t('开始', 'Begin'), begin, { key: 'A', look: 'main' }),
    }),
    section(t('步骤', 'The steps'), null, h('ol.stops', all.map(({ title }, index) =>
      h('li', { 'aria-current': index === at && 'step' }, title, index < Math.min(at, AGAIN) && h('small', t(' 已办', ' done')))))),
    note(link('/reports', t('统计', 'Reports')), t('有本月的报销和拦下的重复报销；', ' has the sums and the stopped double claims; '),
      link('/', t('待办', 'To do')), t('里还有别的报销单。', ' has further claims.')));
}
