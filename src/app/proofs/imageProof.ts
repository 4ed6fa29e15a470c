// Finds the images that a solution leaves in the cluster although no node can pull them.

import type { Cluster } from '#cluster/index.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import type { Json } from '#lib/json.ts';
import { lookUpImage } from '#node/containers/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import type { ProofRun, ProofRuns } from './runs.ts';

const workloads = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch'];

function listContainers({ spec }: Json): Container[] {
  const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec ?? spec;
  return [...(pod?.initContainers ?? []), ...(pod?.containers ?? [])];
}

/** An image that was imported on a node needs no registry. */
function isAvailable(image: string, { state }: Cluster): boolean {
  const found = lookUpImage(image);
  if ('invalid' in found) return false;
  return 'digest' in found || state.hosts.some(({ images }) => images.some(({ names }) => names.includes(found.name)));
}

function listMissingImages(cluster: Cluster, resources: readonly string[]): string[] {
  if (!cluster.transport) return [];

  const { client } = createLabWorld(cluster);
  return resources
    .flatMap((resource): Json[] => client.list(resource))
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .flatMap(listContainers)
    .flatMap(({ image }) => (image && !isAvailable(image, cluster) ? image : []));
}

/**
 * What already fails at the start belongs to the task. Pods are compared separately, because the template of a paused
 * Deployment fails only after the solution has resumed it.
 */
export function listImageProblems(runs: ProofRuns, { cluster }: ProofRun): string[] {
  if (runs.lab.exemptions?.some(({ proof }) => proof === 'images')) return [];

  const added = [['pods'], workloads].flatMap((resources) => {
    const missing = listMissingImages(cluster, resources);
    const intended = missing.length > 0 ? listMissingImages(runs.fork().cluster, resources) : [];
    return missing.filter((image) => !intended.includes(image));
  });
  return [...new Set(added)].map((image) => `The image ${image} cannot be pulled.`);
}
