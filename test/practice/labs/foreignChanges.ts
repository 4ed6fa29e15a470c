// Detects a lab's changes to objects that it does not own, for labs that can run on a real cluster.

import { Cluster } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { builtInApiOf, formatGroupResource } from '#kubernetes/apis/resources.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { Lab, LabCluster } from '#practice/labs/index.ts';
import type { ClusterObjectRef } from '#practice/progress/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { dryRunLab } from '#practice/session/real/dryRun.ts';
import { namespacesIn } from '#practice/session/real/guard.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { currentRelease } from '#releases/index.ts';
import { initialClusterState, prepareLabCached } from './learner.ts';

/** Resources that cluster components write continuously. */
const volatileResources = new Set([
  'events',
  'events.events.k8s.io',
  'leases.coordination.k8s.io',
  'componentstatuses',
]);
const listed = [
  ...new Set(
    builtInApiOf(currentRelease)
      .resources.filter(({ verbs }) => verbs.includes('list'))
      .map(formatGroupResource),
  ),
].filter((name) => !volatileResources.has(name));

/** Strips the status and the server-managed metadata. */
function stripServerFields({ status: _, metadata, ...rest }: KubeObject): Json {
  const { resourceVersion: __, managedFields: ___, generation: ____, ...own } = metadata;
  return { ...rest, metadata: own };
}

const keyOf = ({ resource, namespace = '', name }: ClusterObjectRef): string => `${resource}/${namespace}/${name}`;

function objectsOutsideNamespaces({ client }: LabCluster, namespaces: ReadonlySet<string>): Map<string, Json> {
  const objects = listed.flatMap((resource) => client.list(resource).map((object) => [resource, object] as const));
  const others = objects.filter(
    ([resource, { metadata }]) =>
      !namespaces.has(resource === 'namespaces' ? metadata.name : (metadata.namespace ?? '')),
  );
  return new Map(
    others.map(([resource, object]) => [keyOf({ resource, ...object.metadata }), stripServerFields(object)]),
  );
}

/**
 * Returns the existing objects that the solution changed or deleted. Throws if the setup would affect objects outside
 * the lab.
 */
export async function findModifiedObjects(lab: Lab): Promise<string[]> {
  const { setupObjects: made } = dryRunLab(lab, initialClusterState(lab.profile));
  const namespaces = new Set(namespacesIn(made));
  const cluster = new Cluster(prepareLabCached(lab).state, false);
  const before = objectsOutsideNamespaces(createLabWorld(cluster), namespaces);
  await runScript(cluster, lab.solution);
  const after = objectsOutsideNamespaces(createLabWorld(cluster), namespaces);
  const own = new Set(made.map(keyOf));
  return [...before].flatMap(([name, object]) => (own.has(name) || deepEqual(object, after.get(name)) ? [] : [name]));
}
