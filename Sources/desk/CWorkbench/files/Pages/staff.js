// Who works here, and in which posts?

import { call, forgetLogin, hasRole } from '../api.js';
import { h, joined } from '../dom.js';
import { control, form, textControl } from '../forms.js';
import { personOf } from '../kinds.js';
import { announce, badge, dialog, message, note, recorded, section, table } from '../parts.js';
import { titleOfPost } from '../posts.js';
import { redraw } from '../router.js';
import { button, heading, us } from '../typed.js';
import { counted, t, time, word } from '../words.js';

/**
 * @typedef {{ operator: string, name: string, posts: string[], manager: boolean,
 *   program?: boolean, left?: boolean, loginMs?: number }} Person
 * @typedef {Person & { id: string, by: string, newPassword: boolean }} Change
 */

/** @type {(login: string, action?: string) => string} */
const pathOf = (login, action = '') => `/staff/${encodeURIComponent(login)}${action}`;

/** @param {Person} person */
const postsOf = ({ posts, manager }) =>
  joined([...posts.map((post) => recorded(titleOfPost(post))), manager && word('manager')], t('、', ', '));

/** @type {(login: string, password: string, title?: string) => Element} */
const showPassword = (login, password, title = t('新密码', 'New password')) => dialog(title,
  note(t('工号 ', 'Login '), recorded(login)), h('p.password', h('code', password)),
  message('wait', t('只显示这一次。', 'It is shown this once only.')));

/**
 * @param {string} login
 * @param {{ waits: boolean, password: string }} outcome
 * @param {boolean} [isConfirmation]
 */
async function tell(login, { waits, password }, isConfirmation) {
  document.querySelector('dialog')?.close();
  await redraw();
  const half = waits ? t('密码的前一半，请交给本人', 'The first half of the password, for the person')
    : t('密码的后一半，请交给本人', 'The second half of the password, for the person');
  if (password) showPassword(login, password, waits || isConfirmation ? half : undefined);
  else if (waits) announce(t('等另一位管理员复核后生效。', 'It takes effect once another manager confirms.'));
  else announce(t('已生效。', 'It is in force.'));
}

/** @param {Person} [person] */
function personDialog(person) {
  /** @type {(name: string, title: string, value?: boolean) => any} */
  const tick = (name, title, value) => control({ name, title, type: 'bool' }, value);
  /** @type {string[]} */
  const all = us.allPosts;
  const ticks = all.map((post) => tick(post, titleOfPost(post), person?.posts.includes(post)));
  const posts = {
    name: 'posts',
    read() {
      const held = all.filter((_, index) => ticks[index].read());
      return held.length > 0 ? held : undefined;
    },
    element: h('fieldset.ticks', h('legend', t('岗位', 'Positions')),
      ticks.map(({ element }) => h('bdi', element))),
  };
  const controls = [
    !person && textControl('login', t('工号（字母或数字）', 'Staff number (letters or digits)'), '',
      { pattern: String.raw`[A-Za-z0-9_\-]{1,32}` }),
    textControl('name', t('姓名', 'Name'), person?.name, {}), posts,
    tick('manager', word('manager'), person?.manager),
    person && tick('newPassword', t('重置密码', 'Generate a new password')),
  ].filter(Boolean);
  /** @param {any} values */
  async function save({ login = person?.operator, ...values }) {
    await tell(login, await call('POST', pathOf(login), values));
  }
  const dismiss = () => dialog(t('停用', 'Dismiss'), note(recorded(person?.name || person?.operator),
    t('将立即退出，不能再登录。', ' is logged out at once, and cannot log in again.')),
  form([], t('停用', 'Dismiss'), async () => {
    const login = person?.operator ?? '';
    await tell(login, await call('POST', pathOf(login, '/dismiss'), {}));
  }));
  dialog(person ? t('修改人员', 'Change a person') : t('添加人员', 'Add a person'),
    form(controls, t('保存', 'Save'), save),
    person && !person.left && person.operator !== us.operator
      && h('div.actions', button(t('停用', 'Dismiss'), dismiss)));
}

