// The cluster's certificates: finds the API server's serving certificate, and renews expired certificates in every file
// that contains them.
import { tryOr } from '#lib/errors.ts';
import { mapValues, parseTime } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { isSignedByCa, issueCertificate, parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import { createProfilePki, type Pki } from './profiles/index.ts';
import { commandLineFor } from './profiles/programs.ts';
import { findSelfSignedCertificate } from './selfSignedCertificate.ts';
import { allMachines, type ClusterState } from './state.ts';

type PkiState = Pick<ClusterState, 'pki'> & { hosts: readonly HostState[] };

function readPkiFile({ hosts, pki }: PkiState, name: string): string {
  const path = `/etc/kubernetes/pki/${name}`;
  return hosts.map(({ files }) => files[path]?.text).find((text) => text !== undefined) ?? (pki.files[path] as string);
}

/**
 * Returns the files named by --tls-cert-file and --tls-private-key-file, what the API server generates without
 * them, or the files at the default paths if it is not running.
 */
export function servingCertAndKey({ hosts, pki }: PkiState): {
  cert: string;
  key: string;
} {
  const generated = findSelfSignedCertificate(hosts);
  if (generated) return generated;
  const flags = commandLineFor('kube-apiserver', hosts);
  return {
    cert: flags.file('tls-cert-file') ?? readPkiFile({ hosts, pki }, 'apiserver.crt'),
    key: flags.file('tls-private-key-file') ?? readPkiFile({ hosts, pki }, 'apiserver.key'),
  };
}

const reissueWithName = memoizeByText((pem: string, name: string, ca: string, signKey: string): string => {
  const certificate = parseCertificate(pem);
  if (!isSignedByCa(certificate, ca)) return pem;

  return issueCertificate({
    ...certificate,
    notBefore: parseTime(certificate.notBefore),
    notAfter: parseTime(certificate.notAfter),
    dnsNames: [...certificate.dnsNames, name],
    usages: ['digital signature', 'key encipherment', 'server auth'],
    signKey,
  });
});

/** Returns the serving certificate with one more DNS name. One that is damaged or from another CA is returned unchanged. */
export function addServingCertificateName(state: PkiState, name: string): string {
  const { cert } = servingCertAndKey(state);
  return tryOr(() => reissueWithName(cert, name, readPkiFile(state, 'ca.crt'), readPkiFile(state, 'ca.key')), cert);
}

export const isServingCertificateExpired = (state: ClusterState): boolean =>
  tryOr(() => parseTime(parseCertificate(servingCertAndKey(state).cert).notAfter) < state.sim.now, false);

/** Replaces old certificates in a string with their renewed versions. */
export type CertificateReplacer = (text: string) => string;

const pemBlockPattern = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/;

/** The encodings in which a certificate can appear: plain PEM, JSON-escaped, and base64 as in kubeconfigs. */
const encodings: readonly CertificateReplacer[] = [
  (pem) => pem,
  (pem) => JSON.stringify(pem).slice(1, -1),
  (pem) => Buffer.from(pem).toString('base64'),
];

/** The first line of a certificate, in plain text and in base64. */
const certificateStart = /-----BEGIN CERTIFICATE-----|LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t/g;

/** Returns the certificates in a JSON string that are not part of `pki`, as PEM. */
export function listForeignCertificates(json: string, pki: Pki): string[] {
  const own = Object.values(pki.files).flatMap((text) => pemBlockPattern.exec(text) ?? []);
  const known = own.flatMap((pem) => encodings.map((form) => form(pem)));
  const foreign = [...json.matchAll(certificateStart)].flatMap(({ 0: start, index }) => {
    if (known.some((pem) => json.startsWith(pem, index))) return [];
    const text = json.slice(index, json.indexOf('"', index));
    const decoded = start.startsWith('-') ? text.replaceAll('\\n', '\n') : Buffer.from(text, 'base64').toString();
    return pemBlockPattern.exec(decoded) ?? [];
  });
  return [...new Set(foreign)].filter((pem) => !own.includes(pem));
}

export function createCertificateReplacer(
  old: Pki,
  fresh: Pki,
  shouldReplace: (pem: string) => boolean = () => true,
): CertificateReplacer | undefined {
  const pairs = Object.entries(old.files).flatMap(([path, text]) => {
    const [before] = pemBlockPattern.exec(text) ?? [];
    const [now] = pemBlockPattern.exec(fresh.files[path] ?? '') ?? [];
    return before && now && before !== now && shouldReplace(before)
      ? encodings.map((form): [string, string] => [form(before), form(now)])
      : [];
  });
  if (pairs.length === 0) return undefined;
  return (text) => {
    let result = '';
    let end = 0;
    for (const { index } of text.matchAll(certificateStart)) {
      const [before, now] = pairs.find(([pem]) => text.startsWith(pem, index)) ?? [];
      if (before === undefined) continue;
      result += text.slice(end, index) + now;
      end = index + before.length;
    }
    return result + text.slice(end);
  };
}

/**
 * Renews certificates that expired between `from` and `until`. Certificates that a lab replaced, or that expired
 * earlier, are left alone.
 */
export function renewExpiredCertificates(
  state: ClusterState,
  from: Instant,
  until: Instant,
): CertificateReplacer | undefined {
  const { pki, seed, profile, hostnames } = state;
  const hasExpired = (pem: string): boolean => {
    const end = parseTime(parseCertificate(pem).notAfter);
    return end > from && end <= until;
  };
  if (
    !Object.values(pki.files).some((text) => {
      const block = pemBlockPattern.exec(text);
      return block !== null && hasExpired(block[0]);
    })
  )
    return undefined;

  const renewed = createCertificateReplacer(pki, createProfilePki(seed, until, profile, hostnames), hasExpired);
  if (!renewed) return undefined;

  state.pki = {
    ...pki,
    ca: renewed(pki.ca),
    files: mapValues(pki.files, (text) => renewed(text)),
  };

  for (const host of allMachines(state)) {
    for (const [path, file] of Object.entries(host.files)) {
      const text = renewed(file.text);
      if (text !== file.text) host.files[path] = { ...file, text, at: until };
    }
  }

  return renewed;
}
