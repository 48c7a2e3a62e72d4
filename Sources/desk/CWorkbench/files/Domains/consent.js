// The page that the registrar turns to the person: who wants to see what of mine?

import { call, desk, Problem } from '../api.js';
import { h } from '../dom.js';
import { form, textControl } from '../forms.js';
import { addressOf, kindNamed, organisation } from '../kinds.js';
import { button, dialog, heading, message, note, pairs, recorded } from '../parts.js';
import { read } from '../Proofs/ledger.js';
import { take } from '../steps.js';
import { day, listed, t, time, word } from '../words.js';
import { checkOrigin, identityControl } from './account.js';
import { checkClerk, face, isFacing, leave, passwordControl } from './counter.js';

export const isOver = ({ value, proof }) => value.facts.expiresMs <= proof.timeMs;

export const isOursToRegister = ({ turn }) => turn.due === 'askPerson';

const wanted = ({ kinds }) => listed(kinds.map((name) => t(word(name), `${name}s`)));

export const terms = ({ value: { facts, used, grantedMs, provider, standIn } }) => pairs([
  [t('谁要看', 'Who'), organisation(facts.grantee)],
  [t('为什么', 'Why'), recorded(facts.purpose)],
  [t('看什么', 'What'), wanted(facts)],
  [t('保管单位', 'Custodian'), organisation(facts.custodian)],
  [t('哪段时间', 'Of which days'),
    [facts.fromDate, facts.untilDate].map((end) => day(end || t('不限', 'any'))).join(' – ')],
  [t('到什么时候', 'Until'), time(facts.expiresMs)],
  [t('最多几次', 'Readings at most'), facts.uses || t('不限', 'no limit')],
  grantedMs > 0 && !facts.custodian
    && [t('身份核验', 'Identity check'), checkOrigin({ provider, standIn })],
  used > 0 && [t('已调阅', 'Readings so far'), used],
  [t('看不到', 'Not shown'), t('其他日期、其他记录', 'Other days and other records')],
]);

export async function consentPage(kind, { key, forward }) {
  const record = await read(kind, key);
  const handBack = button(t('交还经办人', 'Back to the clerk'), () =>
    dialog(t('交还经办人', 'Back to the clerk'),
      form([passwordControl()], t('继续', 'Go on'), async ({ password }) => {
        await checkClerk(password);
        await leave(addressOf(record));
      })), { look: 'plain' });
  if (!record.value || !isOursToRegister(record)) {
    if (!isFacing()) return forward(addressOf(record));
    const title = t('这份申请已经答复过，或已过期。', 'This request was answered, or has expired.');
    return h('div.consent', heading({ title }), handBack);
  }
  // The clerk may have gone on while the record was read.
  if (location.pathname.startsWith(`/consent/${key}`)) face();
  const { facts } = record.value;
  return h('div.consent',
    heading({
      title: [organisation(facts.grantee), t('想看您的', ' wants to see your '), wanted(facts)],
    }),
    h('section', terms(record)),
    button(t('同意，去核验身份', 'Agree, and show who I am'), () => agree(record), { look: 'main' }),
    button(t('不同意', 'Decline'), () =>
      decline(record, t('本人不同意', 'The person declined'), [passwordControl()])),
    note(t('不同意没有别的影响，只是要您自己带材料来。您随时可以撤回，已看过的收不回来。谁看过都会记下来。',
      'If you decline, you only have to bring the papers yourself. You can revoke at any time, '
      + 'but what was read cannot be recalled. Every reading is logged.')),
    handBack);
}

// A consent needs the person's own act: a code from an SMS that shows who asks, and why.
function agree(record) {
  const title = t('用短信核验身份', 'A check by SMS');
  if (!desk.hasProvider) {
    return dialog(title, message('wait', t(
      '同意须由本人用短信验证码确认，本单位没有接入短信核验。请管理员接入核验机构。',
      'A consent needs a code that the person gets by SMS, and this desk sends no SMS. '
      + 'Ask your administrator to connect a provider.')));
  }
  const controls = [identityControl(), textControl('name', t('姓名', 'Name'), ''),
    textControl('phone', t('本人实名的手机号', "The person's own phone"), '', { inputmode: 'tel' })];
  return dialog(title, form(controls, t('发送验证码', 'Send a code'), async (typed) => {
    const who = { ...typed, phone: typed.phone.replaceAll(' ', '') };
    const { grantee, purpose } = record.value.facts;
    const { challenge } = await call('POST', '/identity/codes', { ...who, grantee, purpose });
    askForCode(record, { ...who, means: 'sms', challenge });
  }));
}

function askForCode(record, evidence) {
  const { person } = evidence;
  const controls = [textControl('code', t('验证码', 'Code'), '', { inputmode: 'numeric' }),
    passwordControl()];
  async function register({ code, password }, say) {
    await checkClerk(password);
    await ensureAccount(person);
    const { verified } =
      await call('POST', '/identity/checks', { ...evidence, code, authorisation: record.key });
    if (!verified) {
      throw new Problem({ field: 'code', remedy: t('身份核验没有通过。请核对验证码、姓名和手机号。',
        'The identity check failed. Check the code, the name and the phone.') });
    }
    await take(record, 'accept', { person }, say)
      .then(() => leave(addressOf(record)), (error) => unfitDays(record, error));
  }
  dialog(t('输入短信里的验证码', 'The code from the SMS'),
    form(controls, t('登记同意', 'Register consent'), register));
}

// A person whose records came first has no account yet. A slip of the hand must not open one.
async function ensureAccount(person) {
  const { account: key, lists } = await call('POST', '/persons', { person });
  if ((await read(kindNamed('account'), key)).value) return;
  if (lists.length === 0) {
    throw new Problem({ remedy: t('这个证件号名下没有账户，也没有记录。请核对号码。',
      'This number has neither an account nor a record. Check it.') });
  }
  await call('POST', '/accounts', { person });
}

// A consent names its records. Only a new request can have other days, so the asker must be told.
function unfitDays(record, error) {
  if (error.code !== 'request.invalid' || error.field !== 'records') throw error;
  const reason = error.value === '0'
    ? t('此人在这段时间没有这类记录', 'This person has no such records in these dates')
    : t('这段时间的记录太多，一次授权容不下', 'These dates have too many records for one consent');
  decline(record, reason, [], message('wait', h('strong', reason, t('。', '.')),
    h('p', t('登记不同意后，申请单位会看到这个理由，可以改日期重新申请。',
      'Register a refusal: who asked then sees this reason, and can ask for other dates.'))));
}

const decline = (record, reason, controls, explanation) => dialog(t('不同意', 'Decline'), explanation,
  form(controls, t('登记不同意', 'Register the refusal'), async ({ password }, say) => {
    if (controls.length > 0) await checkClerk(password);
    await take(record, 'refuse', { reason }, say);
    await leave(addressOf(record));
  }));
