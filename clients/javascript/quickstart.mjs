// Makes a claim at a desk, or records an invoice, and proves it.
// Arguments: URL TOKEN-FILE GENESIS (--claim NUMBER | INVOICE)
// The claim is that of docs/guides/desk.md, which also prepares a network for it.

// @ts-ignore: not every package of Node.js has its type declarations.
import { readFileSync, writeFileSync } from 'node:fs';
// @ts-ignore
import { argv } from 'node:process';
import { Verifier } from 'yilian';
import { Desk } from 'yilian/desk';
import { suites } from 'yilian/node';

const [url, token, genesis, choice, number] = argv.slice(2);
const verifier = await Verifier.trust(readFileSync(genesis), suites);
const desk = new Desk(url, readFileSync(token, 'utf8').trim(), verifier, { region: '460000' });
await (choice === '--claim' ? makeClaim(number) : recordInvoice(choice));

/** @param {string} number */
async function makeClaim(number) {
  if (!number) throw new Error("--claim needs the claim's number");
  const key = `460000:${number}`;
  /** @type {import('yilian/desk').Fields['claimCalculate']} */
  const application = {
    applicant: { name: '周伟', identityNumber: '460106201101199865' },
    region: '460100',
    insurance: '310',
    invoices: ['46060125:3361672518'],
    payee: { name: '周伟', account: '6217000010012345678' },
  };
  const { calculation, problem } = await desk.routes.claimCalculate(key, application);
  if (problem) {
    throw new Error(`${problem.code}: ${problem.field} is '${problem.value}': ${problem.remedy}`);
  }
  await desk.routes.claimMake(key, { ...application, grantedFen: calculation?.grantedFen });

  // The patient knows only the number. The option `region` completes it.
  const claim = await desk.show('claim', number);
  if (!claim) throw new Error(`${key} is not on the ledger`);
  writeFileSync('proof.bundle', claim.proof);
  const { status, facts } = claim.value;
  console.log(`proven ${claim.key} ${status} ${facts.assessment.grantedFen}`);
}

/** @param {string} file */
async function recordInvoice(file) {
  for (const { record } of await desk.record('invoice', readFileSync(file))) {
    if (!record) continue;
    writeFileSync('proof.bundle', record.proof);
    console.log(`proven ${record.key} ${record.value.facts.amountFen}`);
  }
}
