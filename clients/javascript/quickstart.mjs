// Records an invoice at a desk, and proves it. Arguments: URL TOKEN-FILE GENESIS INVOICE

// @ts-ignore: not every package of Node.js has its type declarations.
import { readFileSync, writeFileSync } from 'node:fs';
// @ts-ignore
import { argv } from 'node:process';
import { Verifier } from 'yilian';
import { Desk } from 'yilian/desk';
import { suites } from 'yilian/node';

const [url, token, genesis, invoice] = argv.slice(2);
const verifier = await Verifier.trust(readFileSync(genesis), suites);
const desk = new Desk(url, readFileSync(token, 'utf8').trim(), verifier);
for (const { record } of await desk.record('invoice', readFileSync(invoice))) {
  if (!record) continue;
  writeFileSync('proof.bundle', record.proof);
  console.log(`proven ${record.key} ${record.value.facts.amountFen}`);
}
