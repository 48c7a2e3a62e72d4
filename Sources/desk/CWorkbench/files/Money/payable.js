// Approved claims with tick boxes: which of them go into the next batch?

import { fill, h } from '../dom.js';
import { control, form, valuesOf } from '../forms.js';
import { addressOf, insuranceOf, kindNamed, linkTo, statusOf } from '../kinds.js';
import { eachProven } from '../Pages/list.js';
import { tableControl } from '../Pages/tables.js';
import {
  ageWarning, chooseFiles, closeDialogs, failure, link, message, note, recorded, section, table,
} from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { take } from '../steps.js';
import { button, heading, search, us } from '../typed.js';
import { counted, day, t, word, yuan } from '../words.js';
import { causesOf } from './debts.js';
import { readVisible } from './evidence.js';
import { needWords } from './needs.js';
import { banks } from './profiles.js';
import { amountCell, grantedOf, groupOf, sumsOf, sumWords } from './sums.js';
import { ask, newName, run } from './work.js';

/** @typedef {import('./work.js').Proven<'claim'>} Proven */

const CLAIMS_MAX = 1000;

/**
 * The bank and the paying account, as the newest batch had them.
 * @param {any} kind
 */
export async function termControls(kind) {
  const [last] = (await search(kind, { limit: 1 })).records;
  const choices = banks().map((name) => ({ name, title: us.organisations[name] }));
  return [
    control({ name: 'bank', type: 'string', title: word('bank'), required: true, choices },
      choices.length === 1 ? choices[0].name : last?.value.facts.bank),
    control({
      name: 'account', type: 'string', title: t('付款账号', 'Paying account'), required: true,
      attributes: { inputmode: 'numeric', pattern: '\\d{10,32}' },
    }, last?.value.account),
  ];
}

/**
 * An order with a bank profile needs each payee's bank, which not every claim names.
 * @type {(claims: string[], pick: (banks: object[], say: import('./work.js').Say) => Promise<void>) => void}
 */
function askForBanks(claims, pick) {
  const rows = claims.map((claim) => {
    const inner = [['bank', t('开户行', "Payee's bank")], ['city', t('开户地', "That bank's city")]]
      .map(([name, title]) => control({ name, title, type: 'string', required: name === 'bank' }, ''));
    const element = h('fieldset', h('legend', recorded(claim)), inner.map((one) => one.element));
    return { name: claim, element, read: () => ({ claim, ...valuesOf(inner) }) };
  });
  ask(t('收款人的开户行', "The payees' banks"),
    t('银行文件要写明每笔的开户行；跨行的还要开户地。批次的审核岗会看到。',
      "The bank's file names each payee's bank, and the city of another bank. The batch's reviewers see them."),
    (values, say) => pick(Object.values(values), say), { controls: rows });
}

/** @param {string} group */
function groupWords(group) {
  const { insurance, way } = Object.fromEntries(new URLSearchParams(group));
  return [insuranceOf(insurance), { back: t(' · 收回', ' · repayments'), month: t(' · 月结', ' · months') }[way]];
}

/**
 * A batch that the ledger refused halfway would keep the claims that it has taken.
 * @param {{ kind: any, key: string }} batch
 */
