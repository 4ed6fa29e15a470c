// Runs leader election for kube-scheduler and kube-controller-manager. A leader that cannot renew its Lease exits.
// Renewals are derived from the clock, so a leader is reconciled only when a relevant change occurs.

import { formatMicroTime } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import {
  type Client,
  type Component,
  type ComponentContext,
  type Credential,
  recordEvent,
} from '#kubernetes/client/index.ts';
import { credentialFromKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import {
  type LeaderElectionConfig,
  LeaseRequestError,
  lastRenewalTime,
  leasesResource,
  releasedLeaseSpec,
  tryAcquireLease,
} from '#kubernetes/client/leaderElection.ts';
import { toError } from '#lib/errors.ts';
import { type Json, parseTime } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { type Instant, type RequeueAt, seededInt } from '#lib/sim/index.ts';
import {
  type ApiClientStatus,
  findCommandLine,
  findProgramByArgv,
  type HostState,
  type LaunchedProgram,
  type LeaderElectionCandidate,
} from '#linux/host/index.ts';
import { resumeStaticPodProbes } from '#node/kubelet/index.ts';
import { findApiConnectionError } from '../apiServerConnectivity.ts';
import { createLoopbackClient, wasStoppedGracefully } from '../apiServers.ts';
import type { EnqueueReconcile } from '../hostLifecycle.ts';
import {
  type LeaderElectedProgram,
  leaderElectionProcessName,
  listCandidateKeys,
  listLeaderKeys,
  readCandidateOptions,
  usesLeaderElection,
} from './candidates.ts';
import { updateDeniedWatches } from './deniedRequests.ts';

export interface LeaderElectionDeps {
  hosts: readonly HostState[];
  enqueue: EnqueueReconcile;
  server: ApiServer;
}

/** The context for reconciling one candidate. */
interface CandidateContext {
  deps: LeaderElectionDeps;
  host: HostState;
  program: LeaderElectedProgram;
  candidate: LeaderElectionCandidate;
  /** The candidate's running program. */
  running: LaunchedProgram | undefined;
  election: LeaderElectionConfig | undefined;
  context: ComponentContext;
}

/** RBAC resources, watched because a change may affect a candidate's permissions. */
const rbacResources = ['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings'].map(
  (resource) => `${resource}.rbac.authorization.k8s.io`,
);

export const createLeaderElector = (deps: LeaderElectionDeps): Component => ({
  name: leaderElectionProcessName,
  credential: { kind: 'none' },
  watches: [
    {
      resource: leasesResource,
      keys: ({ object }) => (object.metadata.namespace === 'kube-node-lease' ? [] : listCandidateKeys(deps.hosts)),
    },
    ...rbacResources.map((resource) => ({ resource, keys: () => listCandidateKeys(deps.hosts) })),
  ],
  start: () => listCandidateKeys(deps.hosts),
  reconcile(key, context) {
    const [program = '', name] = key.split('/');
    if (!usesLeaderElection(program)) return undefined;

    const host = deps.hosts.find((each) => each.name === name);
    const argv = host && findCommandLine(host, program);
    const candidate = host?.candidates?.[program];
    if (!argv || !candidate) return undefined;

    const { election } = readCandidateOptions(program, { host, arguments: argv });
    return reconcileCandidate({
      deps,
      host,
      program,
      candidate,
      running: findProgramByArgv(host, argv),
      election,
      context,
    });
  },
});

/**
 * Returns the time of the candidate's next attempt: every retry period for the leader, and at a longer, jittered
 * interval for the others.
 */
function nextAttemptTime(
  { identity, startedAt, leads, seen, refusedSince }: LeaderElectionCandidate,
  election: LeaderElectionConfig | undefined,
  now: Instant,
): Instant {
  if (!election || now < startedAt) return Math.max(startedAt, now);
  const isNew = leads === undefined && !seen && refusedSince === undefined;
  if (isNew) return now;
  const every = leads === undefined ? Math.round(election.retryPeriod * 1.6) : election.retryPeriod;
  const since = leads ?? startedAt + seededInt(every, identity);
  return since + Math.ceil((now - since) / every) * every;
}

function reconcileCandidate(candidateContext: CandidateContext): RequeueAt {
  const { candidate, election, context, deps, program } = candidateContext;
  const { now } = context;
  const at = nextAttemptTime(candidate, election, now);
  if (at > now) return at;
  const hasLed = candidate.leads !== undefined;
  try {
    const client = clientOf(candidateContext);
    const until = election && tryAcquireLease(client, election, candidate, now, candidate.refusedSince !== undefined);
    if (until === undefined) return markAsLeader(candidateContext, client, hasLed);
    if (hasLed) return handleLeaseFailure(candidateContext);
    recordElectionStatus(candidateContext, 'synced');
    // While a leader is running, no requeue is needed: its exit triggers a reconcile.
    return listLeaderKeys(deps.hosts).some((leader) => leader.startsWith(`${program}/`)) ? undefined : until;
  } catch (error) {
    if (error instanceof LeaseRequestError) return handleLeaseFailure(candidateContext, error);
    throw error;
  }
}

/** Records the candidate's election status if it has changed. */
function recordElectionStatus(
  { running, context, host, deps }: CandidateContext,
  is: ApiClientStatus['is'],
  reason: Partial<ApiClientStatus> = {},
): void {
  const { run, pod } = running ?? {};
  const last = run?.apiStatuses?.at(-1);
  if (!run || !pod || (last?.is === is && last.error === reason.error)) return;
  run.apiStatuses = [...(run.apiStatuses ?? []), { at: context.now, is, ...reason }];
  // Readiness depends on the election status.
  resumeStaticPodProbes(host, pod, context.now);
  deps.enqueue(`kubelet/${host.name}`, `${pod.namespace}/${pod.name}`);
}

/** On a control plane without containers, the programs have no kubeconfig. */
const credentialOf = ({ program, candidate: { access } }: CandidateContext): Credential =>
  access ? credentialFromKubeconfig(access) : { kind: 'component', user: `system:${program}`, groups: [] };

/** A candidate that reaches the API server gets any other error in the response to its request. */
function findTransportFailure(
  deps: Pick<LeaderElectionDeps, 'hosts' | 'server'>,
  host: HostState,
  { access }: LeaderElectionCandidate,
  isEstablished: boolean,
): string | undefined {
  if (!access) return undefined;
  const credential = credentialFromKubeconfig(access);
  const error = findApiConnectionError({ host, access, credential, requests: [], isEstablished }, deps);
  return error?.layer === 'address' || error?.layer === 'tls' ? error.cause : undefined;
}

/**
 * Returns a client for the candidate's API server, or throws if it is unreachable. The scheduler syncs its informer
 * caches before it joins the election.
 */
function clientOf(candidateContext: CandidateContext): Client {
  const { deps, host, program, candidate, running, context } = candidateContext;
  const isEstablished = candidate.leads !== undefined && candidate.refusedSince === undefined;
  const connectionError = findTransportFailure(deps, host, candidate, isEstablished);
  const isNew = program === 'kube-scheduler' && !running?.run?.apiStatuses?.some(({ is }) => is === 'synced');
  const logMessage = isNew ? 'Failed to watch' : 'Error retrieving lease lock';
  if (connectionError) throw new LeaseRequestError(logMessage, new Error(connectionError));

  const client = (context.as as (credential: Credential) => Client)(credentialOf(candidateContext));
  if (!isNew) return client;

  try {
    client.list('nodes');
  } catch (error) {
    throw new LeaseRequestError(logMessage, toError(error));
  }

  recordElectionStatus(candidateContext, 'synced');
  return client;
}

/** The component names under which the programs record Events. */
const eventSourceNames: Readonly<Record<LeaderElectedProgram, string>> = {
  'kube-controller-manager': 'kube-controller-manager',
  'kube-scheduler': 'default-scheduler',
};

/** Marks the candidate as the leader. Requeues for when its client certificate expires. */
function markAsLeader(candidateContext: CandidateContext, client: Client, hasLed: boolean): RequeueAt {
  const { candidate, election, context, program, deps } = candidateContext;
  delete candidate.refusedSince;
  candidate.leads ??= context.now;
  recordElectionStatus(candidateContext, 'leader', { identity: candidate.identity });
  if (candidate.user) updateDeniedWatches({ ...deps, program }, deps.enqueue);

  const commonFields =
    election && !hasLed ? client.find(leasesResource, election.lock.name, election.lock.namespace) : undefined;
  if (commonFields)
    recordEvent({ ...context, client }, eventSourceNames[program], {
      involvedObject: commonFields,
      type: 'Normal',
      reason: 'LeaderElection',
      message: `${candidate.identity} became leader`,
    });

  const { certificate } = candidate.access ?? {};
  return certificate === undefined ? undefined : parseTime(parseCertificate(certificate).notAfter) + 1_000;
}

/**
 * Handles a failed attempt. A leader retries until the renew deadline and then exits. Other candidates wait for a
 * change.
 */
function handleLeaseFailure(candidateContext: CandidateContext, refusal?: LeaseRequestError): RequeueAt {
  const { candidate, election, context, running, deps, host } = candidateContext;
  const { now } = context;
  const error = refusal?.message;
  const server = refusal && !(refusal.cause instanceof ApiError) ? candidate.access?.server : undefined;
  recordElectionStatus(candidateContext, 'refused', {
    ...(refusal ? { error: refusal.message, says: refusal.logMessage } : {}),
    ...(server ? { server } : {}),
  });

  if (candidate.leads === undefined || !election) return undefined;
  if (candidate.refusedSince === undefined) {
    candidate.refusedSince = now;
    writeFinalLease(createLoopbackClient(deps.server), candidate, now - 1);
  }

  const deadline = candidate.refusedSince + election.renewDeadline;
  if (now < deadline) return deadline;

  recordElectionStatus(candidateContext, 'lost', {
    ...(error === undefined ? {} : { error }),
    ...(server ? { server } : {}),
  });

  if (running?.run && running.pod) {
    running.run.exit = { at: now, code: 1, reason: 'Error' };
    deps.enqueue(`kubelet/${host.name}`, `${running.pod.namespace}/${running.pod.name}`);
  } else delete host.candidates?.[candidateContext.program]; // On a control plane without containers, the program is assumed to be restarted.

  return undefined;
}

/**
 * Persists the last renewal time of a leader that has stopped renewing, or applies `change` if it releases the Lease.
 */
function writeFinalLease(
  past: Client,
  { identity, renewsEvery }: LeaderElectionCandidate,
  now: Instant,
  change?: (spec: Json) => Json,
): void {
  const lease = past.list(leasesResource).find(({ spec }) => spec?.holderIdentity === identity);
  if (!lease) return;
  const { spec } = lease;
  past.replace(leasesResource, {
    ...lease,
    spec: {
      ...spec,
      ...(change?.(spec) ?? { renewTime: formatMicroTime(lastRenewalTime(spec, renewsEvery, now) ?? now) }),
    },
  });
}

/**
 * Called when a candidate's program has exited. The scheduler releases its Lease on graceful shutdown. The controller
 * manager never does, because ControllerManagerReleaseLeaderElectionLockOnExit is disabled.
 */
export function handleCandidateExit(
  server: ApiServer,
  hosts: readonly HostState[],
  [host, program, candidate]: [HostState, LeaderElectedProgram, LeaderElectionCandidate],
): void {
  const now = server.options.now();
  if (candidate.leads === undefined || candidate.refusedSince !== undefined) return;
  const releasesLease =
    program === 'kube-scheduler' &&
    wasStoppedGracefully(host, candidate.run) &&
    !findTransportFailure({ hosts, server }, host, candidate, true);
  writeFinalLease(
    createLoopbackClient(server),
    candidate,
    now,
    releasesLease ? (spec) => releasedLeaseSpec(spec, now) : undefined,
  );
}
