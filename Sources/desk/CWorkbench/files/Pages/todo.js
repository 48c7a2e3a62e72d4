// Can I work, and what waits for me?

import { call, desk, hasRole } from '../api.js';
import { h } from '../dom.js';
import { waitingIn } from '../eyes.js';
import { addressOf, kindNamed, linkTo, member, recordTable, statusOf, titleOf } from '../kinds.js';
import { waitingSince } from '../Money/stages.js';
import { amountCell, sumCell, sumsOf } from '../Money/sums.js';
import {
  badge, button, columns, failure, heading, link, note, pairs, recorded, section, table,
} from '../parts.js';
import { isListed, worksAs } from '../posts.js';
import { packets, read, search } from '../Proofs/ledger.js';
import { fieldOf } from '../Proofs/schemas.js';
import { go, redraw } from '../router.js';
import { done } from '../steps.js';
import { counted, duration, stepWord, t, word, yuan } from '../words.js';
import { unlessForbidden } from './find.js';
import { readHealth } from './health.js';
import { readJobs, taskOf } from './job.js';
import { eachProven } from './list.js';
import { readRules, rulesInWords } from './rules.js';
import { awaitsUs, linesOf, proposalName, readProposals } from './votes.js';

const JOBS_MS = 3000;
/** A search gives no more. */
const RECORDS_MAX = 1000;
/** Each row's waiting time is read from its trail. */
const ROWS = 20;
const HELD_AFTER_MS = 60_000;

const stages = () => ({
  accept: t('待受理', 'To accept'), assess: t('待核定', 'To assess'), review: t('待审核', 'To review'),
  pay: t('待拨付', 'To pay'), answer: t('待回盘', 'To answer'), other: t('其他', 'Other'),
  trouble: t('异常', 'Trouble'),
});

function plainTask({ kind, turn: { due } }) {
  const isReview = kind.steps.some((step) => step.name === due && step.needsAnother);
  return due && { stage: isReview ? 'review' : 'other', act: stepWord({ name: due }, kind) };
}

const unlessHidden = (error) => unlessForbidden(error).records;

async function tasksOf(kind) {
  const statuses = kind.waitingFor?.() ?? waitingIn(kind).filter((status) =>
    fieldOf(fieldOf(kind.value, 'status').type, status)
    && kind.steps.some((step) => step.permitted && step.from.includes(status)));
  return (await Promise.all([...new Set(statuses)].flatMap((status) =>
    [tasksIn(kind, status), kind.furtherTasks?.(kind, status).catch(unlessHidden) ?? []]))).flat();
}

async function tasksIn(kind, status) {
  const { records } = await search(kind, { ...kind.queueFilter, status, limit: RECORDS_MAX })
    .catch(unlessForbidden);
  return records.filter(({ value }) => value.status === status).reverse().flatMap((record) => {
    const task = (kind.taskOf ?? plainTask)(record);
    return task ? [{
      ...task, record, address: task.address ?? addressOf(record), grade: 'proven',
      day: record.value.facts?.date ?? 0,
      about: [word(kind.name), ' ', recorded(titleOf(record)), kind.isNamedInQueue && [' ', kind.nameOf(record)],
        h('small', kind.waitsAs && kind.verdict(record)?.brief || statusOf(record)),
        task.lacks && h('small.wait', task.lacks)],
    }] : [];
  });
}

/** The second halves of steps for two people that no record's status shows. */
async function secondSteps() {
  const { steps } = await call('GET', '/waiting');
  const acts = {
    putPaper: t('再录一次纸质票据', 'Enter the paper a second time'),
    writeOff: t('确认核销', 'Confirm the write-off'), correct: t('确认更正', 'Confirm the correction'),
  };
  return steps.filter(({ kind }) => kindNamed(kind)).map(({ step, kind: name, key, by }) => {
    const record = { kind: kindNamed(name), key };
    const address = step === 'putPaper' ? `/paper?${new URLSearchParams({ invoice: key })}`
      : (record.kind.addressOf ?? addressOf)(record);
    return {
      stage: 'review', address, grade: 'reported', act: acts[step] ?? stepWord({ name: step }, record.kind),
      about: [word(name), name !== 'account' && [' ', recorded(titleOf(record))], by && h('small', member(by))],
    };
  });
}

async function staffChanges() {
  const { changes = [] } = hasRole('manager') ? await call('GET', '/staff') : {};
  return changes.filter(({ by }) => by !== desk.operator).map(({ operator }) => ({
    stage: 'review', address: '/staff', grade: 'reported', act: t('复核人员变更', 'Confirm a change of staff'),
    about: recorded(operator),
  }));
}

async function heldPackets() {
  if (!hasRole('clerk') || !worksAs('sender')) return [];
  const { found } = await packets();
  const held = found.filter(({ isSent, value, proof }) => isSent && value.state === 'SENT'
    && proof.timeMs - value.packet.sentMs > HELD_AFTER_MS);
  return held.length === 0 ? [] : [{
    stage: 'trouble', address: '/packets?show=held', act: t('查看跨链件', 'See the packets'),
    about: t(`${held.length} 件久等没有回执`, `${counted(held.length, 'packet')} without an answer`),
    sinceMs: Math.min(...held.map(({ value }) => value.packet.sentMs)), grade: 'proven',
  }];
}

