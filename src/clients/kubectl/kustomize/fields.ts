// The types of a kustomization, modeled on kustomize's Go types.
import {
  anything,
  bool,
  type Decoded,
  integer,
  list,
  map,
  namedString,
  type Shape,
  string,
  struct,
} from '#lib/go/unmarshal.ts';

const stringFields = <Name extends string>(...names: Name[]): Record<Name, Shape<string>> =>
  Object.fromEntries(names.map((name) => [name, string])) as Record<Name, Shape<string>>;
const strings = list(string);
const labels = map(string);

const gvk = struct('resid.Gvk', stringFields('group', 'version', 'kind'));
const id = struct('resid.ResId', stringFields('name', 'namespace'), gvk);
const selector = struct('types.Selector', stringFields('annotationSelector', 'labelSelector'), id);
const generatorOptions = struct('types.GeneratorOptions', {
  labels,
  annotations: labels,
  disableNameSuffixHash: bool,
  immutable: bool,
});
const sources = struct('types.KvPairSources', { literals: strings, files: strings, envs: strings, env: string });
const generator = struct(
  'types.GeneratorArgs',
  { ...stringFields('namespace', 'name', 'behavior'), options: generatorOptions },
  sources,
);
const patch = struct('types.Patch', {
  ...stringFields('path', 'patch'),
  target: selector,
  options: struct('types.PatchArgs', { allowNameChange: bool, allowKindChange: bool }),
});
const fieldSpec = struct('types.FieldSpec', { path: string, create: bool }, gvk);
const fieldOptions = struct('types.FieldOptions', {
  ...stringFields('delimiter', 'encoding'),
  index: integer('int'),
  create: bool,
});
const targetSelector = struct('types.TargetSelector', {
  select: selector,
  reject: list(selector),
  fieldPaths: strings,
  options: fieldOptions,
});
export const replacement = struct('types.Replacement', {
  source: struct('types.SourceSelector', { fieldPath: string, options: fieldOptions }, id),
  sourceValue: string,
  targets: list(targetSelector),
});
const image = struct('types.Image', stringFields('name', 'newName', 'tagSuffix', 'newTag', 'digest'));
const replacementField = struct('types.ReplacementField', { path: string }, replacement);
const replica = struct('types.Replica', { name: string, count: integer('int64') });
const label = struct('types.Label', {
  pairs: labels,
  includeSelectors: bool,
  includeTemplates: bool,
  fields: list(fieldSpec),
});

const helmChart = struct('types.HelmChart', {
  ...stringFields(
    'name',
    'version',
    'repo',
    'releaseName',
    'namespace',
    'valuesFile',
    'valuesMerge',
    'kubeVersion',
    'nameTemplate',
  ),
  additionalValuesFiles: strings,
  valuesInline: map(anything),
  apiVersions: strings,
  includeCRDs: bool,
  skipHooks: bool,
  skipTests: bool,
  debug: bool,
  devel: bool,
});
const legacyHelmChart = struct('types.HelmChartArgs', {
  ...stringFields(
    'chartName',
    'chartVersion',
    'chartRepoUrl',
    'chartHome',
    'chartRepoName',
    'helmBin',
    'helmHome',
    'values',
    'valuesMerge',
    'releaseName',
    'releaseNamespace',
  ),
  valuesLocal: map(anything),
  extraArgs: strings,
});

export const kustomization = struct('types.Kustomization', {
  ...stringFields('apiVersion', 'kind', 'namePrefix', 'nameSuffix', 'namespace'),
  metadata: anything,
  openapi: labels,
  commonLabels: labels,
  labels: list(label),
  commonAnnotations: labels,
  patchesStrategicMerge: list(namedString('types.PatchStrategicMerge')),
  patchesJson6902: list(patch),
  patches: list(patch),
  images: list(image),
  imageTags: list(image),
  replacements: list(replacementField),
  replicas: list(replica),
  vars: list(anything),
  sortOptions: struct('types.SortOptions', {
    order: namedString('types.SortOrder'),
    legacySortOptions: struct('types.LegacySortOptions', { orderFirst: strings, orderLast: strings }),
  }),
  resources: strings,
  components: strings,
  crds: strings,
  bases: strings,
  configMapGenerator: list(struct('types.ConfigMapArgs', {}, generator)),
  secretGenerator: list(struct('types.SecretArgs', { type: string }, generator)),
  helmGlobals: struct('types.HelmGlobals', stringFields('chartHome', 'configHome')),
  helmCharts: list(helmChart),
  helmChartInflationGenerator: list(legacyHelmChart),
  generatorOptions,
  configurations: strings,
  generators: strings,
  transformers: strings,
  validators: strings,
  inventory: anything,
  buildMetadata: strings,
});

export type Kustomization = Decoded<typeof kustomization>;
export type FieldOptions = Decoded<typeof fieldOptions>;
export type FieldSpec = Decoded<typeof fieldSpec>;
export type GeneratorArgs = Decoded<typeof generator>;
export type GeneratorOptions = Decoded<typeof generatorOptions>;
export type Image = Decoded<typeof image>;
export type Label = Decoded<typeof label>;
export type Patch = Decoded<typeof patch>;
export type Replacement = Decoded<typeof replacement>;
export type ReplacementField = Decoded<typeof replacementField>;
export type Replica = Decoded<typeof replica>;
export type Selector = Decoded<typeof selector>;
export type TargetSelector = Decoded<typeof targetSelector>;
