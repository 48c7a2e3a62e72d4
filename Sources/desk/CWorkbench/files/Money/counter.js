// A new claim on one page. The desk fetches the invoices, and picks catalogue and policy.

import { call, hasRole, pathOf } from '../api.js';
import { fill, h, joined } from '../dom.js';
import { invoiceIn } from '../Domains/invoice.js';
import { control, form, valuesOf } from '../forms.js';
import { addressOf, kindNamed, linkTo } from '../kinds.js';
import { droppedFiles } from '../Pages/dropped.js';
import { attempt, badge, chooseFiles, message, note, recorded, section } from '../parts.js';
import { worksAs } from '../posts.js';
import { read } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { button, heading, us } from '../typed.js';
import { day, dayAt, duration, glossary, t, yuan } from '../words.js';
import { calculationList } from './calculation.js';
import { CARE } from './papers.js';
import { refusal } from './refusals.js';
import { newName, run } from './work.js';

/** @typedef {import('./work.js').Proven} Proven */

const INVOICES_MAX = 32;
/** Typing has paused, or another chain may have answered. */
const PAUSE_MS = 700;
/** The refusals that a handler's statement ends. */
const ASKS = ['claim.no_care', 'claim.no_grade', 'application.ambiguous'];

/** @param {Record<string, string>} typed */
function controlsOf(typed) {
  /** @type {(name: string, title: string, more?: object, attributes?: object) => any} */
  const field = (name, title, more, attributes) =>
    control({ name, title, type: 'string', required: true, attributes, ...more }, typed[name]);
  const choices = Object.keys(glossary).filter((name) => /^\d{3}$/.test(name))
    .map((name) => ({ name }));
  /** @type {(pattern: string) => object} */
  const digits = (pattern) => ({ inputmode: 'numeric', pattern });
  const optional = { required: false };
  return {
    person: field('person', t('身份证号', 'Identity number'), {}, { class: 'masked', minlength: 5 }),
    name: field('name', t('姓名', 'Name')),
    insurance: field('insurance', t('险种', 'Insurance'), { choices }),
    region: field('region', t('参保地区划代码', 'Region code of the insurance'), {}, digits('\\d{6}')),
    care: field('care', t('医疗类别（票据没写时）', 'Kind of care, if the invoice has none'),
      { ...optional, choices: CARE.map((name) => ({ name, title: name })) }),
    grade: field('grade', t('医院等级（链上没有时）', "Institution's grade, if the ledger has none"), optional),
    policy: field('policy', t('适用政策（有多个时）', 'Policy, if several fit'), optional),
    account: field('account', t('收款账号', 'Account'), {}, digits('[\\d ]{10,39}')),
    holder: field('holder', t('户名（是本人的不用填）', "Holder, unless it is the person's"), optional),
    phone: field('phone', t('本人实名手机号（调取外省票据或他人代领时，接收验证码）',
      "The person's phone, for a code: another province's invoice or a proxy needs it"), optional,
    digits('\\d{11}')),
  };
}

/** @type {(record: Proven | undefined, key: string, remove: () => void) => Element} */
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

