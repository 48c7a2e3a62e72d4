// The whole network on one page: what is wrong and what to do, the map, channels and validators.

import { hasRole } from '../api.js';
import { redraw } from '../router.js';
import { heading } from '../typed.js';
import { duration, t } from '../words.js';
import { channelSection, mapSection, troubleMessages } from './channels.js';
import { diskWarnings, nextStep, readHealth, validatorSections } from './health.js';

const REFRESH_MS = 10_000;

/** @param {{ every: (ms: number, look: () => unknown) => void }} visit */
export async function networkPage({ every }) {
  every(REFRESH_MS, redraw);
  /** @type {any} */
  const health = await readHealth();
  const { best, absent, voting, ageMs, tone, links } = health;
  const isCut = tone !== 'bad' && Boolean(health.sign);
  const own = best ? [t(`${best.validators} 家验证方中 ${voting} 家在投票`, `${voting} of ${best.validators} validators vote`),
    t(`最新区块：${duration(ageMs)}前`, `newest block: ${duration(ageMs)} ago`)] : [t('连不上节点', 'no node answers')];
  return [
    heading({
      title: isCut ? [health.brief, t('。', '.')] : health.sentence, tone: (health.sign ?? tone) === 'bad' ? 'bad' : '',
      below: [isCut && [t('本链的业务：', 'On this chain: '), health.sentence, ' '], health.detail],
    }),
    absent.map(nextStep), troubleMessages(links), best && diskWarnings(health),
    mapSection(links, { tone, lines: own }), channelSection(links, ['clerk', 'keeper'].some(hasRole)),
    best && validatorSections(health),
  ];
}
