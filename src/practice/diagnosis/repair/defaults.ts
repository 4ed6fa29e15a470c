// Reduces a stored object to the fields that a manifest needs.
import type { ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import { createLabWorld } from '../../runner/world.ts';
import { toManifest, toWritten } from '../compare/objects.ts';
import { forkCluster } from '../scripts.ts';

const dryRun = [
  'create',
  '--dry-run=server',
  '--validate=false',
  '--show-managed-fields',
  '-ojson',
  '-f',
  'object.json',
];

/** Omits each field that the user's `own` manifest lacks, if the API server creates the same object without it. */
export function omitDefaults(state: ClusterState, object: KubeObject, own: Json): KubeObject {
  const world = createLabWorld(forkCluster(state));
  const reduced = deepCopy(object);
  const create = (): Json => {
    const { status, stdout } = world.kubectl(dryRun, { 'object.json': JSON.stringify(toManifest(reduced)) });
    return status === 0 ? toWritten(JSON.parse(stdout)) : undefined;
  };
  const expected = create();

  const prune = (parent: Json, written: Json): void => {
    if (typeof parent !== 'object' || parent === null) return;
    const hasFields: boolean = !Array.isArray(parent);
    for (const [key, value] of Object.entries(parent)) {
      if (hasFields && written?.[key] === undefined) {
        // Unlike a deletion, this keeps the position of a field that turns out to be needed.
        parent[key] = undefined;
        if (deepEqual(create(), expected)) {
          delete parent[key];
          continue;
        }
        parent[key] = value;
      }
      prune(value, written?.[key]);
    }
  };
  if (expected) prune(reduced, own);
  return reduced;
}
