// 用户使用手册: the chapters of docs/zh/handbook, which the desk embeds. They use a small part of
// Markdown: headings, paragraphs, lists, tables, pictures, links, bold text and code.

import { h } from '../dom.js';
import { link, note, table } from '../parts.js';
import { heading } from '../typed.js';
import { t } from '../words.js';

const FOLDER = '/static/Handbook';

/** @type {(text: string) => unknown[]} */
function inline(text) {
  return text.split(/(\*\*.+?\*\*|`.+?`|!?\[.*?\]\(.+?\))/).map((part, place) => {
    if (place % 2 === 0) return part;
    if (part.startsWith('**')) return h('strong', part.slice(2, -2));
    if (part.startsWith('`')) return h('code', part.slice(1, -1));
    const [, isPicture, words, target] = /^(!?)\[(.*?)\]\((.+?)\)$/.exec(part) ?? [];
    if (isPicture) return h('img', { src: `${FOLDER}/${target}`, alt: words, loading: 'lazy' });
    const [, chapter] = /^(\w+)\.md(#.*)?$/.exec(target) ?? [];
    // Other pages of the manual are not served.
    return chapter ? link(chapter === 'README' ? '/help' : `/help/${chapter}`, words) : words;
  });
}

/** @param {string} text Lines without an empty one between them. */
function block(text) {
  const [, marks, title] = /^(#+) (.*)/.exec(text) ?? [];
  if (marks) return h(`h${marks.length}`, title);
  if (text.startsWith('|')) {
    const [heads, , ...rows] = text.split('\n').map((line) => line.split('|').slice(1, -1).map((cell) => cell.trim()));
    return table(heads, rows.map((cells) => cells.map(inline)));
  }
  const [, first] = /^(\d+\.|-) /.exec(text) ?? [];
  if (!first) return h('p', inline(text.replaceAll('\n', '')));
  const items = text.split(/^(?:\d+\.|-) /m).slice(1).map((item) => h('li', inline(item.replace(/\n */g, ''))));
  return first === '-' ? h('ul', items) : h('ol', { start: parseInt(first, 10) }, items);
}

/** @param {string} [chapter] */
export async function handbookPage(chapter = 'README') {
  const response = /^\w+$/.test(chapter) && await fetch(`${FOLDER}/${chapter}.md`);
  if (!response || !response.ok) return heading({ title: t('手册里没有这一章。', 'The handbook has no such chapter.') });
  const blocks = (await response.text()).trim().split(/\n\n+/).map(block);
  return h('div.prose.handbook', t(null, note('The handbook for staff is in Chinese only.')),
    h('div', { lang: 'zh-CN' }, blocks),
    h('div.foot', chapter !== 'README' && link('/help', t('全部章节', 'All chapters')),
      link('/help/proof', t('证明说明', 'About proofs'))));
}
