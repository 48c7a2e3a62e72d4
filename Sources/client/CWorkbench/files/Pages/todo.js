// Can I work, and what waits for me?

import { desk } from '../api.js';
import { h, joined } from '../dom.js';
import {
  addressOf, linkTo, organisation, pluralOf, recordTable, statusOf, titleOf,
} from '../kinds.js';
import { badge, columns, failure, heading, link, note, pairs, section, table } from '../parts.js';
import { search } from '../Proofs/ledger.js';
import { fieldOf, fieldsOf } from '../Proofs/schemas.js';
import { done, needsOthers } from '../steps.js';
import { counted, listed, t, word } from '../words.js';
import { unlessForbidden } from './find.js';
import { readHealth } from './health.js';
import { eachProven } from './list.js';
import { awaitsUs, readProposals } from './votes.js';

/** Statuses in which a record waits for somebody. In the others a step is possible, but not due. */
const WAITING = ['PROPOSED', 'REQUESTED'];

async function tasksOf(kind) {
  const status = fieldsOf(fieldOf(kind.value, 'status').type)
    .find(({ name }) => WAITING.includes(name))?.name;
  const steps = kind.steps.filter((step) => step.permitted && step.from.includes(status));
  if (steps.length === 0) return [];
  const { records } = await search(kind, { status }).catch(unlessForbidden);
  return records.filter(({ value }) => value.status === status).flatMap((record) => {
    const step = steps.find((one) =>
      kind.isDue?.(one.name, record) ?? (one.needsAnother && !needsOthers(one, record)));
    return step ? [{
      address: addressOf(record), act: word(step.name), grade: 'proven',
      about: [word(kind.name), ' ', titleOf(record), h('small', statusOf(record))],
    }] : [];
  });
}

export async function readTasks() {
  const [proposals, ...tasks] = await Promise.all([readProposals(), ...desk.kinds.map(tasksOf)]);
  const all = [...tasks.flat(), ...proposals.filter(awaitsUs).map(({ id, reason }) => ({
    address: '/votes', act: t('表决', 'Vote'), grade: 'reported', about: [id, h('small', reason)],
  }))];
  dispatchEvent(new CustomEvent('tasks', { detail: all.length }));
  return all;
}

async function latest() {
  const kind = desk.kinds.find((one) => !one.isPersonal);
  const { records } = await search(kind, { limit: 6 }).catch(unlessForbidden);
  return records.length > 0
    && section(t('最近变动', 'Latest changes'), eachProven(), recordTable(kind, records));
}

export async function todoPage() {
  // The sentence about the chain is needed most when nothing else can be read.
  const [health, work] = await Promise.all([
    readHealth(), Promise.all([readTasks(), latest()]).catch((error) => error),
  ]);
  const top = (more) => heading({
    title: [health.sentence, more], below: health.detail, tone: health.tone === 'bad' ? 'bad' : '',
  });
  if (work instanceof Error) return [top(), failure(work)];
  const [tasks, changes] = work;
  return [
    top(tasks.length === 0 ? t('没有等您的事。', ' Nothing waits for you.')
      : t(`有 ${tasks.length} 件事等您。`, ` You have ${counted(tasks.length, 'thing')} to do.`)),
    columns([
      section(t('等您处理', 'Waiting for you'), null, tasks.length === 0
        ? note(t('待审批的记录和待表决的提案会列在这里。', 'Approvals and votes will appear here.'))
        : table([t('要做什么', 'To do'), t('对象', 'About'), t('证明', 'Proof')],
          tasks.map((task) => [link(task.address, task.act), task.about, badge(task.grade)]))),
      changes,
    ], [
      section(t('您刚办的', 'What you just did'), null, done.length === 0
        ? note(t('打开本页后还没有办理。', 'Nothing since this page was loaded.'))
        : pairs(done.slice(0, 8).map(({ record, step }) =>
          [badge('proven', word(step)), linkTo(record)]))),
      section(t('工作台自己办的事', 'What the desk does by itself'), null, rules(desk.rules)),
    ]),
  ];
}

function rules({ registrars, adopt, feedback, ...switches }) {
  const off = t('关闭', 'off');
  return pairs([
    ...Object.entries(switches).map(([name, isOn]) => [word(name), isOn ? t('自动', 'on') : off]),
    [word('registrars'), registrars?.length > 0 && joined(registrars.map(organisation))],
    [t('收录他链转来的记录', 'Adopt from other chains'),
      listed(adopt.map((name) => pluralOf({ name }))) || off],
    [t('反馈入账情况', 'Report postings'), feedback
      ? t(`经 ${feedback.channel} 告知 ${feedback.member}`,
        `to ${feedback.member} over ${feedback.channel}`) : off],
  ]);
}
