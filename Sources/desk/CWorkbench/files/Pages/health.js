// Does the chain advance, and who is missing? All of it is what nodes report, and none is proven.

import { call, desk } from '../api.js';
import { h, joined, svg } from '../dom.js';
import { organisation } from '../kinds.js';
import { badge, link, message, note, recorded, section, table } from '../parts.js';
import { counted, DAY_MS, dayAt, duration, t, time } from '../words.js';
import { readLinks, troublesOf } from './channels.js';

/** A vote may come late for a few views without anything being wrong. */
const VIEWS_BEHIND_MAX = 8;
const MINUTES = 60;
/** Stores grow and shrink by turns, so a shorter history tells nothing of the disk. */
const FORECAST_MINUTES_MIN = 360;
const DISK_DAYS_MIN = 30;

// Nodes leave out zeros, and write large numbers as text.
const number = (text) => Number(text ?? 0);
// An idle chain makes one block for each heartbeat, and a missing leader costs another.
const silenceMsMax = () => 3 * desk.heartbeatMs;

/** The hour is enough for today. */
const clockTime = (ms) => time(ms).slice(dayAt(ms) === dayAt(Date.now()) ? -5 : 0);

/** The ledger does not say who runs a validator; the desk's settings may. */
const nodeName = ({ name, organisation: of }) => (of
  ? t([organisation(of), '的 ', recorded(name)], [recorded(name), ' of ', organisation(of)])
  : recorded(name));

function absence(validator) {
  const { silentSinceMs, silentLonger } = validator;
  if (!silentSinceMs) return [nodeName(validator), t(' 没有投票', ' does not vote')];
  const since = clockTime(silentSinceMs);
  return [nodeName(validator), t(` ${silentLonger ? '至少' : ''}自 ${since} 没有应答`,
    ` has not answered since ${silentLonger ? 'at least ' : ''}${since}`)];
}

export function nextStep(validator) {
  const { organisation: of, contact, silentSinceMs } = validator;
  const whom = of ? organisation(of) : t('它的管理员', 'its administrator');
  return message('wait', h('strong', absence(validator), t('。', '.')),
    h('p', t(['请联系', whom], ['Call ', whom]), contact && [t('：', ': '), recorded(contact)],
      t('。', '. '), silentSinceMs
        ? t('请对方检查电源和网络，再启动节点；它会自己追上。',
          'Ask them to check power and line, and to start the node; it catches up by itself.')
        : t('请对方查看节点的状态和时钟。', "Ask them to look at the node's status and clock.")));
}

/** The state of the own chain, and of its links to others. The worse one stands in the header. */
export async function readHealth() {
  const [own, links] = await Promise.all([readValidators(), readLinks()]);
  const [first, ...further] = troublesOf(links);
  if (!first || own.tone === 'bad') return { ...own, links };
  const others = further.length + own.absent.length;
  const brief = [first.brief, others > 0 && t(`，另有 ${others} 处异常`, ` (+${others})`)];
  return { ...own, links, brief, since: null, sign: first.tone };
}

async function readValidators() {
  const network = await call('GET', '/network').catch(() => ({ nodes: [], history: [] }));
  const [best] = network.nodes.map(({ status }) => status).filter(Boolean)
    .sort((a, b) => number(b.height) - number(a.height));
  if (!best) {
    return {
      tone: 'bad', brief: t('连不上节点', 'No node answers'),
      sentence: t('连不上节点，现在不能办理。', 'No node answers; nothing can be recorded now.'),
      absent: (network.validators ?? []).filter(({ silentSinceMs }) => silentSinceMs),
    };
  }
  const missing = (best.peers ?? []).filter((peer) => peer.name && (!peer.is_linked
    || number(best.view) - number(peer.voted_view) > VIEWS_BEHIND_MAX)).map(({ name }) => name);
  const voting = best.validators - missing.length;
  const absent = missing.map((name) => validatorNamed(network, name));
  const ageMs = network.nowMs - number(best.time_ms);
  const state = { network, best, missing, absent, voting, ageMs };
  const detail = [
    t(`据节点报告，${best.validators} 家验证方中 ${voting} 家在投票，至少需要 ${best.quorum} 家。`,
      `Nodes report that ${voting} of ${best.validators} validators vote; `
      + `it takes ${best.quorum}.`),
    missing.length > 0
      && [t('缺 ', ' Missing: '), joined(missing.map(recorded), t('、', ', ')), t('。', '.')],
  ];
  return { ...state, detail, ...verdict(state) };
}

