// What stands around every page: search field, state of the chain, navigation, and the cover.

import { call, desk, forgetLogin, request, upgradeWords } from './api.js';
import { $, fill, h, joined } from './dom.js';
import { showKeys } from './keys.js';
import { organisation, personOf } from './kinds.js';
import { menu, place, tabs } from './menu.js';
import { find, findFile } from './Pages/find.js';
import { readHealth } from './Pages/health.js';
import { passwordDialog } from './Pages/staff.js';
import { readTasks } from './Pages/todo.js';
import { drawTour } from './Pages/trial.js';
import { attempt, button, chooseFiles, icon, link, note, withCode } from './parts.js';
import { postChoice } from './posts.js';
import { redraw } from './router.js';
import { t, time } from './words.js';

/** Counters stand in public halls. */
const COVER_AFTER_MS = 120_000;
const LOG_OUT_MS_MAX = 2000;
const PULSE_MS = 5000;
const systemIsDark = matchMedia('(prefers-color-scheme: dark)');

export function applyPreferences() {
  const root = document.documentElement;
  root.lang = t('zh-CN', 'en');
  root.dataset.theme = localStorage.theme ?? (systemIsDark.matches ? 'dark' : 'light');
  document.title = product();
}

const product = () => t('医链工作台', 'Yilian desk');
export const brand = () =>
  h('div.brand', h('img', { src: '/static/icon.svg', alt: '' }), product());

export const languages = (draw) => h('div.languages', [['zh', '中文'], ['en', 'EN']].map(
  ([lang, name]) => h('button', {
    lang, 'aria-pressed': String(lang === t('zh', 'en')),
    onclick() {
      localStorage.language = lang;
      applyPreferences();
      draw();
    },
  }, name)));

function switchTheme() {
  localStorage.theme = document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark';
  applyPreferences();
}

// The screen is emptied at once, and the token forgotten even if the desk is silent.
function logOut(hasExpired = false) {
  const forget = () => forgetLogin({ hasExpired });
  document.body.hidden = true;
  setTimeout(forget, LOG_OUT_MS_MAX);
  request('DELETE', '/sessions').then(forget, forget);
}

function searchField() {
  const input = h('input', {
    id: 'search', autocomplete: 'off', 'aria-label': t('查询', 'Find'),
    placeholder: t('扫码、输入号码或拖入文件', 'Scan, type, or drop a file'),
  });
  function onsubmit(event) {
    event.preventDefault();
    const text = input.value;
    // The field is free for the next scan, and no identity number stays on the screen.
    input.value = '';
    attempt(() => find(text));
  }
  return h('form.search', { role: 'search', onsubmit }, icon('find'), input, h('kbd', '/'),
    button([icon('scan'), t('文件', 'File')], () => chooseFiles(findFile), { look: 'plain' }));
}

/** The checker is a page of its own, which needs no login. */
export const checkerLink = () =>
  h('a', { href: '/verify', target: '_blank' }, t('核验证明', 'Check a proof'));

function navigation() {
  const plain = { look: 'plain' };
  return h('nav.side', { 'aria-label': t('全部页面', 'All pages') }, menu(checkerLink()),
    h('div.operator', h('strong', personOf(desk.operator, desk.member) || h('bdi', desk.operator)),
      h('small', desk.unit ? h('bdi', desk.unit) : organisation(desk.organisation)), postChoice(),
      h('div.apart', button(t('深浅色', 'Theme'), switchTheme, plain),
        button(t('密码', 'Password'), passwordDialog, plain),
        button(t('快捷键', 'Keys'), showKeys, plain), button(t('退出', 'Log out'), logOut, plain))));
}

function showMenu(isOpen) {
  document.body.classList.toggle('menu', isOpen);
  $('#more').setAttribute('aria-expanded', isOpen);
}

let isCounted = false;

