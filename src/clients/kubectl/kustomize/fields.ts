// The schema of a kustomization, modeled on kustomize's Go types: decoding errors name those types, and field names are
// case-insensitive.
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { type Json, isObject, mapValues } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import { CommandError } from '../errors.ts';

interface Struct {
  struct: string;
  fields: Readonly<Record<string, Field>>;
}

/** A named Go string type. */
interface NamedString {
  text: string;
}

type Shape = 'string' | 'bool' | 'int' | 'int64' | 'any' | { list: Shape } | { map: Shape } | NamedString | Struct;

/** A struct field. `via` names the embedded types that lead to it. */
interface Field {
  shape: Shape;
  via: string;
}

function struct(name: string, own: Readonly<Record<string, Shape>>, ...embedded: readonly Struct[]): Struct {
  const fields: Record<string, Field> = mapValues(own, (shape) => ({ shape, via: '' }));
  for (const part of embedded)
    for (const [field, { shape, via }] of Object.entries(part.fields))
      fields[field] ??= { shape, via: `${part.struct.split('.').at(-1)}.${via}` };
  return { struct: name.includes('.') ? name : `types.${name}`, fields };
}

const stringFields = (...names: readonly string[]): Record<string, Shape> =>
  Object.fromEntries(names.map((name) => [name, 'string']));
const list = (of: Shape): Shape => ({ list: of });
const strings = list('string');
const labels: Shape = { map: 'string' };

const gvk = struct('resid.Gvk', stringFields('group', 'version', 'kind'));
const id = struct('resid.ResId', stringFields('name', 'namespace'), gvk);
const selector = struct('Selector', stringFields('annotationSelector', 'labelSelector'), id);
const generatorOptions = struct('GeneratorOptions', {
  labels,
  annotations: labels,
  disableNameSuffixHash: 'bool',
  immutable: 'bool',
});
const sources = struct('KvPairSources', { literals: strings, files: strings, envs: strings, env: 'string' });
const generator = struct(
  'GeneratorArgs',
  { ...stringFields('namespace', 'name', 'behavior'), options: generatorOptions },
  sources,
);
const patch = struct('Patch', {
  ...stringFields('path', 'patch'),
  target: selector,
  options: struct('PatchArgs', { allowNameChange: 'bool', allowKindChange: 'bool' }),
});
const fieldSpec = struct('FieldSpec', { path: 'string', create: 'bool' }, gvk);
const fieldOptions = struct('FieldOptions', { ...stringFields('delimiter', 'encoding'), index: 'int', create: 'bool' });
const replacement = struct('Replacement', {
  source: struct('SourceSelector', { fieldPath: 'string', options: fieldOptions }, id),
  sourceValue: 'string',
  targets: list(
    struct('TargetSelector', { select: selector, reject: list(selector), fieldPaths: strings, options: fieldOptions }),
  ),
});
const image = struct('Image', stringFields('name', 'newName', 'tagSuffix', 'newTag', 'digest'));
const variable = struct('Var', {
  name: 'string',
  objref: struct('Target', stringFields('apiVersion', 'name', 'namespace'), gvk),
  fieldref: struct('FieldSelector', stringFields('fieldPath')),
});

const helmChart = struct('HelmChart', {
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
  valuesInline: { map: 'any' },
  apiVersions: strings,
  ...{ includeCRDs: 'bool', skipHooks: 'bool', skipTests: 'bool', debug: 'bool', devel: 'bool' },
});
const legacyHelmChart = struct('HelmChartArgs', {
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
  valuesLocal: { map: 'any' },
  extraArgs: strings,
});

