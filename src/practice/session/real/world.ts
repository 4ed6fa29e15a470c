// Adapts a real cluster for labs. It is accessed through its API in real time; its hosts are inaccessible and it cannot
// be forked.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiClient, type Client, type Transport } from '#kubernetes/client/index.ts';
import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import type { ClusterObjectRef } from '../../progress/index.ts';
import type { RealClusterWorld } from '../../labs/index.ts';
import { namespacesIn } from './guard.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { ProgramClock } from '../../terminal/scripts/process.ts';
import { runKubectlAsAdmin } from '../../runner/world.ts';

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
/** Time for controllers to start reacting. */
const controllerGracePeriod = 3_000;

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

/** Whether a Pod's state is still changing. An unscheduled Pod or a Pod in back-off counts as stable. */
function isPodInTransition({ metadata, spec, status = {} }: KubeObject): boolean {
  if (metadata.deletionTimestamp) return true;
  const hasCondition = (type: string): boolean =>
    (status.conditions ?? []).some((condition: Json) => condition.type === type && condition.status === 'True');
  const isBackingOff = (status.containerStatuses ?? []).some(({ state }: Json) =>
    /BackOff$/.test(state?.waiting?.reason ?? ''),
  );
  const isOver = status.phase === 'Succeeded' || status.phase === 'Failed';
  return (
    hasCondition('PodScheduled') &&
    !isOver &&
    !isBackingOff &&
    !(hasCondition('Ready') && spec.restartPolicy === 'Always')
  );
}

/** `ownObjects` returns what the lab created. Only its namespaces are waited on, because others may never settle. */
export function realWorld(
  server: RealServer,
  transport: Transport,
  ownObjects: () => readonly ClusterObjectRef[],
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
    settle(limit) {
      if (namespaces().length > 0) server.sleep(controllerGracePeriod);
      while (server.now() < limit && isMoving()) server.sleep(pollInterval);
    },
    kubectl: (argv, files) =>
      runKubectlAsAdmin({ kubeconfig, connect: () => transport, time, timeout: commandTimeout }, argv, files),
    shell: (host) => ({ status: 1, stdout: '', stderr: `cannot access host ${host} on a real cluster` }),
    script: ({ name }) => ({ status: 1, output: `cannot run ${name} on a real cluster` }),
    reboot: () => {},
    fork: () => world,
    forkShell: (host) => (text) => world.shell(host, text),
  };
  return world;
}
