// Compares a proven value with what the desk says of it.

/** Tells whether a claim has all that is proven. A newer desk may know further fields. */
export function agrees(proven, claimed) {
  if (typeof proven === 'bigint') return Number(proven) === claimed; // As `JSON.parse` rounds it.
  if (typeof proven !== 'object') return proven === claimed;
  if (Array.isArray(proven) && proven.length !== claimed?.length) return false;
  return Object.entries(proven).every(([name, value]) => agrees(value, claimed?.[name]));
}
