// An archive's proven checks and updates, in words. As in ArchiveHistory.swift.

import { readDetails } from '../verifier/src/description.js';
import { t } from '../words.js';

const detailsOf = (/** @type {any} */ event) => readDetails('archive', event).details ?? {};

/**
 * The version and contents that an event brought; nothing if it brought none.
 * @param {any} event
 */
const draftOf = (event) => (['put', 'update'].includes(event.operation) ? detailsOf(event).draft : null);

/** @param {any} check @returns {string} Empty if it has passed. */
const lacksOf = ({ authentic, complete, usable, secure }) => [
  !authentic && t('不真实', 'not authentic'), !complete && t('不完整', 'incomplete'),
  !usable && t('不可用', 'not usable'), !secure && t('不安全', 'not secure'),
].filter(Boolean).join(t('、', ', '));

/** Whether the newest check is of the present files. As in ArchiveOutcome.swift. */
function isChecked(/** @type {any} */ { status, custodian, head, checks }) {
  const wasStep = status !== 'FILED' || (custodian && head.hands.at(-1) !== head.owner);
  return checks.at(-1).version + (wasStep ? 1 : 0) >= head.version;
}

/**
 * The bad news about an archive, which stands before all else; empty if there is none.
 * @param {any} record
 */
export function failureOf({ kind, value }) {
  const check = kind.name === 'archive' && value?.checks.at(-1);
  if (!check || !lacksOf(check)) return '';
  const of = isChecked(value) ? ''
    : t(`（第 ${check.version} 版）`, `, of version ${check.version},`);
  return t(`最近一次四性检测${of}未通过：${lacksOf(check)}。`,
    `Its newest check${of} failed: ${lacksOf(check)}.`);
}

/**
 * What a reader would otherwise take for good news; empty if there is nothing to say.
 * @param {any} record
 */
export function gapOf({ kind, value }) {
  if (kind.name !== 'archive' || !value) return '';
  if (value.head.origin) {
    return t('检测结果不随副本转发，请向来源链查询。', 'Checks are not forwarded: ask its origin about them.');
  }
  const check = value.checks.at(-1);
  if (!check) return t('这份档案未经四性检测。', 'Nobody has checked this archive.');
  if (lacksOf(check) || isChecked(value)) return '';
  return t(`最近一次检测的是第 ${check.version} 版，现在是第 ${value.head.version} 版。`,
    `Its newest check is of version ${check.version}, and it is now version ${value.head.version}.`);
}

/** @param {any} facts @returns {[string, unknown][]} */
const textsOf = ({ category, date, institution, years, matter }) => [
  [t('类别', 'Category'), category], [t('日期', 'Date'), date], [t('立档单位', 'Institution'), institution],
  [t('保管期限', 'Years to keep'), years || t('永久', 'for ever')],
  [t('办理渠道', 'Channel'), matter?.channel], [t('站点', 'Station'), matter?.station],
  [t('办理结果', 'Outcome'), matter?.outcome], [t('评价', 'Rating'), matter?.rating],
];

/** @param {any} before @param {any} after */
function changesOf(before, after) {
  const [old, now] = [before, after].map((event) => textsOf(detailsOf(event).facts));
  const facts = now.flatMap(([label, value], at) => ((old[at][1] || '') === (value || '') ? []
    : `${label} ${old[at][1] || '–'} → ${value || '–'}`));
  const [was, is] = [before, after].map((event) => {
    /** @type {any[]} */
    const contents = draftOf(event).contents;
    const listed = contents.filter(({ schema }) => schema === 34);
    return (listed.length > 0 ? listed : contents).map(({ commitment }) => commitment).join();
  });
  const sealed = was === is ? t('加密内容未变', 'its sealed contents are the same')
    : t('加密内容已替换', 'its sealed contents are replaced');
  return [...facts, sealed].join(t('；', '; '));
}

/**
 * The outcome of each check and the changes of each update, by the place of their events.
 * @param {any} record @returns {string[]}
 */
export function notesOf({ kind, events }) {
  /** @type {any} */
  let former = null;
  return events.map((/** @type {any} */ event) => {
    if (kind.name !== 'archive') return '';
    if (event.operation === 'check') {
      const lacks = lacksOf(detailsOf(event).check ?? {});
      return lacks ? t(`未通过：${lacks}`, `failed: ${lacks}`) : t('通过', 'passed');
    }
    if (!draftOf(event)) return '';
    const note = former && event.operation === 'update' ? changesOf(former, event) : '';
    former = event;
    return note;
  });
}
