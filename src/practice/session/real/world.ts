// Adapts a real cluster for labs. It is accessed through its API in real time; its hosts are inaccessible and it cannot
// be forked.
import { ApiClient, type Client, type Transport, toApiError } from '#kubernetes/client/index.ts';
import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { RealClusterWorld } from '../../labs/index.ts';
import type { ClusterObjectRef } from '../../progress/index.ts';
import { runKubectlAsAdmin } from '../../runner/world.ts';
import type { ProgramClock } from '../../terminal/scripts/process.ts';
import { namespacesIn } from './guard.ts';
import { isPodInTransition, PodWatcher } from './podWatcher.ts';

/** The API server that the user's kubeconfig points to. The transport adds the credentials to each request. */
export interface RealServer {
  /** The absolute path of the kubeconfig file. */
  kubeconfig: string;
  context: string;
  server: string;
  /** True if the kubeconfig disables certificate verification, so the server could be impersonated. */
  isUnverified?: boolean;
  transport: Transport;
  /** The wall-clock time. */
  now(): Instant;
  /** Blocks for this long in real time. */
  sleep(milliseconds: number): void;
}

export const clientOf = (transport: Transport): Client => new ApiClient(transport, { kind: 'none' }, 'cka-lab');

const pollInterval = 500;
/** A command that waits longer than this is assumed to be stuck. */
const commandTimeout = 5 * 60_000;

/** A placeholder kubeconfig: the transport supplies the real credentials. */
const kubeconfig = formatKubeconfig({
  server: 'https://cluster',
  authority: '',
  cluster: 'cluster',
  user: 'cka-lab',
  credential: { token: 'none' },
});

/** A real-time clock. Changes are detected by polling. */
const realTime = ({ now, sleep }: RealServer): ProgramClock => ({
  get now() {
    return now();
  },
  advance: (until) => sleep(Math.max(0, until - now())),
  step(until) {
    sleep(Math.max(0, Math.min(pollInterval, until - now())));
    return true;
  },
});

const serviceAccountTimeout = 60_000;

/**
 * Returns a transport on which creating a Namespace waits for its default ServiceAccount. Until a busy controller manager
 * has created that, the API server rejects Pods.
 */
export function awaitingServiceAccounts({ transport, now, sleep }: RealServer): Transport {
  return {
    poll: (cursor) => transport.poll(cursor),
    request(request) {
      const response = transport.request(request);
      if (request.path !== '/api/v1/namespaces' || response.code !== 201 || request.query?.dryRun) return response;
      const path = `${request.path}/${response.body.metadata.name}/serviceaccounts/default`;
      const isMissing = () => transport.request({ method: 'GET', path, credential: request.credential }).code === 404;
      for (const limit = now() + serviceAccountTimeout; isMissing() && now() < limit;) sleep(pollInterval);
      return response;
    },
  };
}

/**
 * Runs the grader, and throws the first failure of a request other than a 404. The checks report such a failure as a
 * finding, because the user can break a simulated API server. On a real cluster, it says nothing about the answer.
 */
export function requireResponses<Result>(transport: Transport, grade: (watched: Transport) => Result): Result {
  let failure: unknown;
  const request: Transport['request'] = (sent) => {
    try {
      if (failure) throw failure;
      const response = transport.request(sent);
      if (response.code >= 400 && response.code !== 404) throw toApiError(response);
      return response;
    } catch (error) {
      failure = error;
      throw error;
    }
  };

  const result = grade({ poll: (cursor) => transport.poll(cursor), request });
  if (failure) throw failure;
  return result;
}

/**
 * `ownObjects` returns what the lab created. Only its namespaces are waited on, because others may never settle. `report`
 * receives what `settle` is waiting for.
 */
export function realWorld(
  server: RealServer,
  transport: Transport,
  ownObjects: () => readonly ClusterObjectRef[],
  report: (text: string) => void = () => {},
): RealClusterWorld {
  const client = clientOf(transport);
  const time = realTime(server);
  const namespaces = (): string[] => namespacesIn(ownObjects());
  const isMoving = (): boolean =>
    namespaces().some((namespace) => client.list('pods', { namespace }).some(isPodInTransition));
  const world: RealClusterWorld = {
    isMoving,
    ownObjects,
    get now() {
      return server.now();
    },
    client,
    hosts: [],
    past: undefined,
    record: () => {},
    advance: time.advance,
    retryNow: () => {},
    settle: (limit) => watcher.settle(limit),
    kubectl: (argv, files) =>
      runKubectlAsAdmin({ kubeconfig, connect: () => transport, time, timeout: commandTimeout }, argv, files),
    shell: (host) => ({ status: 1, stdout: '', stderr: `cannot access host ${host} on a real cluster` }),
    script: ({ name }) => ({ status: 1, output: `cannot run ${name} on a real cluster` }),
    reboot: () => {},
    fork: () => world,
    forkShell: (host) => (text) => world.shell(host, text),
  };
  const watcher = new PodWatcher(world, report);
  return world;
}
