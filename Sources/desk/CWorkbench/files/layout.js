// Draws the pages of a layout file as the desk set them, and prints them.

import { h, svg } from './dom.js';
import { t } from './words.js';

/** @typedef {{ sort: string, text: string, colour: string, boxes: number[][] }} Shape */
/** @typedef {{ width: number, height: number, pages: Shape[][] }} Layout */

/** As Typeface.ascent in Sources/documents/Layout. */
const ASCENT = 0.88;
/** Browsers limit the size of letters, so the drawing counts tenths of a millimetre. */
const unit = (/** @type {number} */ micrometres) => micrometres / 100;

/** @param {Shape} shape */
function mark({ sort, text, colour, boxes }) {
  const [all, ink] = [boxes.map((box) => box.map(unit)), `#${colour}`];
  if (sort === 'text') {
    const [[x, y, width, size]] = all;
    // The browser's font is another one, so each run is fitted to its width in the file.
    return svg('text', {
      x, y: y + size * ASCENT, 'font-size': size, fill: ink, textLength: width,
      lengthAdjust: 'spacingAndGlyphs',
    }, text);
  }
  const d = all.map(([x, y, width, height]) => `M${x} ${y}h${width}v${height}h${-width}z`).join('');
  return svg(`path.${sort}`, sort === 'frame' ? { d, stroke: ink } : { d, fill: ink });
}

/** @param {Layout} layout */
const sheets = ({ width, height, pages }) => pages.map((shapes) =>
  svg('svg.sheet', { viewBox: `0 0 ${unit(width)} ${unit(height)}` }, shapes.map(mark)));

/**
 * All its words are recorded ones, or the form's.
 * @param {Layout} layout
 */
export const layoutView = (layout) => h('div.layout',
  { tabindex: 0, role: 'group', 'aria-label': t('版式预览', 'Preview of the layout') },
  h('bdi', { lang: 'zh-CN' }, sheets(layout)));

/**
 * Prints the layout in place of the page.
 * @param {Layout} layout
 */
export function printLayout(layout) {
  document.querySelector('.paper')?.remove();
  const paper = h('div.paper', { lang: 'zh-CN' }, sheets(layout));
  document.body.prepend(paper);
  addEventListener('afterprint', () => paper.remove(), { once: true });
  print();
}
