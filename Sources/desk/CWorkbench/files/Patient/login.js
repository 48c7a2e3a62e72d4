// A person says who they are, and proves it with the code of an SMS.

import { h } from '../dom.js';
import { call, setLogin } from './api.js';
import { t } from './language.js';
import { advance, button, codeField, field, form, note, sentNote } from './parts.js';

export function loginPage() {
  const who = form([
    field('name', t('姓名', 'Name'), { maxlength: 50 }),
    field('person', t('身份证号', 'Identity number'),
      { pattern: String.raw`\s*([\d０-９]\s*){17}[\d０-９Xx]\s*` }),
    field('phone', t('本人名下的手机号', 'A phone in your name'),
      { type: 'tel', pattern: String.raw`\s*([\d０-９]\s*){11}` }),
  ], t('发送验证码', 'Send a code'), async ({ name, person, phone }) => {
    const claimed = { name, person: person.toUpperCase(), phone };
    const { challenge, standIn } = await call('POST', '/codes', claimed);
    advance(box,
      form([sentNote(phone.slice(-4), standIn), codeField()], t('登录', 'Log in'),
        async ({ code }) =>
          setLogin(await call('POST', '/login', { ...claimed, challenge, code }))),
      button(t('没有收到，重新发送', 'No code came'), () => advance(box, who)));
  });
  const box = h('div', who);
  return [
    h('h1', t('先确认是您本人。', 'First, show that it is you.')), box,
    note(t('登录后可以答复调阅申请、查看谁看过您的记录和报销进度。手机不在本人名下的，请到窗口办理。',
      'Then you can answer requests, see who read your records, and follow your claims. '
        + 'Without a phone in your name, go to a counter.')),
  ];
}
