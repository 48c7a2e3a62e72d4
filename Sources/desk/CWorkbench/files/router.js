// Shows the page of an address. A page is an async function that returns its elements, so nothing
// of it is drawn before all its proofs are checked.

import { $, fill, h } from './dom.js';
import { button, closeDialogs, failure, heading } from './parts.js';
import { t } from './words.js';

/** Pages by the first part of their address. Each gets `{ key, query, state, every, forward }`. */
export const pages = new Map();

let visit = { state: {} };

/** `state` is for what must stay out of the address and the history. */
export function go(address, state = {}) {
  history.pushState(null, '', address);
  return arrive(state);
}

export async function arrive(state = {}) {
  closeDialogs();
  // The last record must not pass for the answer to the next scan.
  fill($('main'), h('p.loading', t('正在读取并核对证明…', 'Reading, and checking the proofs…')));
  $('main').focus();
  scrollTo(0, 0);
  dispatchEvent(new Event('arrival'));
  await redraw(state);
}

export async function redraw(state = visit.state) {
  const mine = { state };
  visit = mine;
  $('main').setAttribute('aria-busy', 'true');
  const content = await contentOf(mine).catch((error) => [
    heading({ title: t('这一页现在不能显示。', 'This page cannot be shown now.') }),
    failure(error), button(t('再试一次', 'Try again'), redraw),
  ]);
  if (visit !== mine) return;
  const focused = $('main a:focus')?.getAttribute('href');
  fill($('main'), content);
  if (focused) $(`main a[href="${CSS.escape(focused)}"]`)?.focus({ preventScroll: true });
  $('main').removeAttribute('aria-busy');
  if (document.activeElement === document.body) $('main').focus({ preventScroll: true });
}

async function contentOf(mine) {
  const [, name, key] = location.pathname.split('/').map(decodeURIComponent);
  if (!pages.has(name)) {
    return heading({ title: t('您的岗位没有这个页面。', 'Your position has no such page.') });
  }
  const every = (ms, look) => setTimeout(async () => {
    if (visit !== mine) return;
    // Behind the cover nothing is asked, or the login would never end.
    if (!$('dialog') && !document.hidden) await look().catch(() => redraw());
    every(ms, look);
  }, ms);
  function forward(address) {
    if (visit !== mine) return;
    history.replaceState(null, '', address);
    arrive();
  }
  const query = Object.fromEntries(new URLSearchParams(location.search));
  return pages.get(name)({ key, query, state: mine.state, every, forward });
}

export function followLinks() {
  addEventListener('popstate', () => arrive());
  addEventListener('click', (event) => {
    const address = event.target.closest('a[href^="/"]:not([target])')?.getAttribute('href');
    if (!address || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    go(address);
  });
}
