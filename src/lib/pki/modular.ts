// Modular arithmetic for keys and signatures.

/** Computes the inverse with the extended Euclidean algorithm. */
export function modularInverse(value: bigint, modulus: bigint): bigint {
  let r = modulus;
  let next = value % modulus;
  let x = 0n;
  let nextX = 1n;
  while (next !== 0n) {
    const quotient = r / next;
    [r, next] = [next, r - quotient * next];
    [x, nextX] = [nextX, x - quotient * nextX];
  }
  return ((x % modulus) + modulus) % modulus;
}
