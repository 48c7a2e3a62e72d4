// Can I work, and what waits for me?

import { desk } from '../api.js';
import { h } from '../dom.js';
import { waitingIn } from '../eyes.js';
import { addressOf, linkTo, recordTable, statusOf, titleOf } from '../kinds.js';
import { badge, columns, failure, heading, link, note, pairs, section, table } from '../parts.js';
import { search } from '../Proofs/ledger.js';
import { fieldOf } from '../Proofs/schemas.js';
import { redraw } from '../router.js';
import { done, needsOthers } from '../steps.js';
import { counted, stepWord, t, word } from '../words.js';
import { unlessForbidden } from './find.js';
import { readHealth } from './health.js';
import { readJobs, taskOf } from './job.js';
import { eachProven } from './list.js';
import { readRules, rulesInWords } from './rules.js';
import { awaitsUs, changesOf, proposalName, readProposals } from './votes.js';

const JOBS_MS = 3000;

async function tasksOf(kind) {
  return (await Promise.all(waitingIn(kind).map((status) => tasksIn(kind, status)))).flat();
}

async function tasksIn(kind, status) {
  if (!fieldOf(fieldOf(kind.value, 'status').type, status)) return [];
  const steps = kind.steps.filter((step) => step.permitted && step.from.includes(status));
  if (steps.length === 0) return [];
  const { records } = await search(kind, { status }).catch(unlessForbidden);
  return records.filter(({ value }) => value.status === status).flatMap((record) => {
    const step = steps.find((one) =>
      kind.isDue?.(one.name, record) ?? (one.needsAnother && !needsOthers(one, record)));
    return step ? [{
      address: addressOf(record), act: stepWord(step, kind), grade: 'proven',
      about: [word(kind.name), ' ', titleOf(record), h('small', statusOf(record))],
    }] : [];
  });
}

export async function readTasks() {
  const [{ proposals }, jobs, ...tasks] =
    await Promise.all([readProposals(), readJobs(), ...desk.kinds.map(tasksOf)]);
  const votes = proposals.filter(awaitsUs).map((proposal) => ({
    address: '/votes', act: t('表决', 'Vote'), grade: 'reported',
    about: [changesOf(proposal), h('small', proposalName(proposal))],
  }));
  const all = [...jobs.map(taskOf), ...tasks.flat(), ...votes];
  dispatchEvent(new CustomEvent('tasks', { detail: all.length }));
  return all;
}

async function latest() {
  const kind = desk.kinds.find((one) => !one.isPersonal);
  const { records } = await search(kind, { limit: 6 }).catch(unlessForbidden);
  return records.length > 0
    && section(t('最近变动', 'Latest changes'), eachProven(), recordTable(kind, records));
}

export async function todoPage({ every }) {
  // The sentence about the chain is needed most when nothing else can be read.
  const [health, work] = await Promise.all([
    readHealth(), Promise.all([readTasks(), latest(), readRules()]).catch((error) => error),
  ]);
  const top = (more) => heading({
    title: [health.sentence, more], below: health.detail, tone: health.tone === 'bad' ? 'bad' : '',
  });
  if (work instanceof Error) return [top(), failure(work)];
  const [tasks, changes] = work;
  // Somebody may stand at a counter and wait for a decision here.
  const shown = tasks.map(({ address }) => address).filter((one) => one.startsWith('/todo/'));
  every(JOBS_MS, async () => {
    if (String((await readJobs()).map((job) => taskOf(job).address)) !== String(shown)) {
      await redraw();
    }
  });
  return [
    top(tasks.length === 0 ? t('没有等您的事。', ' Nothing waits for you.')
      : t(`有 ${tasks.length} 件事等您。`, ` You have ${counted(tasks.length, 'thing')} to do.`)),
    columns([
      section(t('等您处理', 'Waiting for you'), null, tasks.length === 0
        ? note(t('待审批的记录、待表决的提案和规则留给人办的事会列在这里。',
          'Approvals, votes, and what the rules leave to people will appear here.'))
        : table([t('要做什么', 'To do'), t('对象', 'About'), t('证明', 'Proof')],
          tasks.map((task) => [link(task.address, task.act), task.about, badge(task.grade)]))),
      changes,
    ], [
      section(t('您刚办的', 'What you just did'), null, done.length === 0
        ? note(t('打开本页后还没有办理。', 'Nothing since this page was loaded.'))
        : pairs(done.slice(0, 8).map(({ record, step }) =>
          [badge('proven', word(step)), linkTo(record)]))),
      section(t('工作台自己办的事', 'What the desk does by itself'), link('/rules', t('规则', 'Rules')),
        rulesInWords()),
    ]),
  ];
}
