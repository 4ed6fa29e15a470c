// Seeded random values. Each is a pure function of a key made of the cluster's seed and the value's purpose. There is
// no shared stream, so an unrelated change never alters generated names.

/** Kubernetes' alphabet for generated names: no vowels and no look-alikes (k8s.io/apimachinery/pkg/util/rand). */
const nameAlphabet = 'bcdfghjklmnpqrstvwxz2456789';

const separator = '\u0000';

/** A 32-bit FNV-1a hash of a string's UTF-16 code units. */
export function fnv32(text: string, basis = 0x811c9dc5): number {
  let hash = basis >>> 0;
  for (let i = 0; i < text.length; i++) {
    hash ^= text.charCodeAt(i);
    hash = Math.imul(hash, 0x01000193) >>> 0;
  }
  return hash;
}

function mix(value: number): number {
  let h = value >>> 0;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b) >>> 0;
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35) >>> 0;
  return (h ^ (h >>> 16)) >>> 0;
}

/** A seed, followed by parts that identify the purpose of the value. */
export type RandomKey = readonly (string | number)[];

/** Returns an integer in [0, `below`) that depends only on the key. */
export function seededInt(below: number, ...key: RandomKey): number {
  return mix(fnv32(key.join(separator))) % below;
}

/** Returns a suffix like the API server's for `generateName`: `length` characters from the Kubernetes name alphabet. */
export function seededSuffix(length: number, ...key: RandomKey): string {
  const text = key.join(separator);
  let out = '';
  for (let i = 0; i < length; i++) out += nameAlphabet[mix(fnv32(text, 0x811c9dc5 + i * 7919)) % nameAlphabet.length];
  return out;
}

/** Returns bytes that depend only on the key. */
export function seededBytes(length: number, ...key: RandomKey): Uint8Array {
  const text = key.join(separator);
  const out = new Uint8Array(length);
  for (let i = 0; i < length; i++) out[i] = mix(fnv32(text, 0x9e3779b9 + i * 104729)) & 0xff;
  return out;
}

/** Returns a version 4 UUID that depends only on the key. */
export function seededUuid(...key: RandomKey): string {
  const b = seededBytes(16, ...key);
  b[6] = ((b[6] ?? 0) & 0x0f) | 0x40;
  b[8] = ((b[8] ?? 0) & 0x3f) | 0x80;
  const hex = Buffer.from(b).toString('hex');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}

/** Returns 64 hexadecimal digits, the form of a container ID. */
export const seededHex = (...key: RandomKey): string => Buffer.from(seededBytes(32, ...key)).toString('hex');
