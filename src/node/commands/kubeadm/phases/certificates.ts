// The certificates that kubeadm creates, with their subjects, signing CAs and validity periods.

import { isDNS1123Subdomain, isWildcardDNS1123Subdomain } from '#kubernetes/apimachinery/names.ts';
import { formatIpAddress, parseIpAddress, parseIpPrefix } from '#lib/formats/ip.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { issueCertificate, type KeyPair, type KeyUsage, parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import type { ClusterConfiguration, InitConfiguration } from './configuration.ts';

/** A certificate and its private key, in PEM format. */
export interface CertificateAndKey {
  certificate: string;
  key: string;
}

/** The subject, usages and alternative names of a certificate. */
export interface KubeadmCertificateSubject {
  CN: string;
  O?: readonly string[];
  usages: readonly KeyUsage[];
  dnsNames?: readonly string[];
  ips?: readonly string[];
}

/** The random inputs of a certificate: its key pair and serial number. */
export interface CertificateKeyMaterial {
  keys: KeyPair;
  serial: bigint;
}

interface ValidityPeriod {
  notBefore: Instant;
  notAfter: Instant;
}

/** Certificates are backdated to tolerate clock skew between hosts. */
const backdateMs = 5 * 60_000;

export const clientUsages: readonly KeyUsage[] = ['digital signature', 'key encipherment', 'client auth'];
const serverUsages: readonly KeyUsage[] = ['digital signature', 'key encipherment', 'server auth'];
const etcdMemberUsages: readonly KeyUsage[] = ['digital signature', 'key encipherment', 'server auth', 'client auth'];

export interface CertificateSpec {
  /** The name used in kubeadm commands. `path` is the location of its files. */
  name: string;
  path: string;
  description: string;
  /** The path of the signing CA. Undefined for a CA, which is self-signed. */
  authority?: string;
  subjectFor(config: InitConfiguration): KubeadmCertificateSubject;
}

const caSpec = (name: string, path: string, CN: string, description: string): CertificateSpec => ({
  name,
  path,
  description,
  subjectFor: () => ({ CN, usages: ['digital signature', 'key encipherment', 'cert sign'], dnsNames: [CN] }),
});
const clientSpec = (name: string, path: string, signer: string, CN: string, description: string): CertificateSpec => ({
  name,
  path,
  description,
  authority: signer,
  subjectFor: () => ({ CN, usages: clientUsages }),
});

const etcdMemberSpec = (
  name: string,
  which: 'serverCertSANs' | 'peerCertSANs',
  description: string,
): CertificateSpec => ({
  name: `etcd-${name}`,
  path: `etcd/${name}`,
  description,
  authority: 'etcd/ca',
  subjectFor: ({ cluster, localAPIEndpoint, nodeRegistration }) => ({
    CN: nodeRegistration.name,
    usages: etcdMemberUsages,
    ...alternativeNames(
      [nodeRegistration.name, 'localhost'],
      [localAPIEndpoint.advertiseAddress, '127.0.0.1', '::1'],
      cluster.etcd.local?.[which],
    ),
  }),
});

/**
 * Returns the address at the given offset in the first CIDR of a list. The API server uses offset 1 and DNS uses offset
 * 10.
 */
export function getIndexedIp(ranges: string, number: number): string {
  const range = parseIpPrefix(textBefore(ranges, ','));
  return range ? formatIpAddress({ family: range.family, bits: range.bits + BigInt(number) }) : '';
}

/** Builds deduplicated subject alternative names. DNS names are sorted; IP addresses keep their order. */
function alternativeNames(
  names: readonly string[],
  addresses: readonly string[],
  more: readonly string[] = [],
): Pick<KubeadmCertificateSubject, 'dnsNames' | 'ips'> {
  const isName = (text: string): boolean =>
    isDNS1123Subdomain(text).length === 0 || isWildcardDNS1123Subdomain(text).length === 0;
  const isAddress = (text: string): boolean => parseIpAddress(text) !== undefined;
  return {
    dnsNames: [
      ...new Set([...names, ...more.filter((each) => !isAddress(each) && isName(each))].filter(Boolean)),
    ].sort(),
    ips: [...new Set([...addresses, ...more.filter(isAddress)])],
  };
}

