// A step is rehearsed, sent once, and called done only when its receipt is proven.

import { call, pathOf, randomName } from './api.js';
import { control, form, isTypable } from './forms.js';
import { $, h } from './dom.js';
import { headline, titleOf, unitOf } from './kinds.js';
import { announce, badge, button, dialog, message, note, pairs, payWarnings } from './parts.js';
import { confirm, read } from './Proofs/ledger.js';
import { fieldOf } from './Proofs/schemas.js';
import { redraw } from './router.js';
import { happened, listed, stepWord, t, word, yuan } from './words.js';

/** Idempotency keys of steps whose outcome is unknown: sending one again cannot do it twice. */
const unanswered = new Map();

/** What this operator did since the page was loaded, newest first. */
export const done = [];

const stepPath = ({ kind, key }, step) => `${pathOf(kind, key)}/${step}`;
const rehearse = (record, step, body) =>
  call('POST', `${stepPath(record, step)}?rehearse=true`, body).catch(refused);

// Often somebody else was first. The page behind a dialog then shows who. A form in the page itself
// would lose its entries and the refusal.
function refused(error) {
  if (error.status === 409 && !$('main form.sending')) redraw();
  throw error;
}

const intentOf = (record, step, body) => stepPath(record, step)
  + JSON.stringify(body instanceof File ? [body.name, body.size, body.lastModified] : body);

/** Sends a request. While its outcome is unknown, sending the same again is the same request. */
export async function sendOnce(record, step, body, say) {
  const intent = intentOf(record, step, body);
  if (!unanswered.has(intent)) unanswered.set(intent, randomName());
  say(badge('sent'), h('span.note.slow', t('比平时慢。可以先办下一件，不要重复提交。',
    'Slower than usual. Go on with the next; do not send again.')));
  const headers = { 'Idempotency-Key': unanswered.get(intent) };
  const answer = await call('POST', stepPath(record, step), body, headers).catch((error) => {
    if (error.isUndecided) {
      throw error.saying(t('还不知道这一步是否已上链。', 'It is not known yet whether this was recorded.'),
        t('请稍后原样再确认一次，不会重复办理。',
          'Confirm it again later, unchanged. That is safe: it cannot be done twice.'));
    }
    unanswered.delete(intent);
    // The page of a new record has nothing but what was typed.
    if (record.isNew) throw error;
    return refused(error);
  });
  unanswered.delete(intent);
  return answer;
}

export async function take(record, step, body, say) {
  // Nodes tell nobody of a record that is yet to name its readers, so that has no rehearsal.
  if (!unanswered.has(intentOf(record, step, body)) && !record.isNew) {
    await rehearse(record, step, body);
  }
  const answer = await sendOnce(record, step, body, say);
  if (answer.already) {
    announce(badge('reported'), t('已经上链，不用再交。', 'Already recorded; nothing to do.'));
  } else {
    await confirm(answer, body.channel ? 'send' : step);
    announce(badge('proven'), `${happened(step, record.kind)} · `, h('bdi', titleOf(record)),
      body.channel && t('。等对方链答复，见“网络”里的“跨链件”。', '. The other chain must still answer: see Network, Packets.'));
    done.unshift({ record, step });
  }
  dispatchEvent(new Event('step'));
}

export const isPermitted = (kind, name) =>
  kind.steps.some((step) => step.name === name && step.permitted);

/** Whether the desk offers this operator a step with a record now. */
export const offers = ({ turn }, name) => turn.steps.includes(name);

