import { call } from '../api.js';
import { $, fill, h } from '../dom.js';
import { form, textControl } from '../forms.js';
import { brand, checkerLink, languages } from '../frame.js';
import { heading, message, note } from '../parts.js';
import { t } from '../words.js';

/** The address stays, so a link from a colleague opens after the login. */
export function showLogin(enter) {
  const controls = [
    textControl('operator', t('工号', 'Login'), location.pathname === '/trial' ? 'admin' : '',
      { autocomplete: 'username', autocapitalize: 'none' }),
    textControl('password', t('密码', 'Password'), '',
      { type: 'password', autocomplete: 'current-password' }),
  ];
  fill($('#frame'), h('header.apart', brand(), languages(() => showLogin(enter))), h('main.login',
    heading({ title: t('登录工作台', 'Log in to the desk') }),
    sessionStorage.hasExpired && message('wait', t('登录已过期，请重新登录。', 'Your login has expired.')),
    form(controls, t('登录', 'Log in'), async (values) => {
      const { token, idleSeconds } = await call('POST', '/sessions', values);
      Object.assign(sessionStorage, { token, idleSeconds });
      await enter();
    }),
    note(t('工号和密码由本单位的管理员发放。', 'Your administrator gives out logins.')),
    note(checkerLink(), t('不需要登录。', ' needs no login.'))));
  $('input').focus();
}
