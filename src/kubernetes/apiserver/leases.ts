// Heartbeats: running components renew their Leases, and kubelets update the heartbeat times of their Nodes. These are
// functions of time, so they are computed on read and never written.
import { deepFreeze, type Json, memoizeFrozen, parseTime } from '#lib/json.ts';
import { formatMicroTime, formatTime, type KubeObject } from '../apimachinery/object.ts';
import type { ResourceDefinition } from '../apis/resources.ts';
import { lastRenewalTime } from '../client/leaderElection.ts';

/** The parts of a Lease that identify its holder. */
export type LeaseIdentity = Pick<KubeObject, 'metadata'> & { spec?: Json };

export const hasHeartbeats = ({ prefix }: ResourceDefinition): boolean =>
  prefix === '/registry/leases/' || prefix === '/registry/minions/';

/**
 * Returns a Lease or Node with current heartbeat times if its holder is running. `renewedEvery` returns the renewal
 * interval of a Lease.
 */
export function withCurrentHeartbeats(
  { prefix }: ResourceDefinition,
  object: KubeObject,
  renewedEvery: (lease: LeaseIdentity) => number | undefined,
  now: () => number,
): KubeObject {
  if (prefix === '/registry/leases/') return withLatestRenewal(object, renewedEvery(object), now());
  return renewedEvery({ metadata: { name: object.metadata.name, namespace: 'kube-node-lease' } })
    ? withLatestNodeReport(object, now())
    : object;
}

/** Returns the Lease with renewTime set to its last renewal before `now`. */
function withLatestRenewal(lease: KubeObject, every: number | undefined, now: number): KubeObject {
  const last = every && lastRenewalTime(lease.spec, every, now);
  return last === undefined || last === parseTime(lease.spec.renewTime)
    ? lease
    : { ...lease, spec: { ...lease.spec, renewTime: formatMicroTime(last) } };
}

/** A kubelet posts its Node's status at this interval even if it has not changed (nodeStatusReportFrequency). */
const nodeStatusReportIntervalMs = 300_000;
/** Only the conditions that the kubelet owns have heartbeats. */
const isKubeletCondition = ({ type }: Json): boolean => type === 'Ready' || type.endsWith('Pressure');

const findLastHeartbeat = memoizeFrozen(({ status }: KubeObject) => {
  const conditions: Json[] = status?.conditions ?? [];
  const times = conditions.filter(isKubeletCondition).map(({ lastHeartbeatTime }) => parseTime(lastHeartbeatTime));
  return { written: Math.max(...times) };
});

/** The latest derived version of each stored Node. Returning the same object lets callers cache what they compute. */
const reportedNodes = new WeakMap<KubeObject, { lastHeartbeatTime: string; node: KubeObject }>();

/** Returns the Node with its heartbeat times set to the kubelet's last report before `now`. */
function withLatestNodeReport(node: KubeObject, now: number): KubeObject {
  const conditions: Json[] = node.status?.conditions ?? [];
  const { written } = findLastHeartbeat(node);
  if (!Number.isFinite(written) || now - written < nodeStatusReportIntervalMs) return node;

  const lastHeartbeatTime = formatTime(
    written + Math.floor((now - written) / nodeStatusReportIntervalMs) * nodeStatusReportIntervalMs,
  );
  const known = reportedNodes.get(node);
  if (known?.lastHeartbeatTime === lastHeartbeatTime) return known.node;

  const reported = deepFreeze({
    ...node,
    status: {
      ...node.status,
      conditions: conditions.map((each) => (isKubeletCondition(each) ? { ...each, lastHeartbeatTime } : each)),
    },
  });
  reportedNodes.set(node, { lastHeartbeatTime, node: reported });
  return reported;
}
