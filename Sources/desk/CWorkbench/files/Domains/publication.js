// Policies and catalogues.

import { call, desk, pathOf, request } from '../api.js';
import { download } from '../dom.js';
import { control, form } from '../forms.js';
import { isTable, tableControl } from '../Pages/tables.js';
import { announce, badge, button, chooseFiles, dialog, note, recorded } from '../parts.js';
import { worksAs } from '../posts.js';
import { confirm } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { isPermitted } from '../steps.js';
import { t } from '../words.js';
import { changeSections, differencesButton, mayApprove } from './proposal.js';

const CHANGE = 'yilian.publications.v1.Change';
const isPolicy = ({ value }) => value.facts.sort === 'POLICY' && desk.rulesVersion > 2;
const title = (record) =>
  (isPolicy(record) ? t('导入政策表', 'Import the table') : t('导入目录', 'Import a catalogue'));

const saveTable = async ({ kind, key }) =>
  download(`${key}.xlsx`, await (await request('GET', `${pathOf(kind, key)}/table`)).blob());

function catalogueDialog(record, [file]) {
  const { kind, key } = record;
  const classB = control({
    name: 'classBPercent', type: 'uint32', attributes: { max: 100 },
    title: t('乙类先自付（%），用于没有写明的条目', 'Paid first of class B (%), where entries do not say'),
  }, 0);
  const only = control({
    name: 'only', type: 'string', attributes: { placeholder: 'group=310' },
    title: t('只取某一人员类别、区划或类型的行', 'Only the rows of one group, region or type'),
  });
  const rows = tableControl(isPolicy(record) ? 'policy' : 'catalogue', file);
  const box = dialog(title(record), note(recorded(file.name)),
    form([...isPolicy(record) ? [] : [classB, only], rows], t('上链', 'Record'),
    async ({ table, ...options }, say) => {
      say(badge('sent'));
      const query = new URLSearchParams({ ...options, ...table, name: file.name });
      const { entries, receipts, notes, waitsForApproval } =
        await call('POST', `${pathOf(kind, key)}/items?${query}`, file);
      // A repeated import changes nothing, so it has no success to prove.
      const isProven = await Promise.all(receipts.map((one) => confirm(one, 'setItems')))
        .then(({ length }) => length > 0, () => false);
      announce(badge(isProven ? 'proven' : 'reported'),
        t(`${entries} 个条目已在链上。`, `${entries} entries are on the ledger.`),
        waitsForApproval && t('须由第二人审批后才生效。', ' They count once a second person approves.'));
      box.close();
      await redraw();
      // A table's notes were shown with its rows. Those of a page name the pages that are missing.
      if (!isTable(file) && notes.length > 0) dialog(title(record), notes.map((text) => note(recorded(text))));
    }));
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
  sections: changeSections,
  verdict: ({ value: { proposal, status } }) => (proposal && status === 'IN_FORCE' ? {
    tone: 'wait', brief: t('有修改待审核', 'A change waits'),
    answer: proposal.withdraws
      ? t('废止待审核。审批之前仍然有效。', 'Its withdrawal waits for approval. Until then it holds.')
      : t('有修改待审核。审批之前仍按原来的数值报销。', 'A change waits for approval. Claims use the old values.'),
  } : undefined),
  waitsAs: ({ value }) => (value.proposal ? 'PROPOSED' : value.status),
  waitingFor: () => (['publisher', 'reviewer'].some(worksAs)
    ? ['PROPOSED', ...desk.rulesVersion > 3 ? ['IN_FORCE'] : []] : []),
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
    ['POLICY', 'CATALOGUE', 'CODES'].includes(record.value.facts.sort) && differencesButton(),
  ],
};