const kustomization = struct('Kustomization', {
  ...stringFields('apiVersion', 'kind', 'namePrefix', 'nameSuffix', 'namespace'),
  metadata: 'any',
  openapi: labels,
  commonLabels: labels,
  labels: list(
    struct('Label', { pairs: labels, includeSelectors: 'bool', includeTemplates: 'bool', fields: list(fieldSpec) }),
  ),
  commonAnnotations: labels,
  patchesStrategicMerge: list({ text: 'types.PatchStrategicMerge' }),
  patchesJson6902: list(patch),
  patches: list(patch),
  images: list(image),
  imageTags: list(image),
  replacements: list(struct('ReplacementField', { path: 'string' }, replacement)),
  replicas: list(struct('Replica', { name: 'string', count: 'int64' })),
  vars: list(variable),
  sortOptions: struct('SortOptions', {
    order: { text: 'types.SortOrder' },
    legacySortOptions: struct('LegacySortOptions', { orderFirst: strings, orderLast: strings }),
  }),
  resources: strings,
  components: strings,
  crds: strings,
  bases: strings,
  configMapGenerator: list(struct('ConfigMapArgs', {}, generator)),
  secretGenerator: list(struct('SecretArgs', { type: 'string' }, generator)),
  helmGlobals: struct('HelmGlobals', stringFields('chartHome', 'configHome')),
  helmCharts: list(helmChart),
  helmChartInflationGenerator: list(legacyHelmChart),
  generatorOptions,
  configurations: strings,
  generators: strings,
  transformers: strings,
  validators: strings,
  inventory: 'any',
  buildMetadata: strings,
});

/**
 * The JSON type for an error message. Includes the value of a non-integer, which is the only reason to reject a number.
 */
const describeJsonKind = (value: Json): string =>
  typeof value === 'number' && !Number.isInteger(value) ? `number ${value}` : jsonKind(value);
const kindOf: Readonly<Record<string, string>> = { string: 'string', bool: 'bool', int: 'number', int64: 'number' };

function goType(of: Shape): string {
  if (typeof of === 'string') return of === 'any' ? 'interface {}' : of;
  if ('text' in of) return of.text;
  if ('list' in of) return `[]${goType(of.list)}`;
  return 'map' in of ? `map[string]${goType(of.map)}` : of.struct;
}

/** The location of a value: the struct that owns its field, and the field path. */
interface FieldLocation {
  owner: string;
  path: string;
}

/** Returns the value with canonical field names. Throws where Go's decoder would fail to unmarshal it into the type. */
function decodeValue(value: Json, of: Shape, at: FieldLocation): Json {
  if (value === null || of === 'any') return value;
  const wrong = (): CommandError =>
    new CommandError(
      `invalid Kustomization: json: cannot unmarshal ${describeJsonKind(value)} into Go ${at.path ? `struct field ${at.owner}.${at.path}` : 'value'} of type ${goType(of)}`,
    );
  if (typeof of === 'string' || 'text' in of) {
    if (
      jsonKind(value) !== (typeof of === 'string' ? kindOf[of] : 'string') ||
      (typeof value === 'number' && !Number.isInteger(value))
    )
      throw wrong();
    return value;
  }
  if ('list' in of) {
    if (!Array.isArray(value)) throw wrong();
    return value.map((item) => decodeValue(item, of.list, at));
  }
  if (!isObject(value)) throw wrong();
  if ('map' in of) return mapValues(value, (item) => decodeValue(item, of.map, at));
  return decodeStruct(value, of, at.path);
}

/** Decodes keys in sorted order, as in the JSON that Go reads, so the alphabetically first error is reported. */
function decodeStruct(value: Record<string, Json>, { struct: type, fields }: Struct, path: string): Json {
  const owner = textAfterLast(type, '.');
  const member = (typed: string): [string, Json] => {
    const name = Object.hasOwn(fields, typed)
      ? typed
      : Object.keys(fields).find((known) => known.toLowerCase() === typed.toLowerCase());
    const field = name === undefined ? undefined : fields[name];
    if (name === undefined || !field)
      throw new CommandError(`invalid Kustomization: json: unknown field ${goQuote(typed)}`);
    return [
      name,
      decodeValue(value[typed], field.shape, { owner, path: `${path ? `${path}.` : ''}${field.via}${name}` }),
    ];
  };
  return Object.fromEntries(Object.keys(value).sort().map(member));
}

export const readKustomizationFields = (value: Json): Record<string, Json> =>
  decodeValue(value, kustomization, { owner: '', path: '' });