async function revokeUnfinished({ kind, key }) {
  const [record] = await readVisible([`${kind.name}/${key}`]);
  if (record?.value.status === 'GENERATED') await take(record, 'revoke', {}, () => {});
}

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function payablePage(kind, { query, state }) {
  if (!worksAs('treasurer')) {
    return heading({ title: t('批次由基金财务岗生成。', "The treasurer's position makes batches.") });
  }
  const approved = (/** @type {object} */ filter) =>
    search(kindNamed('claim'), { status: 'APPROVED', limit: CLAIMS_MAX, ...filter });
  const [single, months, terms] = await Promise.all([approved({ 'business.not': 'MONTH' }),
    approved({ business: 'MONTH', ...query.way !== 'month' && { limit: 20 } }), termControls(kind)]);
  /** @type {Proven[]} */
  const all = [...single.records, ...months.records].filter((one) =>
    one.value.status === 'APPROVED' && !one.value.head.origin && causesOf(one).length === 0).reverse();
  const groups = [...new Set(all.map(groupOf))].sort();
  const wanted = new URLSearchParams({ insurance: query.insurance, ...query.way && { way: query.way } }).toString();
  const group = groups.includes(wanted) ? wanted : groups.find((one) => !one.includes('month')) ?? groups[0];
  const claims = all.filter((one) => groupOf(one) === group);
  const isMonths = Boolean(group?.includes('month'));
  const newBatch = () => ({ kind, key: state.key ??= newName('PF') });
  // The same account would fail again, so such a claim is paid only on purpose.
  const failed = all.filter((one) => one.value.payment && !one.value.payee?.late && grantedOf(one) > 0);
  /** @type {Set<string>} */
  const unticked = state.unticked ??= new Set(failed.map(({ key }) => key));
  const isReady = (/** @type {Proven} */ one) => one.turn.needs.length === 0;
  const ready = claims.filter(isReady);
  const ticked = () => ready.filter(({ key }) => !unticked.has(key));

  /** @param {File[]} files */
  const fromTable = ([file]) => ask(t('按收款明细表生成批次', 'Make a batch from a payee table'),
    recorded(file.name), async ({ table: choices, ...values }, say) => {
      await run(newBatch(), `table?${new URLSearchParams({ ...values, ...choices })}`, file, 'add', say);
      await go(addressOf(newBatch()));
    }, { controls: [...terms.map(({ name, read }) => control({
      name, type: 'string', required: true,
      title: name === 'bank' ? word('bank') : t('付款账号', 'Paying account'),
    }, read())), tableControl('payees', file)] });
  const singles = all.filter(({ value }) => value.facts.business !== 'MONTH');
  const { out, back } = sumsOf(singles.map(grantedOf));
  const periods = [...new Set(all.filter((one) => !singles.includes(one)).map(({ value }) => value.facts.period))];
  const paying = singles.length - back.count;
  const collecting = back.count > 0 && t(`${back.count} 张追回单待收款，共 ${yuan(back.fen)}。`,
    `To collect: ${back.count}, ${yuan(back.fen)} in all.`);
  const top = [heading({
    title: paying === 0 ? collecting || t('没有待拨付的报销单。', 'No claim waits for payment.')
      : t(`${paying} 张报销单待拨付，共 ${yuan(out.fen)}。`, `${counted(paying, 'claim')} to pay, ${yuan(out.fen)} in all.`),
    below: paying > 0 ? collecting
      : all.length === 0 && t('终审通过的报销单会列在这里。', 'Approved claims appear here.'),
    actions: button(t('用收款明细表', 'From a payee table'), () => chooseFiles(fromTable), { key: 'I' }),
  }), periods.map((period) => message('', h('p', link(`/month/${period}`,
    t(`${period} 的月结可在月结页整月生成批次。`, `The page of ${period} makes a batch of that whole month.`)))))];
  if (all.length === 0) return top;

  /** @type {(some: Proven[], label: string) => HTMLInputElement} */
  function box(some, label) {
    const input = /** @type {HTMLInputElement} */ (h('input', {
      type: 'checkbox', 'aria-label': label, disabled: !some.some(isReady), onchange() {
        for (const { key } of some) unticked[input.checked ? 'delete' : 'add'](key);
        count();
      },
    }));
    return input;
  }
  const [everything, boxes] = [box(claims, t('全选', 'All')), claims.map((one) => box([one], one.key))];
  const making = form(terms, '', () => {
    const body = { ...valuesOf(terms), claims: ticked().map(({ key }) => key) };
    /** @type {(banks: object[], tell: import('./work.js').Say) => Promise<void>} */
    async function pick(banks, tell) {
      await run({ ...newBatch(), isNew: true }, 'pick', { ...body, banks }, 'add', tell).catch(setAside);
      await go(addressOf(newBatch()));
    }
    const question = sumWords(sumsOf(ticked().map(grantedOf))) + t('？', '?');
    ask(t('生成批次', 'Make a batch'), question, (_, say) => pick([], say).catch((problem) => {
      if (problem.code === 'payment.no_bank') {
        return askForBanks(problem.field === 'banks' ? problem.value.split(' ') : body.claims, pick);
      }
      // The question was about other claims than those that are ticked now.
      if (ticked().length === body.claims.length) throw problem;
      closeDialogs();
      return fill(making.querySelector('.outcome'), failure(problem));
    }));
  });

  /**
   * A claim that the ledger refuses loses its tick, so that the next try takes the others.
   * @param {any} problem
   */
  async function setAside(problem) {
    const words = `${problem.field} ${problem.value}`.split(/[\s/,]+/);
    const named = problem.code !== 'payment.no_bank' && ticked().find(({ key }) => words.includes(key));
    if (!named || problem.isUndecided) throw problem;
    await revokeUnfinished(newBatch());
    delete state.key;
    unticked.add(named.key);
    count();
    throw problem.saying(t(`${named.key} 现在不能拨付，已取消勾选。`, `${named.key} cannot be paid now, and has lost its tick.`),
      [problem.what, problem.remedy, t('再按一次，即为其余的生成批次。', 'Press again for a batch of the others.')].filter(Boolean).join(' '));
  }

  function count() {
    const some = ticked();
    boxes.forEach((one, index) => { one.checked = some.includes(claims[index]); });
    everything.checked = some.length > 0 && some.length === ready.length;
    const sums = sumsOf(some.map(grantedOf));
    const main = /** @type {Element} */ (making.querySelector('.main'));
    main.toggleAttribute('disabled', some.length === 0);
    fill(main, sums.back.count > 0 ? t('生成批次：', 'Make a batch: ') + sumWords(sums)
      : t(`生成批次：${some.length} 笔，${yuan(sums.out.fen)}`, `Make a batch of ${some.length}: ${yuan(sums.out.fen)}`));
  }
  count();
  making.classList.add('inline');

  /** @param {Proven} one */
  function stateOf(one) {
    if (!isReady(one)) return h('span.wait', needWords(one.turn.needs));
    return one.value.payment ? h('span.wait', t('上次没有付出', 'The last payment had no effect')) : statusOf(one);
  }
  return [
    ageWarning(all.map(({ proof }) => proof)), top,
    section(t('待拨付', 'To be paid'), h('div.tabs', groups.map((one) =>
      h('a', { href: `/payable?${one}`, 'aria-current': one === group && 'true' }, groupWords(one)))), making,
    ready.length < claims.length && note(t('缺材料的报销单不能勾选，不影响其余的。补齐后即可勾选。',
      'An incomplete claim cannot be ticked yet. The other claims are paid without it.')),
    h('label.tick', everything, t('全选', 'All')),
    table([t('选择', 'Pick'), word('claim'), t('申请日期', 'Day'), word('status'),
      { right: t('核定支付（元）', 'Granted (¥)') }],
    claims.map((one, index) => [h('label.tick', boxes[index]), linkTo(one), day(one.value.facts.date),
      stateOf(one), amountCell(grantedOf(one))])),
    h('div.foot', eachProven(), link('/fund', t('全部批次', 'All batches'))),
    (isMonths ? months : single).cursor && note(t('还有更多，生成这一批后会列出。', 'More appear after this batch.'))),
  ];
}
