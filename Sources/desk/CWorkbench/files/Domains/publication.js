// Policies and catalogues.

import { call, pathOf, Problem, request } from '../api.js';
import { download } from '../dom.js';
import { form } from '../forms.js';
import { isTable } from '../Pages/tables.js';
import { button, chooseFiles, dialog, message, note, recorded, withCode } from '../parts.js';
import { worksAs } from '../posts.js';
import { go, redraw } from '../router.js';
import { isPermitted } from '../steps.js';
import { t } from '../words.js';
import { figureSections, figuresInBrief, isValue, readFigures, valueButton } from './figures.js';
import {
  changesInBrief, differencesButton, historySection, proposedSection, readChanges,
} from './proposal.js';
import { itemsControl, publishPage, publishTitle, rowSection, sendItems } from './publishing.js';

const CHANGE = 'yilian.publications.v1.Change';
const isPolicy = ({ value }) => value.facts.sort === 'POLICY';
const hasTable = ({ value }) => ['POLICY', 'CATALOGUE', 'CODES'].includes(value.facts.sort);
const title = (record) =>
  (isPolicy(record) ? t('导入政策表', 'Import the table') : t('导入目录', 'Import a catalogue'));

const saveTable = async ({ kind, key }) =>
  download(`${key}.xlsx`, await (await request('GET', `${pathOf(kind, key)}/table`)).blob());

function catalogueDialog(record, [file]) {
  const { facts } = record.value;
  const box = dialog(title(record), note(recorded(file.name)),
    form([itemsControl(facts.sort, file, () => facts.fromDate)], t('上链', 'Record'),
      ({ items }, say) => sendItems(record, file, items, say, () => {
        box.close();
        return redraw();
      })));
}

// These are read after the record, so approving its version takes no change that they lack.
async function prepare(record) {
  const { proposal, facts } = record.value;
  const hasFigures = ['PLAN', 'RULE'].includes((proposal?.facts ?? facts).sort);
  [record.changes, record.figures] = await Promise.all([
    proposal ? readChanges(record, {}) : undefined, hasFigures && readFigures(record)]);
}

const figure = (record) => [
  record.changes?.proposal && !isNewWithFigures(record) && proposedSection(record, record.changes.proposal),
  record.figures && figureSections(record, record.figures),
];

/** All that such a publication changes is in its figures. */
const isNewWithFigures = ({ value, figures }) => value.status === 'PROPOSED'
  && !value.proposal?.withdraws && Boolean(figures?.value || figures?.sheets?.length);

async function repeated(step, record) {
  if (!['approve', 'discard'].includes(step)) return null;
  const { kind, key, changes, figures, value } = record;
  const isPlan = step === 'approve' && figures?.sheets?.length > 1;
  const { warnings = [] } = isPlan
    ? await call('POST', `${pathOf(kind, key)}/approve?rehearse=true`, { version: value.head.version }) : {};
  return [warnings.map(({ text }) => message('wait', withCode(text))),
    changes?.proposal && !isNewWithFigures(record) && changesInBrief(changes.proposal),
    figures && figuresInBrief(record, figures)];
}

const hasBudget = (record) => record.value.status === 'IN_FORCE' && !record.value.head.origin
  && !isValue(record) && record.figures?.sheets?.[0]?.headings.includes('预算');

export const publication = {
  words: {
    publication: ['目录与政策'], setItems: ['设置条目'], discard: ['放弃修改', 'Discard', 'Discarded'],
    'publication.propose': ['提交修改', 'Propose', 'Change proposed'],
    'publication.withdraw': ['提交废止', 'Withdraw', 'Withdrawal submitted'],
    backdate: ['追溯修改', 'Backdate', 'Changed for past days'],
    correctYear: ['重算年度差额', "Correct a year's claims"],
  },
  details: { propose: CHANGE, setItems: CHANGE, backdate: CHANGE },
  further: [],
  repeats: ['propose', 'setItems', 'backdate'],
  sections: (record) => [
    record.value.status !== 'PROPOSED' && hasTable(record) && rowSection(record),
    record.value.facts.sort !== 'PLAN' && historySection(record)],
  nameOf: ({ value }) => recorded(value.facts.title),
  isNamedInQueue: true,
  keys: { approve: 'A', discard: 'R', withdraw: 'W' },
  prepare, figure, repeated,
  pages: { publish: publishPage },
  listActions: (kind) => isPermitted(kind, 'setItems') && button(publishTitle(), () => go('/publish')),
  takeFiles(_, files) {
    if (files.length === 0 || !files.every(isTable)) return undefined;
    if (files.length === 1) return go('/publish', { file: files[0] });
    throw new Problem({ remedy: t('请一次发布一个表格。', 'Publish one table at a time.') });
  },
  verdict: ({ value: { proposal, status } }) => (proposal && status === 'IN_FORCE' ? {
    tone: 'wait', brief: t('有修改待审核', 'A change waits'),
    answer: proposal.withdraws
      ? t('废止待审核。审批之前仍然有效。', 'Its withdrawal waits for approval. Until then it holds.')
      : t('有修改待审核。审批之前仍按原来的数值报销。', 'A change waits for approval. Claims use the old values.'),
  } : undefined),
  waitsAs: ({ value }) => (value.proposal ? 'PROPOSED' : value.status),
  waitingFor: () => (['publisher', 'reviewer'].some(worksAs) ? ['PROPOSED', 'IN_FORCE'] : []),
  taskOf: ({ turn }) => turn.due && { stage: 'review', act: t('审批', 'Approve') },
  actions: (record) => [
    isPolicy(record) && button(t('下载政策表', 'Download the table'), () => saveTable(record)),
    isPermitted(record.kind, 'setItems')
      && (isPolicy(record) || ['CATALOGUE', 'CODES'].includes(record.value.facts.sort))
      && button(title(record), () => chooseFiles((files) => catalogueDialog(record, files)), { key: 'I' }),
    hasTable(record) && differencesButton(),
    worksAs('publisher') && hasBudget(record) && valueButton(record),
  ],
};
