// The checker: takes files and scans, and answers about the last one. It calls no server.

import { fill, h } from '../dom.js';
import { droppedFiles, meantFiles, pathOfFile } from '../Pages/dropped.js';
import { attempt, chooseFiles, columns } from '../parts.js';
import { proveWhole } from '../Proofs/ledger.js';
import { button } from '../typed.js';
import { NotProven } from '../verifier/index.js';
import { t } from '../words.js';
import { FILE_BYTES_MAX, proofIn, toBase64 } from './attachments.js';
import { absentIfLegacy } from './legacy.js';
import { compare, knownOf } from './originals.js';
import { chainSection, limitsSection, provenSections, recordsIn, sentence } from './report.js';
import { readSheet } from './sheet.js';
import * as verdicts from './verdicts.js';

const GRAVITY = ['bad', 'wait'];

/** @param {Uint8Array} bytes */
function isGenesis(bytes) {
  try {
    return Array.isArray(JSON.parse(new TextDecoder().decode(bytes)).validators);
  } catch {
    return false;
  }
}

export class Panel {
  /**
   * @param {string} heading The element of the verdict: a page's own heading, or one in a dialog.
   * @param {(genesis: string) => Promise<void>} [trust] Without it the chain cannot be changed.
   */
  constructor(heading, trust) {
    this.heading = heading;
    this.trust = trust;
    /** @type {import('./verdicts.js').Checked | null} */
    this.checked = null;
    /**
     * A scan that waits for its proof.
     * @type {import('./sheet.js').Sheet | null}
     */
    this.sheet = null;
    /**
     * A function, so that the language can change.
     * @type {() => any}
     */
    this.verdict = verdicts.invitation;
    /**
     * Answers come in the order of the questions.
     * @type {Promise<unknown>}
     */
    this.queue = Promise.resolve();
    this.element = h('div.checker');
  }

  /** @param {() => unknown} work */
  answer(work) {
    this.queue = this.queue.then(() => attempt(async () => {
      // The last answer must not pass for that about the next file.
      fill(this.element, h('p.loading', t('正在核验…', 'Checking…')));
      try {
        await work();
      } finally {
        await this.draw();
      }
    }));
    return this.queue;
  }

  /** @param {File[]} files */
  take(files) {
    return this.answer(async () => {
      const read = [];
      const others = [];
      for (const file of files) {
        const bytes = new Uint8Array(file.size > FILE_BYTES_MAX ? [] : await file.arrayBuffer());
        const found = proofIn(bytes, file.name);
        if (found || (this.trust && isGenesis(bytes))) read.push({ name: file.name, bytes, found });
        else others.push(file);
      }
      read.sort((a, b) => Number(Boolean(a.found)) - Number(Boolean(b.found)));
      for (const { name, bytes, found } of read) {
        await (found ? this.takeProof(found, name) : this.takeGenesis(bytes, name));
        // A later file's success must not hide a failure.
        const isProven = this.checked?.blindings.length;
        if (found && !isProven && GRAVITY.includes((await this.verdict()).tone)) return;
      }
      if (others.length > 0) await this.takeOthers(others);
    });
  }

  /** @param {Uint8Array} bytes @param {string} name */
  async takeGenesis(bytes, name) {
    this.checked = null;
    try {
      await this.trust?.(toBase64(bytes));
      this.verdict = () => verdicts.newChain(name);
    } catch (error) {
      this.verdict = () => verdicts.badGenesis(name, /** @type {any} */ (error).remedy);
    }
  }

  /** @param {import('./attachments.js').Found} found @param {string} name */
  async takeProof({ bundle, blindings }, name) {
    const { sheet } = this;
    [this.checked, this.sheet, this.verdict] = [null, null, verdicts.invitation];
    try {
      const facts = await proveWhole(bundle);
      const checked = { facts, records: recordsIn(facts), blindings };
      this.checked = checked;
      this.verdict = () =>
        (sheet ? verdicts.ofSheet(sheet, checked) : sentence(facts, checked.records));
    } catch (error) {
      if (!(error instanceof NotProven)) throw error;
      const { fault, chain } = /** @type {any} */ (error);
      const [absent] = fault === 'absenceNotShown' ? await absentIfLegacy(bundle) : [];
      this.verdict = () => {
        if (fault === 'otherChain') return verdicts.ofOtherChain(name, chain, Boolean(this.trust));
        if (fault === 'otherKind') return verdicts.ofOtherKind(name);
        return absent ? verdicts.onlyIfLegacy(name, absent) : verdicts.refused(name, fault);
      };
    }
  }

