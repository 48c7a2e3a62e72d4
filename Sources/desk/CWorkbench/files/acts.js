// A record's events as business: one act for each, with who did it and how much. It folds them as
// TrailHistory.swift does (docs/spec/25-records.md, "Reading a trail"). The conformance cases
// compare the two, so it imports nothing.

/**
 * @typedef {Record<string, any>} Fields
 * @typedef {{ channel: string, sequence: number, type: string, outcome: string, event: Fields,
 *   failure?: string }} Delivery
 * @typedef {{ act: string, events: Fields[], timeMs: number, actor: string, unit?: string,
 *   from?: string, fen?: number, reference?: string, names: string[], deliveries: Delivery[],
 *   isUndone: boolean }} Act
 */

/** The acts of which all events make one entry. */
const FOLDED = ['use', 'addReader', 'news'];
/** The acts that packets stand for, by message type. */
const ACTS = new Map([
  ['invoice.post', 'post'], ['invoice.unpost', 'unpost'], ['invoice.lock', 'lock'],
  ['invoice.unlock', 'unlock'], ['invoice.feedback', 'reportPayment'],
  ['invoice.authorise', 'addReader'], ['invoice.revoke', 'removeReader'],
  ['invoice.status', 'news'], ['bill.status', 'news'], ['claim.status', 'news'],
  ['invoice.share', 'copy'],
  ['invoice.refuse', 'refuseShare'], ['invoice.reserve', 'reservePaper'],
  ['bill.report', 'reportPaper'], ['settlement.upload', 'uploadSettlement'],
  ['settlement.revoke', 'unsettle'], ['settlement.reserve', 'reserve'],
]);
/** The steps that decide on the amount which an earlier event has stated. */
const DECIDING = ['review', 'recheck', 'approve', 'decide', 'complete', 'annulReview', 'order',
  'paying', 'paid', 'unpaid', 'overpaid'];

/** @type {(details: Fields) => Partial<Act>} */
const ofRemotePost = ({ payment, amountFen, postingId, unit }) =>
  ({ fen: payment ? payment.amountFen : amountFen, reference: postingId, unit });
/**
 * The amount, the unit and the reference, by the form of an event's details.
 * @type {Record<string, (details: Fields, act: string) => Partial<Act>>}
 */
const TAKEN = {
  'invoices.v1.Facts': ({ amountFen, code, number }, act) =>
    ({ fen: amountFen, reference: act === 'reverse' ? `${code}:${number}` : undefined }),
  'invoices.v1.Share': ({ facts }) => ({ fen: facts?.amountFen ?? 0 }),
  'invoices.v1.Post': ofRemotePost,
  'invoices.v1.RemotePost': ofRemotePost,
  'invoices.v1.Unpost': ({ postingId }) => ({ reference: postingId }),
  'invoices.v1.RemoteUnpost': ({ postingId, unit }) => ({ reference: postingId, unit }),
  'invoices.v1.ReportPayment': ({ payment, postingId }) =>
    ({ fen: payment?.amountFen ?? 0, reference: postingId }),
  'invoices.v1.Grantee': ({ grantee }) => ({ names: [grantee] }),
  'settlements.v1.Upload': ({ amountFen, id, unit }) => ({ fen: amountFen, reference: id, unit }),
  'settlements.v1.Reservation': ({ ends, pooledFen, otherFundsFen, record }) =>
    ({ fen: ends ? undefined : pooledFen + otherFundsFen, reference: record }),
  'settlements.v1.Link': ({ record }) => ({ reference: record }),
  'settlements.v1.Put': ({ facts }) => ({ fen: facts?.totalFen ?? 0 }),
  'claims.v1.Submit': ({ facts }) => ({ fen: facts?.askedFen ?? 0 }),
  'claims.v1.Assess': ({ assessment }) => ({ fen: assessment?.grantedFen ?? 0 }),
  'claims.v1.WriteOff': ({ amountFen }) => ({ fen: amountFen }),
  'funds.v1.Generate': ({ facts }) => ({ fen: facts?.totalFen ?? 0 }),
  'funds.v1.Add.Entry': ({ amountFen }) => ({ fen: amountFen }),
  'funds.v1.Result': ({ amountFen }) => ({ fen: amountFen || undefined }),
  'records.v1.AddReader': ({ member }) => ({ names: [member] }),
  'records.v1.RemoveReader': ({ member }) => ({ names: [member] }),
  'records.v1.Listed': ({ record }) => ({ reference: record || undefined }),
};

class History {
  /** @type {Act[]} */
  acts = [];
  /** @type {Act[]} */
  postings = [];
  /** For each posting that has ended, the act of its end. */
  #ends = new Map();
  /** The postings of which one has ended, although the trail does not say which. */
  #uncertain = new Set();
  /** The packets that wait for their outcomes. */
  #sendings = new Map();
  #folded = new Map();
  /** @type {number | undefined} */
  #statedFen;

  /** @param {boolean} folds Each reading under a consent is that consent's own business. */
  constructor(folds) {
    this.folds = folds;
  }

