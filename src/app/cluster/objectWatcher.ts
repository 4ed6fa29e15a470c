// Keeps the Objects panel up to date. It only reads the cluster that the app already keeps running.
import type { Cluster } from '#cluster/index.ts';
import { ignoreApiError } from '#kubernetes/apimachinery/status.ts';
import { deepEqual } from '#lib/json.ts';
import { findTaskObjects, type ObjectNode, type ObjectQuery } from '#practice/live/dashboard/objects.ts';
import { catchUpQuietly } from './background.ts';
import type { LabLease } from './index.ts';

/** The minimum time between two reads, in milliseconds. A burst of changes then costs two frames per second. */
const readInterval = 500;

/**
 * Returns undefined while the API server is down. It reads the storage instead of sending requests, which would appear
 * in an audit log that the user may be working on.
 */
export function readTaskObjects({ transport, server }: Cluster, query: ObjectQuery): ObjectNode[] | undefined {
  if (!transport) return undefined;
  // The storage cannot decrypt its objects after a mistake in the EncryptionConfiguration.
  return ignoreApiError('InternalError', () =>
    findTaskObjects(query, (resource, namespace) => {
      const definition = server.resourceNamed(resource);
      return definition ? server.storage.list(definition, namespace) : [];
    }),
  );
}

/** Calls `changed` whenever the objects differ. Returns a function that stops watching. */
export function watchTaskObjects(
  lease: LabLease,
  query: ObjectQuery,
  changed: (roots: readonly ObjectNode[] | undefined) => void,
): () => void {
  let seen: { cluster: Cluster; revision: number; programs: string; roots: ObjectNode[] | undefined } | undefined;
  const poll = (): void => {
    if (lease.isStale()) catchUpQuietly(lease);
    if (lease.isStale()) return;

    const { cluster } = lease;
    const { etcd, programs } = cluster.state;
    if (seen?.cluster === cluster && seen.revision === etcd.revision && seen.programs === programs) return;

    const roots = readTaskObjects(cluster, query);
    if (!seen || !deepEqual(roots, seen.roots)) changed(roots);
    seen = { cluster, revision: etcd.revision, programs, roots };
  };
  poll();
  const timer = setInterval(poll, readInterval).unref();
  return () => clearInterval(timer);
}
