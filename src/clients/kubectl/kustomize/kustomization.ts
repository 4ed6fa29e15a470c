// Parses and validates kustomization.yaml, including its deprecated fields.
import { withErrorPrefix } from '#lib/errors.ts';
import { decode } from '#lib/go/unmarshal.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { CommandError } from '../errors.ts';
import { type Kustomization, kustomization as kustomizationShape } from './fields.ts';

const editFix = "Run 'kustomize edit fix' to update your Kustomization automatically.";
const deprecated: readonly [field: keyof Kustomization, instead: string][] = [
  ['bases', 'resources'],
  ['imageTags', 'images'],
  ['commonLabels', 'labels'],
  ['patchesJson6902', 'patches'],
  ['patchesStrategicMerge', 'patches'],
];

const notContent = new Set(['apiVersion', 'kind', 'metadata']);

/** Parses a kustomization, maps deprecated fields to their replacements and returns the deprecation warnings. */
export function readKustomization(
  text: string,
  directory: string,
): { kustomization: Kustomization; warnings: string[] } {
  const read: unknown = withErrorPrefix('invalid Kustomization: ', () => parseYaml(text), CommandError);
  if (read === null) throw new CommandError('kustomization.yaml is empty');

  const kustomization = decode(read, kustomizationShape, { errorPrefix: 'invalid Kustomization: ' });
  if (!Object.keys(kustomization).some((field) => !notContent.has(field)))
    throw new CommandError('kustomization.yaml is empty');

  const warnings = deprecated
    .filter(([field]) => kustomization[field] !== undefined)
    .map(([field, instead]) => `# Warning: '${field}' is deprecated. Please use '${instead}' instead. ${editFix}`);
  const { kind = 'Kustomization', apiVersion } = kustomization;
  const errors: string[] = [];
  if (kind !== 'Kustomization' && kind !== 'Component') errors.push('kind should be Kustomization or Component');

  const version = kind === 'Component' ? 'kustomize.config.k8s.io/v1alpha1' : 'kustomize.config.k8s.io/v1beta1';
  if (apiVersion && apiVersion !== version) errors.push(`apiVersion for ${kind} should be ${version}`);
  if (errors.length > 0)
    throw new CommandError(`Failed to read kustomization file under ${directory}:\n${errors.join('\n')}`);

  return {
    kustomization: {
      ...kustomization,
      resources: [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])],
      images: [...(kustomization.images ?? []), ...(kustomization.imageTags ?? [])],
    },
    warnings,
  };
}
