// The serving certificate that kube-apiserver generates if it has no --tls-cert-file. No client of the cluster trusts it.
import { createHash } from 'node:crypto';
import { memoizeByText } from '#lib/memoize.ts';
import { ecKeyPair, issueCertificate } from '#lib/pki/x509.ts';
import { findProgramByArgv, type HostState } from '#linux/host/index.ts';
import { findRunningInstance, getProgramCommandLine } from './profiles/programs.ts';

const hour = 3_600_000;
const year = 365 * 24 * hour;

/** Takes the address and the time of issue as one string, because signing is slow and the result is cached. */
const generate = memoizeByText((text: string): { cert: string; key: string } => {
  const [address = '', issuedAt] = text.split(' ');
  const seconds = Math.floor(Number(issuedAt) / 1000);
  const { publicKey, privateKey } = ecKeyPair(createHash('sha256').update(text).digest());
  const cert = issueCertificate({
    subject: { CN: `${address}@${seconds}` },
    issuer: { CN: `${address}-ca@${seconds}` },
    serial: 2,
    notBefore: Number(issuedAt) - hour,
    notAfter: Number(issuedAt) - hour + year,
    dnsNames: ['kubernetes.default.svc', 'kubernetes.default', 'kubernetes', 'localhost'],
    ips: [address, '10.96.0.1'],
    usages: ['digital signature', 'key encipherment', 'server auth'],
    publicKey,
    signKey: privateKey,
  });
  return { cert, key: privateKey };
});

/** Returns undefined unless the first API server on these hosts runs without a certificate file. */
export function findSelfSignedCertificate(hosts: readonly HostState[]): { cert: string; key: string } | undefined {
  const running = findRunningInstance('kube-apiserver', hosts);
  const flags = getProgramCommandLine<'kube-apiserver'>(running);
  if (!running || running.host.runtime === 'hollow' || flags.text('tls-cert-file')) return undefined;
  const { host, arguments: argv } = running;
  const startedAt = findProgramByArgv(host, argv)?.run?.startedAt ?? host.bootedAt;
  return generate(`${flags.text('advertise-address') ?? host.facts.address} ${startedAt}`);
}
