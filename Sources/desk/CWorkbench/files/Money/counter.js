// A new claim, or the correction of a returned one, on one page. The desk fetches the invoices, and
// picks catalogue and policy.

import { call, hasRole, pathOf } from '../api.js';
import { fill, h, joined } from '../dom.js';
import { lookUp as openAccount } from '../Domains/account.js';
import { invoiceIn } from '../Domains/invoice.js';
import { control, form, markField, valuesOf } from '../forms.js';
import { addressOf, kindNamed, linkTo } from '../kinds.js';
import { droppedFiles } from '../Pages/dropped.js';
import { attempt, badge, chooseFiles, message, note, recorded, section } from '../parts.js';
import { worksAs } from '../posts.js';
import { read } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { button, heading, us } from '../typed.js';
import { day, dayAt, duration, t, word, yuan } from '../words.js';
import { calculationList } from './calculation.js';
import { draftOf, entryControls, keepDraft, statedControls } from './entries.js';
import { BY_HAND, OPEN_FACTS, grantForm } from './grant.js';
import { refusal } from './refusals.js';
import { newName, run } from './work.js';

/**
 * @typedef {import('./work.js').Proven<'claim'>} Proven
 * @typedef {import('./work.js').Proven<'invoice'>} Invoice
 * @typedef {import('./entries.js').Draft & { version: number, note: unknown }} Returned
 */

const INVOICES_MAX = 32;
/** Typing has paused, or another chain may have answered. */
const PAUSE_MS = 700;
/** The refusals that a handler's statement ends. */
const ASKS = ['claim.no_care', 'claim.no_grade', 'application.ambiguous', 'application.no_catalogue',
  'claim.no_day', 'claim.no_quantity', 'claim.no_breakdown', 'claim.open_return', 'claim.no_admission',
  'claim.other_admission'];
/** @type {Record<string, string>} */
const INPUTS = { 'applicant.identityNumber': 'person', payee: 'account' };

/** @type {(record: Invoice | undefined, key: string, remove: () => void) => Element} */
function invoiceRow(record, key, remove) {
  const facts = record?.value?.facts;
  const { answer, tone = '' } = facts ? record.kind.verdict(record) : { answer: '' };
  return h('li', h('div',
    facts ? linkTo(record) : recorded(key.replace(':', ' · ')),
    facts ? [h('small', joined([recorded(facts.institutionName), day(facts.issueDate),
      yuan(facts.amountFen)])), h(`small.${tone}`, answer)]
      : h('small', t('本链还没有，填好参保人后向开票链调取。',
        'Not on this chain yet. It is fetched once the person is known.'))),
  facts && badge('proven'), button(t('移出', 'Remove'), remove, { look: 'plain' }));
}

/** @param {string} person */
async function accountOf(person) {
  const kind = kindNamed('account');
  return read(kind, (await call('POST', '/persons', { person })).account);
}