  /** @param {Fields} event */
  add(event) {
    const { operation, packet } = event;
    if (!packet) return this.#append(this.#act(operation, event));
    const name = `${packet.channel}:${packet.sequence}`;
    const hasFailed = ['compensate', 'withdraw'].includes(operation);
    const sending = this.#sendings.get(name);
    if (sending && (hasFailed || ['acknowledge', 'settle'].includes(operation))) {
      sending.act.events.push(event);
      sending.act.isUndone ||= hasFailed && sending.isAct;
      const outcome = hasFailed ? 'refused' : 'delivered';
      return Object.assign(sending.delivery, { outcome, event, failure: packet.failure });
    }
    const isCarried = ['send', 'receive'].includes(operation);
    const own = this.#act((isCarried && ACTS.get(packet.messageType)) || operation, event);
    if (operation === 'receive') own.from = packet.channel;
    if (!['send', 'share', 'pass'].includes(operation)) return this.#append(own);
    const told = this.#toldBy(packet.messageType, own);
    const act = told ?? this.#append(own, false);
    told?.events.push(event);
    const { channel, sequence, messageType: type } = packet;
    const delivery = { channel, sequence, type, outcome: 'sent', event };
    act.deliveries.push(delivery);
    return this.#sendings.set(name, { act, delivery, isAct: !told });
  }

  /**
   * The earlier act of which a packet only tells another chain.
   * @param {string} type @param {Act} own @returns {Act | undefined}
   */
  #toldBy(type, own) {
    const isSame = (/** @type {Act} */ { act, reference }) =>
      act === own.act && reference === own.reference;
    if (type === 'invoice.post') {
      return last(this.#standing(own), (one) => one.fen === own.fen && !this.#uncertain.has(one));
    }
    if (type === 'invoice.feedback') return last(this.acts, isSame);
    if (type === 'invoice.unpost') {
      return this.#standing(own).length > 0 ? undefined : last(this.acts, isSame);
    }
    // A record's status is what its last act made it.
    if (own.act !== 'news') return undefined;
    return last(this.acts, ({ act, isUndone }) => !FOLDED.includes(act) && !isUndone);
  }

  /**
   * The postings in force that have an act's voucher, came its way, and have no other unit.
   * @param {Act} other
   */
  #standing({ reference, unit, from }) {
    return this.postings.filter((posting) => {
      const hasEnded = posting.isUndone || this.#ends.get(posting)?.isUndone === false;
      const isOtherUnit = posting.unit !== undefined && unit !== undefined && posting.unit !== unit;
      return posting.reference === reference && posting.from === from && !hasEnded && !isOtherUnit;
    });
  }

  /**
   * Two units may use one voucher number, and then the amount may not be known.
   * @param {Act} end
   */
  #endPosting(end) {
    const all = this.#standing(end);
    const own = all.filter(({ actor }) => !end.from && actor === end.actor);
    const found = own.length > 0 ? own : all;
    if (found.length !== 1 || all.some((one) => this.#uncertain.has(one))) {
      found.forEach((one) => this.#uncertain.add(one));
      return undefined;
    }
    this.#ends.set(found[0], end);
    return found[0].fen;
  }

  /** @param {Act} act */
  #append(act, folds = this.folds) {
    if (act.act === 'post') this.postings.push(act);
    if (act.act === 'unpost') act.fen = this.#endPosting(act);
    if (folds && FOLDED.includes(act.act)) {
      const earlier = this.#folded.get(act.act);
      this.#folded.set(act.act, act);
      if (earlier) takeOver(act, earlier);
    }
    this.acts.push(act);
    return act;
  }

  /** @param {string} name @param {Fields} event @returns {Act} */
  #act(name, event) {
    const { timeMs, actor, form, details } = event;
    /** @type {Act} */
    const act = {
      act: name, events: [event], timeMs, actor, names: name === 'use' ? [actor] : [],
      deliveries: [], isUndone: false,
      ...details && TAKEN[form.replace('yilian.', '')]?.(details, name),
    };
    if (['assess', 'generate'].includes(name)) this.#statedFen = act.fen;
    // A batch with a stopped payment pays less than its total.
    if (['stop', 'recall'].includes(name)) this.#statedFen = undefined;
    if (DECIDING.includes(name)) act.fen = this.#statedFen;
    return act;
  }
}

/** @type {(acts: Act[], fits: (act: Act) => boolean) => Act | undefined} */
const last = (acts, fits) => /** @type {any} */ (acts).findLast(fits);

/** @type {(act: Act, earlier: Act) => void} */
function takeOver(act, earlier) {
  earlier.events.push(...act.events);
  earlier.names.push(...act.names);
  act.events = earlier.events;
  act.names = earlier.names;
  earlier.events = [];
}

/**
 * The acts, the oldest first. A folded one stands where its newest event does.
 * @param {{ kind: string, value?: Fields, complete?: boolean }} record
 * @param {Fields[]} events Each with its `packet`, its `details` and their `form`.
 */
export function actsOf({ kind, value, complete }, events) {
  const history = new History(kind !== 'authorisation');
  events.forEach((event) => history.add(event));
  const acts = history.acts.filter((act) => act.events.length > 0);
  // Postings can come without an event of their own, as those on an exchanged paper do.
  const postings = kind === 'invoice' && complete ? value?.postings ?? [] : [];
  for (const { timeMs, member, unit, amountFen, postingId } of postings) {
    if (history.postings.some(({ reference }) => reference === postingId)) continue;
    const later = acts.findIndex((act) => act.timeMs > timeMs);
    acts.splice(later < 0 ? acts.length : later, 0, {
      act: 'post', events: [], timeMs, actor: member, unit, fen: amountFen, reference: postingId,
      names: [], deliveries: [], isUndone: false,
    });
  }
  return acts;
}
