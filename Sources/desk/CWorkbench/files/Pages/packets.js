// Does anything stand still between the chains? A packet's value says when it was sent and how it
// ended. It does not say when it arrived, nor who keeps one that has no answer.

import { h, joined } from '../dom.js';
import { member, purposeOf } from '../kinds.js';
import { failureInWords, packetLink, typeInWords } from '../messages.js';
import { ageWarning, heading, note, recorded, section, table } from '../parts.js';
import { packets } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { counted, duration, t, time } from '../words.js';
import { readLinks, troubleMessages, troublesOf } from './channels.js';
import { eachProven } from './list.js';
import { chainName, contentButton, journeyOf, packetPage, subjectOf } from './packet.js';

const GROUPS = {
  held: ['久等', 'Held'], moving: ['在途', 'Under way'], returned: ['已退回', 'Returned'],
  delivered: ['已送达', 'Delivered'],
};

export async function packetsPage({ key, query, every }) {
  if (key) return packetPage({ key, every });
  const [{ found: everywhere, chains }, links] = await Promise.all([packets(), readLinks()]);
  const found = everywhere.filter(({ value }) => !query.channel || value.packet.channel === query.channel);
  const above = query.channel && [t('通道 ', 'Channel '), recorded(query.channel)];
  every(5000, redraw);
  if (found.length === 0) {
    return [heading({
      above, title: t('工作台没有找到跨链件。', 'The desk found no packets.'),
      below: t('与其他链往来的记录会列在这里。', 'What goes to other chains or comes from them appears here.'),
    }), troubleMessages(links)];
  }
  const nameOf = (id) => chainName(chains, id);
  const all = found.map(journeyOf).sort((a, b) => b.sentMs - a.sentMs);
  const inGroup = (group) => all.filter((one) => one.group === group);
  const tab = (group, text, { length }) => h('a', {
    href: `/packets?${new URLSearchParams({ ...query.channel && { channel: query.channel }, ...group && { show: group } })}`,
    'aria-current': query.show === group && 'true',
  }, `${text} ${length}`);
  const rows = (query.show ? [query.show] : Object.keys(GROUPS)).flatMap(inGroup);
  return [
    ageWarning(all.map(({ proof }) => proof)), heading({ above, ...verdict(inGroup, nameOf, links) }),
    troubleMessages(links),
    section(t('最近的跨链件', 'Latest packets'),
      h('div.tabs', tab(undefined, t('全部', 'All'), all),
        Object.entries(GROUPS).map(([group, words]) => tab(group, t(...words), inGroup(group)))),
      rows.length > 0 ? packetTable(rows, nameOf) : note(t('没有。', 'None.')),
      h('div.foot', eachProven())),
  ];
}

function verdict(inGroup, nameOf, links) {
  const [held, moving, returned] = ['held', 'moving', 'returned'].map(inGroup);
  const waiting = held.length > 0 ? held : moving;
  const count = waiting.length;
  const back = returned.length > 0
    && t(`${returned.length} 件已退回。`, ` ${counted(returned.length, 'packet')} returned.`);
  // This chain knows nothing of the packets that wait at the other end.
  if (count === 0 && troublesOf(links).length > 0) {
    return { tone: 'wait', title: [t('对方可能有送不到的跨链件。', 'Packets may wait at the other end.'), back] };
  }
  if (count === 0) return { title: [t('没有发现在等的跨链件。', 'No packet was found waiting.'), back] };
  const names = new Map(waiting.map((one) =>
    (one.isSent ? [one.other, nameOf(one.other)] : [one.recipient, member(one.recipient)])));
  const whom = joined([...names.values()], t('、', ', '));
  const longest = duration(waiting.at(-1).ageMs);
  return {
    tone: held.length > 0 ? 'wait' : '',
    title: [t([`${count} 件在等`, whom, `答复，最久已等 ${longest}。`],
      [`${counted(count, 'packet')} waiting for `, whom,
        ` to answer, ${count > 1 ? 'the oldest ' : ''}for ${longest}.`]), back],
    below: t('不会丢：不是送达，就是退回。在等的不用重发。',
      'Nothing is lost: each is delivered or returned. Do not resend what waits.'),
  };
}

function stateOf({ isSent, waits, failure, group, timeoutMs }) {
  if (failure) {
    return [h('span.bad', t(...GROUPS.returned)), h('small', failureInWords(failure))];
  }
  if (!waits) return isSent ? t(...GROUPS.delivered) : t('已收到', 'Received');
  return [
    h(group === 'held' ? 'span.wait' : 'span',
      isSent ? t('还没有回执', 'No answer yet') : t('等收件方决定', 'Its recipient must decide')),
    h('small', t('期限 ', 'Due by ') + time(timeoutMs)),
  ];
}

const packetTable = (rows, nameOf) => table([
  t('跨链件', 'Packet'), t('内容', 'Carries'), t('本链经办', 'Ours'), t('状态', 'State'),
  { right: t('发出时间', 'Sent') }, { right: t('已等', 'Waited') },
], rows.map((one) => [
  packetLink(one),
  [typeInWords(one.messageType), ' ', recorded(subjectOf(one)),
    contentButton(one), h('small', purposeOf(one.purpose))],
  [member(one.isSent ? one.sender : one.recipient),
    h('small', nameOf(one.sourceChain), ' → ', nameOf(one.destinationChain))],
  stateOf(one), time(one.sentMs), one.waits && duration(one.ageMs),
]));
