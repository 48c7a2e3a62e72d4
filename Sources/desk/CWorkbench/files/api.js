// Calls to the desk. What they return is unproven; records come through Proofs/ledger.js.

import { hex } from './verifier/src/bytes.js';
import { glossary, t, yuan } from './words.js';

/** The desk's declaration (`GET /v1/desk`), filled at login. */
export const desk = { schemas: {}, organisations: {} };

/**
 * Headers that each request has.
 * @type {Record<string, string>}
 */
export const standingHeaders = {};

/** A refusal, with `status`, `code`, `field`, `value` and `remedy`. */
export class Problem extends Error {
  constructor(fields) {
    super(fields.code);
    Object.assign(this, fields);
    const words = forClerks(fields);
    if (words) this.saying(...words);
  }

  /** Tells `what` happened, and what a clerk can do, in place of the desk's remedy. */
  saying(what, remedy) {
    return Object.assign(this, { what, remedy });
  }

  /** The request may have been done, or be running still: that is what 429 says of its key. */
  get isUndecided() {
    return !this.status || this.status === 429 || this.status >= 500;
  }
}

/** The ledger states amounts in fen. These refusals have some, whatever their field. */
const WITH_AMOUNTS = new RegExp('\\.(sums_differ|other_amount|other_debt|not_posted|over_recovered'
  + '|same_treatment|exceeds_invoice|share_outside|posted_in_full)$');
const UNIT = /[_.]fen$|Fen$/;
/** A number, but not the first of `2 invoices`, `3 for 24580` or `310 24580`. */
const AMOUNT = /(^| )(-?\d+)(?=,|$| (?!invoices|-?\d+(,|$)|for -?\d+(,|$)))/g;

function hasAmounts({ code, field, value }) {
  switch (code) {
    case 'record.malformed':
      return !/(shares|quarter)(_f|F)en$/.test(field)
        && (UNIT.test(field) || /(facts|assessment|\.limit|\.least|\.most)$/.test(field));
    case 'record.in_use': return field === 'recovery';
    case 'message.no_decision': return value.includes(' has ');
    case 'statement.sums_differ': return !value.includes(' count ');
    case 'fund.sums_differ': return !value.includes(' of ');
    default: return UNIT.test(field) || WITH_AMOUNTS.test(code);
  }
}

/** A refusal's field and value for its small line, by the rule of `RefusedAmounts` in Swift. */
export function refusedFields(problem) {
  const field = String(problem.field ?? '');
  const value = String(problem.value ?? '');
  // A long run of digits may be a person's number or tag.
  const isShown = !/[\da-f]{11}/i.test(value);
  if (!hasAmounts({ code: problem.code, field, value })) return [field, isShown && value];
  // A sentence says what is compared, in the page's language.
  const isSaid = comparison({ code: problem.code, value });
  const inYuan = value.replace(AMOUNT, (_, blank, fen) => blank + yuan(Number(fen)));
  return [field.replace(UNIT, ''), isShown && !isSaid && inYuan];
}

/** The sentence of a refusal whose value compares amounts. */
function comparison({ code, value = '' }) {
  const numbers = (String(value).match(/-?\d+/g) ?? []).map(Number);
  const [first, second, third] = numbers.map(yuan);
  const gap = yuan(Math.abs(numbers[0] - numbers[1]));
  const sentences = [
    [/^\d+, -?\d+ remain of/, `要入账 ${first}，但这张 ${third}的票据只剩 ${second}可报。`,
      `${first} is too much: ${second} of ${third} remain.`],
    [/^\d+, \d+ are granted/, `票据上入账 ${first}，核定的是 ${second}。`,
      `${first} is posted on the invoices, but ${second} is granted.`],
    [/^-?\d+, the (shares|quarters) make/,
      `各项相加比总额${numbers[1] < numbers[0] ? '少' : '多'} ${gap}。`,
      `The shares are ${gap} ${numbers[1] < numbers[0] ? 'below' : 'above'} the total.`],
    [/^-?\d+, the total is/, `其中一项是 ${first}，总额只有 ${second}。`,
      `One share is ${first} of a total of ${second}.`],
    [/^\d+, \d+ are posted of/, `统筹支付 ${first}，但这张 ${third}的票据已入账 ${second}。`,
      `The fund pays ${first}, but ${second} of ${third} is posted already.`],
    [/^-?\d+, its claims grant/, `付款 ${first}，核定的是 ${second}。`,
      `The payment is ${first}, but ${second} is granted.`],
    [/^-?\d+, -?\d+ were ordered/, `银行回盘 ${first}，下达的是 ${second}。`,
      `The bank reports ${first}, but ${second} was ordered.`],
    [/^\d+ for -?\d+, the payments are/,
      `写的是 ${numbers[0]} 笔 ${second}，明细是 ${numbers[2]} 笔 ${yuan(numbers[3])}。`,
      `${numbers[0]} for ${second} are stated; there are ${numbers[2]} for ${yuan(numbers[3])}.`],
    [/^-?\d+, the blue one has/, `红票 ${first}，蓝票 ${second}。`,
      `The red invoice has ${first}, the blue one ${second}.`],
    [/^\d+, -?\d+ are (not claimed|left of)/, `要报 ${first}，可报的只有 ${second}。`,
      `${first} is asked, but only ${second} is left.`],
  ];
  const [, ...words] = (code && sentences.find(([form]) => form.test(value))) || [];
  return words.length > 0 && t(...words);
}

