// Builds RSA keys from precomputed primes, because generating primes is slow. The keys protect only simulated systems.
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { mapValues } from '../json.ts';
import { modularInverse } from './modular.ts';
import primes from './primes.json' with { type: 'json' };
import type { KeyPair } from './x509.ts';

const exponent = 65_537n;

/** The number of distinct keys: one per pair of primes. */
export const keyCount = (primes.length * (primes.length - 1)) / 2;

/** Returns the indexes of a key's two primes, the larger index first. */
function pairOf(choice: number): [number, number] {
  const first = Math.floor((1 + Math.sqrt(1 + 8 * choice)) / 2);
  return [first, choice - (first * (first - 1)) / 2];
}

function encoded(value: bigint): string {
  const hex = value.toString(16);
  return Buffer.from(hex.length % 2 ? `0${hex}` : hex, 'hex').toString('base64url');
}

/** Returns the 2048-bit key with this index, which must be less than `keyCount`. */
export function rsaKeyPairAt(choice: number): KeyPair {
  const primeAt = (i: number): bigint => BigInt(`0x${Buffer.from(primes[i] as string, 'base64').toString('hex')}`);
  const [first, second] = pairOf(choice);
  const p = primeAt(first);
  const q = primeAt(second);
  const d = modularInverse(exponent, (p - 1n) * (q - 1n));
  const parts = { n: p * q, e: exponent, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: modularInverse(q, p) };
  const jwk = {
    kty: 'RSA',
    ...mapValues(parts, (value) => encoded(value)),
  };
  const key = createPrivateKey({ key: jwk, format: 'jwk' });
  return {
    privateKey: key.export({ format: 'pem', type: 'pkcs1' }).toString(),
    publicKey: createPublicKey(key).export({ format: 'pem', type: 'spki' }).toString(),
  };
}
