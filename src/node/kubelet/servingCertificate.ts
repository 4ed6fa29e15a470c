// The certificate that the kubelet presents on its API port. With serverTLSBootstrap, it comes from a
// CertificateSigningRequest, which no controller approves automatically. Mirrors pkg/kubelet/certificate/kubelet.go.

import type { ComponentContext } from '#kubernetes/client/index.ts';
import { hasValidCertificates } from '#kubernetes/componentconfig/pem.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { createCertificateRequest } from '#lib/pki/x509.ts';
import { seededInt } from '#lib/sim/index.ts';
import { type HostState, nodeNameOf, readFile, writeFile } from '#linux/host/index.ts';
import { submitCsr } from './clientCertificate.ts';
import { formatCertificateTimestamp, kubeletRootDir } from './rootDirectory.ts';
import { getKubeletSetting } from './settings.ts';

const csrResource = 'certificatesigningrequests.certificates.k8s.io';
const pkiDirectory = `${kubeletRootDir}/pki`;
const currentPath = `${pkiDirectory}/kubelet-server-current.pem`;

const usesBootstrap = (host: HostState): boolean =>
  String(getKubeletSetting(host, 'rotate-server-certificates', 'serverTLSBootstrap')) === 'true';

/** Whether the kubelet fails every TLS handshake, because it has not been issued a certificate yet. */
export const lacksServingCertificate = (host: HostState): boolean =>
  usesBootstrap(host) && readFile(host, currentPath) === undefined;

export function readServingCertificate(host: HostState): string | undefined {
  const path = usesBootstrap(host)
    ? currentPath
    : getKubeletSetting(host, 'tls-cert-file', 'tlsCertFile') || `${pkiDirectory}/kubelet.crt`;
  return splitPemCertificates(readFile(host, path) ?? '').find(hasValidCertificates);
}

function requestCertificate(host: HostState, kubeletStart: number, { client, now, seed }: ComponentContext): void {
  const keys = rsaKeyPairAt(seededInt(keyCount, seed, 'kubelet server', host.name, now));
  const node = nodeNameOf(host);
  const request = createCertificateRequest({ CN: `system:node:${node}`, O: ['system:nodes'] }, keys, {
    dnsNames: [node],
    ips: [host.facts.address],
  });
  const name = submitCsr(client, request, 'kubernetes.io/kubelet-serving', 'server auth');
  host.servingRequest = { name, key: keys.privateKey, kubeletStart };
}

/** Requests a serving certificate if the kubelet needs one, and installs it once it is issued. */
export function ensureServingCertificate(host: HostState, context: ComponentContext): void {
  if (host.runtime === 'hollow' || !lacksServingCertificate(host)) return;
  const { client, now } = context;
  const kubeletStart = host.units.kubelet?.since ?? 0;

  // The private key of a pending request is lost when the kubelet restarts.
  const pending = host.servingRequest?.kubeletStart === kubeletStart ? host.servingRequest : undefined;
  const csr = pending && client.find(csrResource, pending.name);
  if (!pending || !csr || csr.status?.conditions?.some(({ type }) => type === 'Denied')) {
    requestCertificate(host, kubeletStart, context);
    return;
  }

  if (!csr.status?.certificate) return;
  const path = `${pkiDirectory}/kubelet-server-${formatCertificateTimestamp(now)}.pem`;
  writeFile(host, path, Buffer.from(csr.status.certificate, 'base64').toString() + pending.key, {
    mode: 0o600,
    at: now,
  });

  host.files[currentPath] = { text: '', mode: 0o777, owner: 'root', link: path, at: now };
  delete host.servingRequest;
}
