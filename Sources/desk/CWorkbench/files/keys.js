// The keyboard, and scanners, which are keyboards that type fast and end with Enter.

import { $, h } from './dom.js';
import { find } from './Pages/find.js';
import { readTasks } from './Pages/todo.js';
import { attempt, dialog, pairs } from './parts.js';
import { go } from './router.js';
import { t } from './words.js';

/** A letter is a command only if no other follows at a scanner's speed. */
const SCANNER_GAP_MS = 80;
const PAUSE_MS = 1500;
const SCAN_LENGTH_MIN = 8;
const PLACES = { t: '/', f: '/find', a: '/account', p: '/packets', v: '/votes', n: '/network' };
const SIGNS = { Comma: ',<', Period: '.>', Minus: '-_', Semicolon: ';:', Slash: '/?' };

// A Chinese input method hides `key`, but not which key was struck.
function characterOf({ key = '', code = '', shiftKey }) {
  if (key.length === 1) return key;
  const letter = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  return (shiftKey ? letter : letter?.toLowerCase()) ?? SIGNS[code]?.[Number(shiftKey)];
}

function move(by) {
  const rows = [...document.querySelectorAll('main td:first-child a')];
  rows[Math.max(0, rows.indexOf(document.activeElement) + by)]?.focus();
}

async function command(letters) {
  if (localStorage.letters === 'off') return;
  if (letters[0] === 'g' && PLACES[letters[1]]) go(PLACES[letters[1]]);
  else if (letters === '?') showKeys();
  else if (letters === 'j' || letters === 'k') move(letters === 'j' ? 1 : -1);
  else if (letters === 'n') {
    go((await readTasks()).find(({ address }) => address !== location.pathname)?.address ?? '/');
  } else $(`main [aria-keyshortcuts="${CSS.escape(letters)}" i]`)?.click();
}

export function listenToKeys() {
  let [typed, timer] = ['', 0];
  function take() {
    const text = typed;
    typed = '';
    clearTimeout(timer);
    return text;
  }
  addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || $('dialog')) return;
    if (event.key === 'Escape') $('#search').value = '';
    if (event.target.matches('input, select')) return;
    const character = characterOf(event);
    if (event.key === 'Enter' && typed.length >= SCAN_LENGTH_MIN) {
      event.preventDefault();
      attempt(() => find(take()));
    } else if (/^Arrow(Up|Down)$/.test(event.key) && event.target.closest('td')) {
      event.preventDefault();
      move(event.key === 'ArrowUp' ? -1 : 1);
    } else if (character === '/' && !typed && localStorage.letters !== 'off') {
      event.preventDefault();
      $('#search').focus();
    } else if (character && !event.repeat) {
      typed = take() + character;
      const isCommand = /^(g.|[^g\d])$/i.test(typed);
      timer = setTimeout(() => attempt(() => command(take().toLowerCase())),
        isCommand ? SCANNER_GAP_MS : PAUSE_MS);
    }
  });
}

export function showKeys() {
  const here = [...document.querySelectorAll('main [aria-keyshortcuts]')]
    .map((one) => [one.getAttribute('aria-keyshortcuts'), one.firstChild.textContent]);
  const onchange = ({ target }) => { localStorage.letters = target.checked ? 'on' : 'off'; };
  dialog(t('快捷键', 'Keys'), pairs([
    ['/', t('查询框', 'Search field')], ['J K', t('下一行、上一行', 'Next and previous row')],
    ['N', t('下一件等您的事', 'Next thing that waits for you')],
    ['G + T F A P V N',
      t('待办、查询、账户、跨链件、表决、网络', 'To do, find, accounts, packets, votes, network')],
    ['Ctrl Enter', t('提交', 'Send the form')], ['Esc', t('关闭', 'Close')], ...here,
  ].map(([key, does]) => [h('code', key), does])),
  h('label.tick',
    h('input', { type: 'checkbox', checked: localStorage.letters !== 'off', onchange }),
    t('使用单键快捷键', 'Use single keys')));
}
