// A transaction: who sent it, what became of each call, and which records it changed.

import { h } from '../dom.js';
import { kindNamed, member } from '../kinds.js';
import { badge, blockLink, note, pairs, proofBadge, section, table } from '../parts.js';
import { transaction } from '../Proofs/ledger.js';
import { heading } from '../typed.js';
import { counted, glossary, happened, t, time, word } from '../words.js';
import { changesSection, unlessUnknown } from './block.js';

/** @typedef {import('../../../../../clients/javascript/index.js').Receipt} Receipt */

/** @param {string} name A contract or a method. One that has no words stays a code. */
const hasWords = (name) => Object.keys(glossary).includes(name);

/** @param {Receipt[]} receipts An import has many calls that are alike, which share a row. */
function rows(receipts) {
  const groups = new Map();
  for (const receipt of receipts) {
    const name = [receipt.contract, receipt.method, receipt.refusal?.code].join();
    groups.set(name, [...groups.get(name) ?? [], receipt]);
  }
  return [...groups.values()].map((alike) => row(alike[0], alike.length));
}

/** @param {Receipt} receipt @param {number} count */
function row({ contract, method, refusal }, count) {
  return [
    [hasWords(contract) && [word(contract), ' · '],
      hasWords(method) && happened(method, kindNamed(contract)),
      h('small', h('code', `${contract}.${method}`))],
    refusal ? [h('span.bad', t('被拒，没有生效', 'Refused, without effect')),
      h('small', h('code', refusal.code))] : t('已生效', 'In effect'),
    count,
  ];
}

/** @param {Receipt[]} receipts @param {number} calls */
function verdict(receipts, calls) {
  const refused = receipts.filter(({ refusal }) => refusal).length;
  if (refused > 0) {
    return t(`已上链，有 ${refused} 步被拒。`, `On the ledger; ${counted(refused, 'call')} refused.`);
  }
  return receipts.length < calls ? t('已上链。', 'On the ledger.')
    : t(`已上链，${calls} 步都已生效。`, `On the ledger, with ${counted(calls, 'call')} in effect.`);
}

/** @param {{ key?: string }} visit */
export async function transactionPage({ key = '0' }) {
  const answer = await transaction(key.toLowerCase()).catch(unlessUnknown);
  if (!answer) {
    return heading({
      tone: 'wait', title: t('节点没有这笔交易。', 'The nodes have no such transaction.'),
      below: t('交易号有 64 位。刚提交的要等几秒；他链的交易不在这里。',
        "Its id has 64 digits. A new one takes some seconds, and another chain's is not here."),
    });
  }
  const { receipts, proof, changes, calls, height } = answer;
  const [first] = changes.found;
  const hidden = calls - receipts.length;
  return h('div.explorer',
    heading({
      above: t('交易', 'Transaction'), title: verdict(receipts, calls),
      tone: receipts.some((/** @type {Receipt} */ one) => one.refusal) ? 'wait' : '',
    }),
    section(t('概况', 'Facts'), proof ? proofBadge(proof) : badge('reported'), pairs([
      [t('交易号', 'Id'), h('code', key.toLowerCase())],
      [t('提交方', 'Sent by'), receipts.length > 0 && member(receipts[0].member)],
      [t('区块', 'Block'), blockLink(height)],
      [t('时间', 'Time'), first && time(first.event.timeMs)],
    ])),
    section(t('回执', 'Receipts'), null,
      receipts.length > 0 && table(
        [t('步骤', 'Call'), t('结果', 'Outcome'), { right: t('次数', 'Times') }], rows(receipts)),
      hidden > 0 && note(t(`另有 ${hidden} 步没有列出：您的岗位看不到，或超出了一页。`,
        `${counted(hidden, 'call')} not listed: hidden from your position, or beyond this page.`))),
    changesSection(changes, false));
}
