// Summarizes a Pod for the dashboard: its kubectl status, its health and the cause of any problem.
import type { Json } from '#lib/json.ts';
import type { DashboardTableRow } from './table.ts';

/** `done` means completed successfully; `waiting` may still start without intervention. */
export type DashboardHealth = 'fine' | 'done' | 'waiting' | 'ending' | 'broken';

export interface DashboardPodSummary {
  kind: 'pod';
  id: string;
  namespace: string;
  name: string;
  /** The STATUS column of `kubectl get pods`, or NotReady if containers are running but not ready. */
  status: string;
  /** The READY column, such as `1/1`. */
  ready: string;
  restarts: string;
  age: string;
  ip: string;
  health: DashboardHealth;
  /** The message that Kubernetes reports for an unhealthy Pod. */
  why?: string;
}

const healthByStatus: Readonly<Record<string, DashboardHealth>> = {
  Running: 'fine',
  Completed: 'done',
  Succeeded: 'done',
  Terminating: 'ending',
};
const waitingStatusPattern = /^(Pending|ContainerCreating|PodInitializing|SchedulingGated|NotReady|Init:\d+\/\d+)$/;

const healthOf = (status: string): DashboardHealth =>
  healthByStatus[status] ?? (waitingStatusPattern.test(status) ? 'waiting' : 'broken');

const isFullyReady = (ready: string): boolean => {
  const [some, all] = ready.split('/');
  return some === all;
};

/**
 * Returns the first available explanation: a container's waiting message, the Pod's status message, a false condition's
 * message or an exit code.
 */
function findProblemMessage({ status = {} }: Json): string | undefined {
  const containers: Json[] = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const ended = containers
    .map(({ state, lastState }) => state?.terminated ?? lastState?.terminated)
    .find((terminated) => terminated?.exitCode);
  return (
    containers.map(({ state }) => state?.waiting?.message).find(Boolean) ||
    status.message ||
    (status.conditions ?? []).find((condition: Json) => condition.status === 'False' && condition.message)?.message ||
    (ended && `exit code ${ended.exitCode}`) ||
    undefined
  );
}

export function summarizePod({ object, cells }: DashboardTableRow): DashboardPodSummary {
  const { ready = '', restarts = '', age = '', ip = '' } = cells;
  const status = cells.status === 'Running' && !isFullyReady(ready) ? 'NotReady' : (cells.status ?? '');
  const health = healthOf(status);
  const why = health === 'fine' || health === 'done' ? undefined : findProblemMessage(object);
  const { uid, namespace, name } = object.metadata;
  return { kind: 'pod', id: uid, namespace, name, status, ready, restarts, age, ip, health, ...(why ? { why } : {}) };
}