/** The oldest first: jobs of rules, then records by their day and their last change. */
export async function readTasks() {
  const [{ proposals }, jobs, held, second, staff, ...tasks] = await Promise.all([
    readProposals(), readJobs(), heldPackets(), secondSteps(), staffChanges(), ...desk.kinds.map(tasksOf)]);
  const votes = proposals.filter(awaitsUs).map((proposal) => ({
    address: '/votes', act: t('表决', 'Vote'), grade: 'reported', stage: 'other',
    about: [linesOf(proposal), h('small', proposalName(proposal))],
  }));
  const ofRules = jobs.map((job) =>
    ({ ...taskOf(job), sinceMs: job.sinceMs, stage: job.problem ? 'trouble' : 'other' }));
  const all = [...ofRules, ...held, ...tasks.flat().sort((a, b) => a.day - b.day), ...second,
    ...staff, ...votes];
  dispatchEvent(new CustomEvent('tasks', { detail: all.length }));
  return all;
}

async function queue(tasks, { stage }) {
  const inStage = (name) => tasks.filter((task) => !name || task.stage === name);
  const tab = (name, text) => h('a',
    { href: name ? `/?stage=${name}` : '/', 'aria-current': stage === name && 'true' },
    `${text} ${inStage(name).length}`);
  const chosen = inStage(stage);
  const rows = await Promise.all(chosen.slice(0, ROWS).map(async (task) => (task.record
    ? {
      ...task, sums: await task.readSums?.(),
      sinceMs: waitingSince(await read(task.record.kind, task.record.key)),
    } : task)));
  rows.sort((a, b) => (a.sinceMs ?? Infinity) - (b.sinceMs ?? Infinity) || 0);
  const amounts = [...rows, ...chosen.slice(ROWS)]
    .flatMap(({ fen = 0, sums }) => (sums ? [sums.out.fen, -sums.back.fen] : [fen]));
  const { out, back } = sumsOf(amounts);
  return section(t('等您处理', 'Waiting for you'),
    tasks.length > 0 && h('div.tabs', tab(undefined, t('全部', 'All')), Object.entries(stages())
      .filter(([name]) => name === stage || inStage(name).length > 0).map((one) => tab(...one))),
    rows.length === 0 ? note(t('轮到您的岗位办理的事会列在这里，最久的排在最前。',
      'Work appears here when it is the turn of your position, the oldest first.')) : [
      table([t('要做什么', 'To do'), t('对象', 'About'), { right: t('金额（元）', 'Amount (¥)') },
        { right: t('已等', 'Waiting') }, t('证明', 'Proof')],
      rows.map((task) => [link(task.address, task.act), task.about,
        task.sums ? sumCell(task.sums) : task.fen !== undefined && amountCell(task.fen),
        task.sinceMs && duration(Date.now() - task.sinceMs), badge(task.grade)])),
      h('div.foot', t(`${chosen.length} 件`, counted(chosen.length, 'thing')),
        out.fen > 0 && t(`，共 ${yuan(out.fen)}`, `, ${yuan(out.fen)}`),
        back.fen > 0 && t(`，另收回 ${yuan(back.fen)}`, `, and ${yuan(back.fen)} to come in`),
        chosen.length > ROWS && t(`。这里是最早的 ${ROWS} 件`, `. These are the oldest ${ROWS}`),
        h('span', h('kbd', 'N'), t(' 打开下一件', ' opens the next')))]);
}

async function latest() {
  const kind = desk.kinds.find((one) => !one.isPersonal && isListed(one));
  if (!kind) return null;
  const { records } = await search(kind, { limit: 6 }).catch(unlessForbidden);
  return records.length > 0
    && section(t('最近变动', 'Latest changes'), eachProven(), recordTable(kind, records));
}

export async function todoPage({ query, every }) {
  // The sentence about the chain is needed most when nothing else can be read.
  const [health, work] = await Promise.all([
    readHealth(), Promise.all([readTasks(), latest(), readRules()]).catch((error) => error),
  ]);
  const isStopped = health.tone === 'bad';
  const top = (more) => heading({
    title: isStopped || !more ? health.sentence : more, below: isStopped && health.detail,
    tone: isStopped ? 'bad' : '',
    actions: worksAs('handler') && kindNamed('claim')
      && button(t('新建报销', 'New claim'), () => go('/claim/new'), { key: 'C', look: 'main' }),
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
    top(tasks.length === 0 ? t('没有等您的事。', 'Nothing waits for you.')
      : t(`有 ${tasks.length} 件事等您。`, `You have ${counted(tasks.length, 'thing')} to do.`)),
    columns([
      await queue(tasks, query),
      changes,
    ], [
      section(t('您刚办的', 'What you just did'), null, done.length === 0
        ? note(t('打开本页后还没有办理。', 'Nothing since this page was loaded.'))
        : pairs(done.slice(0, 8).map(({ record, step }) =>
          [badge('proven', stepWord({ name: step }, record.kind)), linkTo(record)]))),
      section(t('工作台自己办的事', 'What the desk does by itself'), link('/rules', t('规则', 'Automation')),
        rulesInWords()),
    ]),
  ];
}
