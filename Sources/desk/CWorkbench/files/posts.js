// The operator's post: its lists, and the change to another post that the operator holds.

import { h } from './dom.js';
import { us } from './typed.js';
import { t } from './words.js';

const RECORDS = ['issuer', 'reimburser', 'settler', 'handler', 'reviewer', 'archivist', 'registrar'];
const PAYMENTS = ['reviewer', 'treasurer', 'bank'];

/**
 * The roles of the posts that work with each kind.
 * @type {Record<string, string[]>}
 */
const USERS = {
  invoice: RECORDS, settlement: RECORDS, archive: RECORDS, authorisation: RECORDS,
  publication: [...RECORDS, 'publisher'], account: RECORDS.filter((role) => role !== 'reimburser'),
  claim: ['handler', 'reviewer', 'treasurer'], fund: PAYMENTS, payment: PAYMENTS,
  budget: ['treasurer'], statement: ['handler', 'reviewer', 'settler', 'publisher', 'treasurer'],
};

/**
 * Whether the navigation shows a kind. A member without any of these roles, such as an auditor or a
 * hospital, sees all. Links and searches reach the other kinds still.
 * @param {{ name: string }} kind
 */
export function isListed({ name }) {
  /** @type {string[]} */
  const roles = us.memberRoles[us.member] ?? [];
  const has = (/** @type {string[]} */ wanted) => wanted.some((role) => roles.includes(role));
  return !USERS[name] || has(USERS[name]) || has(['auditor']) || !Object.values(USERS).some(has);
}

/**
 * Whether both the operator and the post have a role of the chain.
 * @param {string} role
 */
export const worksAs = (role) => us.roles.includes(role)
  && Boolean(us.memberRoles[us.member]?.includes(role));

/** @param {string} member */
export const titleOfPost = (member) => us.titles[member] ?? member;

export function postChoice() {
  if (us.posts.length < 2) {
    return us.titles[us.member] && h('small', h('bdi', us.titles[us.member]));
  }
  /** @param {Event} event */
  function onchange({ target }) {
    sessionStorage.post = /** @type {HTMLSelectElement} */ (target).value;
    location.reload();
  }
  return h('select', { 'aria-label': t('当前岗位', 'Your position'), onchange },
    us.posts.map((/** @type {string} */ value) =>
      h('option', { value, selected: value === us.member }, titleOfPost(value))));
}