// Fields that the desk takes beside a method's arguments.
const addedField = (name) => ({
  channel: { title: t('同时在此通道的对方链办理', 'Also on the other chain of this channel') },
  holder: { title: t('收款人', 'Account holder'), required: true },
  account: { title: t('收款账号', 'Account'), required: true },
  bank: { title: t('开户行', "Payee's bank") }, city: { title: t('开户地', "That bank's city") },
  replace: { title: t('替换已录入的收款账户', 'Replace the payee that was entered'), type: 'bool' },
  despiteSuspensions: { title: t('待遇暂停仍然下达', 'Order despite suspensions'), type: 'bool' },
  despiteSilence: { title: t('来源链失联，仍然办理', 'Go on although the origin is cut off'), type: 'bool' },
  despiteDifferences: { title: t('已知有差异，仍然通过', 'Approve despite differences'), type: 'bool' },
  institutions: { title: t('异议已核实的机构编码', 'Codes of the institutions whose objections you pass'), repeated: true },
  phone: { title: t('手机号', 'Mobile number'), required: true, attributes: { pattern: '1\\d{10}' } },
  person: { title: t('身份证号', 'Identity number'), required: true, attributes: { class: 'masked' } },
  file: { type: 'bytes' },
})[name];

// The desk fills in the operator, and the version is the one on the screen.
const askedFor = (step) => step.fields.filter((name) => !['version', 'operator'].includes(name))
  .map((name) => fieldOf(step.arguments, name)
    ?? { name, type: 'string', ...addedField(name) });

const OF_OWNER = ['addReader', 'removeReader', 'print'];

const hasButton = (step, record) =>
  askedFor(step).every(isTypable) && !record.kind.hides?.(step.name, record);

/** The steps for which a record's page has a button of their own name. */
export const offeredSteps = (record) =>
  record.kind.steps.filter((step) => offers(record, step.name) && hasButton(step, record));

/** Buttons for the daily steps, and one for the rest, which says who may take them. */
export function stepButtons(record) {
  const keys = { approve: 'A', ...record.kind.keys };
  const offered = offeredSteps(record);
  const isMine = (step) => offered.includes(step);
  const open = record.kind.steps.filter((step) =>
    isMine(step) || (record.turn.others.includes(step.name) && hasButton(step, record)));
  const daily = offered.filter((step) => (record.kind.keys ? keys[step.name] : step.to));
  const rest = open.filter((step) => !daily.includes(step));
  const offer = (step) => button(stepWord(step, record.kind), () => stepDialog(record, step),
    { key: keys[step.name], look: daily.includes(step) && step.name === record.turn.due ? 'main' : '' });
  const explain = (step) => [stepWord(step, record.kind), OF_OWNER.includes(step.name) ? word('owner')
    : listed(step.roles.map((role) => word(role))) || '–'];
  const others = rest.filter((step) => !isMine(step)).map(explain);
  const title = t('其他办理', 'Other steps');
  const more = () => dialog(title,
    h('div.actions', rest.filter(isMine).map(offer)),
    others.length > 0 && [note(t('由别的岗位办理：', 'Other positions take these:')), pairs(others)]);
  return [daily.map(offer), rest.length > 0 && button(title, more)];
}

export async function stepDialog(record, step, given) {
  const title = stepWord(step, record.kind);
  const proposed = given ?? record.kind.proposes?.(step.name, record) ?? {};
  const fields = askedFor(step).filter(({ name }) => proposed[name] !== null);
  const money = fields.find((field) => unitOf(field) === 'fen');
  const controls = fields.map((field) =>
    control({ ...field, required: field === money }, proposed[field.name]));
  async function send(body, say) {
    await take(record, step.name, body, say);
    box.close();
    await redraw();
  }
  async function check(body, say) {
    if (fieldOf(step.arguments, 'version')) body.version = record.value.head.version;
    else if (step.fields.includes('version')) body.version = record.kind.versionOf(record);
    if (!money) return send(body, say);
    await rehearse(record, step.name, body);
    // Read anew: somebody may have paid since the page was drawn.
    const { tone, answer } = record.kind.verdict?.(await read(record.kind, record.key)) ?? {};
    const question = `${stepWord(step, record.kind)} ${yuan(body[money.name])}${t('？', '?')}`;
    box = dialog(title, note(headline(record)), payWarnings(),
      message('wait', h('p.answer', question), tone && h('p', answer)),
      form([], t('确认', 'Confirm'), (_, tell) => send(body, tell)));
  }
  const repeated = await record.kind.repeated?.(step.name, record);
  let box = dialog(title, note(headline(record)), money && payWarnings(), repeated,
    form(controls, stepWord(step, record.kind), check));
}
