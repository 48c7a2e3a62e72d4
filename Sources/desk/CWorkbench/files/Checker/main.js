// The checker without a login: at a desk's `/verify`, and as one file that needs no connection.

import { desk } from '../api.js';
import { $, fill, h, svg } from '../dom.js';
import { failure, link, note } from '../parts.js';
import { chain, trust } from '../Proofs/ledger.js';
import { GENERATED } from '../verifier/src/description.js';
import { glossary, t } from '../words.js';
import { Panel } from './panel.js';

/** The one file carries what the page at a desk asks for. */
const carried = document.getElementById('chain')?.textContent;
const panel = new Panel('h1', follow);
let trusted = '';

/**
 * Trusts a chain, or else keeps the one before.
 * @param {string} genesis In Base64.
 */
async function follow(genesis) {
  try {
    await trust(genesis);
    // Members that joined later are shown by their ids.
    const { organisations = [], members = [] } = /** @type {any} */ (chain).genesis;
    const by = (/** @type {any[]} */ all, /** @type {string} */ field) =>
      Object.fromEntries(all.map((one) => [one.id, String(one[field] ?? one.id)]));
    Object.assign(desk,
      { organisations: by(organisations, 'name'), members: by(members, 'organisation') });
    trusted = genesis;
  } catch (error) {
    if (trusted) await trust(trusted);
    throw error;
  }
}

/**
 * The kinds and schemas, as a desk describes them to a clerk.
 * @param {Record<string, Record<string, string>>} labels By message and field.
 */
function declarations(labels) {
  const kinds = Object.entries(GENERATED.kinds)
    .map(([name, { namespace, value }]) => ({ name, namespace, value }));
  const schemas = Object.entries(labels).map(([message, own]) => [message,
    GENERATED.schemas[message].map((/** @type {any[]} */ [number, name, type, repeated]) =>
      ({ number, name, type, repeated, label: own[name] }))]);
  return { kinds, schemas: Object.fromEntries(schemas) };
}

const logo = () => svg('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' },
  svg('rect', { width: 24, height: 24, rx: 5 }),
  svg('path', { d: 'M10 7H7q-3 0-3 3v4q0 3 3 3h3M14 7h3q3 0 3 3v4q0 3-3 3h-3M9 12h6' }));

const languages = () => h('div.languages', [['zh', '中文'], ['en', 'EN']].map(([lang, name]) =>
  h('button', {
    lang, 'aria-pressed': String(lang === t('zh', 'en')),
    onclick() {
      localStorage.language = lang;
      draw();
    },
  }, name)));

const downloads = () => h('div.actions',
  link('/verify/yilian-verify.html', t('下载离线核验文件', 'Save the offline checker')),
  link('/verify/genesis.json', t('下载创世文件', 'Save the genesis file')),
  link('/', t('工作台', 'The desk')));

function draw() {
  const [root, name] = [document.documentElement, t('医链核验', 'Yilian checker')];
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  root.lang = t('zh-CN', 'en');
  root.dataset.theme = localStorage.theme ?? (isDark ? 'dark' : 'light');
  document.title = name;
  fill($('#frame'), h('header.alone', h('div.brand', logo(), name), languages()),
    h('main.alone', panel.element, h('footer', !carried && downloads(),
      note(t('核验别的链：把它的创世文件拖到本页。本页的程序也要来自您信任的地方。',
        'For another chain, drop its genesis file. Get this page from a source you trust.')))));
  return panel.draw();
}

async function start() {
  const { genesis, labels, words } = carried ? JSON.parse(carried)
    : await (await fetch('/verify/chain.json')).json();
  Object.assign(desk, declarations(labels));
  Object.assign(glossary, words);
  await follow(genesis);
  await draw();
  panel.listen(window);
}

start().catch((error) => fill($('#frame'), h('main.login', failure(error))));
