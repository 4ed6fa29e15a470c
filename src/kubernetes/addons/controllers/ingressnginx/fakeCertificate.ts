// The self-signed certificate that an Ingress controller serves for hosts without a TLS Secret.
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { issueCertificate } from '#lib/pki/x509.ts';
import { seededBytes, seededInt } from '#lib/sim/index.ts';

const year = 365 * 24 * 3600_000;

export function fakeCertificate(
  uid: string,
  since: number,
  name = { CN: 'Kubernetes Ingress Controller Fake Certificate', O: ['Acme Co'] },
  dnsName = 'ingress.local',
): string {
  const { privateKey, publicKey } = rsaKeyPairAt(seededInt(keyCount, 'fake certificate', uid));
  return issueCertificate({
    subject: name,
    issuer: name,
    serial: BigInt(`0x${Buffer.from(seededBytes(15, 'serial', uid)).toString('hex')}`),
    notBefore: since,
    notAfter: since + year,
    isCA: true,
    dnsNames: [dnsName],
    usages: ['digital signature', 'key encipherment', 'server auth'],
    publicKey,
    signKey: privateKey,
  });
}
