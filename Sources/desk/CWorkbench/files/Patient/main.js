// 我的医保记录: the page for a phone, which is also the widget that other sites embed.

import { fill, h } from '../dom.js';
import { call, login, logOut } from './api.js';
import { claimsPage } from './claims.js';
import { confirmPage } from './confirm.js';
import { switchLanguage, t } from './language.js';
import { loginPage } from './login.js';
import { button, failure, message, note, recorded } from './parts.js';
import { readingsPage } from './readings.js';
import { requestsPage } from './requests.js';

const tabs = () => [
  { title: t('待我同意', 'Requests'), page: requestsPage },
  { title: t('谁看过', 'Who read'), page: readingsPage },
  { title: t('报销进度', 'My claims'), page: claimsPage },
];
const isConfirming = location.pathname === '/confirm';
let place = location.pathname === '/claims' ? 2 : 0;
/** @type {{ organisation: string, standIn: boolean } | undefined} */
let service;

/** @param {HTMLElement} main */
function drawFrame(main) {
  document.documentElement.lang = t('zh-CN', 'en');
  document.title = t('我的医保记录', 'My insurance records');
  const hasTabs = login && !isConfirming;
  /** @param {() => void} change */
  const then = (change) => () => {
    change();
    return redraw();
  };
  fill(document.body,
    h('header',
      h('div.brand', h('img', { src: '/static/icon.svg', alt: '' }), h('strong', document.title),
        h('button.plain', { onclick: then(switchLanguage), lang: t('en', 'zh-CN') },
          h('bdi', t('EN', '中文'))),
        hasTabs && button(t('退出', 'Log out'), logOut, 'plain')),
      service?.standIn && h('p.trial', t('模拟核验，不核验任何人。请勿输入真实信息。',
        'The mock provider checks nobody. Enter no real data.'))),
    hasTabs && h('nav', tabs().map(({ title }, index) => h('button',
      { 'aria-current': index === place && 'page', onclick: then(() => { place = index; }) },
      title))),
    main);
}

/**
 * Each drawing has a `main` of its own, so a late answer never reaches a later login.
 * @param {string} [news]
 */
async function redraw(news) {
  const main = h('main', { tabindex: -1, 'aria-busy': 'true' }, note(t('正在读取…', 'Reading…')));
  // A frame must not take the focus from its embedder.
  const hadFocus = document.hasFocus();
  drawFrame(main);
  try {
    if (!service) {
      service = await call('GET', '/page');
      if (main.isConnected) drawFrame(main);
    }
    const page = isConfirming ? confirmPage : login ? tabs()[place].page : loginPage;
    fill(main, news && message('ok', news), await page(redraw),
      h('small', t('本页由', 'Served by '), recorded(service?.organisation ?? ''), t('提供。', '.')));
  } catch (error) {
    fill(main, news && message('ok', news), h('h1', t('这一页现在不能显示。', 'This cannot be shown now.')),
      failure(error), button(t('再试一次', 'Try again'), () => redraw()));
  }
  main.removeAttribute('aria-busy');
  if (hadFocus) main.focus({ preventScroll: true });
}

addEventListener('login', () => redraw());
// A page that the browser keeps for its back button would outlive the login.
addEventListener('pagehide', () => fill(document.body));
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
redraw();