const validatorNamed = ({ validators }, name) =>
  validators?.find((one) => one.name === name) ?? { name };

function verdict({ best, absent, voting, ageMs }) {
  const age = duration(ageMs);
  if (ageMs > silenceMsMax() || voting < best.quorum) {
    const brief = t(`链停了 ${age}`, `Stopped for ${age}`);
    return { tone: 'bad', brief, sentence: brief + t('。不要重复提交。', '. Do not send again.') };
  }
  const [tone, sentence] = voting > best.quorum ? ['ok', t('可以照常办理。', 'Work as usual.')]
    : ['wait', t('可以办理，但再缺一家就会停。', 'Work as usual; one more failure would stop it.')];
  if (absent.length > 0) {
    const brief = absent.length === 1 ? absence(absent[0])
      : t(`${absent.length} 个节点没有投票`, `${absent.length} nodes do not vote`);
    return { tone: 'wait', sentence, brief };
  }
  const since = t(` · ${age}前`, ` · ${age} ago`);
  return { tone, sentence, since, brief: t('链在前进', 'Chain advances') };
}

const gigabytes = (bytes) => `${(number(bytes) / 1e9).toFixed(1)} GB`;

/** By the line that fits the history best. Infinite if that is too short, or does not fall. */
function daysUntilFull(history, { url, status }) {
  const samples = history.map(({ timeMs, nodes }) =>
    ({ day: timeMs / DAY_MS, free: nodes.find((one) => one.url === url)?.freeDiskBytes }))
    .filter(({ free }) => free > 0);
  if (!status || samples.length < FORECAST_MINUTES_MIN) return Infinity;
  const mean = (of) => samples.reduce((sum, sample) => sum + of(sample), 0) / samples.length;
  const middle = mean(({ day }) => day);
  const daily = mean(({ day, free }) => (day - middle) * (samples[0].free - free))
    / mean(({ day }) => (day - middle) ** 2);
  return daily > 0 ? number(status.disk_free_bytes) / daily : Infinity;
}

function forecast(days) {
  if (days === Infinity) return null;
  if (days > 365) return t('够用一年以上', 'lasts over a year');
  if (days < 1) return t('一天内写满', 'full within a day');
  return t(`约 ${Math.round(days)} 天后写满`, `full in about ${counted(Math.round(days), 'day')}`);
}

function diskWarning(history, node) {
  const days = daysUntilFull(history, node);
  return days < DISK_DAYS_MIN && message('wait', t(
    ['照最近的速度，', recorded(node.status.node), ` 的磁盘${forecast(days)}。请告知其管理员。`],
    `At this rate the disk of ${node.status.node} is ${forecast(days)}. Tell its administrator.`));
}

export const diskWarnings = ({ network }) => network.nodes.filter(({ status }) => status)
  .map((node) => diskWarning(network.history, node));

