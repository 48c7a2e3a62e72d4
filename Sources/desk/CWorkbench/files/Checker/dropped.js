// The checker for a clerk who is logged in: in a dialog, with the desk's chain.

import { dialog } from '../parts.js';
import { t } from '../words.js';
import { FILE_BYTES_MAX, proofIn } from './attachments.js';
import { Panel } from './panel.js';

/**
 * Checks a proof file or a certificate in the browser.
 * @param {File} file @returns {Promise<boolean>} Whether it was one.
 */
export async function checkDropped(file) {
  if (file.size > FILE_BYTES_MAX) return false;
  if (!proofIn(new Uint8Array(await file.arrayBuffer()), file.name)) return false;
  const panel = new Panel('h3');
  const box = dialog(t('核验', 'Check a proof'), panel.element);
  box.classList.add('contents');
  panel.listen(box);
  await panel.take([file]);
  return true;
}
