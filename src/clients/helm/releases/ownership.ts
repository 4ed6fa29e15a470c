// Checks whether a release may adopt objects that already exist in the cluster.
import { withErrorPrefix } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import type { HelmKubeClient, ResourceInfo } from '../kube/client.ts';
import type { HelmRelease } from './release.ts';

function validateMetadataValue(set: Json, key: string, expected: string): string | undefined {
  const found = set?.[key];
  if (found === undefined) return `missing key ${JSON.stringify(key)}: must be set to ${JSON.stringify(expected)}`;
  return found === expected
    ? undefined
    : `key ${JSON.stringify(key)} must equal ${JSON.stringify(expected)}: current value is ${JSON.stringify(found)}`;
}

function validateOwnership(
  { metadata }: Json,
  { name, namespace }: Pick<HelmRelease, 'name' | 'namespace'>,
): string | undefined {
  const label = validateMetadataValue(metadata.labels, 'app.kubernetes.io/managed-by', 'Helm');
  const annotations = [
    validateMetadataValue(metadata.annotations, 'meta.helm.sh/release-name', name),
    validateMetadataValue(metadata.annotations, 'meta.helm.sh/release-namespace', namespace),
  ];
  const problems = [
    ...(label ? [`label validation error: ${label}`] : []),
    ...annotations.flatMap((each) => (each ? [`annotation validation error: ${each}`] : [])),
  ];
  return problems.length > 0 ? `invalid ownership metadata; ${problems.join('; ')}` : undefined;
}

/**
 * Returns the resources that already exist. Throws if one is not owned by this release, unless `takeOwnership` is set.
 */
export function findAdoptableResources(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  release: Pick<HelmRelease, 'name' | 'namespace'>,
  takeOwnership: boolean,
): ResourceInfo[] {
  return infos.filter((info) => {
    const { generateName } = info.object.metadata;
    if (info.name && generateName) throw new Error('metadata.name and metadata.generateName cannot both be set');
    if (generateName) return false;

    const description = `${info.mapping.kind} ${JSON.stringify(info.name)} in namespace ${JSON.stringify(info.namespace)}`;
    const live: Json | undefined = withErrorPrefix(
      `could not get information about the resource ${description}: `,
      () => cluster.find(info),
    );
    const problem = live && !takeOwnership ? validateOwnership(live, release) : undefined;
    if (problem) throw new Error(`${description} exists and cannot be imported into the current release: ${problem}`);

    return live !== undefined;
  });
}
