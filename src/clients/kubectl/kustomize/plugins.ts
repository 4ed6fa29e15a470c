// `generators`, `transformers` and `validators`: kustomize's built-in plugins, each configured by an object. External
// plugins are executables, which kubectl does not run.

import { bool, type Decoded, decode, list, map, string, struct, yamlUnmarshalOptions } from '#lib/go/unmarshal.ts';
import { getOwn, isObject, type Json } from '#lib/json.ts';
import { parseYamlStrictly, splitYamlDocuments } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { assertMetadata } from './documents.ts';
import { changeFields } from './fieldSpecs.ts';
import { fieldSpec, generator, image, patch, replacementField, replica } from './fields.ts';
import { fileTypeOf, findKustomizationFile, loadFile, resolveKustomizePath } from './files.ts';
import { type GeneratedResource, generateResource } from './generators.ts';
import { originPath, recordTransformer } from './origins.ts';
import { applyMergePatch, applyPatch } from './patches.ts';
import { applyReplacement } from './replacements.ts';
import {
  formatGvk,
  formatResourceId,
  idOf,
  type KustomizeResource,
  newResource,
  type ResourceOrigin,
  scalarText,
} from './resource.ts';
import { addAffix, setImage, setNamespace, setReplicas } from './transformers.ts';

interface PluginContext {
  environment: KubectlEnvironment;
  path: string;
  /** The path from the build root. Set only if the build tracks origins. */
  origin?: string;
}

const fieldSpecs = list(fieldSpec);
const metadata = struct('types.ObjectMeta', { name: string, namespace: string });

/** The fields of all built-in transformers. */
const transformerConfig = struct(
  'builtins.TransformerPlugin',
  {
    metadata,
    fieldSpecs,
    labels: map(string),
    annotations: map(string),
    prefix: string,
    suffix: string,
    unsetOnly: bool,
    imageTag: image,
    replica,
    jsonOp: string,
    paths: list(string),
    patches: string,
    replacements: list(replacementField),
  },
  patch,
);
const generatorConfig = struct('builtins.GeneratorPlugin', { metadata, type: string }, generator);

type Transformer = (
  resources: KustomizeResource[],
  config: Decoded<typeof transformerConfig>,
  context: PluginContext & { errorPrefix: string },
) => void;

const missingFieldSpecs = 'fieldSpecs is not expected to be nil';

const keyValueTransformer =
  (field: 'labels' | 'annotations'): Transformer =>
  (resources, config, { errorPrefix }) => {
    if (!config.fieldSpecs) throw new CommandError(errorPrefix + missingFieldSpecs);
    for (const resource of resources)
      changeFields(resource, config.fieldSpecs, (found) => ({ ...(isObject(found) ? found : {}), ...config[field] }));
  };

const affix =
  (side: 'prefix' | 'suffix'): Transformer =>
  (resources, config, { errorPrefix }) => {
    if (!config.fieldSpecs) throw new CommandError(errorPrefix + missingFieldSpecs);
    addAffix(resources, config[side] ?? '', side);
  };

const patchWith: Transformer = (
  resources,
  { patch, path, target, options, jsonOp },
  { environment, path: directory },
) =>
  applyPatch(environment, directory, resources, {
    ...(path ? { path } : { patch: patch ?? jsonOp }),
    ...(target ? { target } : {}),
    ...(options ? { options } : {}),
  });

const transformers: Readonly<Record<string, Transformer>> = {
  PrefixTransformer: affix('prefix'),
  SuffixTransformer: affix('suffix'),
  PrefixSuffixTransformer: (resources, { prefix, suffix }) => {
    if (prefix) addAffix(resources, prefix, 'prefix');
    if (suffix) addAffix(resources, suffix, 'suffix');
  },
  LabelTransformer: keyValueTransformer('labels'),
  AnnotationsTransformer: keyValueTransformer('annotations'),
  NamespaceTransformer: (resources, { metadata, unsetOnly }) =>
    setNamespace(
      unsetOnly
        ? resources.filter(({ object }) => object.kind !== 'Namespace' && !object.metadata.namespace)
        : resources,
      metadata?.namespace ?? '',
    ),
  ImageTagTransformer: (resources, { imageTag }) => setImage(resources, imageTag ?? {}),
  ReplicaCountTransformer: (resources, { replica }) => setReplicas(resources, replica ?? {}),
  PatchTransformer: patchWith,
  PatchJson6902Transformer: patchWith,
  PatchStrategicMergeTransformer: (resources, { paths = [], patches }, { environment, path }) => {
    for (const entry of [...paths, ...(patches ? [patches] : [])]) applyMergePatch(environment, path, resources, entry);
  },
  ReplacementTransformer: (resources, { replacements = [] }, { environment, path }) => {
    for (const entry of replacements) applyReplacement(environment, path, resources, entry);
  },
};

