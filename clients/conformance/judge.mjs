// Answers each line of JSON from check.py with the JavaScript client's verdict.

import { createInterface } from 'node:readline';
import { NotProven, Verifier } from '../javascript/index.js';
import { suites } from '../javascript/node.js';

function plain(thing) {
  if (thing instanceof Uint8Array) return Buffer.from(thing).toString('hex');
  if (Array.isArray(thing)) return thing.map(plain);
  if (thing === null || typeof thing === 'boolean') return thing;
  if (typeof thing !== 'object') return String(thing);
  const snake = (name) => name.replace(/[A-Z]/g, '_$&').toLowerCase();
  return Object.fromEntries(Object.keys(thing).map((name) => [snake(name), plain(thing[name])]));
}

async function read(verifier, { bundle, about, compare }) {
  const file = Buffer.from(bundle, 'base64');
  const found = about ? [await verifier.record(file, ...about)] : await verifier.records(file);
  if (!compare) return { records: found.filter(Boolean).map(({ events, header, proof, ...rest }) => rest) };
  const content = Buffer.from(compare.content, 'base64');
  return { finding: await verifier.compare(found[0], content, compare.name, compare.digests ?? undefined) };
}

for await (const line of createInterface({ input: process.stdin })) {
  const question = JSON.parse(line);
  const { genesis, bundle, limits, about, legacy, names, earlier = [] } = question;
  try {
    const verifier = await Verifier.trust(Buffer.from(genesis, 'base64'), suites, limits);
    if (question.read) {
      const exact = (_, value) => (typeof value === 'bigint' ? Number(value) : value);
      console.log(JSON.stringify(await read(verifier, question), exact));
      continue;
    }
    for (const one of earlier) await verifier.verify(Buffer.from(one, 'base64')).catch(() => {});
    const proven = await verifier.verify(Buffer.from(bundle, 'base64'), { legacy });
    console.log(JSON.stringify({ proven: plain(about ? proven.about(...about) : proven) }));
  } catch (error) {
    if (!(error instanceof NotProven)) throw error;
    console.log(JSON.stringify({
      refused: error.fault, ...names && { chain: error.chain }, ...question.read && { reason: error.reason },
    }));
  }
}
