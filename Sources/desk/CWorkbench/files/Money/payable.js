// Approved claims with tick boxes: which of them go into the next batch?

import { fill, h } from '../dom.js';
import { control, form, valuesOf } from '../forms.js';
import { addressOf, insuranceOf, kindNamed, linkTo, statusOf } from '../kinds.js';
import { eachProven } from '../Pages/list.js';
import { tableControl } from '../Pages/tables.js';
import { ageWarning, chooseFiles, link, note, recorded, section, table } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { button, heading, search, us } from '../typed.js';
import { amount, counted, day, t, word, yuan } from '../words.js';
import { dueStep, grantedOf } from './claim.js';
import { banks } from './profiles.js';
import { ask, newName, run } from './work.js';

/** @typedef {import('./work.js').Proven} Proven */

const CLAIMS_MAX = 1000;

/**
 * The bank and the paying account, as the newest batch had them.
 * @param {any} kind
 */
async function termControls(kind) {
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

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function payablePage(kind, { query, state }) {
  if (!worksAs('treasurer')) {
    return heading({ title: t('批次由基金财务岗生成。', "The treasurer's position makes batches.") });
  }
  const [found, terms] = await Promise.all([
    search(kindNamed('claim'), { status: 'APPROVED', limit: CLAIMS_MAX }), termControls(kind)]);
  /** @type {Proven[]} */
  const all = found.records.filter((/** @type {Proven} */ one) => dueStep(one) === 'pay').reverse();
  // A batch is paid from one fund.
  const insurances = [...new Set(all.map(({ value }) => value.facts.insurance))].sort();
  const insurance = insurances.includes(query.insurance) ? query.insurance : insurances[0];
  const claims = all.filter(({ value }) => value.facts.insurance === insurance);
  const batch = { kind, key: state.key ??= newName('PF') };
  // The same account would fail again, so such a claim is paid only on purpose.
  const failed = all.filter(({ value }) => value.payment && !value.payee?.late);
  /** @type {Set<string>} */
  const unticked = state.unticked ??= new Set(failed.map(({ key }) => key));
  const ticked = () => claims.filter(({ key }) => !unticked.has(key));
  const sum = (/** @type {Proven[]} */ some) =>
    some.reduce((fen, one) => fen + grantedOf(one), 0);

  /** @param {File[]} files */
  const fromTable = ([file]) => ask(t('按收款明细表生成批次', 'Make a batch from a payee table'),
    recorded(file.name), async ({ table: choices, ...values }, say) => {
      await run(batch, `table?${new URLSearchParams({ ...values, ...choices })}`, file, 'add', say);
      await go(addressOf(batch));
    }, { controls: [...terms.map(({ name, read }) => control({
      name, type: 'string', required: true,
      title: name === 'bank' ? word('bank') : t('付款账号', 'Paying account'),
    }, read())), tableControl('payees', file)] });
  const top = heading({
    title: all.length === 0 ? t('没有待拨付的报销单。', 'No claim waits for payment.')
      : t(`${all.length} 张报销单待拨付，共 ${yuan(sum(all))}。`,
        `${counted(all.length, 'claim')} to pay, ${yuan(sum(all))} in all.`),
    below: all.length === 0 && t('终审通过的报销单会列在这里。', 'Approved claims appear here.'),
    actions: button(t('用收款明细表', 'From a payee table'), () => chooseFiles(fromTable), { key: 'I' }),
  });
  if (all.length === 0) return top;

  /** @type {(some: Proven[], label: string) => HTMLInputElement} */
  function box(some, label) {
    const input = /** @type {HTMLInputElement} */ (h('input', {
      type: 'checkbox', 'aria-label': label, onchange() {
        for (const { key } of some) unticked[input.checked ? 'delete' : 'add'](key);
        count();
      },
    }));
    return input;
  }
  const [everything, boxes] = [box(claims, t('全选', 'All')), claims.map((one) => box([one], one.key))];
  const making = form(terms, '', async (/** @type {object} */ _, /** @type {any} */ say) => {
    const body = { ...valuesOf(terms), claims: ticked().map(({ key }) => key) };
    /** @type {(banks: object[], tell: import('./work.js').Say) => Promise<void>} */
    async function pick(banks, tell) {
      await run(batch, 'pick', { ...body, banks }, 'add', tell);
      await go(addressOf(batch));
    }
    await pick([], say).catch((problem) => {
      if (problem.code !== 'payment.no_bank') throw problem;
      say();
      askForBanks(problem.field === 'banks' ? problem.value.split(' ') : body.claims, pick);
    });
  });
  function count() {
    const some = ticked();
    boxes.forEach((one, index) => { one.checked = !unticked.has(claims[index].key); });
    everything.checked = some.length === claims.length;
    fill(making.querySelector('.main'), t(`生成批次：${some.length} 笔，${yuan(sum(some))}`,
      `Make a batch of ${some.length}: ${yuan(sum(some))}`));
  }
  count();
  making.classList.add('inline');
  return [
    ageWarning(all.map(({ proof }) => proof)), top,
    section(t('待拨付', 'To be paid'), h('div.tabs', insurances.map((code) => h('a', {
      href: `/payable?insurance=${encodeURIComponent(code)}`,
      'aria-current': code === insurance && 'true',
    }, insuranceOf(code)))), making,
    h('label.tick', everything, t('全选', 'All')),
    table([t('选择', 'Pick'), word('claim'), t('申请日期', 'Day'), word('status'),
      { right: t('核定支付（元）', 'Granted (¥)') }],
    claims.map((one, index) => [h('label.tick', boxes[index]), linkTo(one), day(one.value.facts.date),
      one.value.payment ? h('span.wait', t('上次没有付出', 'The last payment had no effect'))
        : statusOf(one),
      amount(grantedOf(one))])),
    h('div.foot', eachProven(), link('/fund', t('全部批次', 'All batches'))),
    found.cursor && note(t('还有更多，生成这一批后会列出。', 'More appear after this batch.'))),
  ];
}