/** @param {Change} change */
function changeRow(change) {
  const { operator, id } = change;
  const decide = (/** @type {boolean} */ drop) => async () =>
    tell(operator, await call('POST', pathOf(operator, '/confirm'), { id, drop }), true);
  return [
    [recorded(change.name), h('small', recorded(operator))],
    [postsOf(change), change.newPassword && h('small.wait', t('重置密码', 'New password'))],
    personOf(change.by, us.member),
    h('div.actions', button(t('撤销', 'Drop'), decide(true)),
      button(t('复核通过', 'Confirm'), decide(false), { look: 'main' })),
  ];
}

/** @param {{ id: string, confirmedBy: string }} restored */
const restoredSection = ({ id, confirmedBy }) => section(t('恢复后的核对', 'After the restore'), null,
  message('wait', t('工作台已从备份恢复，登录已锁定。请先停用备份之后离职、调岗或换过密码的人，再由两位管理员确认名单。',
    'This desk was restored, and its logins are locked. Dismiss each person who has left, or whose '
    + 'positions or password have changed, since the backup. Then two managers confirm the list.')),
  confirmedBy && note(recorded(confirmedBy), t('已确认。', ' has confirmed it.')),
  h('div.actions', button(t('确认名单', 'Confirm the list'), async () =>
    tell('', await call('POST', '/restore/confirm', { id })), { look: 'main' })));

export async function staffPage() {
  if (!hasRole('manager')) {
    return heading({ title: t('人员与岗位由管理岗维护。', "The manager's position keeps the staff.") });
  }
  /** @type {{ operators: Person[], changes: Change[], restored?: any }} */
  const { operators, changes, restored } = await call('GET', '/staff');
  const people = operators.filter(({ program }) => !program);
  const count = people.filter(({ left }) => !left).length;
  return [
    heading({
      title: t(`${count} 人在岗。`, `${counted(count, 'login')} in use.`) + (changes.length === 0 ? ''
        : t(`${changes.length} 项变更等复核。`, ` ${counted(changes.length, 'change')} to confirm.`)),
      below: t('链证明是哪个岗位办的；是哪个人，由本工作台担保。同一人不能换岗位办同一件。',
        'The ledger proves which position signed. This desk only reports who was logged in. '
        + 'Nobody handles one record in two positions.'),
      actions: button(t('添加人员', 'Add a person'), () => personDialog(), { key: 'A', look: 'main' }),
    }),
    restored && restoredSection(restored),
    changes.length > 0 && section(t('等另一位管理员复核', 'For a second manager'), null, table(
      [t('姓名', 'Name'), t('岗位', 'Positions'), t('提出人', 'Proposed by'), t('办理', 'Decision')],
      changes.map(changeRow))),
    section(t('人员与岗位', 'People and positions'), badge('reported'), table(
      [t('姓名', 'Name'), t('工号', 'Login'), t('岗位', 'Positions'), t('最近登录', 'Last login'),
        word('status'), t('办理', 'Change')],
      people.map((one) => [
        recorded(one.name) || '–', recorded(one.operator), !one.left && postsOf(one),
        one.loginMs ? time(one.loginMs) : '–',
        one.left ? h('span.wait', t('已停用', 'Left')) : t('在岗', 'Active'),
        button(t('修改', 'Change'), () => personDialog(one), { look: 'plain' }),
      ]))),
  ];
}

export const passwordDialog = () => dialog(t('更换密码', 'Change the password'),
  note(t('新密码由工作台随机生成，只有您看得到。更换后要重新登录。',
    'The desk generates the new one, and only you see it. Then you log in again.')),
  form([textControl('password', t('现在的密码', 'Present password'), '',
    { type: 'password', autocomplete: 'current-password' })], t('更换', 'Change'),
  async (/** @type {object} */ values) => {
    const { password } = await call('POST', '/password', values);
    // The session has ended. Without a token, no refused request reloads the page too early.
    const { token } = sessionStorage;
    delete sessionStorage.token;
    showPassword(us.operator, password).addEventListener('close', () => {
      sessionStorage.token = token;
      forgetLogin({ hasExpired: false });
    });
  }));