/** What waits on a chain that needs the upgrade, and the way on. */
export const upgradeWords = () => [
  t('本链需要升级：付款和依据授权的调阅暂停。',
    'This chain needs an upgrade: payments and readings under a consent wait.'),
  t('其他工作照常。请管理员运行 yilian chain upgrade',
    'Other work goes on. Ask your administrator to run: yilian chain upgrade'),
];

// The desk's remedies for these are meant for programs and administrators.
export function forClerks({ code, cause = '', field, value, remedy }) {
  if ([code, cause].includes('chain.upgrade_needed')) return upgradeWords();
  if ([code, cause].includes('table.no_share')) {
    return [t('有乙类条目没有写明先自付比例。', 'An entry of class B does not say what share is paid first.'),
      t('请在表里补上自付比例，或在“乙类先自付”里填写，没有就填 0。',
        'Add the share to the table, or fill in "Paid first of class B", 0 for none.')];
  }
  const compared = comparison({ code, value });
  if (compared && code === 'invoice.same_treatment') return [compared, remedy];
  if (compared) return [compared, t('请核对金额后再办。', 'Check the amounts, then try again.')];
  if (/\?(cells|column)=/.test(remedy)) {
    return [t('这张表有需要您选择的单元格或列。', 'The table has cells or columns that need your choice.'),
      t('请单独选择这个文件，在读到的各行上方选择后再交。',
        'Choose this file by itself, and answer the question above its rows.')];
  }
  switch (code) {
    case 'record.same_member':
      return [t('本岗位已经办过这一件。', 'Your position handled this already.'),
        t('请另一个岗位办理这一步。', 'Another position must take this step.')];
    case 'record.no_staff':
      return [t('这一步需要工号，您还没有。', 'This step needs a staff number, and you have none.'),
        t('请管理员给您分配工号。', 'Ask a manager to assign you one.')];
    case 'desk.same_person': case 'claim.same_staff': case 'record.same_staff':
      return [t('您经手过这一件。', 'You handled this already.'),
        t('请另一位同事办理这一步，换岗位也不行。', 'A colleague must take this step, whatever your positions.')];
    case 'record.newer_version':
      return [t('有人刚改过。', 'Somebody changed it just now.'),
        t('请看新内容再办。', 'Read it again first.')];
    case 'record.wrong_status':
      return [t('这一件的状态变了，不能再办这一步。', 'Its status has changed, and no longer allows this step.'),
        t('可能有同事刚办过。请看现在的状态。', 'A colleague may have been first. Look at it again.')];
    case 'record.not_reader':
      return [t('本岗位没有获准调阅这一件。', 'Your position may not open this.'),
        t('请保管方准许调阅，或请本人授权。', "Ask its owner for the right, or the person for consent.")];
    case 'invoice.posted_in_full':
      return [t('已全部报销，不能再报。', 'Reimbursed in full; nothing is left.'),
        t('票据页列有每一笔报销。', "The invoice's page lists who paid.")];
    case 'invoice.red_flushed':
      return [t('票据已冲红，不能使用。', 'The invoice is reversed; it cannot be used.'),
        t('请向出具单位索取新票。', 'Ask who issued it for the new one.')];
    case 'invoice.locked':
      return [t('票据被其他单位锁定。', 'Another unit has locked the invoice.'),
        t('请等解锁或与其联系。', 'Wait, or ask them.')];
    case 'claim.in_claim':
      return [t(`已在报销单 ${value} 中报销。`, `Claim ${value} has this already.`),
        t('不能重复报销。请查看那张报销单。', 'It cannot be claimed twice. Look at that claim.')];
    case 'claim.stopped':
      return [t(`已止付：${value} 已失效、有争议或已支付。`,
        `Stopped: ${value} was cancelled, is disputed or was paid.`),
        t('请未经手此单的审核岗撤销审核，再按有效的票据重新申报。',
          'A reviewer who has not worked on it annuls the review. Claim the invoices that count.')];
    case 'claim.recalled':
      if (value.startsWith('claim.debtor/')) {
        return [t('不应支付：该月有结算已失效。', 'It must not be paid: a settlement of its month was revoked.'),
          remedy];
      }
      return [t(`不应支付：${value} 已失效、有争议或已支付。`,
        `It must not be paid: ${value} was cancelled, is disputed or was paid.`), remedy];
    case 'claim.write_off_waits':
      return [t(`核销 ${value} 元，待审核岗确认。`, `A write-off of ${value} yuan waits for a reviewer.`),
        remedy];
    case 'sync.share_owed':
      return [t(`结算 ${value} 的基金支付尚未退回。`, `The share of settlement ${value} is still owed.`), remedy];
    case 'invoice.posting_lapsed':
      return [t(`入账 ${value} 的票据已失效。`, `The invoice of posting ${value} was cancelled.`), remedy];
    case 'invoice.paper_met':
      return [t(`纸票 ${value} 可能重复报销。`, `Paper ${value} may be reimbursed twice.`), remedy];
    case 'publication.not_taken':
      return [t('对方链无法接收最新条目。', 'The other chain cannot take the newest codes.'), remedy];
    case 'publication.outdated':
      return [t(`本链的条目 ${value} 不是最新的。`, `This chain's codes ${value} are outdated.`), remedy];
    case 'invoice.red_waits':
      return [t(`红票 ${value} 尚未登记。`, `Red invoice ${value} is not recorded yet.`), remedy];
    case 'compare.differs':
      return [t(`${value} 票实不符，暂不支付。`, `${value} is held: invoice and settlement differ.`), remedy];
    case 'compare.unnamed':
      return [t(`结算 ${value} 等待确认票据。`, `Settlement ${value} waits for its invoice to be named.`),
        remedy];
    case 'compare.not_reserved':
      return [t(`结算 ${value} 等待来源链预留。`, `Settlement ${value} waits for its invoice's origin.`),
        remedy];
    case 'settlement.exceeds_invoice':
      return [t('票据余额不足以支付基金份额。', "The invoice has too little left for the funds' share."), remedy];
    case 'invoice.same_treatment':
      return [t('同一次就诊可能已由其他记录支付。', 'Another record may have paid for this treatment.'), remedy];
    case 'fund.not_compared':
      return [t('链可能丢失了记录，核对之前暂停支付。', 'The chain may have lost records, so money is held.'),
        remedy];
    case 'claim.month_owed':
      return [t(`${field} 的月结多核定了 ${value} 元。`,
        `The approved months of ${field} are ${value} yuan too high.`), remedy];
    case 'claim.owed': case 'claim.paid_twice':
      return [t(`多付了 ${value} 元。`, `${value} yuan were paid too much.`), remedy];
    case 'claim.bank_word':
      return [t(`银行最新的回盘未生效，差额 ${value} 元。`,
        `The bank's latest word has no effect, which leaves a difference of ${value} yuan.`),
      t('请银行再更正一次。如果仍未生效，受理岗在待办里点“轧平差额”。负数是收款方应退的金额。',
        'Ask the bank to repeat its correction. If this stays, a handler chooses Even out in the '
        + 'to-do. Below 0 the payee owes.')];
    case 'claim.part_of_stay':
      return [t(`住院期间，待遇资格在 ${value} 有变化。`, `The entitlement changes on ${value}, within the stay.`),
        t('请更正登记，或由受理岗按有资格的天数手工核定。已支付的请办理追回。',
          'Correct the entry, or a handler assesses the entitled days by hand. If it is paid, recover the rest.')];
    case 'claim.changed_in_stay':
      return [t(`住院期间，影响金额的登记在 ${value} 有变化。`,
        `An entry on which the amount depends changes on ${value}, within the stay.`),
      t('请更正登记，或由受理岗核定时写明理由。', 'Correct the entry, or a handler assesses with a reason.')];
    case 'claim.above_settlement':
      return [t(`医院结算时只有 ${value} 元计入政策范围内。`, `The hospital's settlement found only ${value} yuan eligible.`),
        t('请在“补充说明”里按结算单填各项扣除，或核定时写明理由。已支付的请办理追回。',
          'Type its deductions under "Further facts", or assess with a reason. If it is paid, recover the rest.')];
    case 'claim.other_catalogue':
      return [t(`按现行目录，政策范围内是 ${value} 元。`, `The catalogues in force make ${value} yuan eligible.`),
        t('请受理岗按目录重新核定，或核定时写明理由。', 'A handler assesses the claim by them, or with a reason.')];
    case 'claim.unread_condition':
      return [t(`政策表中的“${value}”不是可识别的等级或人员类别，该行可能对谁都不适用。`,
        `The policy's word "${value}" is no grade or group, so its row may match nobody.`),
      t('请更正政策表，或由受理岗核对所用的行，核定时写明理由。',
        "Have the table corrected, or a handler checks the claim's row and assesses with a reason.")];
    case 'claim.unmatched_entry':
      return [t(`政策表中没有一行写着登记“${value}”的用词。`, `No row of the policy has the word of the entry "${value}".`),
        t('如果某一行指的就是它，请更正登记或政策表；否则由受理岗核定时写明理由。',
          'If a row means it, correct the entry or the table. Otherwise a handler assesses with a reason.')];
    case 'claim.above_policy':
      return [t(`填写的金额高于按政策计算的 ${value} 元。`, `The typed amount is above the ${value} yuan that the policy gives.`),
        t('请受理岗按试算的金额核定，或写明多付的理由。', 'A handler grants the calculated amount, or gives a reason for more.')];
    case 'claim.other_enrolment':
      return [t(`此人同时参加险种 ${value}，票据上写的是那个险种。`,
        `The patient is also enrolled in insurance ${value}, and the papers state that one.`),
      t('请按那个险种申报，或终止有误的参保登记，或由受理岗核定时写明理由。',
        'Make the claim there, or end the wrong enrolment, or a handler assesses with a reason.')];
    case 'fund.year_changed':
      return [t(`按患者本年度的累计，${value} 已不应付这么多。`, `The patient's year no longer gives ${value} its amount.`),
        t('请止付，撤销该报销单的审核，再重新申报。', "Stop the payment, annul its claim's review, and make the claim again.")];
    case 'fund.former_payee':
      return [t(`${value} 的发放账户已变更或终止。`, `The standing payee of ${value} was changed or ended.`),
        t('请止付，并为报销单换上现在的收款账户。', "Stop the payment, and give its claim today's payee.")];
    case 'claim.other_group':
      return [t('医院结算上的退休或救助身份与登记不符。', 'A settlement and the entries differ on retirement or medical aid.'),
        t('请更正登记，或由受理岗核定时写明理由。', 'Correct the entry, or a handler assesses with a reason.')];
    case 'claim.differs':
      return [t(`按现在的情况应差 ${value} 元。`, `It is due a difference of ${value} yuan today.`),
        t('重算差额会生成一张补差或追回单。', 'Correcting it makes one make-up or recovery.')];
    case 'claim.year_reopened':
      return [t('年度清算之后，结算、分组、扣款或方案有变。', 'A settlement, case table or plan has changed since the clearing.'),
        t('请受理岗在“月结与清算”输入年份，再次清算。没有差额的，关闭这条待办。',
          'A handler enters the year under Months, and clears it again. If nothing is left, close this to-do.')];
    case 'publication.plan_unclear':
      return [t('有病例算不出点数：两个方案有同一病组，或方案、点值已废止。',
        'Stays get no points: two plans have their group, or their plan or its value is withdrawn.'),
      t('请废止其中一个方案，或发布新的方案、点值。', 'Withdraw one of the two, or publish a new plan or value.')];
    case 'claim.backdated':
      return [t(`目录或政策有追溯修改，${value} 年的报销可能有差额。`,
        `A backdated change may give the claims of ${value} other amounts.`),
      t('请受理岗在该目录或政策的页面点“查年度差额”，逐张重算，再关闭这条待办。',
        "A handler chooses A year's differences on the publication's page, and corrects each.")];
    case 'fund.due_less':
      return [t(`目录、政策或待遇资格变更后，这些报销不能按原金额支付：${value}。`,
        `After a change of policy, catalogue or entitlement, these amounts do not hold: ${value}.`), remedy];
    case 'fund.unadjusted':
      return [t(`这些进账单未扣减应扣款项，或其金额已无法计算：${value}。`,
        `These payments go without a deduction, or their amount cannot be calculated: ${value}.`),
      t('请出纳止付，由受理岗重新申报该月或该年度，再把该机构未结清的月结和调整放入同一批次。清算须等它们结清。',
        'Stop them, claim the month or year again, and put the open months and adjustments into one batch. '
          + 'A clearing waits until they are paid.')];
    case 'fund.older_review':
      return [t(`${value} 在本批复核之后有追溯修改。`, `${value} has changed since the last review.`), remedy];
    case 'claim.year_changed':
      return [t(`本年累计或政策有变，金额变了：${value}。`, `The year or the policy changed the amount: ${value}.`),
        t('请审核岗退回，由受理岗重新核定。', 'A reviewer returns it, and a handler assesses it again.')];
    case 'claim.listed':
      return [t('此人或此机构在黑名单上，不能办理。', 'The person or institution is on the blacklist.'),
        t('依据在其账户页。', 'Their account has the reason.')];
    case 'record.no_subject': case 'attribute.no_person':
      return [t('这条记录还没有归属人。', 'The record belongs to nobody yet.'),
        t('请先补归属。', 'Attribute it first.')];
    case 'authorisation.expired':
      return [t('授权已撤回或已过期，不能再打开。', 'The consent was revoked or has expired.'),
        t('请重新申请授权。', 'Ask for a new one.')];
    case 'authorisation.outside_scope':
      return [t('授权不包括这条记录。', 'The consent does not cover this record.'),
        t('请另行申请授权。', 'Ask for another one.')];
    case 'desk.not_permitted':
      return [t('您的岗位不能办这件事。', 'Your position may not do this.'),
        remedy?.replace(/[a-z]+/g, (role) => t(glossary[role]?.[0], null) ?? role)];
    case 'registry.no_index_key':
      return [t('本单位不能按证件号查人。', 'Your unit cannot look up persons by their number.'),
        t('请按票据号码查询，或请本人出示授权码。',
          "Find the invoice by its number, or ask for the person's one-time code.")];
    case 'invoice.sum_differs': case 'document.amounts_differ':
      return [t(`文件中的金额 ${value} 与明细对不上，可能被改过。不要据此付款。`,
        `The file's amount ${value} is not the sum of its parts. Pay nothing on it.`),
      t('请向出具单位索取原件。', 'Ask who issued it for the original.')];
    case 'file.unknown_kind': case 'desk.other_kind': case 'document.form_unread':
      return [t('文件里没有这里能读的票据或其他记录。', 'The file has no invoice or other record for this page.'),
        t('请核对是否拿错了文件，或向出具单位索取原件。',
          'Check that it is the right file, or ask who issued it for the original.')];
    case 'desk.no_node': case 'node.cut_off':
      return [t('链现在没有应答。', 'The chain does not answer now.'), t('请稍后再试。', 'Try again later.')];
    default: return null;
  }
}

