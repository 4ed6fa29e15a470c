// Obtains the kubelet's client certificate through a CertificateSigningRequest, initially with bootstrap credentials
// (TLS bootstrapping). Mirrors client-go's certificate manager.

import type { Client, ComponentContext } from '#kubernetes/client/index.ts';
import { credentialFromKubeconfig, currentIn, formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { createCertificateRequest } from '#lib/pki/x509.ts';
import { seededInt } from '#lib/sim/index.ts';
import { type HostState, nodeNameOf, readFile, writeFile } from '#linux/host/index.ts';
import { currentCertificatePath, loadKubeletClient } from './clientConfig.ts';
import { formatCertificateTimestamp, kubeletRootDir } from './rootDirectory.ts';
import { kubeletFlagsOf } from './settings.ts';

const csrResource = 'certificatesigningrequests.certificates.k8s.io';

const pkiDirectory = `${kubeletRootDir}/pki`;

/**
 * An API client with the credentials of the bootstrap kubeconfig, used until the kubelet has its regular kubeconfig.
 */
function createBootstrapClient(host: HostState, { as }: ComponentContext): Client | undefined {
  const text = readFile(host, kubeletFlagsOf(host).get('bootstrap-kubeconfig') ?? '');
  return text === undefined
    ? undefined
    : as?.(credentialFromKubeconfig(currentIn(text, (path) => readFile(host, path))));
}

function requestCertificate(host: HostState, client: Client, { now, seed }: ComponentContext): void {
  const keys = rsaKeyPairAt(seededInt(keyCount, seed, 'kubelet client', host.name, now));
  const request = createCertificateRequest({ CN: `system:node:${nodeNameOf(host)}`, O: ['system:nodes'] }, keys);
  const name = submitCsr(client, request, 'kubernetes.io/kube-apiserver-client-kubelet', 'client auth');
  host.clientRequest = { name, key: keys.privateKey };
}

function writeCertificate(host: HostState, certificate: string, key: string, now: number): void {
  const path = `${pkiDirectory}/kubelet-client-${formatCertificateTimestamp(now)}.pem`;
  writeFile(host, path, certificate + key, { mode: 0o600, at: now });
  host.files[currentCertificatePath] = { text: '', mode: 0o777, owner: 'root', link: path, at: now };
}

/** Writes the issued certificate and its key, and a kubeconfig that references them if none exists yet. */
function installIssuedCertificate(host: HostState, issued: string, key: string, now: number): void {
  writeCertificate(host, Buffer.from(issued, 'base64').toString(), key, now);
  const flags = kubeletFlagsOf(host);
  const kubeconfig = flags.get('kubeconfig') ?? '';
  const bootstrap = flags.get('bootstrap-kubeconfig') ?? '';
  if (readFile(host, kubeconfig)?.trim()) return;

  const { server, authority = '' } = currentIn(readFile(host, bootstrap) ?? '', (file) => readFile(host, file));
  const text = formatKubeconfig({
    server,
    authority,
    cluster: 'default-cluster',
    user: 'default-auth',
    context: 'default-context',
    namespace: 'default',
    credential: { files: currentCertificatePath },
  });
  writeFile(host, kubeconfig, text, { mode: 0o600, at: now });
}

/**
 * Uses the credentials in an existing kubeconfig until the kubelet has been issued a certificate. Returns whether that
 * kubeconfig exists.
 */
function adoptKubeconfigCredentials(host: HostState, now: number): boolean {
  const text = readFile(host, kubeletFlagsOf(host).get('kubeconfig') ?? '');
  if (!text?.trim()) return false;
  const { certificate, key } = currentIn(text, (path) => readFile(host, path));
  if (certificate && key && readFile(host, currentCertificatePath) === undefined) {
    writeCertificate(host, certificate, key, now);
    host.clientRequest = { name: '', key };
  }
  return true;
}

/** Returns whether the kubelet has credentials, and requests a client certificate if it has none. */
export function ensureClientCertificate(host: HostState, context: ComponentContext): boolean {
  if (host.runtime === 'hollow' || (!host.clientRequest && readFile(host, currentCertificatePath) !== undefined))
    return true;
  const hasKubeconfig = adoptKubeconfigCredentials(host, context.now);
  const pendingRequest = host.clientRequest;

  // If the certificate file was deleted, a running kubelet continues with the credentials that it has loaded.
  const client = hasKubeconfig && pendingRequest ? context.client : createBootstrapClient(host, context);
  if (!client) return hasKubeconfig;

  const csr = pendingRequest?.name ? client.find(csrResource, pendingRequest.name) : undefined;
  if (!pendingRequest || !csr) requestCertificate(host, client, context);
  else if (csr.status?.certificate) {
    installIssuedCertificate(host, csr.status.certificate, pendingRequest.key, context.now);
    delete host.clientRequest;
    if (host.kubeletClient?.isBootstrap) host.kubeletClient = loadKubeletClient(host, context.now);
    return true;
  }

  return hasKubeconfig;
}

/** Creates a CertificateSigningRequest and returns its generated name. */
export function submitCsr(client: Client, request: string, signerName: string, usage: string): string {
  return client.create(csrResource, {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec: { request: Buffer.from(request).toString('base64'), signerName, usages: ['digital signature', usage] },
  }).metadata.name;
}