/** @type {(kind: any, visit: import('./work.js').Visit, returned?: Returned) => unknown} */
export function counterPage(kind, { state, query }, returned) {
  if (!worksAs('handler')) {
    return heading({ title: t('新建报销由受理岗办理。', "The handler's position makes claims.") });
  }
  // In the visit's state, so that the entries outlast a change of language.
  const draft = draftOf(returned ? `${returned.key}@${returned.version}` : query.draft) ?? returned;
  state.key ??= returned?.key ?? draft?.key ?? newName('LX');
  state.typed ??= draft?.typed ?? { region: us.region };
  /** @type {string[]} */
  const keys = state.invoices ??= draft?.invoices ?? [];
  /** @type {Map<string, Invoice>} */
  const known = new Map();
  const claim = { kind, key: state.key, isNew: true };
  const [fields, stated] = [entryControls(state.typed, Boolean(returned)), statedControls(state.typed)];
  const controls = [...Object.values(fields), ...Object.values(stated)];
  const inputOf = (/** @type {any} */ { element }) => element.querySelector('input, select');
  const action = returned ? t('补正并送审', 'Correct and send for review')
    : t('受理并送审', 'Accept and send for review');
  const [list, standing] = [h('ul.invoices'), h('div', { 'aria-live': 'polite' })];
  const result = h('div', { 'aria-live': 'polite' });
  const scan = h('input', { name: 'invoice', autocomplete: 'off', onkeydown: takeTyped });
  let [round, timer, askedMs] = [0, 0, 0];
  /** The name that the invoice gave, which goes when the person changes. */
  let proposedName = '';
  /** The provider's check counts for exactly the application that it was made for. */
  let checked = { text: '', check: undefined };

  /** @param {string} key */
  async function add(key) {
    if (keys.includes(key) || keys.length >= INVOICES_MAX) return;
    keys.push(key);
    changed();
    await Promise.all([readInvoices([key]), propose()]);
  }

  /** @param {string[]} some */
  async function readInvoices(some) {
    for (const key of some) known.set(key, await read(kindNamed('invoice'), key));
    fill(list, keys.map((key) => invoiceRow(known.get(key), key, () => {
      keys.splice(keys.indexOf(key), 1);
      changed();
      readInvoices([]);
    })));
  }

  /** @param {string} text */
  function takeText(text) {
    const found = invoiceIn(text.normalize('NFKC').trim());
    if (found) attempt(() => add(found.key));
    return Boolean(found);
  }

  /** @param {KeyboardEvent} event */
  function takeTyped(event) {
    if (event.key !== 'Enter') return;
    const input = /** @type {HTMLInputElement} */ (scan);
    const isTaken = takeText(input.value);
    input.setCustomValidity(isTaken ? ''
      : t('请扫票据上的二维码，或输入 8 位代码和 10 位号码。', 'Scan the QR code, or type code and number.'));
    input.reportValidity();
    if (isTaken) input.value = '';
  }

  /** @param {File[]} files */
  async function takeFiles(files) {
    const refused = [];
    for (const file of files.slice(0, INVOICES_MAX)) {
      const found = await call('POST', '/files', file).catch(() => ({}));
      if (found.kind === 'invoice') await add(found.key);
      else refused.push(file.name);
    }
    refused.push(...files.slice(INVOICES_MAX).map(({ name }) => name));
    fill(dropped, refused.length > 0 && message('bad',
      t('这些文件没有加入，里面读不到票据，或超过了 32 张：', 'Not added, for no invoice or more than 32: '),
      joined(refused.map(recorded))));
  }

  /** The application as the desk takes it; nothing while an entry is missing. */
  function application() {
    const { person, name, insurance, region, account, relation, holder, bank, city } = state.typed;
    return controls.every((one) => inputOf(one).validity.valid) && keys.length > 0 && {
      applicant: { name, identityNumber: person.toUpperCase() }, region, insurance,
      invoices: [...keys], version: returned?.version,
      payee: account && { name: relation ? holder : name, account: account.replaceAll(' ', ''), bank, city },
    };
  }

  function changed() {
    state.typed = valuesOf(controls);
    const { relation, account } = state.typed;
    fields.holder.element.hidden = !relation;
    inputOf(fields.holder).required = Boolean(relation && account);
    const key = returned ? `${claim.key}@${returned.version}` : claim.key;
    const address = keepDraft({ key, invoices: keys, typed: state.typed });
    if (!returned && page.isConnected) history.replaceState(null, '', address);
    markField(page);
    [round, askedMs] = [round + 1, 0];
    clearTimeout(timer);
    fill(result, note(application() ? t('正在试算…', 'Calculating…')
      : t('加入票据、填好左边各项后，这里自动试算。', 'The calculation appears once all is filled in.')));
    timer = setTimeout(calculate, PAUSE_MS, round);
  }

  /** @param {number} mine */
  async function calculate(mine) {
    const body = application();
    if (!body || !page.isConnected) return;
    const { phone, relation } = state.typed;
    const facts = valuesOf(Object.values(stated));
    const text = JSON.stringify(body);
    const proof = { check: checked.text === text ? checked.check : undefined };
    const path = `${pathOf(kind, claim.key)}/calculate`;
    let answer = await call('POST', path, { ...body, ...facts, ...proof })
      .catch((problem) => ({ problem }));
    const needsCheck = answer.problem?.code === 'application.no_check'
      && answer.problem.field === 'invoices';
    await readInvoices(answer.payers ? keys.filter((key) => !known.get(key)?.value) : [])
      .catch((problem) => { answer = { problem }; });
    if (mine !== round) return;
    if (ASKS.includes(answer.problem?.code)) statements.setAttribute('open', '');
    markField(page, INPUTS[answer.problem?.field] ?? answer.problem?.field);
    /** @type {import('./grant.js').Send} */
    async function send(grant, say) {
      const entries = { ...body, ...facts, relation, check: answer.check, ...grant };
      await run(claim, 'make', entries, 'assess', say).catch((problem) => {
        if (problem.code === 'application.other_amount') changed();
        throw problem.code === 'claim.sums_differ' ? problem.saying(t('这个金额不能核定。', 'This amount cannot be granted.'),
          t('不能是负数，也不能超过政策范围内、基金尚未支付的部分。',
            'Grant no less than 0, and no more than the eligible costs that no fund has paid.')) : problem;
      });
      sessionStorage.removeItem('draft');
      await go(addressOf(claim), { isNew: true });
    }
    const lacksCode = relation === 'proxy' && !returned && !answer.check;
    if (answer.problem?.code === 'application.waiting') {
      askedMs ||= Date.now();
      const waited = duration(Date.now() - askedMs);
      fill(result, message('wait', t(`正在向开票链调取票据和结算，已等 ${waited}。不用重复提交。`,
        `Asking the other chain for invoice and settlement, for ${waited} now.`)));
      timer = setTimeout(calculate, PAUSE_MS, mine);
    } else if (needsCheck && !body.payee) {
      fill(result, message('wait', t('票据在其他链上。短信要向本人出示收款账户，请重新填写账号。',
        'The invoice is on another chain. The SMS shows the person the account, so type that again.')));
    } else if (needsCheck && !phone) {
      fill(result, message('wait', t('票据在其他链上。请填本人实名的手机号，核验通过后才能调取。',
        "The invoice is on another chain. Give the person's phone: it is released after a check.")));
    } else if (needsCheck) {
      fill(result, message('wait', t('票据在其他链上，本人报出短信验证码后才能调取。',
        'The invoice is on another chain. It is released once the person gives a code from an SMS.')),
      smsCheck(body, path));
    } else if (answer.problem && !answer.calculation && !BY_HAND.includes(answer.problem.code)) {
      fill(result, refusal(answer.problem), h('div.actions', waysOn(answer.problem)));
    } else if (lacksCode) {
      fill(result, message('wait', us.hasProvider
        ? t('代领须本人用短信验证码指定户名和账号。请填本人实名的手机号。',
          "The person names a proxy's account with a code by SMS. Give the person's own phone.")
        : t('本单位没有接入短信核验，不能代领。请付给本人。', 'This desk sends no SMS, so it takes no proxy. Pay the patient.')),
      phone && smsCheck(body, path));
    } else if (!answer.calculation) {
      fill(result, refusal(answer.problem), grantForm(undefined, action, send));
    } else {
      fill(result, answer.problem && refusal(answer.problem), decision(answer, body),
        OPEN_FACTS.includes(answer.problem?.code) ? grantForm(undefined, action, send)
          : grantForm(answer.calculation.grantedFen, action, send, Boolean(answer.problem)));
    }
  }

  /** @param {{ code: string, value: string }} problem */
  function waysOn({ code, value }) {
    const { person, name } = state.typed;
    const back = location.pathname + location.search;
    const missing = keys.find((key) => key === value) ?? keys.find((key) => !known.get(key)?.value);
    const [invoiceCode, number] = missing?.split(':') ?? [];
    return [
      ['application.unknown_invoice', 'application.no_channel'].includes(code)
        && button(t('是纸质票据：照原件录入', 'It is on paper: enter it'),
          () => go('/paper', { typed: { code: invoiceCode, number, person, name }, back })),
      button(t('再试一次', 'Try again'), changed),
    ];
  }

  /**
   * Has a code sent to the person, and the provider check them for exactly this application.
   * @type {(body: any, path: string) => Element}
   */
  function smsCheck(body, path) {
    const { phone } = state.typed;
    const { name, identityNumber: person } = body.applicant;
    const box = h('div');
    async function send() {
      const { challenge } = await call('POST', '/identity/codes',
        { person, name, phone, holder: body.payee.name, account: body.payee.account });
      const code = control({ name: 'code', type: 'string', title: t('验证码', 'Code'), required: true },
        undefined);
      fill(box, form([code], t('核验', 'Check'), async (/** @type {object} */ typed) => {
        const verify = { means: 'sms', phone, challenge, ...typed };
        const { check } = await call('POST', path, { ...body, verify });
        checked = { text: JSON.stringify(body), check };
        changed();
      }), button(t('重新发送', 'Send again'), () => attempt(send), { look: 'plain' }));
    }
    fill(box, button(t('发送验证码', 'Send a code'), () => attempt(send)));
    return box;
  }

  /** @type {(answer: any, body: any) => unknown} */
  function decision({ calculation, payers, insurance }, body) {
    const { relation } = state.typed;
    const isOthers = !relation && body.payee && payers.some((/** @type {string} */ payer) =>
      !/[*＊]/.test(payer) && payer !== body.payee.name);
    return [
      calculationList(calculation, calculation),
      insurance && insurance !== body.insurance
        && button(t(`改按票据的险种 ${insurance} 试算`, `Use the invoice's insurance, ${insurance}`), () => {
          inputOf(fields.insurance).value = insurance;
          changed();
        }),
      note(joined([calculation.catalogue && [t('目录 ', 'Catalogue '), recorded(calculation.catalogue)],
        [t('政策 ', 'Policy '), recorded(calculation.policy)]])),
      relation && relation !== 'proxy' && message('wait', t('收款人须向初审岗出示身份和关系的原件。',
        'The holder must show the first reviewer the originals of identity and relation.')),
      isOthers && message('wait', t('户名与票据上的交款人不同，审核岗会看到。交款人：',
        "The holder is not the invoice's payer, and reviewers will see that. Payer: "),
      joined([...new Set(payers)].map(recorded))),
      calculation.grantedFen + calculation.setOffFen === 0 && message('wait',
        t('没有可报的金额。审核通过后计入本年起付线。', "Nothing is granted. Once approved, it counts towards the year's deductible.")),
    ];
  }

  /** Takes name and insurance from the person's own invoices, unless the handler typed them. */
  async function propose() {
    const { person, name, insurance } = state.typed;
    if (!person || keys.length === 0 || (name && insurance)) return;
    const found = await call('POST', `${pathOf(kind, claim.key)}/payer`,
      { identityNumber: person.toUpperCase(), invoices: keys }).catch(() => ({}));
    const open = [fields.name, fields.insurance].filter((one) => found[one.name] && !inputOf(one).value);
    if (person !== state.typed.person || open.length === 0) return;
    for (const one of open) inputOf(one).value = found[one.name];
    if (open.includes(fields.name)) proposedName = found.name;
    changed();
  }

  /** Says whether the person is in order, and proposes the one insurance that the account has. */
  async function lookUp() {
    const { person } = state.typed;
    fill(standing);
    if (!person || !hasRole('keeper')) return;
    const account = await accountOf(person.toUpperCase()).catch(() => null);
    if (!account || person !== state.typed.person) return;
    const more = button(word('account'), () => openAccount({ person: person.toUpperCase() }), { look: 'plain' });
    if (!account.value) {
      return fill(standing, note(t('还没有账户，也没有参保登记。', 'No account, and so no enrolment.'), ' ', more));
    }
    const { tone, answer } = account.kind.verdict(account);
    fill(standing, tone ? message(tone, answer, ' ', more) : note(badge('proven'), ' ', answer, ' ', more));
    const today = dayAt(Date.now());
    const enrolled = account.value.standings.filter((/** @type {any} */ one) =>
      one.kind === 'ENROLMENT' && one.status === 'IN_FORCE' && (one.untilDate || today) >= today);
    if (enrolled.length !== 1 || (state.typed.insurance ?? enrolled[0].scope) !== enrolled[0].scope) return;
    inputOf(fields.insurance).value = enrolled[0].scope;
    if (state.typed.region === us.region) inputOf(fields.region).value = enrolled[0].place;
    changed();
  }

  fields.person.element.addEventListener('change', () => {
    if (proposedName && state.typed.name === proposedName) {
      inputOf(fields.name).value = '';
      changed();
    }
    lookUp();
    propose();
  });
  const dropped = h('div', { 'aria-live': 'polite' });
  const entries = (/** @type {{ element: Element }[]} */ ...some) =>
    h('div.entries', { oninput: changed }, some.map(({ element }) => element));
  const statements = h('details', { open: Object.keys(stated).some((name) => name in state.typed) },
    h('summary', t('补充说明', 'Further facts')),
    entries(...Object.values(stated)));
  /** @param {DragEvent} event */
  function ondrop(event) {
    event.preventDefault();
    const files = droppedFiles(/** @type {DataTransfer} */ (event.dataTransfer));
    attempt(async () => takeFiles(await files));
  }
  const page = h('div.intake', { ondrop },
    heading(returned ? { above: word('claim.update'), title: recorded(claim.key) } : {
      title: t('新建报销', 'New claim'), below: t('先扫票据，再填身份证号。单号、目录和政策由工作台确定。',
        'Scan the invoices, then type the identity number. The desk picks number, catalogue and policy.'),
    }),
    returned?.note,
    h('div.halves', h('div',
      section(t('票据', 'Invoices'), button(t('选择文件', 'Choose files'),
        () => chooseFiles(takeFiles, { multiple: true }), { look: 'plain' }), list, dropped,
      h('div.entries', h('label.whole',
        h('span', t('扫码，输入代码和号码，或拖入文件、文件夹', 'Scan, type code and number, or drop files')),
        scan))),
      section(t('参保人', 'The insured person'), null,
        entries(fields.person, fields.name, fields.insurance, fields.region), standing, statements),
      section(t('收款', 'Payee'), null, entries(fields.relation, fields.holder, fields.account,
        fields.bank, fields.city, ...us.hasProvider ? [fields.phone] : []))),
    h('div', section(t('试算', 'Calculation'), badge('reported'), result))));
  addEventListener('scan', function onscan(event) {
    if (!page.isConnected) removeEventListener('scan', onscan);
    else if (takeText(/** @type {CustomEvent} */ (event).detail)) event.preventDefault();
  });
  changed();
  attempt(() => Promise.all([readInvoices([...keys]), lookUp()]));
  return page;
}
