// CSI drivers on a node. A node-driver-registrar sidecar registers each driver with the kubelet, which publishes it in
// the node's CSINode.

import type { Node } from '#kubernetes/apis/types.ts';
import type { ComponentContext } from '#kubernetes/client/index.ts';
import { deepEqual } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, listComponentRuns, nodeNameOf, parseArgvFlags } from '#linux/host/index.ts';
import { isRunning } from './podSyncContext.ts';

interface Driver {
  name: string;
  nodeID: string;
}

const topologyKey = 'topology.hostpath.csi/node';
const nodeAnnotation = 'csi.volume.kubernetes.io/nodeid';

/** The host directory in which the driver stores a volume. */
export const csiVolumeDirectory = (handle: string): string => `/var/lib/csi-hostpath-data/${handle}`;

/** The drivers that are currently registered on the node. */
export function driversOn(host: HostState, now: Instant): Driver[] {
  if (!listComponentRuns(host).some(({ component }) => component === 'csi-hostpath')) return [];
  return Object.values(host.pods).flatMap(({ containers }) => {
    const runs = Object.values(containers).flatMap((slot) =>
      slot.run?.component && isRunning(slot, now) ? [slot.run] : [],
    );
    const driver = runs.find(({ component }) => component === 'csi-hostpath');
    if (!driver || !runs.some(({ component }) => component === 'csi-node-driver-registrar')) return [];
    const flags = parseArgvFlags(driver.argv);
    return [
      { name: flags.get('drivername') ?? 'hostpath.csi.k8s.io', nodeID: flags.get('nodeid') ?? nodeNameOf(host) },
    ];
  });
}

/**
 * Syncs the CSINode. A node without drivers also gets one, to distinguish it from a node that has not reported its
 * drivers yet.
 */
export function registerDrivers(host: HostState, node: Node, { client, now }: ComponentContext): void {
  const found = driversOn(host, now);
  const drivers = found.length > 0 ? found.map((driver) => ({ ...driver, topologyKeys: [topologyKey] })) : null;
  const known = client.find('csinodes.storage.k8s.io', nodeNameOf(host));
  if (!known) {
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: nodeNameOf(host), uid: node.metadata.uid }];
    client.create('csinodes.storage.k8s.io', {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSINode',
      metadata: { name: nodeNameOf(host), ownerReferences },
      spec: { drivers },
    });
  } else if (!deepEqual(known.spec.drivers ?? null, drivers))
    client.update('csinodes.storage.k8s.io', known, (draft) => Object.assign(draft.spec, { drivers }));
  annotateNode(node, found, client);
  if (drivers) host.csiDrivers = drivers.map(({ name }) => name);
  else delete host.csiDrivers;
}

/** Annotates the Node with each driver's node ID, and adds the topology label that ties volumes to the node. */
function annotateNode(known: Node, drivers: readonly Driver[], client: ComponentContext['client']): void {
  const ids =
    drivers.length > 0
      ? JSON.stringify(Object.fromEntries(drivers.map((driver) => [driver.name, driver.nodeID])))
      : undefined;
  if (known.metadata.annotations?.[nodeAnnotation] === ids) return;
  const node = client.find('nodes', known.metadata.name);
  if (!node) return;
  client.update('nodes', node, (draft) => {
    const { [nodeAnnotation]: _, ...others } = draft.metadata.annotations ?? {};
    draft.metadata.annotations = { ...others, ...(ids === undefined ? {} : { [nodeAnnotation]: ids }) };
    for (const { nodeID } of drivers) draft.metadata.labels = { ...draft.metadata.labels, [topologyKey]: nodeID };
  });
}
