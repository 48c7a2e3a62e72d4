// Policies and catalogues.

import { pathOf, Problem, request } from '../api.js';
import { download } from '../dom.js';
import { form } from '../forms.js';
import { isTable } from '../Pages/tables.js';
import { button, chooseFiles, dialog, note, recorded } from '../parts.js';
import { worksAs } from '../posts.js';
import { go, redraw } from '../router.js';
import { isPermitted } from '../steps.js';
import { t } from '../words.js';
import { changeSections, differencesButton, mayApprove } from './proposal.js';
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
    record.value.status !== 'PROPOSED' && hasTable(record) && rowSection(record), changeSections(record)],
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
  taskOf: (record) => mayApprove(record) && { stage: 'review', act: t('审批', 'Approve') },
  offers: (step, record) => ({
    approve: record.value.proposal || !worksAs('publisher') ? mayApprove(record) : undefined,
    discard: Boolean(record.value.proposal),
  })[step],
  actions: (record) => [
    isPolicy(record) && button(t('下载政策表', 'Download the table'), () => saveTable(record)),
    isPermitted(record.kind, 'setItems')
      && (isPolicy(record) || ['CATALOGUE', 'CODES'].includes(record.value.facts.sort))
      && button(title(record), () => chooseFiles((files) => catalogueDialog(record, files)), { key: 'I' }),
    hasTable(record) && differencesButton(),
  ],
};
