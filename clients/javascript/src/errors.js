/** The one error that hostile input causes. */
export class NotProven extends Error {
  constructor(fault, reason) {
    super(`${fault}: ${reason}`);
    Object.assign(this, { name: 'NotProven', fault, reason });
  }
}

export function check(condition, fault, reason) {
  if (!condition) throw new NotProven(fault, reason);
}
