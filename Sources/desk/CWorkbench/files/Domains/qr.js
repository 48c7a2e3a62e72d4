import { call } from '../api.js';
import { svg } from '../dom.js';
import { t } from '../words.js';

/** Scanners need four white modules around a code, also in the dark theme. */
const MARGIN = 4;

export async function qrCode(text) {
  const { rows } = await call('POST', '/qr', { text });
  const size = rows.length + 2 * MARGIN;
  const d = rows.flatMap((row, y) => [...row].map((module, x) =>
    (module === '1' ? `M${x + MARGIN} ${y + MARGIN}h1v1h-1z` : ''))).join('');
  return svg('svg.qr',
    { viewBox: `0 0 ${size} ${size}`, role: 'img', 'aria-label': t('二维码', 'QR code') },
    svg('path', { d }));
}
