// Prints the proven history of an invoice. Arguments: GENESIS BUNDLE CODE:NUMBER

// @ts-ignore: not every package of Node.js has its type declarations.
import { readFileSync } from 'node:fs';
// @ts-ignore
import { argv } from 'node:process';
import { Verifier } from 'yilian';
import { suites } from 'yilian/node';

const [genesis, bundle, invoice] = argv.slice(2);
const verifier = await Verifier.trust(readFileSync(genesis), suites);
const fact = (await verifier.verify(readFileSync(bundle))).about('invoice', invoice);
if (!(fact.kind === 'trail' && fact.complete)) throw Error('the bundle has no complete history');
for (const event of fact.events) console.log(`${event.sequence} ${event.operation} ${event.actor}`);
