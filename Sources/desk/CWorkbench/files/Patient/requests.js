// 待我同意: who wants to see what of mine?

import { h } from '../dom.js';
import { call, isFramed, login } from './api.js';
import { t } from './language.js';
import { form, message, note, outcomeOf, promise, question, terms } from './parts.js';

/** @typedef {import('./parts.js').Consent} Consent @typedef {import('./parts.js').Redraw} Redraw */

/** The request whose QR code was scanned, or that the embedder names. */
const brought = /^\/consent\/(\w+)$/.exec(location.pathname)?.[1];
const WATCH_MS = 2000;
const WATCHES_MAX = 150;
let watch = 0;

/** @returns {Promise<Consent[]>} */
const readRequests = async () => (await call('POST', '/requests', { number: brought })).requests;

/**
 * The consent is given in another window, which tells no frame.
 * @param {Element} section @param {string} number @param {Redraw} redraw
 */
function watchFor(section, number, redraw, left = WATCHES_MAX) {
  clearTimeout(watch);
  watch = window.setTimeout(async () => {
    if (left === 0 || !section.isConnected) return;
    const isAnswered = await readRequests().then((requests) =>
      !requests.some((one) => one.number === number && one.status === 'requested'), () => false);
    if (!isAnswered) watchFor(section, number, redraw, left - 1);
    else if (section.isConnected) await redraw();
  }, WATCH_MS);
}

/** @param {Consent} request @param {Redraw} redraw */
function requestSection(request, redraw) {
  const { number } = request;
  // The embedder could lay its own words over a frame. It cannot touch a window of our own.
  const agree = h('a.button.main', {
    href: `/confirm?lang=${t('zh', 'en')}#${number}.${login?.confirmation}`,
    target: isFramed && '_blank', rel: 'noopener',
    onclick: () => isFramed && watchFor(section, number, redraw),
  }, t('同意，去确认', 'Agree, and confirm'));
  /** @type {Element} */
  const section = h('section', h('h2', question(request)), terms(request), agree,
    form([], t('不同意', 'Decline'), async () => {
      await call('POST', '/decline', { number });
      await redraw(t('已告知对方您不同意。', 'They were told that you decline.'));
    }, ''));
  return section;
}

/** @param {Redraw} redraw */
export async function requestsPage(redraw) {
  const requests = await readRequests();
  const open = requests.filter(({ status }) => status === 'requested');
  const named = requests.find(({ number }) => number === brought);
  return [
    h('h1', open.length === 0 ? t('没有等您同意的申请。', 'No request waits for you.')
      : t(`有 ${open.length} 份申请等您答复。`, `Requests that wait for you: ${open.length}`)),
    brought && !named && message('wait', t('没有找到给您的这份申请。请向申请单位核对。',
      'No such request was found for you. Ask the organisation that sent you here.')),
    named && !open.includes(named) && message(named.status === 'granted' ? 'ok' : '',
      h('strong', outcomeOf(named)), h('small', question(named))),
    open.map((request) => requestSection(request, redraw)),
    open.length > 0 ? promise() : note(t('有单位想看您的记录时，请扫它出示的二维码。',
      'When an organisation wants to see your records, scan the QR code that it shows.')),
  ];
}