  /** @param {File[]} files */
  async takeOthers(files) {
    const { checked } = this;
    const record = checked?.records.find(({ value }) => value?.head);
    if (!record || !checked?.blindings.length) {
      this.verdict = () => (checked ? verdicts.notCompared : verdicts.withoutProof)(files[0].name);
      return;
    }
    const known = await knownOf(record, checked.blindings);
    /** @type {import('./originals.js').Finding[]} */
    const findings = [];
    for (const file of files) findings.push(await compare(known, file, pathOfFile(file)));
    this.verdict = () => verdicts.ofOriginals(record, known, findings);
  }

  /** @param {string} scanned */
  scan(scanned) {
    return this.answer(() => {
      const [sheet, checked] = [readSheet(scanned), this.checked];
      this.sheet = checked ? null : sheet;
      this.verdict = () => (sheet ? verdicts.ofSheet(sheet, checked) : verdicts.noSheet(scanned));
    });
  }

  entrance() {
    const input = /** @type {HTMLInputElement} */ (h('input', {
      name: 'sheet', autocomplete: 'off', 'aria-label': t('二维码的内容', 'Text of the QR code'),
      placeholder: t('扫纸件的二维码，或粘贴', "Scan or paste a sheet's code"),
    }));
    const onsubmit = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (input.value.trim()) this.scan(input.value);
    };
    const choose = () => chooseFiles(this.take.bind(this), { multiple: true });
    const chooseFolder = () => chooseFiles(
      (/** @type {File[]} */ files) => this.take(meantFiles(files)), { webkitdirectory: true });
    const compares = Boolean(this.checked?.blindings.length);
    const words = compares
      ? t('把原件也拖到这里，即可比对', 'Drop the original here too, to compare it')
      : t('把存证证明（PDF）或证明文件拖到这里', 'Drop a certificate (PDF) or a proof file here');
    return h(`div.drop.${this.checked ? 'again' : ''}`, h('p', words),
      button(t('选择文件', 'Choose a file'), choose, { look: this.checked ? '' : 'main' }),
      compares && button(t('选择文件夹', 'Choose a folder'), chooseFolder),
      h('form', { onsubmit }, input, h('button', t('核对', 'Check'))));
  }

  async draw() {
    const { tone, title, answer } = await this.verdict();
    const { checked } = this;
    const proof = checked?.facts[0].proof;
    const verdict = h(`div.verdict.${tone}`, { tabindex: -1 },
      h(this.heading, title), h('p.answer', answer));
    fill(this.element, verdict, columns(
      [this.entrance(), checked && provenSections(checked.facts, checked.records)],
      [chainSection(proof), limitsSection()]));
    // A screen reader says the verdict, and a scanner's next keys find the field by `listen`.
    if (this.verdict !== verdicts.invitation) verdict.focus();
  }

  /**
   * Takes the drops on an element, and sends its keys to the field.
   * @param {any} target
   */
  listen(target) {
    target.addEventListener('dragover', (/** @type {Event} */ event) => event.preventDefault());
    target.addEventListener('drop', (/** @type {DragEvent} */ event) => {
      const { dataTransfer } = event;
      event.preventDefault();
      if (dataTransfer?.files.length) attempt(async () => this.take(await droppedFiles(dataTransfer)));
    });
    target.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
      const isTyped = /^(Key|Digit)/.test(event.code) && !event.altKey
        && (event.code === 'KeyV' || !(event.ctrlKey || event.metaKey));
      if (isTyped) this.element.querySelector('input')?.focus();
    });
  }
}