export const fromBase64 = (text) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
export const randomName = () => hex(crypto.getRandomValues(new Uint8Array(16)));
export const pathOf = (kind, key) => `/${kind.name}/${encodeURIComponent(key)}`;
export const hasRole = (role) => desk.roles.includes(role);

function disconnected() {
  throw new Problem({ remedy: t('连不上工作台。请检查网络后再试。',
    'The desk does not answer. Check the connection and try again.') });
}

export async function request(method, path, body, more = {}) {
  const { token } = sessionStorage;
  const isFile = body instanceof Blob;
  const headers = {
    'Accept-Language': t('zh', 'en'), 'Yilian-Sentences': 'yuan', ...standingHeaders, ...more,
  };
  if (token) headers.Authorization = `Bearer ${token}`;
  if (sessionStorage.post) headers['Yilian-Post'] = sessionStorage.post;
  if (body) headers['Content-Type'] = isFile ? 'application/octet-stream' : 'application/json';
  const options = { method, headers, body: isFile ? body : JSON.stringify(body) };
  options.redirect = 'error'; // A redirect would carry the body to another server.
  options.keepalive = method === 'DELETE'; // A logout goes on when its page is gone.
  const response = await fetch(`/v1${path}`, options).catch(disconnected);
  if (response.ok) return response;
  if (response.status === 401 && token) forgetLogin({ hasExpired: true });
  throw new Problem({ ...await response.json().catch(() => ({})), status: response.status });
}

export const call = async (...parts) => (await request(...parts)).json().catch(disconnected);

/** Loads the page anew, so that nothing of this operator stays in its memory. */
export function forgetLogin({ hasExpired }) {
  if (!sessionStorage.token) return;
  sessionStorage.clear();
  if (hasExpired) sessionStorage.hasExpired = 'yes';
  location.reload();
}
