// Seeds a new etcd, and recreates the objects that an API server ensures on each start. A cluster saved by another
// cka-lab version may lack some of them.
import { type ApiServer, acceptCrdNames } from '#kubernetes/apiserver/index.ts';
import { ApiClient, type Transport } from '#kubernetes/client/index.ts';
import { leasesResource } from '#kubernetes/client/leaderElection.ts';
import type { Instant } from '#lib/sim/index.ts';
import { createLoopbackClient } from './apiServers.ts';
import { adoptLeaders } from './election/candidates.ts';
import { postStartHookName, reconcileDefaultObject } from './postStartHook.ts';
import {
  apiServerInitialObjects,
  controllerManagerInitialObjects,
  controlPlaneInitialObjects,
  type InitialObject,
} from './profiles/index.ts';
import type { ClusterState } from './state.ts';

/** The parts of a cluster that bootstrapping uses. */
interface BootstrapTarget {
  readonly server: ApiServer;
  readonly state: ClusterState;
  readonly now: Instant;
  relist(except?: string): void;
  settle(): void;
}

/** Creates the objects through an API server that clients cannot reach yet. */
export function createInitialObjects(server: Transport, objects: readonly InitialObject[], now: Instant): void {
  const as = (manager: string): ApiClient =>
    new ApiClient(server, { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] }, manager);
  for (const { resource, object, manager, statusManager } of objects) {
    const created = as(manager).create(resource, object);
    // Establish the CRD immediately, because later objects may be of its kind.
    if (object.kind === 'CustomResourceDefinition') acceptCrdNames(object.metadata.name, as('kube-apiserver'), now);
    if (object.status)
      as(statusManager).updateStatus(resource, created, (draft) => Object.assign(draft, { status: object.status }));
  }
}

/** Creates the objects that a control plane bootstraps in an empty etcd. */
export const seedEmptyEtcd = ({ server, state }: Pick<BootstrapTarget, 'server' | 'state'>): void =>
  createInitialObjects(
    server,
    [
      ...controlPlaneInitialObjects(state.profile, state.pki, state.sim.now, server.release(), state.hosts),
      ...controllerManagerInitialObjects(server.release()),
    ],
    state.sim.now,
  );

/**
 * Brings a cluster that another build of cka-lab saved up to date with the default objects. An object that was edited
 * stays as it is, because the edit may be a task's fault or the user's answer.
 */
export function reconcileBootstrapObjects(cluster: BootstrapTarget): void {
  // An empty etcd is seeded when its API server first runs, with that server's Service CIDR.
  if (cluster.state.etcd.revision === 1) return;
  adoptLeaders(
    cluster.state.hosts,
    (program) => createLoopbackClient(cluster.server).find(leasesResource, program, 'kube-system'),
    cluster.now,
  );
  // Restart all components too, since their names or watches may have changed between versions. The API server's
  // hook would undo edits.
  cluster.relist(postStartHookName);
  for (const { resource, object, manager } of apiServerInitialObjects(cluster.now, cluster.server.release())) {
    const client = new ApiClient(
      cluster.server,
      { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
      manager,
    );
    const existing = client.find(resource, object.metadata.name, object.metadata.namespace);
    const isEdited = existing?.metadata.managedFields?.some((entry) => entry.manager !== manager);
    if (!isEdited) reconcileDefaultObject(client, resource, object);
  }
  cluster.settle();
}
