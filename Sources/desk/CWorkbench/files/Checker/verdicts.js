// The answer to each thing that can be dropped or scanned, as `{ tone, title, answer }`.

import { h } from '../dom.js';
import { recorded } from '../parts.js';
import { chain } from '../Proofs/ledger.js';
import { t } from '../words.js';
import { failureOf } from './history.js';
import { moneyOf } from './money.js';
import { nearest } from './originals.js';
import { hasEnded, kindOf, nameOf } from './report.js';

/** @typedef {{ tone: string, title: string, answer: any }} Verdict */
/** @typedef {{ facts: any[], records: any[], blindings: string[] }} Checked */
/** @typedef {import('./originals.js').Known} Known */
/** @typedef {import('./originals.js').Finding} Finding */

/** @param {string} tone @param {string} title @param {any[]} answer @returns {Verdict} */
const verdict = (tone, title, ...answer) => ({ tone, title, answer });
/** @param {string} name */
const named = (name) => [recorded(name), t('：', ': ')];

/** A true original of a reimbursed invoice is no leave to pay, nor one of a failed archive. */
const toneOf = (/** @type {any} */ record) =>
  (moneyOf(record)?.isWary || failureOf(record) || hasEnded(record) ? 'wait' : 'ok');

export const invitation = () => verdict('', t('这份证明是真的吗？', 'Is this proof genuine?'),
  t('核验在您的浏览器里完成，文件不会上传。', 'Your browser does the checking; nothing is uploaded.'));

/** @param {string} name @param {string} fault */
export const refused = (name, fault) => verdict('bad',
  t('没有通过核验。不要采信。', 'It does not verify. Do not rely on it.'), named(name),
  t('证明被改过或已损坏。请向出具单位重新索取。', 'The proof was altered or damaged. Ask for it again.'),
  ' ', h('code', fault));

/** @param {string} name @param {string} id @param {boolean} takesGenesis */
export const ofOtherChain = (name, id, takesGenesis) => verdict('wait',
  t('这份证明写的是另一条链，在这里核验不了。', 'This proof names another chain, and cannot be checked here.'),
  named(name), t('它的链指纹以 ', 'The fingerprint of its chain begins with '), h('code', id.slice(0, 16)),
  t(' 开头。', '. '), takesGenesis
    ? t('请把那条链的创世文件和证明一起拖到这里；核验之前不要采信。',
      "Drop that chain's genesis file here with the proof. Do not rely on it before.")
    : t('请打开“核验证明”，把那条链的创世文件和证明一起拖进去；核验之前不要采信。',
      "Open \"Check a proof\", and drop that chain's genesis file with the proof. Do not rely on it before."));

/** @param {string} name */
export const ofOtherKind = (name) => verdict('wait',
  t('这是另一类证明，在这里核验不了。', 'This is another kind of proof, and cannot be checked here.'),
  named(name), t('报文的证明、外链证据和审计导出，请用命令核验：',
    "Check a packet's proof, a foreign chain's evidence or an audit export with "),
  h('code', 'yilian verify'));

/** @param {string} name @param {string} asset */
export const onlyIfLegacy = (name, asset) => verdict('wait',
  t('只有这条链仍用旧程序（0.2.0 版）时，证明才成立。', 'It holds only if the chain runs release 0.2.0.'),
  named(name), t('请向链的运营方核实；否则它是伪造的。它声称不存在的记录：',
    "Ask the chain's administrators; otherwise it is forged. It claims the absence of "),
  h('code', asset));

/** @param {string} name */
export const withoutProof = (name) => verdict('wait',
  t('文件里没有证明，什么也没有核验。', 'The file has no proof; nothing was checked.'), named(name),
  t('请用出具时的存证证明或证明文件。扫描件、照片和另存过的 PDF 不含可读的证明。',
    'Use the certificate or proof file as it was issued: not a scan, a picture or a saved copy.'));

/** @param {string} name */
export const newChain = (name) => verdict('wait',
  t('已换用您给的创世文件。请先比对指纹。', 'Your genesis file counts now. Compare its fingerprint.'),
  named(name), t('创世文件不要向出示证明的人索取。', 'Never take it from the one who shows you the proof.'));

/** @param {string} name @param {string} [remedy] */
export const badGenesis = (name, remedy) => verdict('bad',
  t('这份创世文件不能用，仍用原来的链。', 'This genesis file is unusable; the chain stays.'),
  named(name), remedy ?? t('请向主管部门重新索取。', 'Ask the authority for it again.'));

/** @param {string} name */
export const notCompared = (name) => verdict('wait',
  t('这个文件没有比对。', 'This file was not compared.'), named(name),
  t('它不含证明；上一份证明也不能比对原件。请向出具单位索取“可比对原件的存证证明”。',
    'It has no proof, and the last proof cannot compare originals. '
    + 'Ask its issuer for a “certificate with originals”.'));

/** @param {Finding} finding */
const wordsOf = ({ verdict: result, versions, document }) => ({
  original: [document ? [recorded(document), t('，', ', ')] : '',
    t(`第 ${versions.join('、')} 版的原件。`, `an original of version ${versions.join(', ')}.`)],
  foreign: t('它被改过、另存过，或属于另一条记录。', 'It was altered, saved again, or is of another record.'),
  notComparable: t('这份证明没有覆盖每个版本的每个文件，不能说它是真是假。',
    'This proof does not cover each file of each version, so it is neither confirmed nor refuted.'),
  misnamed: [t('它是 ', 'It is '), recorded(document), t('，却用了另一个文档的名称。', ', under the name of another document.')],
  tooLarge: t('文件太大，浏览器比对不了。请用 yilian verify --compare。',
    'It is too large for a browser. Use yilian verify --compare.'),
})[result];

