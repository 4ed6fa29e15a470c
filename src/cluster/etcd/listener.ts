// Serves an etcd member's client and metrics ports: gRPC and HTTP, with TLS client authentication.

import { encodeStoredValue } from '#kubernetes/apiserver/storedBytes.ts';
import type { ProgramCommandLine } from '#kubernetes/client/index.ts';
import { Etcd } from '#kubernetes/etcd/index.ts';
import { type EtcdRequestContext, handleEtcdRequest, storageVersionOf } from '#kubernetes/etcd/server/index.ts';
import { parseTime } from '#lib/json.ts';
import { isTrustedBy } from '#lib/pki/certificateVerification.ts';
import { allowsClientAuth, parseCertificate } from '#lib/pki/x509.ts';
import type { EtcdReply } from '#lib/wire/etcd.ts';
import type { PortListener, WebRequest, WebResponse } from '#lib/wire/index.ts';
import {
  findCommandLine,
  findProgramByArgv,
  type HostState,
  initialReleaseOf,
  parseDatabaseFile,
  serializeDatabaseFile,
} from '#linux/host/index.ts';
import type { EnqueueReconcile } from '../hostLifecycle.ts';
import { requiresClientCertificate } from '../profiles/etcdConnection.ts';
import { getProgramCommandLine } from '../profiles/programs.ts';
import type { ClusterState } from '../state.ts';
import { copyEtcdState } from './copy.ts';
import { handleEtcdHttpRequest } from './health.ts';
import { saveDatabaseImage } from './images.ts';
import { reconcileEtcdQuorum, setEtcdLeader } from './members.ts';

export interface EtcdListenerDeps {
  state: ClusterState;
  enqueue: EnqueueReconcile;
  /** The live database. */
  etcd: Etcd;
}

const defaultQuotaBytes = 2_147_483_648;
/** A snapshot file ends with its SHA-256 digest. */
const digestLength = 32;

/** Returns the version in the tag of the running image, or that of the host's tools if etcd runs without one. */
function serverVersionOn(host: HostState): string {
  const argv = findCommandLine(host, 'etcd');
  const image = (argv && findProgramByArgv(host, argv)?.run?.image) ?? '';
  return /:v?(\d+\.\d+\.\d+)[^:/]*$/.exec(image)?.[1] ?? initialReleaseOf(host).tools.etcd.version;
}

function snapshotOf({ state }: EtcdListenerDeps, storageVersion: string): string {
  const data = state.data ?? { closed: {} };
  const head = parseDatabaseFile(saveDatabaseImage(data.closed, state.etcd));
  return head ? serializeDatabaseFile({ ...head, storageVersion, bytes: head.size + digestLength }) : '';
}

/** Returns the member's state for handling a request, or undefined if it has not reached a quorum since it started. */
function servingOn(
  host: HostState,
  deps: EtcdListenerDeps,
  flags: ProgramCommandLine<'etcd'>,
): EtcdRequestContext | undefined {
  const { state, etcd } = deps;
  const { members = {}, leader, term = 1 } = state.data ?? {};
  const own = members[host.name];
  if (own?.since === undefined) return undefined;
  const connected = new Map(
    Object.values(members).flatMap(({ id, since }) => (since === undefined ? [] : [[id, since]])),
  );
  const version = serverVersionOn(host);
  return {
    member: own.id,
    etcd,
    now: state.sim.now,
    leader,
    term,
    connected,
    version,
    quota: flags.number('quota-backend-bytes', 0) || defaultQuotaBytes,
    bytesOf: encodeStoredValue,
    snapshot: () => snapshotOf(deps, storageVersionOf(version)),
    lead: (member) => setEtcdLeader(state, member),
  };
}

/** Returns the TLS alert that Go sends for a missing or invalid client certificate. */
function alertFor(certificate: string | undefined, flags: ProgramCommandLine<'etcd'>, now: number): string | undefined {
  if (!requiresClientCertificate(flags)) return undefined;
  if (certificate === undefined) return 'certificate required';
  const displayed = parseCertificate(certificate);
  if (now > parseTime(displayed.notAfter) || now < parseTime(displayed.notBefore)) return 'expired certificate';
  if (!isTrustedBy(displayed, flags.file('trusted-ca-file') ?? '')) return 'unknown certificate authority';
  return allowsClientAuth(displayed) ? undefined : 'bad certificate';
}

const emptyResponse: WebResponse = { status: 0, body: '' };

/** The gRPC methods that change cluster membership. */
const membershipMethods = /^Cluster\/Member(Add|Remove|Promote|Update)$/;

function handleGrpcCall(
  host: HostState,
  deps: EtcdListenerDeps,
  flags: ProgramCommandLine<'etcd'>,
  { path, body = '{}', headers, certificate, isImagined }: WebRequest,
): EtcdReply<object> {
  const { state } = deps;
  // A predicted (dry-run) request operates on a copy.
  const etcd = isImagined ? new Etcd(copyEtcdState(state.etcd)) : deps.etcd;
  const serving = servingOn(host, { ...deps, etcd }, flags);
  if (!serving) return { code: 'never' };

  const commonName =
    certificate && flags.isOn('client-cert-auth', false) ? parseCertificate(certificate).subject.CN : undefined;
  const reply = handleEtcdRequest({ ...serving, token: headers.token, commonName }, path, JSON.parse(body) as object);
  if (!isImagined && membershipMethods.test(path)) reconcileEtcdQuorum(state, deps.enqueue);
  return reply;
}

/** Returns the listener of the host's etcd on a port, or undefined if etcd does not listen there. */
export function etcdListenerAt(host: HostState, port: number, deps: EtcdListenerDeps): PortListener | undefined {
  const argv = findCommandLine(host, 'etcd');
  const flags = argv && getProgramCommandLine<'etcd'>({ host, arguments: argv });
  const findListenUrl = (flag: 'listen-client-urls' | 'listen-metrics-urls', defaultValue = ''): string | undefined =>
    flags?.list(flag, defaultValue).find((url) => url.endsWith(`:${port}`));
  const url = findListenUrl('listen-client-urls', 'http://localhost:2379') ?? findListenUrl('listen-metrics-urls');
  if (!flags || url === undefined) return undefined;

  const isSecure = url.startsWith('https:');
  const respond = (request: WebRequest): WebResponse => {
    if (isSecure && !request.tls) return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' };
    return handleEtcdHttpRequest(servingOn(host, deps, flags), request);
  };
  return {
    respond,
    converse(request) {
      const { method, tls, certificate } = request;
      if (tls !== isSecure) return emptyResponse;
      if (method === 'tls') return { status: 200, body: flags.file('cert-file') ?? '' };
      if (method !== 'grpc') return emptyResponse;
      const alert = isSecure ? alertFor(certificate, flags, deps.state.sim.now) : undefined;
      return alert === undefined
        ? { status: 200, body: JSON.stringify(handleGrpcCall(host, deps, flags, request)) }
        : { status: 400, body: `remote error: tls: ${alert}` };
    },
  };
}