export function drawFrame() {
  isCounted = false;
  const photograph = () => chooseFiles(findFile, { accept: 'image/*', capture: 'environment' });
  const onclick = () => showMenu(!document.body.classList.contains('menu'));
  function translate() {
    drawFrame();
    redraw().then(countAfterPage);
  }
  fill($('#frame'),
    h('header', button(t('跳到正文', 'Skip to the content'), () => $('main').focus(), { look: 'skip' }),
      brand(), searchField(), h('div.pulse'), languages(translate), h('p.printed')),
    navigation(), h('nav.pages', { 'aria-label': t('相关页面', 'Related pages') }), h('main', { tabindex: -1 }),
    h('nav.bottom', { 'aria-label': t('常用', 'Daily') },
      link('/', icon('todo'), t('待办', 'To do')), link('/find', icon('find'), t('查询', 'Find')),
      button([icon('scan'), t('扫码', 'Scan')], photograph),
      h('button', { id: 'more', onclick }, icon('more'), t('更多', 'More'))));
  drawUpgradeNotice();
  drawTour();
  markPlace();
  drawPulse();
}

function drawUpgradeNotice() {
  if (!desk.needsUpgrade) return;
  const [what, remedy] = upgradeWords();
  $('nav.pages').before(h('aside.upgrade', { 'aria-label': t('链的状态', 'State of the chain') },
    h('strong', what), h('p', withCode(remedy))));
}

/** Governors may move the chain while this page is open. */
async function checkUpgrade() {
  if (!desk.needsUpgrade) return;
  const { needsUpgrade, rulesVersion } = await call('GET', '/desk').catch(() => desk);
  Object.assign(desk, { needsUpgrade, rulesVersion });
  if (!needsUpgrade) $('.upgrade')?.remove();
}

const countTasks = () => desk.unit || readTasks().catch(() => fill($('.count'), '?'));

/** The count takes many searches, which would hold up the page's own. The to-do page counts too. */
export const countAfterPage = () => isCounted || countTasks();

function markPlace() {
  showMenu(false);
  const { job, here } = place();
  for (const entry of document.querySelectorAll('.side a, .bottom a')) {
    entry.setAttribute('aria-current', entry.pathname === `/${job[0]?.name}` && 'page');
  }
  fill($('nav.pages'), tabs());
  // The browser's history keeps titles, so they name no record.
  document.title = [here?.title, product()].filter(Boolean).join(' · ');
}

async function drawPulse() {
  const { tone, sign = tone, brief, since } = await readHealth();
  fill($('.pulse'), h(`span.sign.${sign}`),
    link('/network', brief, since && h('span.since', since)));
}

function cover(endMs) {
  function onclose() {
    box.remove();
    attempt(() => request('GET', '/desk')); // Tells the desk that the operator is back.
  }
  const title = t('屏幕已遮盖。', 'The screen is covered.');
  const box = h('dialog.cover', { 'aria-label': title, onclose }, h('h2', title),
    note(t(`最迟 ${time(endMs)} 自动退出。`, `You will be logged out by ${time(endMs)}.`)),
    button(t('继续', 'Go on'), () => box.close(), { look: 'main' }));
  document.body.append(box);
  box.showModal();
}

export function watchFrame() {
  let inputMs = Date.now();
  for (const name of ['keydown', 'pointerdown', 'pointermove', 'wheel']) {
    addEventListener(name, () => { inputMs = Date.now(); }, { passive: true });
  }
  setInterval(() => {
    const endMs = inputMs + 1000 * sessionStorage.idleSeconds;
    if (Date.now() > endMs) logOut(true);
    else if (Date.now() - inputMs > COVER_AFTER_MS && !$('.cover')) cover(endMs);
    else if (!document.hidden) drawPulse();
  }, PULSE_MS);
  systemIsDark.addEventListener('change', applyPreferences);
  addEventListener('arrival', markPlace);
  addEventListener('arrival', checkUpgrade);
  addEventListener('step', countTasks);
  addEventListener('tasks', ({ detail }) => {
    isCounted = true;
    fill($('.count'), detail > 0 && detail);
  });
  addEventListener('beforeprint', () => fill($('header .printed'),
    joined([organisation(desk.organisation), h('bdi', desk.operator), time(Date.now())])));
  addEventListener('dragover', (event) => event.preventDefault());
  addEventListener('drop', (event) => {
    const files = [...event.dataTransfer.files];
    if (event.defaultPrevented || files.length === 0) return;
    event.preventDefault();
    const isSheet = ({ name }) => /\.(xlsx?|et|csv|tsv)$/i.test(name);
    // A table cannot be checked, so it is meant for the list beside which it fell.
    const list = files.every(isSheet) && $('main .list.takes');
    if (list) list.dispatchEvent(new DragEvent('drop', { dataTransfer: event.dataTransfer, cancelable: true }));
    else attempt(() => findFile(files));
  });
}