const errorPrefixOf = (config: Json): string =>
  `plugin ${formatResourceId(idOf(newResource(config)))} fails configuration: `;

const isInline = ({ environment, path }: PluginContext, entry: string): boolean =>
  (entry.includes('\n') || fileTypeOf(environment, resolveKustomizePath(path, entry)) === undefined) &&
  /^\s*(apiVersion|kind|metadata)\s*:/m.test(entry);

/** Returns the plugin configurations of an entry, which is a path or inline YAML. */
function loadPluginConfigs(context: PluginContext, entry: string): Json[] {
  const text = isInline(context, entry) ? entry : loadFile(context.environment, context.path, entry);
  return splitYamlDocuments(text)
    .map(parseYamlStrictly)
    .filter((document) => document !== null);
}

/**
 * Identifies a plugin by its configuration object and the file that contains it, which is the kustomization for an
 * inline entry.
 */
function originOf(
  { environment, path, origin = '' }: PluginContext,
  entry: string,
  { apiVersion, kind, metadata }: Json,
): ResourceOrigin {
  const file = isInline({ environment, path }, entry) ? findKustomizationFile(environment, path) : entry;
  return {
    configuredIn: originPath(origin, file),
    configuredBy: { apiVersion, kind, name: metadata?.name, namespace: metadata?.namespace },
  };
}

function unknownPluginError(config: Json): CommandError {
  const kind = scalarText(config.kind);
  if (config.apiVersion === 'builtin')
    return new CommandError(`unable to load builtin ${formatGvk({ group: '', version: 'builtin', kind })}`);
  return new CommandError(`external plugins disabled; unable to load external plugin '${kind}'`);
}

export function runTransformerPlugins(
  context: PluginContext,
  entries: readonly string[],
  resources: KustomizeResource[],
): void {
  for (const { entry, config } of entries.flatMap((each) =>
    loadPluginConfigs(context, each).map((found) => ({ entry: each, config: found })),
  )) {
    const transformer = config.apiVersion === 'builtin' ? getOwn(transformers, scalarText(config.kind)) : undefined;
    if (!transformer) throw unknownPluginError(config);
    const errorPrefix = errorPrefixOf(config);
    transformer(resources, decode(config, transformerConfig, yamlUnmarshalOptions(errorPrefix)), {
      ...context,
      errorPrefix,
    });
    for (const { object } of resources) assertMetadata(object);
    if (context.origin !== undefined) recordTransformer(resources, originOf(context, entry, config));
  }
}

const kinds: Readonly<Record<string, 'ConfigMap' | 'Secret'>> = {
  ConfigMapGenerator: 'ConfigMap',
  SecretGenerator: 'Secret',
};

export function runGeneratorPlugins(context: PluginContext, entries: readonly string[]): GeneratedResource[] {
  return entries.flatMap((entry) =>
    loadPluginConfigs(context, entry).map((config) => {
      const kind = config.apiVersion === 'builtin' ? getOwn(kinds, scalarText(config.kind)) : undefined;
      if (!kind) throw unknownPluginError(config);
      const args = decode(config, generatorConfig, yamlUnmarshalOptions(errorPrefixOf(config)));
      const generated = generateResource(context.environment, context.path, kind, { ...args, ...args.metadata });
      if (context.origin !== undefined) generated.resource.origin = originOf(context, entry, config);
      return generated;
    }),
  );
}