export function validatorSections(health) {
  const { network, best, voting, ageMs } = health;
  const up = network.nodes.filter(({ status }) => status);
  const figure = (value, label, isLow) =>
    h(isLow ? 'li.wait' : 'li', h('b', value), h('small', label));
  const limit = duration(silenceMsMax());
  return [
    h('ul.strip',
      figure(duration(ageMs), t(`距最新区块 · 上限 ${limit}`, `since the last block · limit ${limit}`),
        ageMs > silenceMsMax()),
      figure(`${voting} / ${best.validators}`,
        t(`在投票 · 至少 ${best.quorum}`, `vote · at least ${best.quorum}`), voting <= best.quorum),
      figure(`${up.length} / ${network.nodes.length}`, t('节点有应答', 'nodes answer'),
        up.length < network.nodes.length),
      figure(link(`/block/${Math.max(1, number(best.height))}`,
        number(best.height).toLocaleString('en')), t('区块', 'blocks')),
      figure(gigabytes(Math.min(...up.map(({ status }) => number(status.disk_free_bytes)))),
        t('最少的磁盘余量', 'least free disk'))),
    section(t('本链的验证节点', "This chain's validators"), badge('reported'), nodeTable(health)),
    h('div.halves', plot(t('每分钟区块数', 'Blocks a minute'), network.history, 'height'),
      plot(t('每分钟日志条数', 'Log entries a minute'), network.history, 'logSize')),
  ];
}

function nodeTable({ network, best, missing }) {
  const isWell = ({ status }) => Boolean(status) && !missing.includes(status.node);
  const rows = [...network.nodes].sort((a, b) => isWell(a) - isWell(b)).map((node) => {
    const { url, name, status } = node;
    const of = validatorNamed(network, name).organisation;
    const trouble = status ? t('没有投票', 'does not vote') : t('没有应答', 'does not answer');
    const peer = best.peers?.find(({ name }) => name === status?.node);
    return [
      [recorded(name ?? url), !isWell(node) && h('small.wait', trouble),
        of && h('small', organisation(of))],
      minutes(network.history, url), status && number(status.height),
      peer ? `${number(peer.clock_ahead_ms)} ${t('毫秒', 'ms')}` : '–', recorded(status?.version),
      status && [gigabytes(status.disk_free_bytes),
        h('small', forecast(daysUntilFull(network.history, node)))],
    ];
  });
  const figures = [t('区块', 'Block'), t('时钟差', 'Clock'), t('版本', 'Version'), t('磁盘余量', 'Free')];
  return table([t('节点', 'Node'), t('最近 60 分钟的应答', 'Answers in the last 60 min'),
    ...figures.map((right) => ({ right }))], rows);
}

function minutes(history, url) {
  const ups = history.slice(-MINUTES).map(({ nodes }) => nodes.find((one) => one.url === url)?.up);
  const label = `${ups.filter(Boolean).length} / ${ups.length}`;
  const looks = Array(MINUTES - ups.length).fill('none')
    .concat(ups.map((up) => (up ? 'up' : 'down')));
  return svg('svg.minutes', { viewBox: '0 0 420 18', role: 'img', 'aria-label': label },
    looks.map((look, index) => svg(`rect.${look}`, { x: 7 * index, y: 1, width: 5, height: 16 })));
}

function plot(title, history, counter) {
  const samples = history.filter((sample) => sample[counter] > 0);
  const rates = samples.slice(1).map((sample, index) => Math.max(0,
    60_000 * (sample[counter] - samples[index][counter]) / (sample.timeMs - samples[index].timeMs),
  ));
  if (rates.length < 2) {
    return section(title, null, note(t('工作台运行几分钟后才有曲线。', 'The plot needs a few minutes.')));
  }
  const [from, until, peak] = [samples[1].timeMs, samples.at(-1).timeMs, Math.max(...rates)];
  const points = rates.map((rate, index) =>
    [500 * (samples[index + 1].timeMs - from) / (until - from), 110 - 100 * rate / (peak || 1)])
    .join(' ');
  const summary = t('最高 ', 'peak ') + Math.round(peak).toLocaleString('en');
  return section(title, h('small', summary),
    svg('svg.plot', { viewBox: '0 0 500 112', role: 'img', 'aria-label': `${title}, ${summary}` },
      svg('polygon', { points: `0,110 ${points} 500,110` }), svg('polyline', { points })),
    h('div.foot.apart', h('span', time(from)), h('span', time(until))));
}
