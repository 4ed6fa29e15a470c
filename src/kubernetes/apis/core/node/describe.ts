// The output of `kubectl describe node`.
import { tryOr } from '#lib/errors.ts';
import { ApiError, ignoreApiError } from '../../../apimachinery/status.ts';
import { writeConditionsWithProbeTime } from '../../describe/conditions.ts';
import type { DescribeReader, Describer, EventReference } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { toEventReference } from '../../describe/events.ts';
import { orUnset, sortedKeys, writeLabelsAndAnnotations } from '../../describe/metadata.ts';
import { writeTaints } from '../../describe/scheduling.ts';
import { formatQuantityCell } from '../../support/quantities.ts';
import type { Lease, Node, NodeStatus, NodeSystemInfo, Pod } from '../../types.ts';
import { writeAllocated } from './allocated.ts';
import { nodeRoles } from './index.ts';

function writeLease(out: DescribeWriter, reader: DescribeReader, name: string): void {
  let lease: Lease;
  try {
    lease = reader.get('leases.coordination.k8s.io', name, 'kube-node-lease');
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    out.field('Lease', `Failed to get lease: ${error.message}`);
    return;
  }

  const { holderIdentity, acquireTime, renewTime } = lease.spec ?? {};
  const timeOrUnset = (time: string | null | undefined): string => (time ? out.time(time) : '<unset>');
  out.heading('Lease');
  out.field('HolderIdentity', orUnset(holderIdentity), 1);
  out.field('AcquireTime', timeOrUnset(acquireTime), 1);
  out.field('RenewTime', timeOrUnset(renewTime), 1);
}

function writeAmounts(out: DescribeWriter, label: string, amounts: NodeStatus['capacity']): void {
  const names = sortedKeys(amounts);
  if (names.length > 0) out.heading(label);
  for (const name of names) out.field(name, formatQuantityCell(amounts?.[name]), 1);
}

const systemInfo: readonly (readonly [label: string, field: keyof NodeSystemInfo])[] = [
  ['Machine ID', 'machineID'],
  ['System UUID', 'systemUUID'],
  ['Boot ID', 'bootID'],
  ['Kernel Version', 'kernelVersion'],
  ['OS Image', 'osImage'],
  ['Operating System', 'operatingSystem'],
  ['Architecture', 'architecture'],
  ['Container Runtime Version', 'containerRuntimeVersion'],
  ['Kubelet Version', 'kubeletVersion'],
];

const shownPools = 10;

/** Writes the node-local ResourceSlices by driver and pool. The section is omitted if they cannot be listed. */
function writeDevices(out: DescribeWriter, reader: DescribeReader, name: string): void {
  const pools = new Map<string, { driver: string; pool: string; slices: number; devices: number }>();
  const fieldSelector = `spec.nodeName=${name}`;
  for (const { spec } of tryOr(() => reader.list('resourceslices.resource.k8s.io', { fieldSelector }), [])) {
    const key = `${spec.driver}/${spec.pool.name}`;
    const sum = pools.get(key) ?? { driver: spec.driver, pool: spec.pool.name, slices: 0, devices: 0 };
    pools.set(key, { ...sum, slices: sum.slices + 1, devices: sum.devices + (spec.devices?.length ?? 0) });
  }

  if (pools.size === 0) return;
  out.heading('Node-Local ResourceSlices');
  out.titles(1, 'Driver', 'Pool', 'Slices', 'Devices');

  const keys = [...pools.keys()].sort();
  for (const key of keys.slice(0, shownPools)) out.row(1, ...Object.values(pools.get(key) ?? {}));
  if (keys.length > shownPools) out.row(1, `...and ${keys.length - shownPools} more pools`);
}

/** Returns the node's non-terminated Pods, or undefined if listing them is forbidden. */
function podsOn(reader: DescribeReader, name: string): Pod[] | undefined {
  return ignoreApiError('Forbidden', () =>
    reader.list('pods', { fieldSelector: `spec.nodeName=${name},status.phase!=Failed,status.phase!=Succeeded` }),
  );
}

function writeSystem(out: DescribeWriter, { spec = {}, status = {} }: Node): void {
  out.heading('System Info');
  for (const [label, field] of systemInfo) out.field(label, status.nodeInfo?.[field] ?? '', 1);
  if (spec.podCIDR) out.field('PodCIDR', spec.podCIDR);
  if (spec.podCIDRs?.length) out.field('PodCIDRs', spec.podCIDRs.join(','));
  if (spec.providerID) out.field('ProviderID', spec.providerID);
}

/** The kubelet records Events with the node name as the UID. */
const eventsOf = (node: Node): EventReference[] => [
  toEventReference(node),
  { ...toEventReference(node), uid: node.metadata.name },
];

export const nodeDescriber: Describer<Node> = {
  resource: 'nodes',
  events: eventsOf,
  describe(node, out, { reader, now }) {
    const { metadata, spec = {}, status = {} } = node;
    const pods = podsOn(reader, metadata.name);
    out.field('Name', metadata.name);
    out.field('Roles', nodeRoles(node));
    writeLabelsAndAnnotations(out, node);
    out.field('CreationTimestamp', out.time(metadata.creationTimestamp));
    writeTaints(out, spec.taints);
    out.field('Unschedulable', spec.unschedulable ?? false);
    writeLease(out, reader, metadata.name);
    writeConditionsWithProbeTime(out, status.conditions, 'LastHeartbeatTime');
    out.heading('Addresses');
    for (const { type, address } of status.addresses ?? []) out.field(type, address, 1);
    writeAmounts(out, 'Capacity', status.capacity);
    writeAmounts(out, 'Allocatable', status.allocatable);
    writeDevices(out, reader, metadata.name);
    writeSystem(out, node);
    if (pods) writeAllocated(out, pods, status, now);
    else out.field('Pods', 'not authorized');
  },
};
