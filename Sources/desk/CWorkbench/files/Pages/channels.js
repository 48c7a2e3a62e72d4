// The chain's channels and routers: what is wrong with them, their map, and their tables. The desk
// has proven the channels and their counts. Their states and ages are what routers report.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { chainInWords } from '../messages.js';
import { badge, link, message, note, recorded, section, table, withCode } from '../parts.js';
import { duration, t } from '../words.js';

/**
 * @typedef {{ chain: string, name: string, ageMs?: number }} Origin
 * @typedef {{ url?: string, name?: string, isDown: boolean, heardAgoMs?: number, trouble?: string }} Router
 * @typedef {{ id: string, end: 'chain' | 'foreignChain' | 'system', name: string, sent: number,
 *   unsettled: number, received: number, remoteRouters: string[], state: keyof STATES,
 *   trouble?: string, detail?: string, routers: string[], linkedRouters?: number,
 *   heardAgoMs?: number, newsAgeMs?: number, behind: Origin[] }} Channel
 * @typedef {{ tone: string, brief: unknown, lines: unknown[] }} Trouble
 * @typedef {{ chain: string, isRead: boolean, routers: Router[], channels: Channel[] }} Links
 */

/** As in NetworkNews.swift and ChannelState.swift. */
export const CUT_OFF_MS = 600_000;
export const LATE_MS = 180_000;
const NAMES_MAX = 3;

/** The tone and the words of each state, the worst first. */
const STATES = {
  routerDown: ['wait', '经本链路由，现已中断', 'cut off by our router'], silent: ['bad', '对方没有应答', 'does not answer'],
  stalled: ['bad', '通道停滞', 'stalled'], late: ['wait', '消息滞后', 'late'],
  unknown: ['wait', '状态未知', 'state unknown'], good: ['ok', '畅通', 'good'], closed: ['reported', '已关闭', 'closed'],
};

const toneOf = (/** @type {Channel} */ { state }) => STATES[state][0];
const stateOf = (/** @type {Channel} */ { state }) => t(STATES[state][1], STATES[state][2]);
const isLate = (/** @type {Origin} */ { ageMs = Infinity }) => ageMs >= LATE_MS;
const originName = (/** @type {Origin} */ { name, chain }) => (name ? chainInWords(name) : recorded(chain.slice(0, 8)));
const routerName = (/** @type {Router} */ { name, url }) => recorded(name ?? url ?? '');
const ago = (/** @type {number | undefined} */ ms) =>
  (ms === undefined ? t('未知', 'unknown') : t(`${duration(ms)}前`, `${duration(ms)} ago`));

/** @param {unknown[]} names */
const some = (names) => [joined(names.slice(0, NAMES_MAX), t('、', ', ')),
  names.length > NAMES_MAX && t(`等 ${names.length} 个`, ` and ${names.length - NAMES_MAX} more`)];

const effect = () => t('那里的冲红送不到本链。十分钟后，有那里票据的拨付批次须等待。',
  'Reversals from there do not arrive. After ten minutes, batches with its invoices wait.');

/** @type {(router: Router, channels: Channel[]) => Trouble} */
function routerTrouble(router, channels) {
  const cut = channels.filter(({ state }) => state === 'routerDown');
  const names = some(cut.map(({ name }) => chainInWords(name)));
  const since = router.heardAgoMs !== undefined && duration(router.heardAgoMs);
  return {
    tone: cut.length > 0 ? 'bad' : 'wait',
    brief: t(['本链的路由 ', routerName(router), since ? ` 已 ${since}没有应答` : ' 没有应答'],
      ['Our router ', routerName(router), since ? ` has not answered for ${since}` : ' does not answer']),
    lines: [cut.length > 0 ? t(['与', names, '的跨链因此中断。'], ['That cuts this chain off from ', names, '.'])
      : t('其他路由仍在转交。', 'Other routers still carry the packets.'), withCode(router.trouble),
    router.name && router.url && [t('地址：', 'Address: '), h('code', router.url)], cut.length > 0 && effect()],
  };
}

