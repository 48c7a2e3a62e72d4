// Answers each line of JSON from check.py with the histories that the workbench makes of a proof.

import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Verifier } from '../javascript/index.js';
import { suites } from '../javascript/node.js';
import { readDetails } from '../javascript/src/description.js';

// Node.js takes a file outside a package for a script, and this one is a module.
const source = readFileSync(new URL('../../Sources/desk/CWorkbench/files/acts.js', import.meta.url));
const { actsOf } = await import(`data:text/javascript;base64,${source.toString('base64')}`);

function historyOf(record) {
  const events = record.events.map((event) =>
    ({ ...event, ...readDetails(record.kind, event), timeMs: Number(event.timeMs) }));
  return actsOf(record, events).map((act) => ({
    ...act, events: act.events.map(({ sequence }) => Number(sequence)),
    deliveries: act.deliveries.map(({ channel, sequence, type, outcome }) =>
      ({ channel, sequence, type, outcome })),
  }));
}

for await (const line of createInterface({ input: process.stdin })) {
  const { genesis, bundle } = JSON.parse(line);
  const verifier = await Verifier.trust(Buffer.from(genesis, 'base64'), suites);
  console.log(JSON.stringify((await verifier.records(Buffer.from(bundle, 'base64'))).map(historyOf)));
}
