// Predicts the objects that a lab would create on a real cluster by running its setup on a simulated cluster with the
// same restrictions.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { givenFilesOf, type Lab, type LabCluster, PreparationError, prepareLab } from '../../labs/index.ts';
import type { ClusterObjectRef } from '../../progress/index.ts';
import { candidateHome, writeFilesToBase } from '../../runner/userFiles.ts';
import { createLabWorld } from '../../runner/world.ts';
import { SessionError } from '../sessionStore.ts';
import { namespacesIn, RealClusterGuard } from './guard.ts';

export interface LabDryRun {
  setupObjects: readonly ClusterObjectRef[];
  /** The cluster-scoped objects that the task requires the user to create. */
  taskObjects: readonly ClusterObjectRef[];
  /** The images that the setup's Pods would pull. */
  images: readonly string[];
}

/** Takes ownership of the given state and mutates it. */
export function dryRunLab(lab: Lab, initialState: ClusterState): LabDryRun {
  const fence = new RealClusterGuard('rehearsal');
  const cluster = new Cluster(initialState, false);
  const world = createLabWorld(cluster, { around: (server) => fence.around(server) });
  try {
    prepareLab(lab, world);
  } catch (error) {
    if (error instanceof PreparationError)
      throw new SessionError(
        `${lab.id} cannot be prepared on a real cluster: ${error.reason.replace(/^error: /, '').split('\n')[0]}.`,
      );
    throw error;
  }

  const namespaces = namespacesIn(fence.created);
  const pods = namespaces.flatMap((namespace) => world.client.list('pods', { namespace }));
  const images = pods.flatMap(({ spec }) =>
    [...(spec.initContainers ?? []), ...spec.containers].map(({ image }) => image as string),
  );
  writeFilesToBase(cluster.state.base, givenFilesOf(lab));
  return {
    setupObjects: [...fence.created],
    taskObjects: findObjectsCreatedBy(lab.solution, world),
    images: [...new Set(images)].sort(),
  };
}

/** Runs a script and returns the cluster-scoped objects that it created. */
function findObjectsCreatedBy(script: string, world: LabCluster): ClusterObjectRef[] {
  const before = new Set(listUserClusterObjects(world).map(({ uid }) => uid));
  world.shell('base', `cd ${candidateHome}\n${script}`);
  return listUserClusterObjects(world).flatMap(({ uid, ...name }) => (before.has(uid) ? [] : [name]));
}

/** Lists the cluster-scoped objects managed by kubectl, which excludes those created by controllers. */
function listUserClusterObjects({ client, kubectl }: LabCluster): (ClusterObjectRef & { uid: string | undefined })[] {
  const resources = kubectl(['api-resources', '--namespaced=false', '--verbs=create,list', '-o', 'name'], {})
    .stdout.split('\n')
    .filter(Boolean);
  return resources.flatMap((resource) =>
    client
      .list(resource)
      .flatMap(({ metadata: { name, uid, managedFields = [] } }) =>
        managedFields.some(({ manager }) => String(manager).startsWith('kubectl')) ? [{ resource, name, uid }] : [],
      ),
  );
}