/** @param {Channel[]} alike Channels with one cause. */
function channelTrouble(alike) {
  const [first] = alike;
  const names = some(alike.map(({ name }) => chainInWords(name)));
  const silence = first.heardAgoMs === undefined ? '' : duration(first.heardAgoMs);
  /** @type {Record<string, unknown>} */
  const briefs = {
    silent: t([names, silence ? `已 ${silence}没有应答` : '没有应答'],
      [names, silence ? ` has not answered for ${silence}` : ' does not answer']),
    stalled: t(['到', names, '的通道停滞'], ['The channel to ', names, ' is stalled']),
    late: t(['与', names, '的往来滞后'], ['The channel to ', names, ' is late']),
  };
  return {
    tone: toneOf(first), lines: [withCode(first.trouble), first.detail && [t('路由的原话：', 'The router says: '), h('code', first.detail)], toneOf(first) === 'bad' && effect()],
    brief: briefs[first.state] ?? t(['不知道与', names, '的跨链是否畅通'], ['The state of the channel to ', names, ' is unknown']),
  };
}

/** @param {Channel} hub */
function farTrouble(hub) {
  const names = some(hub.behind.filter(isLate).map(originName));
  return {
    tone: 'wait', brief: t(['没有', names, '的消息'], ['No news from ', names]),
    lines: [t([chainInWords(hub.name), '有应答，但三分钟以上没有转来那里的消息。请联系其运维人员。'],
      [chainInWords(hub.name), ' answers, but has passed on no news from there for over three minutes. Call its operators.']), effect()],
  };
}

/** @returns {Promise<Links>} */
export async function readLinks() {
  /** @type {Links} */
  const links = await call('GET', '/channels').catch(() => ({ chain: '', isRead: false, routers: [], channels: [] }));
  const rank = (/** @type {Channel} */ { state }) => Object.keys(STATES).indexOf(state);
  links.channels.sort((a, b) => rank(a) - rank(b));
  return links;
}

/**
 * The worst trouble comes first. Each call makes its own elements.
 * @type {(links: Links) => Trouble[]}
 */
export function troublesOf(links) {
  const { channels } = links;
  const troubled = channels.filter(({ trouble, state }) => trouble && state !== 'routerDown');
  const causes = [...new Set(troubled.map(({ trouble }) => trouble))];
  // A bureau has its routers' addresses before it has a channel.
  const needsRouters = !links.isRead || channels.some(({ state }) => state !== 'closed');
  return [
    ...links.routers.filter(({ isDown }) => isDown && needsRouters).map((router) => routerTrouble(router, channels)),
    ...causes.map((cause) => channelTrouble(troubled.filter(({ trouble }) => trouble === cause))),
    ...channels.filter(({ state, behind }) => state === 'good' && behind.some(isLate)).map(farTrouble),
    ...links.isRead ? [] : [{
      tone: 'wait', brief: t('不知道跨链是否畅通', 'The state of the channels is unknown'),
      lines: [t('工作台还没能从节点读到本链的通道。', "The desk could not read this chain's channels from a node yet.")],
    }],
  ];
}

/** @param {Links} links */
export const troubleMessages = (links) => troublesOf(links).map(({ tone, brief, lines }) =>
  message(tone, h('strong', brief, t('。', '.')), lines.filter(Boolean).map((line) => h('p.remedy', line))));

/** @type {(tone: string, name: unknown, ...lines: unknown[]) => unknown[]} */
const box = (tone, name, ...lines) => [h('div.name', h(`span.sign.${tone}`), h('strong', name)),
  lines.filter(Boolean).map((line) => h('small', line))];

