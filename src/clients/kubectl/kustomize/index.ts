// The kustomize entry point: builds a kustomization directory into its final manifests.

import { CommandError } from '../errors.ts';
import { toSlashes } from '../kubeconfig/paths.ts';
import { configMapHash, secretHash } from '../verbs/create/hash.ts';
import { accumulate, type KustomizeTarget, loadKustomization } from './accumulate.ts';
import { fixBackReferences } from './backReferences.ts';
import { printResource } from './documents.ts';
import type { Kustomization } from './fields.ts';
import { assertDirectory, type KustomizeEnvironment, resolveKustomizePath } from './files.ts';
import { sortInLegacyOrder } from './order.ts';
import { cloneRepository, isRepository } from './remote.ts';
import { type KustomizeResource, storePreviousId } from './resource.ts';

/** Appends a content hash to the names of generated objects, so that changed content yields a new object. */
function addHashes(resources: readonly KustomizeResource[]): void {
  for (const resource of resources) {
    if (!resource.needsHash) continue;
    const { object } = resource;
    storePreviousId(resource);
    // Unlike `kubectl create`, kustomize excludes the name and `immutable` from the hash.
    const { immutable: _, ...rest } = object;
    const content = { ...rest, metadata: { name: '' } };
    object.metadata.name = `${object.metadata.name}-${object.kind === 'Secret' ? secretHash(content) : configMapHash(content)}`;
  }
}

function sortResources(resources: KustomizeResource[], { sortOptions }: Kustomization): KustomizeResource[] {
  const order = sortOptions ? sortOptions.order : 'legacy';
  if (order !== 'fifo' && order !== 'legacy')
    throw new CommandError("the field 'sortOptions.order' must be one of [fifo, legacy]");
  if (order === 'fifo' && sortOptions?.legacySortOptions)
    throw new CommandError(
      "the field 'sortOptions.legacySortOptions' is set but the selected sort order is 'fifo', not 'legacy'",
    );
  return order === 'fifo' ? resources : sortInLegacyOrder(resources, sortOptions?.legacySortOptions);
}

/** Builds a kustomization directory and returns the resulting YAML documents. */
export function buildKustomization(environment: KustomizeEnvironment, pathArgument: string): string {
  if (isRepository(pathArgument)) {
    const clone = cloneRepository(environment, pathArgument);
    return buildKustomization(clone.environment, clone.path);
  }

  const directory = toSlashes(environment, pathArgument);
  const path = resolveKustomizePath(environment.cwd, directory);
  assertDirectory(environment, path, directory);

  const root: KustomizeTarget = { environment, path, from: [] };
  const kustomization = loadKustomization(root);
  const resources: KustomizeResource[] = [];
  accumulate(root, kustomization, resources);
  addHashes(resources);
  fixBackReferences(resources);

  return sortResources(resources, kustomization).map(printResource).join('---\n');
}
