// Deterministic ECDSA signatures on P-256. Node.js uses a random nonce, which would make the simulation irreproducible.
import { createECDH, createHash, createHmac, type KeyObject } from 'node:crypto';
import { integer, sequence } from './der.ts';
import { modularInverse } from './modular.ts';

/** The order of the curve's base point. */
const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;

const toBigInt = (bytes: Buffer): bigint => BigInt(`0x${bytes.toString('hex')}`);

/** Signs the SHA-256 hash of the data and returns the signature in DER. */
export function signEcdsa(key: KeyObject, data: Buffer): Buffer {
  const secret = Buffer.from(key.export({ format: 'jwk' }).d ?? '', 'base64url');
  const hash = createHash('sha256').update(data).digest();
  const nonce = (toBigInt(createHmac('sha512', secret).update(hash).digest()) % (order - 1n)) + 1n;

  // The public key of the nonce is the point nonce × G.
  const point = createECDH('prime256v1');
  point.setPrivateKey(Buffer.from(nonce.toString(16).padStart(64, '0'), 'hex'));

  const r = toBigInt(point.getPublicKey().subarray(1, 33)) % order;
  const s = (modularInverse(nonce, order) * (toBigInt(hash) + r * toBigInt(secret))) % order;
  return sequence(integer(r), integer(s));
}
