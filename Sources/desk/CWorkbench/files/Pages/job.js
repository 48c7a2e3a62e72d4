// Something that a rule has left to people: the desk may not decide it, or could not do it.

import { call, desk, Problem } from '../api.js';
import { h, joined } from '../dom.js';
import { form } from '../forms.js';
import { kindNamed, linkTo, member, organisation, purposeOf, titleOf } from '../kinds.js';
import {
  announce, badge, button, dialog, failure, heading, link, note, pairs, recorded, section,
} from '../parts.js';
import { go } from '../router.js';
import { duration, t, time, word } from '../words.js';

export const readJobs = async () => (await call('GET', '/todos')).todos;

const recordsOf = ({ records }) =>
  records.map(({ kind, key }) => ({ kind: kindNamed(kind), key })).filter(({ kind }) => kind);

/** Problems that hold money, and are no failure of the desk. */
const HOLDS = [
  'fund.not_compared', 'sync.share_owed', 'compare.differs', 'compare.unnamed',
  'compare.not_reserved', 'settlement.exceeds_invoice', 'invoice.same_treatment',
  'invoice.red_waits', 'invoice.paper_met', 'claim.differs', 'claim.year_changed',
  'publication.not_taken', 'publication.outdated',
  'claim.part_of_stay', 'claim.changed_in_stay', 'claim.above_settlement', 'claim.other_group',
  'claim.other_catalogue', 'claim.unread_condition', 'claim.unmatched_entry', 'claim.above_policy',
  'claim.other_enrolment',
];

/** The question of a job, and the words of its two buttons. */
function wordsOf({ rule, details, problem }) {
  const again = { corrections: t('重新检查', 'Check again'), correctClaim: word(rule) }[rule]
    ?? t('再试一次', 'Try again');
  const drop = t('不再办理', 'Give up');
  if (rule === 'askBank') {
    return [t('工作台已从备份恢复，这一批可能已送交银行。重发前请先向银行核实。',
      'This desk was restored, and the order may have reached the bank. Ask it before you send again.'),
    t('已向银行核实', 'I have asked the bank'), false];
  }
  if (rule === 'correctYear') {
    return [new Problem(problem).what, t('已重算完毕', 'The claims are corrected'), false];
  }
  if (['clearYear', 'confirmStation'].includes(rule)) return [new Problem(problem).what, t('已处理', 'It is dealt with'), false];
  if (problem) {
    const isHold = rule === 'corrections' || HOLDS.includes(problem.code);
    const cause = isHold && new Problem(problem).what;
    // The desk refuses to give these up: only the ledger ends them.
    const stays = ['corrections', 'postings'].includes(rule) && problem.code !== 'desk.turned_off';
    return [cause || t('工作台没能办成这件事。', 'The desk could not do this.'), again, !stays && drop];
  }
  return desk.kinds.map((kind) => kind.decisions?.[rule]?.(details)).find(Boolean)
    ?? [word(rule), t('办理', 'Do it'), drop];
}

export const taskOf = (job) => ({
  address: `/todo/${job.id}`, act: word(job.rule), grade: 'reported',
  about: [
    joined(recordsOf(job).slice(0, 2)
      .map((one) => [word(one.kind.name), ' ', recorded(titleOf(one))])),
    h(`small.${job.problem ? 'wait' : ''}`, wordsOf(job)[0]),
  ],
});

export async function jobPage({ key }) {
  const job = (await readJobs()).find(({ id }) => id === key);
  if (!job) {
    return [heading({ title: t('这件事已经不用办了。', 'This no longer waits for you.') }),
      link('/', t('待办', 'To do'))];
  }
  const [question, yes, no] = wordsOf(job);
  // Either answer is final, so each asks once more.
  const decide = (title, decision) => () => dialog(title, note(question),
    form([], t('确认', 'Confirm'), async (_, say) => {
      say(badge('sent'));
      await call('POST', `/todos/${job.id}/${decision}`);
      announce(badge('reported'), title);
      dispatchEvent(new Event('step'));
      await go('/');
    }));
  const { details } = job;
  const debtor = job.records.find(({ kind }) => kind === 'claim.debtor');
  return h('div.prose',
    heading({
      above: word(job.rule), title: question,
      below: job.retried && job.rule !== 'corrections'
        && t('工作台会自己重试。', 'The desk tries again by itself.'),
      actions: [no && button(no, decide(no, 'decline'), { key: 'R' }),
        desk.kinds.map((kind) => kind.jobActions?.(job, question)),
        button(yes, decide(yes, 'perform'), { key: 'A', look: 'main' })],
    }),
    job.problem && failure(new Problem(job.problem)),
    section(t('情况', 'What it is about'), badge('reported'), pairs([
      ...recordsOf(job).map((record) => [word(record.kind.name), linkTo(record)]),
      debtor && [word('institution'), recorded(debtor.key)],
      details.member && (details.member.includes('@')
        ? [t('他链的申请方', 'Asked from another chain by'), h('code', details.member)]
        : [t('谁要看', 'Who'), member(details.member)]),
      [word('purpose'), details.purpose && purposeOf(details.purpose)],
      details.registrar && [t('登记同意的机构', 'Consent registered by'),
        organisation(details.registrar)],
      [t('等了多久', 'Waiting for'), `${duration(Date.now() - job.sinceMs)} · ${time(job.sinceMs)}`],
    ])));
}
