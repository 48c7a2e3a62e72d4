// Follows a desk's server-sent events, across the desk's restarts (docs/spec/41-desk.md).

import { isAway, Refused, Unanswered } from './connection.js';

/** Before each attempt to resume. Together they outlast a restart. */
const PAUSES_MS = [250, 500, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000];

/** @typedef {Record<string, any>} Fields */

/**
 * Ends only when it is `closed`, or with an error.
 * @param {(parameters: Fields) => AsyncIterable<string>} connect Gives the lines of one connection.
 * @param {Fields} given @param {AbortSignal} closed
 */
export async function* follow(connect, given, closed) {
  const parameters = { ...given };
  let hasBegun = false;
  for (let failures = 0; !closed.aborted; failures += 1) {
    try {
      let isFirst = true;
      for await (const { event, id, data } of frames(connect(parameters))) {
        hasBegun = true;
        if (event === 'problem') throw problemOf(JSON.parse(data));
        if (id) parameters.lastEventId = id;
        // Only at the log's beginning is there no id.
        else if (!parameters.lastEventId) parameters.from = 0;
        // A desk that fails at once still sends its first heartbeat.
        if (!isFirst) failures = 0;
        isFirst = false;
        if (data) yield { ...JSON.parse(data), id };
      }
      throw new Unanswered('the desk has ended the stream');
    } catch (error) {
      if (closed.aborted) return;
      if (!(error instanceof Unanswered)) throw error;
      if (!hasBegun || failures === PAUSES_MS.length) {
        throw Object.assign(error, { lastEventId: parameters.lastEventId });
      }
    }
    await new Promise((resume) => setTimeout(resume, PAUSES_MS[failures]));
  }
}

/**
 * A frame counts only once its empty line has come.
 * @param {AsyncIterable<string>} lines
 */
async function* frames(lines) {
  /** @type {Record<string, string>} */
  let frame = {};
  for await (const line of lines) {
    const [, name, value] = /^([^:\r]*):? ?([^\r]*)/.exec(line) ?? [];
    if (line !== '' && line !== '\r') {
      frame[name] = value;
      continue;
    }
    yield frame;
    frame = {};
  }
}

/** @param {Fields} problem */
function problemOf(problem) {
  const refusal = new Refused(problem.status, problem);
  return isAway(problem.status) ? new Unanswered(refusal.message) : refusal;
}
