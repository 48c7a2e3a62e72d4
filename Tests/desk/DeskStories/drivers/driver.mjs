// Calls the client as each line of the input says, and prints a line of JSON. Argument: GENESIS

import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Desk, Refused, Unanswered } from '../../../../clients/javascript/desk.js';
import { NotProven, Verifier } from '../../../../clients/javascript/index.js';
import { suites } from '../../../../clients/javascript/node.js';

const verifier = await Verifier.trust(readFileSync(process.argv[2]), suites);
let desk;

async function call(method, ...values) {
  if (method === 'record') values[1] = Buffer.from(values[1], 'hex');
  if (method === 'routes') return Object.getOwnPropertyNames(Object.getPrototypeOf(desk.routes));
  if (method === 'route') {
    const [name, ...given] = values.map((value) => (Array.isArray(value) ? Buffer.from(value) : value));
    if (name !== 'events') return desk.routes[name](...given);
    for await (const event of desk.routes.events(...given)) return event;
  }
  if (method === 'leave') {
    const events = desk.routes.events(values[0]);
    const next = events.next();
    await new Promise((resume) => setTimeout(resume, 200));
    await events.return();
    return next;
  }
  if (method === 'follow') {
    const [parameters, count] = values;
    const events = [];
    try {
      for await (const event of desk.routes.events(parameters)) if (events.push(event) === count) break;
    } catch (error) {
      if (!(error instanceof Unanswered)) throw error;
      events.push(`UNANSWERED ${error.lastEventId}`);
    }
    return events;
  }
  if (method === 'protect') {
    desk = new Desk(values[0], 'any', verifier, { protectedHosts: [values[1]] });
    return null;
  }
  if (method !== 'connect') return desk[method](...values);
  const [url, token, ageMaxSeconds, description, region] = values;
  desk = new Desk(url, token, verifier, { ageMaxSeconds, description, region });
  return null;
}

function named(error) {
  if (error instanceof NotProven) return error.fault.replace(/[A-Z]/g, '_$&').toUpperCase();
  if (error instanceof Refused) return `${error.status} ${error.code} ${error.field}`;
  if (error instanceof Unanswered) return 'UNANSWERED';
  if (error instanceof RangeError) return 'MISUSED';
  throw error;
}

function plain(_, value) {
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
  return typeof value === 'bigint' ? Number(value) : value;
}

for await (const line of createInterface(process.stdin)) {
  const result = await call(...JSON.parse(line)).catch(named);
  console.log(JSON.stringify(process.env.ONLY_ERRORS && typeof result !== 'string' ? null : result, plain));
}