/** @param {Channel} channel */
function endOf(channel) {
  const kinds = { chain: '', foreignChain: t('异构链，经网关', 'foreign chain, by a gateway'), system: t('外部系统，经网关', 'system, by a gateway') };
  const tone = toneOf(channel);
  const behind = channel.behind.map((origin) => h(`li.${isLate(origin) ? 'wait' : 'ok'}`,
    h(`span.sign.${isLate(origin) ? 'wait' : 'ok'}`), h('span', originName(origin)), h('small', ago(origin.ageMs))));
  return h(`li.end.${tone}${behind.length > 0 ? '.hub' : ''}`, h('div',
    box(tone, chainInWords(channel.name), kinds[channel.end], h(`span.${tone}`, stateOf(channel)),
      channel.state !== 'closed' && [t('最近应答：', 'heard: '), ago(channel.heardAgoMs)]),
    behind.length > 0 && [h('small', t('经它转发的链，及其最近的消息：', 'Chains behind it, with their newest news:')), h('ul.behind', behind)]));
}

/**
 * This chain, its routers, and a branch for each channel.
 * @param {Links} links
 * @param {{ tone: string, lines: unknown[] }} own The state of this chain's validators.
 */
export function mapSection({ chain, routers, channels, isRead }, own) {
  const routerBox = (/** @type {Router} */ router) => h(`li.${router.isDown ? 'bad' : 'ok'}`,
    box(router.isDown ? 'bad' : 'ok', [t('路由 ', 'Router '), routerName(router)],
      router.isDown && h('span.bad', t('没有应答', 'does not answer')), [t('最近应答：', 'heard: '), ago(router.heardAgoMs)]));
  const unnamed = h('li.wait', box('wait', t('路由', 'Router'), t('没有设置地址', 'no address is set')));
  return section(t('链与通道', 'Chains and channels'), badge('reported'), h('div.topology',
    h(`div.own.${own.tone}`, box(own.tone, [chainInWords(chain), t('（本链）', ' (your chain)')], ...own.lines)),
    channels.length > 0 ? [h('ul.routers', routers.length > 0 ? routers.map(routerBox) : unnamed), h('ul.ends', channels.map(endOf))]
      : isRead && note(t('本链没有通往其他链的通道。', 'This chain has no channel to another one.'))));
}

/** @type {(links: Links, seesPackets: boolean) => unknown} */
export function channelSection({ channels }, seesPackets) {
  const carriers = (/** @type {Channel} */ { routers, remoteRouters, linkedRouters, end }) => [
    joined(routers.map(recorded), t('、', ', ')), end === 'chain' && linkedRouters !== undefined
      && h('small', t(`连着对方 ${remoteRouters.length} 个路由中的 ${linkedRouters} 个`,
        `linked routers there: ${linkedRouters} of ${remoteRouters.length}`))];
  const figures = [t('消息截至', 'News as of'), t('已发出', 'Sent'), t('等回执', 'Unsettled'), t('已收到', 'Received')];
  return channels.length > 0 && section(t('通道', 'Channels'), null,
    table([t('通道', 'Channel'), t('状态', 'State'), t('本链的路由', 'Our routers'), ...figures.map((right) => ({ right }))],
      channels.map((channel) => [
        [seesPackets ? link(`/packets?${new URLSearchParams({ channel: channel.id })}`, chainInWords(channel.name))
          : chainInWords(channel.name), h('small', recorded(channel.id))],
        h(`span.${toneOf(channel)}`, stateOf(channel)), carriers(channel), ago(channel.newsAgeMs),
        channel.sent, channel.unsettled, channel.received])),
    note(t('通道和件数来自账本，工作台核对过证明。状态和时间只是路由的报告，没有证明。空闲的通道也每隔几秒应答一次。“消息截至”是对方最新区块的年龄，所以比最近应答早。',
      'The channels and counts are from the ledger, and the desk has checked their proofs. States and times are only '
      + 'what routers report. An idle channel answers every few seconds too. '
      + 'Its news is as old as the newest block there.')));
}
