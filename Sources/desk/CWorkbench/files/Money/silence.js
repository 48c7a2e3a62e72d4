// A batch waits while the chain that records one of its invoices is cut off. Only a reason ends that.

import { h } from '../dom.js';
import { control, textControl } from '../forms.js';
import { link, message, note, recorded } from '../parts.js';
import { t } from '../words.js';
import { ask } from './work.js';

/** @param {{ code: string, value: string }} problem */
const waitNote = ({ code, value }) => message('bad',
  h('strong', code === 'fund.origin_silent'
    ? t(['来源链失联：', recorded(value), '。'], ['The origin is cut off: ', recorded(value), '.'])
    : t(['不知道来源链 ', recorded(value), ' 的消息有多旧。'], ['The age of the news from ', recorded(value), ' is unknown.'])),
  h('p', t('本批的票据可能已在那里冲红。请等跨链恢复后再办。', 'It may have reversed an invoice of this batch. Wait until its channel works. '),
    link('/network', t('查看网络', 'See the network'))),
  code === 'fund.origin_unknown' && h('p', t(['请管理员启动路由，并在 ', h('code', 'desk.json'), ' 的 ', h('code', 'routers'), ' 里写明其地址。'],
    ['Ask your administrator to start the router, and to name it as ', h('code', 'routers'), ' in ', h('code', 'desk.json'), '.'])),
  note(h('code', code)));

/**
 * As `ask`. If the step must wait, it asks again, for the reason to go on.
 * @type {typeof ask}
 */
export function askHeeding(title, question, act, more = {}) {
  return ask(title, question, (values, say) => act(values, say).catch((problem) => {
    if (!/^fund\.origin_(silent|unknown)$/.test(problem.code)) throw problem;
    const despite = control({
      name: 'despiteSilence', type: 'bool', required: true,
      title: t('已向来源链核实，仍然办理', 'I have asked the origin, and go on'),
    }, false);
    const reason = textControl('reason',
      t('理由（永久记入账本，不要写姓名）', 'Reason (the ledger keeps it: name no person)'), undefined, {});
    ask(title, question, (stated, tell) => act({ ...values, ...stated }, tell),
      { controls: [despite, reason], above: waitNote(problem), action: t('仍然办理', 'Go on') });
  }), more);
}