const apiserver: CertificateSpec = {
  name: 'apiserver',
  path: 'apiserver',
  description: 'certificate for serving the Kubernetes API',
  authority: 'ca',
  subjectFor({ cluster, localAPIEndpoint, nodeRegistration }) {
    const { apiServer, controlPlaneEndpoint, networking } = cluster;
    const endpoint = controlPlaneEndpoint
      ? [controlPlaneEndpoint.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')]
      : [];
    const names = [
      'kubernetes',
      'kubernetes.default',
      'kubernetes.default.svc',
      `kubernetes.default.svc.${networking.dnsDomain}`,
    ];
    const own = [getIndexedIp(networking.serviceSubnet, 1), localAPIEndpoint.advertiseAddress];
    return {
      CN: 'kube-apiserver',
      usages: serverUsages,
      ...alternativeNames([nodeRegistration.name, ...names], own, [...endpoint, ...(apiServer.certSANs ?? [])]),
    };
  },
};

/** All certificates, in creation order. */
export const kubeadmCertificates: readonly CertificateSpec[] = [
  caSpec('ca', 'ca', 'kubernetes', 'self-signed Kubernetes CA to provision identities for other Kubernetes components'),
  apiserver,
  clientSpec(
    'apiserver-kubelet-client',
    'apiserver-kubelet-client',
    'ca',
    'kube-apiserver-kubelet-client',
    'certificate for the API server to connect to kubelet',
  ),
  caSpec(
    'front-proxy-ca',
    'front-proxy-ca',
    'front-proxy-ca',
    'self-signed CA to provision identities for front proxy',
  ),
  clientSpec(
    'front-proxy-client',
    'front-proxy-client',
    'front-proxy-ca',
    'front-proxy-client',
    'certificate for the front proxy client',
  ),
  caSpec('etcd-ca', 'etcd/ca', 'etcd-ca', 'self-signed CA to provision identities for etcd'),
  etcdMemberSpec('server', 'serverCertSANs', 'certificate for serving etcd'),
  etcdMemberSpec('peer', 'peerCertSANs', 'certificate for etcd nodes to communicate with each other'),
  clientSpec(
    'etcd-healthcheck-client',
    'etcd/healthcheck-client',
    'etcd/ca',
    'kube-etcd-healthcheck-client',
    'certificate for liveness probes to healthcheck etcd',
  ),
  clientSpec(
    'apiserver-etcd-client',
    'apiserver-etcd-client',
    'etcd/ca',
    'kube-apiserver-etcd-client',
    'certificate the apiserver uses to access etcd',
  ),
];

/** Returns the validity period, from shortly before now until the configured duration has elapsed. */
export function computeValidityPeriod(
  { authority: signer }: Pick<CertificateSpec, 'authority'>,
  cluster: ClusterConfiguration,
  now: Instant,
): ValidityPeriod {
  const span = parseGoDuration(
    signer === undefined ? cluster.caCertificateValidityPeriod : cluster.certificateValidityPeriod,
  );
  return { notBefore: now - backdateMs, notAfter: now + span };
}

export function createSelfSignedCa(
  { CN, usages, dnsNames = [] }: KubeadmCertificateSubject,
  { keys, serial }: CertificateKeyMaterial,
  dates: ValidityPeriod,
): CertificateAndKey {
  const certificate = issueCertificate({
    subject: { CN },
    issuer: { CN },
    serial,
    ...dates,
    isCA: true,
    dnsNames,
    usages,
    publicKey: keys.publicKey,
    signKey: keys.privateKey,
  });
  return { certificate, key: keys.privateKey };
}

export function createSignedCertificate(
  signer: CertificateAndKey,
  { CN, O = [], usages, dnsNames = [], ips = [] }: KubeadmCertificateSubject,
  { keys, serial }: CertificateKeyMaterial,
  dates: ValidityPeriod,
): CertificateAndKey {
  const issuer = parseCertificate(signer.certificate).subject;
  const certificate = issueCertificate({
    subject: { CN, O },
    issuer,
    serial,
    ...dates,
    dnsNames,
    ips,
    usages,
    publicKey: keys.publicKey,
    signKey: signer.key,
  });
  return { certificate, key: keys.privateKey };
}
