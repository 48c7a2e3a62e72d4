// The newest blocks, and one block with what it did to the records that this post sees.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { kindNamed, linkTo, member } from '../kinds.js';
import { badge, blockLink, columns, link, note, pairs, proofBadge, section, table } from '../parts.js';
import { block } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { operatorOf, transactionLink } from '../timeline.js';
import { heading } from '../typed.js';
import { hex } from '../verifier/src/bytes.js';
import { counted, happened, t, time, word } from '../words.js';
import { eachProven } from './list.js';

const REFRESH_MS = 10_000;

/** @param {Uint8Array} bytes */
export const digest = (bytes) => h('code', hex(bytes));

/** @param {any} error The desk has no proof that a block or a transaction does not exist. */
export function unlessUnknown(error) {
  if (![400, 404].includes(error.status)) throw error;
  return null;
}

/**
 * @param {{ found: { record: any, event: any }[], more: boolean }} changes
 * @param {boolean} namesTransactions
 */
export function changesSection({ found, more }, namesTransactions) {
  const heads = [t('记录', 'Record'), t('办了什么', 'What happened'), t('谁', 'Who')];
  if (namesTransactions) heads.push(t('交易', 'Transaction'));
  return section(t('变动的记录', 'Records that changed'), found.length > 0 && eachProven(),
    found.length > 0 && table(heads, found.map(({ record, event }) => [
      [word(record.kind.name), ' ', linkTo(record)], happened(event.operation, record.kind),
      joined([member(event.actor), operatorOf(record.kind, event)]),
      transactionLink(event, digest(event.transactionId.subarray(0, 6))),
    ].slice(0, heads.length))),
    note(more && t('后面可能还有，这里只列开头的。', 'Only the first are listed; there may be more. '),
      found.length > 0 ? t('只列您的岗位看得到的记录。', 'These are the records that your position sees.')
        : t('没有您的岗位看得到的记录。', 'None that your position sees.')));
}

/** @param {(ms: number, look: () => unknown) => void} every */
async function newestPage(every) {
  every(REFRESH_MS, redraw);
  /** @type {{ blocks: any[], transactions: any[] }} */
  const { blocks, transactions } = await call('GET', '/blocks');
  const [newest] = blocks;
  if (!newest) return heading({ title: t('还没有区块。', 'There is no block yet.') });
  const clock = (/** @type {number} */ ms) => `${time(ms)}:${new Date(ms).toISOString().slice(17, 19)}`;
  const height = newest.height.toLocaleString('en');
  return [
    heading({
      title: t(`最新区块是第 ${height} 个。`, `The newest block is number ${height}.`),
      below: t('列表是工作台的报告。打开区块或交易时，本浏览器核对其证明。',
        'The desk reports these lists. This browser checks the proof of a block or transaction that you open.'),
    }),
    columns(section(t('最新交易', 'Newest transactions'), badge('reported'),
      transactions.length === 0 ? note(t('最近的日志里没有您的岗位看得到的交易。', 'The newest part of the log has none that your position sees.'))
        : table([t('交易', 'Transaction'), t('办了什么', 'What happened'), t('谁', 'Who'), { right: t('区块', 'Block') }],
          transactions.map((one) => [
            [link(`/transaction/${one.transaction}`, h('code', one.transaction.slice(0, 12))), h('small', clock(one.timeMs))],
            [word(one.kind), ' · ', happened(one.operation, kindNamed(one.kind)),
              one.events > 1 && h('small', t(`共 ${one.events} 项变动`, `${one.events} changes`))],
            member(one.actor), blockLink(one.height)]))),
    section(t('最新区块', 'Newest blocks'), badge('reported'), table([t('区块', 'Block'), { right: t('时间', 'Time') }],
      blocks.map((one) => [blockLink(one.height), clock(one.timeMs)])))),
  ];
}

/** @param {{ key?: string, every: (ms: number, look: () => unknown) => void }} visit */
export async function blockPage({ key, every }) {
  if (!key) return newestPage(every);
  const answer = await block(key).catch(unlessUnknown);
  if (!answer) {
    return heading({
      tone: 'wait', title: t('节点没有这个区块。', 'The nodes have no such block.'),
      below: t('区块从 1 起编号。请核对号码。', 'Blocks count from 1. Check the number.'),
    });
  }
  const { header, proof, changes, newest } = answer;
  const [height, at] = [Number(header.height), time(Number(header.timeMs))];
  const count = `${changes.found.length}${changes.more ? '+' : ''}`;
  return h('div.explorer',
    heading({
      above: t('区块', 'Block'), title: height.toLocaleString('en'),
      answer: t(`${at} 定案，不可更改。其中有 ${count} 项您看得到的变动。`,
        `Final since ${at}. You can see ${counted(count === '1' ? 1 : count, 'change')} in it.`),
      actions: [height > 1 && link(`/block/${height - 1}`, t('上一个', 'Previous')),
        height < newest && link(`/block/${height + 1}`, t('下一个', 'Next'))],
    }),
    changesSection(changes, true),
    section(t('区块头', 'Header'), proofBadge(proof), pairs([
      [t('区块摘要', 'Digest of the block'), digest(header.hash)],
      [t('上一区块的摘要', 'Digest of its parent'), digest(header.parent)],
      [t('验证方任期', 'Epoch'), String(header.epoch)],
      [t('已执行到区块', 'Executed up to block'), String(header.executed.height)],
      [t('那时的日志条数', 'Log entries by then'), Number(header.executed.logSize).toLocaleString('en')],
      [t('状态摘要', 'Root of the state'), digest(header.executed.indexRoot)],
      [t('日志摘要', 'Root of the log'), digest(header.executed.logRoot)],
    ])));
}
