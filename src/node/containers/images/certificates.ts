// Generates the self-signed CA and serving certificate that some programs create when they are installed.
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { issueCertificate, type KeyPair } from '#lib/pki/x509.ts';
import { seededInt } from '#lib/sim/index.ts';

const century = 100 * 365 * 24 * 3600_000;

/** A prebuilt cluster is moved to the user's time without these certificates, and that time can precede the build. */
export const addOnCertificateStart = Date.UTC(2020, 0);

export interface SelfSignedCertOptions {
  authority: { CN: string; O: string[] };
  subject: { CN: string; O: string[] };
  hosts: readonly string[];
  at: number;
  validityMs?: number;
  key: readonly (string | number)[];
}

/** Returns PEM-encoded certificates and the private key. */
export function generateSelfSignedCerts({
  authority: issuer,
  subject,
  hosts,
  at,
  validityMs = century,
  key,
}: SelfSignedCertOptions): {
  ca: string;
  cert: string;
  key: string;
} {
  const keyPairOf = (name: string): KeyPair => rsaKeyPairAt(seededInt(keyCount, name, ...key));
  const authority = keyPairOf('ca');
  const leaf = keyPairOf('own');
  const common = { issuer, notBefore: addOnCertificateStart, notAfter: at + validityMs, signKey: authority.privateKey };
  const ca = issueCertificate({
    ...common,
    subject: issuer,
    serial: 1,
    isCA: true,
    usages: ['cert sign'],
    publicKey: authority.publicKey,
  });
  const cert = issueCertificate({
    ...common,
    subject,
    serial: 2,
    dnsNames: hosts,
    usages: ['digital signature', 'server auth'],
    publicKey: leaf.publicKey,
  });
  return { ca, cert, key: leaf.privateKey };
}
