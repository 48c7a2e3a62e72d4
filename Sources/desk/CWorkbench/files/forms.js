// Forms from schemas. A control is `{ name, element, read }`; `read` gives what the desk takes.

import { fill, h } from './dom.js';
import { labelOf, unitOf } from './kinds.js';
import { dialog, failure } from './parts.js';
import { fieldsOf, isEnum, isMessage } from './Proofs/schemas.js';
import { amount, day, isoTime, t } from './words.js';

// Digits are moved and not multiplied: 1.15 * 100 is not 115.
function fenOf(text) {
  const [whole, part = ''] = text.replaceAll(',', '').split('.');
  return Number(whole + part.padEnd(2, '0'));
}

const UNITS = {
  fen: {
    write: amount, read: fenOf, inputmode: 'decimal',
    pattern: String.raw`-?(\d{1,13}|\d{1,3}(,\d{3}){1,3})(\.\d{1,2})?`,
  },
  day: { write: day, read: (text) => Number(text.replaceAll('-', '')), type: 'date' },
  ms: { write: isoTime, read: (text) => Date.parse(`${text}+08:00`), type: 'datetime-local' },
  count: { write: String, read: Number, type: 'number', min: 0 },
};

export const valuesOf = (controls) => Object.fromEntries(
  controls.map(({ name, read }) => [name, read()]).filter(([, value]) => value !== undefined));

/** A field may have a `title` in place of its label, `choices`, and `attributes` for its input. */
export function control(field, value) {
  const { name, type, required } = field;
  const title = field.title ?? labelOf(field);
  if (isMessage(type)) {
    const inner = fieldsOf(type).filter((one) => isTypable(one) && value?.[one.name] !== null)
      .map((one) => control(one, value?.[one.name]));
    const element = h('fieldset', h('legend', title), inner.map((one) => one.element));
    return { name, element, read: () => valuesOf(inner) };
  }
  if (type === 'bool') {
    const box = h('input', { name, required, type: 'checkbox', checked: value });
    return { name, element: h('label.tick', box, title), read: () => box.checked };
  }
  const { write = String, read = String, ...attributes } = UNITS[unitOf(field)] ?? {};
  const choices = isEnum(type) ? fieldsOf(type) : field.choices;
  const input = choices
    ? h('select', { name, required }, h('option'), choices.map((entry) =>
      h('option', { value: entry.name }, entry.title ?? labelOf(entry))))
    : h('input', { name, required, autocomplete: 'off', ...attributes, ...field.attributes });
  if (value !== undefined) input.value = write(value);
  const parse = (text) => (field.repeated ? text.split(/[\s,，]+/).map(read) : read(text));
  return {
    name, read: () => (input.value.trim() ? parse(input.value.trim()) : undefined),
    element: h('label', h('span', title, unitOf(field) === 'fen' && t('（元）', ' (¥)')), input),
  };
}

export const isTypable = ({ type, repeated }) => type !== 'bytes' && !(repeated && isMessage(type));

export const textControl = (name, title, value, attributes) =>
  control({ name, title, type: 'string', required: true, attributes }, value);

/** Marks the input that a refusal names, such as `facts.amount_fen`, and no other. */
export function markField(within, field = '') {
  const name = field.split('.').pop().replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  for (const input of within.querySelectorAll('input, select')) {
    if (input.name && input.name === name) input.setAttribute('aria-invalid', 'true');
    else input.removeAttribute('aria-invalid');
  }
}

/** `send(values, say)` may `say` how far it is. A refusal takes the focus; the entries stay. */
export function form(controls, action, send) {
  const outcome = h('div.outcome', { 'aria-live': 'polite' });
  async function onsubmit(event) {
    event.preventDefault();
    if (element.classList.contains('sending')) return;
    element.classList.add('sending');
    submit.setAttribute('aria-disabled', 'true');
    const name = element.closest('dialog')?.getAttribute('aria-label');
    fill(outcome);
    markField(element);
    try {
      await send(valuesOf(controls), (...content) => fill(outcome, content));
    } catch (error) {
      fill(outcome, failure(error));
      markField(element, error.field);
      // Who closed the form and went on must still learn of the refusal.
      if (!element.isConnected) dialog(name ?? action, outcome);
      outcome.firstChild.focus();
    }
    element.classList.remove('sending');
    submit.removeAttribute('aria-disabled');
  }
  let strayKeys = 0;
  function onkeydown(event) {
    if (controls.length === 0 && /^(Key|Digit)/.test(event.code)) strayKeys += 1;
    if (event.key !== 'Enter') return;
    // Neither Enter held down nor the one that ends a scan may answer a question.
    const isMeant = !event.repeat && strayKeys === 0;
    strayKeys = 0;
    if (!isMeant || event.ctrlKey) event.preventDefault();
    if (isMeant && event.ctrlKey) element.requestSubmit();
  }
  const submit = h('button.main', action);
  const element = h('form.form', { onsubmit, onkeydown },
    controls.map((one) => one.element), outcome, h('div.actions', submit));
  return element;
}
