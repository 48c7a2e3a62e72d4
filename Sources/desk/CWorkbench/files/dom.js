// Makes elements. Text enters the page as text nodes only, so no record can bring markup.

const flat = (children) => children.flat(Infinity).filter((child) => child || child === 0);

// A mark that turns the direction of writing would let a text reverse the figures beside it.
const harmless = (child) =>
  (typeof child === 'string' ? child.replace(/\p{Bidi_Control}/gu, '\ufffd') : child);

export const fill = (element, ...children) =>
  element.replaceChildren(...flat(children).map(harmless));

function make(namespace, selector, children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElementNS(namespace, tag);
  for (const name of classes) if (name) element.classList.add(name);
  const attributes = children[0]?.constructor === Object ? children.shift() : {};
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name.slice(2), value);
    else if (value === true) element.setAttribute(name, '');
    else if ((value ?? false) !== false) element.setAttribute(name, value);
  }
  fill(element, children);
  return element;
}

/** `h('a.button', { href, onclick }, 'text')`. False and missing parts are left out. */
export const h = (selector, ...rest) => make('http://www.w3.org/1999/xhtml', selector, rest);
export const svg = (selector, ...rest) => make('http://www.w3.org/2000/svg', selector, rest);
export const $ = (selector) => document.querySelector(selector);

export const joined = (parts, between = ' · ') =>
  parts.filter(Boolean).map((part, index) => [index > 0 && between, part]);

export function download(name, content) {
  // Never the file's own type: a browser could run what a stranger sealed.
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  h('a', { href, download: name.replaceAll(':', '-') }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