/** @param {any} record @param {Known} known @param {Finding} finding */
function ofOneFile(record, known, finding) {
  const answer = [named(finding.name), wordsOf(finding)];
  if (finding.verdict === 'foreign') {
    return verdict('bad', t('文件不是这条记录的原件。不要采信。', "The file is not this record's original."), answer);
  }
  if (finding.verdict === 'misnamed') {
    return verdict('wait', t('文件是原件，但名称不对。', 'The file is an original under a wrong name.'), answer);
  }
  if (finding.verdict !== 'original') {
    return verdict('wait', t('这个文件无法比对。', 'This file cannot be compared.'), answer);
  }
  const title = t('文件与登记时的原件逐字节相同。', 'The file is byte for byte the recorded one.');
  if (record.kind.name !== 'archive') {
    return verdict(toneOf(record), title, named(finding.name), nameOf(record), t(' 的原件。', '.'));
  }
  return verdict(toneOf(record), title, failure(record), answer,
    !nearest(known, [finding]).isNewest && [' ', h('strong', replaced())]);
}

const replaced = () => t('这一版已被更新替换。', 'An update has replaced that version.');

/** @param {any} record */
const failure = (record) => failureOf(record) && [h('strong', failureOf(record)), ' '];

/**
 * The answer to files that were compared with the record. Several are taken for a whole folder.
 * @param {any} record @param {Known} known @param {Finding[]} findings @returns {Verdict}
 */
export function ofOriginals(record, known, findings) {
  if (findings.length === 1) return ofOneFile(record, known, findings[0]);
  const { number, isNewest, missing } = nearest(known, findings);
  const odd = findings.filter((one) => one.verdict !== 'original' || !one.versions.includes(number));
  const lines = [
    ...odd.map((finding) => [named(finding.name), wordsOf(finding)]),
    ...missing.map((name) => [named(name), t('不在这些文件之中。', 'It is not among these files.')]),
  ].map((line) => [h('br'), line]);
  const same = findings.length - odd.length;
  const count = t(`${findings.length} 个文件中，${same} 个是第 ${number} 版的原件。`,
    `${same} of the ${findings.length} files are originals of version ${number}.`);
  const answer = [failure(record), count, !isNewest && same > 0 && [' ', replaced()], lines];
  if (odd.some((finding) => finding.verdict === 'foreign')) {
    return verdict('bad', t('有文件不是这条记录的原件。不要采信。', "A file is not this record's original."), answer);
  }
  if (lines.length > 0) {
    return verdict('wait', t('这些文件不能证明为一个完整的版本。', 'These files are not shown to be one whole version.'),
      answer);
  }
  return verdict(toneOf(record),
    t('文件与登记时的原件逐字节相同。', 'The files are byte for byte the recorded ones.'), answer);
}

/** @param {string} scanned */
export const noSheet = (scanned) => verdict('wait',
  t('这不是存证证明的二维码，什么也没有核验。', 'This is no code of a certificate; nothing was checked.'),
  /^\s*CZ-EI/i.test(scanned)
    ? t('这是票据自己的二维码，不含证明。请向保管单位索取存证证明。',
      "It is an invoice's own code, which has no proof. Ask its owner for a certificate.")
    : t('请扫存证证明或打印页上的二维码。', 'Scan the code on a certificate or a printed page.'));

/** @param {import('./sheet.js').Sheet} sheet @param {Checked | null} checked */
export function ofSheet(sheet, checked) {
  const kind = kindOf(sheet.namespace);
  const claim = [t('二维码自称：', 'The code claims: '),
    kind && [nameOf({ ...sheet, kind }), t('，', ', ')],
    t(`区块 ${sheet.height}。`, `block ${sheet.height}. `)];
  if (!chain.id.startsWith(sheet.chain)) {
    return verdict('bad', t('纸件写的不是下面这条链。', 'The sheet names another chain than the one below.'),
      claim);
  }
  if (!checked) {
    return verdict('wait', t('只凭二维码，什么也不能证明。', 'A QR code alone proves nothing.'), claim,
      t('二维码装不下证明，谁都能印。请向出具单位索取 PDF 或证明文件，拖到这里比对。',
        'No proof fits into it, and anybody can print one. Ask the issuer for the PDF '
        + 'or proof file, and drop it here.'));
  }
  if (!sheet.key) {
    return verdict('wait', t('二维码不指明是谁的账户，无法比对。', 'The code does not say whose account it is.'),
      t('请以下面的内容为准。', 'Rely only on the facts below.'));
  }
  const { height, digest } = checked.facts[0].proof;
  const record = checked.records.find((one) =>
    one.value && one.kind === kind && one.key === sheet.key);
  if (!record || (height === sheet.height && digest !== sheet.digest)) {
    return verdict('bad', t('纸件与这份证明不符。', 'The sheet does not belong to this proof.'), claim);
  }
  const compare = t('纸上的文字请与下面的内容逐项比对。', 'Compare its words with the facts below.');
  return height === sheet.height
    ? verdict(toneOf(record), t('纸件的二维码与这份证明相符。', "The sheet's code names this proof."), compare)
    : verdict('wait', t('是同一条记录，但纸件出自另一时间。', 'The same record, but the sheet is of another time.'),
      claim, compare);
}
