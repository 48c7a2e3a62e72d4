// Arithmetic for checking signatures. Its time depends on its input: never give it a secret.

export const mod = (number, modulus) => ((number % modulus) + modulus) % modulus;

/** Combines `count` copies of an element: a power of a number, or a multiple of a point. */
export function repeat(element, count, combine, neutral) {
  let result = neutral;
  for (const bit of count.toString(2)) {
    result = combine(result, result);
    if (bit === '1') result = combine(result, element);
  }
  return result;
}

export const power = (base, exponent, prime) =>
  repeat(mod(base, prime), exponent, (a, b) => (a * b) % prime, 1n);

export const divide = (a, b, prime) => mod(a * power(b, prime - 2n, prime), prime);
