// Checks that a certificate and a private key match, with the error messages of Go's crypto/tls.X509KeyPair.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { memoizeByText } from '../memoize.ts';

/** A block without its END line is not PEM data. */
const block = /-----BEGIN ([A-Z ]+)-----[\s\S]*?-----END \1-----/g;
const typesIn = (pem: string): string[] => [...pem.matchAll(block)].map(([, type = '']) => type);

/** Returns the error for a PEM certificate and key, or undefined if they match. */
export const validateKeyPair = memoizeByText(findKeyPairError);

function findKeyPairError(certificate: string, key: string): string | undefined {
  const found = typesIn(certificate);
  const keys = typesIn(key);
  if (found.length === 0) return 'tls: failed to find any PEM data in certificate input';
  if (!found.includes('CERTIFICATE'))
    return `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${found.join(' ')}]`;
  if (keys.length === 0) return 'tls: failed to find any PEM data in key input';
  if (!keys.some((type) => /(?:^| )PRIVATE KEY$/.test(type)))
    return 'tls: found a certificate rather than a key in the PEM for the private key';

  let parsed: X509Certificate;
  try {
    parsed = new X509Certificate(certificate);
  } catch {
    return 'x509: malformed certificate';
  }

  try {
    return parsed.checkPrivateKey(createPrivateKey(key)) ? undefined : 'tls: private key does not match public key';
  } catch {
    return 'tls: failed to parse private key';
  }
}
