// Loads the keys that certificates are issued for and signed with. OpenSSL takes longer to decode a PEM key than to
// sign with it, so each key is decoded once.
import { createHash, createPrivateKey, createPublicKey, type KeyObject, sign } from 'node:crypto';
import { memoizeByText } from '../memoize.ts';
import { derNull, oid, readDer, readDerFields, readPem, sequence } from './der.ts';
import { signEcdsa } from './ecdsa.ts';

interface SigningKey {
  keyId: Buffer;
  algorithm: Buffer;
  sign(data: Buffer): Buffer;
}

const sha256WithRSA = '1.2.840.113549.1.1.11';
const ecdsaWithSha256 = '1.2.840.10045.4.3.2';
const ed25519 = '1.3.101.112';

const exportPublicKey = (key: string | KeyObject): Buffer =>
  createPublicKey(key).export({ format: 'der', type: 'spki' });

/** Returns the SubjectPublicKeyInfo of a PEM key. */
export const encodePublicKey = (text: string): Buffer => readPem(text, 'PUBLIC KEY') ?? exportPublicKey(text);

/** Returns the key identifier used in certificates: a hash of the public key, truncated to 160 bits (RFC 7093). */
export function keyIdOf(spki: Buffer): Buffer {
  const [, point] = readDerFields(readDer(spki), 2);
  return createHash('sha256').update(point.content.subarray(1)).digest().subarray(0, 20);
}

export const loadSigningKey = memoizeByText((privateKey: string): SigningKey => {
  const key = createPrivateKey(privateKey);
  const keyId = keyIdOf(exportPublicKey(key));
  if (key.asymmetricKeyType === 'ec')
    return { keyId, algorithm: sequence(oid(ecdsaWithSha256)), sign: (data) => signEcdsa(key, data) };
  // Renaming the hosts of a cluster issues most of its certificates a second time.
  const signRsa = memoizeByText((data: string) => sign('sha256', Buffer.from(data, 'latin1'), key));
  return key.asymmetricKeyType === 'rsa'
    ? { keyId, algorithm: sequence(oid(sha256WithRSA), derNull()), sign: (data) => signRsa(data.toString('latin1')) }
    : { keyId, algorithm: sequence(oid(ed25519)), sign: (data) => sign(null, data, key) };
});