/** @type {(kind: any, visit: import('./work.js').Visit) => unknown} */
export function counterPage(kind, { state }) {
  if (!worksAs('handler')) {
    return heading({ title: t('新建报销由受理岗办理。', "The handler's post makes claims.") });
  }
  // In the visit's state, so that the entries outlast a change of language.
  state.key ??= newName('LX');
  state.typed ??= { region: us.region };
  /** @type {string[]} */
  const keys = state.invoices ??= [];
  /** @type {Map<string, Proven>} */
  const known = new Map();
  const claim = { kind, key: state.key };
  const fields = controlsOf(state.typed);
  const [list, standing] = [h('ul.invoices'), h('div', { 'aria-live': 'polite' })];
  const result = h('div', { 'aria-live': 'polite' });
  const scan = h('input', { name: 'invoice', autocomplete: 'off', onkeydown: takeTyped });
  let [round, timer, askedMs] = [0, 0, 0];
  /** The provider's check counts for exactly the application that it was made for. */
  let checked = { text: '', check: undefined };

  /** @param {string} key */
  async function add(key) {
    if (keys.includes(key) || keys.length >= INVOICES_MAX) return;
    keys.push(key);
    changed();
    await readInvoices([key]);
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
    const isValid = Object.values(fields)
      .every(({ element }) => element.querySelector('input, select').validity.valid);
    const { person, name, insurance, region, account, holder } = state.typed;
    return isValid && keys.length > 0 && {
      applicant: { name, identityNumber: person.toUpperCase() }, region, insurance,
      invoices: [...keys], payee: { name: holder ?? name, account: account.replaceAll(' ', '') },
    };
  }

  function changed() {
    state.typed = valuesOf(Object.values(fields));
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
    const { phone } = state.typed;
    const { care, grade, policy } = state.typed;
    const stated = { care, grade, policy };
    const text = JSON.stringify(body);
    const proof = { check: checked.text === text ? checked.check : undefined };
    const path = `${pathOf(kind, claim.key)}/calculate`;
    let answer = await call('POST', path, { ...body, ...stated, ...proof })
      .catch((problem) => ({ problem }));
    const needsCheck = answer.problem?.code === 'application.no_check'
      && answer.problem.field === 'invoices';
    await readInvoices(answer.payers ? keys.filter((key) => !known.get(key)?.value) : [])
      .catch((problem) => { answer = { problem }; });
    if (mine !== round) return;
    if (ASKS.includes(answer.problem?.code)) statements.setAttribute('open', '');
    if (answer.problem?.code === 'application.waiting') {
      askedMs ||= Date.now();
      const waited = duration(Date.now() - askedMs);
      fill(result, message('wait', t(`正在向开票链调取票据和结算，已等 ${waited}。不用重复提交。`,
        `Asking the other chain for invoice and settlement, for ${waited} now.`)));
      timer = setTimeout(calculate, PAUSE_MS, mine);
    } else if (needsCheck && !phone) {
      fill(result, message('wait', t('票据在其他链上。请填本人实名的手机号，核验通过后才能调取。',
        "The invoice is on another chain. Give the person's phone: it is released after a check.")));
    } else if (needsCheck) {
      fill(result, message('wait', t('票据在其他链上，本人报出短信验证码后才能调取。',
        'The invoice is on another chain. It is released once the person gives a code from an SMS.')),
      smsCheck(body, path));
    } else if (answer.problem) {
      fill(result, refusal(answer.problem), button(t('再试一次', 'Try again'), changed));
    } else {
      const mayBeProxy = us.hasProvider && !answer.check && body.payee.name !== body.applicant.name;
      fill(result, mayBeProxy && [note(t('代领须本人用短信验证码同意；监护人、继承人向审核岗出示原件。',
        "A proxy needs the person's code from an SMS. A guardian or heir shows the reviewer originals.")),
      phone && smsCheck(body, path)], decision(answer, { ...body, ...stated, check: answer.check }));
    }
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
    const own = [
      control({ name: 'grantedFen', type: 'sint64', title: t('改为', 'Grant instead') }, undefined),
      control({ name: 'reason', type: 'string', title: t('理由', 'Reason') }, undefined),
    ];
    const label = (/** @type {number} */ fen) =>
      t(`受理并送审 ${yuan(fen)}`, `Accept and send for review: ${yuan(fen)}`);
    /** @type {(values: any, say: import('./work.js').Say) => Promise<void>} */
    async function send({ grantedFen = calculation.grantedFen, reason }, say) {
      await run(claim, 'make', { ...body, grantedFen, reason }, 'assess', say);
      await go(addressOf(claim), { isNew: true });
    }
    const sending = form(own, label(calculation.grantedFen), send);
    sending.prepend(h('details', h('summary', t('改金额', 'Change the amount')),
      own.map(({ element }) => element)));
    sending.addEventListener('input', () => {
      const fen = own[0].read();
      own[1].element.querySelector('input')?.toggleAttribute('required', fen !== undefined);
      fill(sending.querySelector('.main'),
        label(Number.isInteger(fen) ? fen : calculation.grantedFen));
    });
    const isOthers = payers.some((/** @type {string} */ payer) => payer !== body.payee.name);
    return [
      calculationList(calculation, calculation),
      insurance && insurance !== body.insurance
        && button(t(`改按票据的险种 ${insurance} 试算`, `Use the invoice's insurance, ${insurance}`), () => {
          fields.insurance.element.querySelector('select').value = insurance;
          changed();
        }),
      note(t('目录 ', 'Catalogue '), recorded(calculation.catalogue), t('，政策 ', ', policy '),
        recorded(calculation.policy)),
      isOthers && message('wait', t('户名与票据上的交款人不同，审核岗会看到。交款人：',
        "The holder is not the invoice's payer, and reviewers will see that. Payer: "),
      joined([...new Set(payers)].map(recorded))),
      calculation.grantedFen + calculation.setOffFen === 0 && message('wait', us.rulesVersion > 2
        ? t('没有可报的金额。审核通过后计入本年起付线。', "Nothing is granted. Once approved, it counts towards the year's deductible.")
        : t('没有可报的金额。送审后只能不予支付。', 'Nothing is granted, so a reviewer can only refuse this claim.')),
      sending,
    ];
  }

  /** Says whether the person is in order, and proposes the one insurance that the account has. */
  async function lookUp() {
    const { person } = state.typed;
    fill(standing);
    if (!person || !hasRole('keeper')) return;
    const account = await accountOf(person.toUpperCase()).catch(() => null);
    if (!account || person !== state.typed.person) return;
    if (!account.value) return fill(standing, note(t('还没有账户，也没有参保登记。', 'No account, and so no enrolment.')));
    const { tone, answer } = account.kind.verdict(account);
    fill(standing, tone ? message(tone, answer) : note(badge('proven'), ' ', answer));
    const today = dayAt(Date.now());
    const enrolled = account.value.standings.filter((/** @type {any} */ one) =>
      one.kind === 'ENROLMENT' && one.status === 'IN_FORCE' && (one.untilDate || today) >= today);
    if (enrolled.length !== 1 || state.typed.insurance) return;
    fields.insurance.element.querySelector('select').value = enrolled[0].scope;
    fields.region.element.querySelector('input').value = enrolled[0].place;
    changed();
  }

  fields.person.element.addEventListener('change', lookUp);
  const dropped = h('div', { 'aria-live': 'polite' });
  const entries = (/** @type {{ element: Element }[]} */ ...some) =>
    h('div.entries', { oninput: changed }, some.map(({ element }) => element));
  const statements = h('details', h('summary', t('补充说明', 'Further facts')),
    entries(fields.care, fields.grade, fields.policy));
  /** @param {DragEvent} event */
  function ondrop(event) {
    event.preventDefault();
    const files = droppedFiles(/** @type {DataTransfer} */ (event.dataTransfer));
    attempt(async () => takeFiles(await files));
  }
  const page = h('div.intake', { ondrop },
    heading({ title: t('新建报销', 'New claim'), below: t('先扫票据。单号、目录和政策由工作台确定。',
      'Scan the invoices first. The desk draws the number, and picks catalogue and policy.') }),
    h('div.halves', h('div',
      section(t('票据', 'Invoices'), button(t('选择文件', 'Choose files'),
        () => chooseFiles(takeFiles, { multiple: true }), { look: 'plain' }), list, dropped,
      h('div.entries', h('label.whole',
        h('span', t('扫码，输入代码和号码，或拖入文件、文件夹', 'Scan, type code and number, or drop files')),
        scan))),
      section(t('参保人', 'The insured person'), null,
        entries(fields.person, fields.name, fields.insurance, fields.region), standing, statements),
      section(t('收款', 'Payee'), null, entries(fields.account, fields.holder,
        ...us.hasProvider ? [fields.phone] : []))),
    h('div', section(t('试算', 'Calculation'), badge('reported'), result))));
  addEventListener('scan', function onscan(event) {
    if (!page.isConnected) removeEventListener('scan', onscan);
    else if (takeText(/** @type {CustomEvent} */ (event).detail)) event.preventDefault();
  });
  changed();
  attempt(() => readInvoices([...keys]));
  return page;
}
