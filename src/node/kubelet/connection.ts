// Connections to the kubelet's API port: the firewalls on the way, and the TLS handshake.
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import { type Instant, seededInt } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import { writeKubeletLogLine } from './journal.ts';
import { lacksServingCertificate, readServingCertificate } from './servingCertificate.ts';
import { isKubeletOnNodeAddress } from './settings.ts';

const kubeletPort = 10250;

interface KubeletTlsClient {
  address: string;
  /** The CA bundle that verifies the kubelet's certificate. Without one, any certificate is accepted. */
  authority: string | undefined;
}

/** The API server as a client of the kubelets. */
export interface KubeletCaller extends KubeletTlsClient {
  /** The client certificate. */
  certificate: string | undefined;
  /** Returns how the firewalls stop a TCP connection, if they do. */
  dial(from: string, ip: string, port: number): 'refused' | 'timeout' | undefined;
  /** Tells observers how far a request for a log has come. */
  reportLogRequest(node: string, isConnected: boolean): void;
  /** Whether the API server's authorizers allow a user to access `nodes/proxy`. */
  mayProxy(user: { name: string; groups: string[] }, verb: string, node: string): boolean;
}

export const formatDialError = (address: string, failure: 'refused' | 'timeout'): string =>
  `dial tcp ${address}:${kubeletPort}: ${failure === 'refused' ? 'connect: connection refused' : 'i/o timeout'}`;

/** Returns Go's error for a client that cannot connect to a running kubelet, or undefined if it can. */
export function findConnectionError(
  host: HostState,
  client: KubeletTlsClient,
  dial: KubeletCaller['dial'],
  now: Instant,
): string | undefined {
  const { address } = host.facts;
  const failure = dial(client.address, address, kubeletPort) ?? (isKubeletOnNodeAddress(host) ? undefined : 'refused');
  if (failure) return formatDialError(address, failure);
  if (lacksServingCertificate(host)) return 'remote error: tls: internal error';
  const served = client.authority === undefined ? undefined : readServingCertificate(host);
  const error =
    served && findServerCertificateError(served, { authorities: client.authority ?? '', name: address }, now);
  return error && `tls: failed to verify certificate: ${error}`;
}

/** Logs the kubelet's side of a connection error, if the connection got as far as the TLS handshake. */
export function logHandshakeError(host: HostState, client: string, error: string, now: Instant): void {
  if (error.startsWith('dial ')) return;
  const cause = lacksServingCertificate(host)
    ? 'no serving certificate available for the kubelet'
    : 'remote error: tls: bad certificate';
  const port = 32_768 + seededInt(28_232, 'port', client, now);
  writeKubeletLogLine(host, now, 'I', '???:1', `"http: TLS handshake error from ${client}:${port}: ${cause}"`);
}
