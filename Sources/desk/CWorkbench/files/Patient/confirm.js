// The window in which a consent is given. No site may frame it.

import { h } from '../dom.js';
import { call, login } from './api.js';
import { t } from './language.js';
import {
  advance, button, codeField, form, message, note, outcomeOf, promise, question, recorded, sentNote,
  terms,
} from './parts.js';

// The token leaves the address at once, and survives a reload in this tab only.
function takeTicket() {
  if (location.hash) sessionStorage.ticket = location.hash.slice(1);
  history.replaceState(null, '', location.pathname + location.search);
  return (sessionStorage.ticket ?? '').split('.');
}

/** @param {string} number */
const wayBack = (number) => (login
  ? h('a.button', { href: `/consent/${number}?lang=${t('zh', 'en')}` }, t('返回', 'Back'))
  : button(t('关闭本页，回到原来的页面', 'Close this page and go back'), () => window.close()));

/** @param {import('./parts.js').Redraw} redraw */
export async function confirmPage(redraw) {
  const [number, token = '-'] = takeTicket();
  const { request, records, recordsMax, phoneEnd } =
    await call('POST', '/confirmation', { number }, token);
  if (request.status !== 'requested') {
    return [h('h1', outcomeOf(request), t('。', '.')),
      h('section', h('h2', recorded(request.grantee)), terms(request)),
      request.status === 'granted'
        && note(t('在“谁看过”里可以看到每一次调阅，也可以撤回。',
          '“Who read” shows each reading, and lets you revoke.')),
      wayBack(number)];
  }
  const ask = form([], t(`同意，向尾号 ${phoneEnd} 发验证码`, `Agree: send a code to …${phoneEnd}`),
    async () => {
      const { challenge, standIn } = await call('POST', '/confirmation/codes', { number }, token);
      advance(box, form([sentNote(phoneEnd, standIn), codeField()], t('确认同意', 'Confirm my consent'),
        async ({ code }) => {
          await call('POST', '/confirmation/consent', { number, challenge, code }, token);
          await redraw();
        }), button(t('没有收到，重新发送', 'No code came'), () => advance(box, ask)));
    });
  const box = h('div', ask);
  const obstacle = records === 0
    ? t('这段时间没有您的这类记录，不用同意。请让对方改日期重新申请。',
      'You have no such records in these dates. Have them ask for other dates.')
    : records > recordsMax && t('这段时间的记录太多，一次授权容不下。请让对方缩短日期重新申请。',
      'These dates have too many records for one consent. Have them ask for fewer days.');
  return [h('h1', question(request)), h('section', terms(request, records)),
    obstacle ? message('wait', obstacle) : box, wayBack(number), promise()];
}
