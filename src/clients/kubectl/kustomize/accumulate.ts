// Builds the kustomization of one directory: collects its resources, bases and components, then runs its generators and
// transformers.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { readYamlText } from '../textFiles.ts';
import { addConfiguration, type TransformerConfig } from './configurations.ts';
import { addCrdDefinitions } from './crds.ts';
import { assertMetadata, MalformedYamlError, parseResources } from './documents.ts';
import type { Kustomization, KustomizeVar } from './fields.ts';
import { assertDirectory, findKustomizationFile, loadFile, resolveKustomizePath } from './files.ts';
import { type GeneratedResource, generateResource } from './generators.ts';
import { readKustomization } from './kustomization.ts';
import { originPath, recordTransformer } from './origins.ts';
import { applyMergePatch, applyPatch } from './patches.ts';
import { runGeneratorPlugins, runTransformerPlugins } from './plugins.ts';
import { cloneRepository, isRepository } from './remote.ts';
import { applyReplacement } from './replacements.ts';
import {
  formatGoResourceId,
  formatResourceId,
  idOf,
  type KustomizeResource,
  type ResourceOrigin,
  sameId,
} from './resource.ts';
import {
  addAffix,
  addAnnotations,
  addCommonLabels,
  addLabels,
  setImage,
  setNamespace,
  setReplicas,
} from './transformers.ts';
import { addVars } from './vars.ts';

export interface KustomizeTarget {
  environment: KubectlEnvironment;
  path: string;
  /** The directories that included this one, for cycle detection. */
  from: readonly string[];
  /** The vars declared so far, here and in the bases. */
  vars: KustomizeVar[];
  /** Transformer configurations for additional kinds, loaded here and in the bases. */
  configurations: TransformerConfig;
  /**
   * The path of this directory relative to the build root. Set only if the output must record the origin of each
   * resource.
   */
  origin?: string;
}

function append(resources: KustomizeResource[], added: readonly KustomizeResource[]): void {
  for (const one of added) {
    if (resources.some((known) => sameId(idOf(known), idOf(one))))
      throw new CommandError(`may not add resource with an already registered id: ${formatResourceId(idOf(one))}`);
    resources.push(one);
  }
}

function withErrorPrefix<T>(prefix: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof MalformedYamlError) throw error;
    throw new CommandError(`${prefix}${errorMessage(error)}`);
  }
}

/** Downloads a URL. Only URLs that the environment serves are reachable. */
function download(environment: KubectlEnvironment, url: string): string {
  const response = environment.fetch?.(url);
  const { host } = new URL(url);
  if (!response) throw new CommandError(`Get ${goQuote(url)}: dial tcp: lookup ${host}: no such host`);
  if (response.error) throw new CommandError(`Get ${goQuote(url)}: ${response.error}`);
  if (response.code >= 400) throw new CommandError(`unexpected response code ${response.code} from ${goQuote(url)}`);
  return response.text;
}

const isHttpUrl = (entry: string): boolean => /^https?:\/\//.test(entry);
const isFileUrl = (entry: string): boolean =>
  isHttpUrl(entry) && (!isRepository(entry) || /\.(ya?ml|json)$/.test(entry));

/** Adds the resources of a file or URL. */
function accumulateFile(
  { environment, path, origin }: KustomizeTarget,
  entry: string,
  resources: KustomizeResource[],
): void {
  const text = (): string => (isFileUrl(entry) ? download(environment, entry) : loadFile(environment, path, entry));
  const found = withErrorPrefix(`accumulating resources from '${entry}': `, () => parseResources(text(), entry));
  if (origin !== undefined) for (const resource of found) resource.origin = { path: originPath(origin, entry) };
  withErrorPrefix(`merging resources from '${entry}': `, () => append(resources, found));
}

function createChildTarget(target: KustomizeTarget, entry: string, at: string): KustomizeTarget {
  if (isRepository(entry)) return { ...target, ...cloneRepository(target.environment, entry), from: [] };
  assertDirectory(target.environment, at);
  const seen = [...target.from, target.path].find((known) => known === at || known.startsWith(`${at}/`));
  if (seen) throw new CommandError(`cycle detected: candidate root '${at}' contains visited root '${seen}'`);
  const originField = target.origin === undefined ? {} : { origin: originPath(target.origin, entry) };
  return { ...target, path: at, from: [...target.from, target.path], ...originField };
}

function addEntry(target: KustomizeTarget, entry: string, resources: KustomizeResource[]): void {
  try {
    accumulateFile(target, entry, resources);
  } catch (asFile) {
    if (asFile instanceof MalformedYamlError) throw asFile;
    const at = resolveKustomizePath(target.path, entry);
    const loaded = withErrorPrefix(`accumulation err='${errorMessage(asFile)}': `, () => {
      const base = createChildTarget(target, entry, at);
      const kustomization = withErrorPrefix(`couldn't make target for path '${at}': `, () => loadKustomization(base));
      return { base, kustomization };
    });
    if (loaded.kustomization.kind === 'Component')
      throw new CommandError(
        `accumulation err='${errorMessage(asFile)}': expected kind != 'Component' for path '${at}'`,
      );
    const own: KustomizeResource[] = [];
    withErrorPrefix(`accumulation err='${errorMessage(asFile)}': recursed accumulation of path '${at}': `, () =>
      accumulate(loaded.base, loaded.kustomization, own),
    );
    withErrorPrefix(`accumulation err='${errorMessage(asFile)}': recursed merging from path '${at}': `, () =>
      append(resources, own),
    );
  }
}

function addComponent(target: KustomizeTarget, entry: string, resources: KustomizeResource[]): void {
  const at = resolveKustomizePath(target.path, entry);
  const base = withQuotedError('loader.New', () => createChildTarget(target, entry, at));
  withQuotedError('accumulateDirectory:', () => {
    const kustomization = withErrorPrefix(`couldn't make target for path '${at}': `, () => loadKustomization(base));
    if (kustomization.kind !== 'Component')
      throw new CommandError(
        `expected kind 'Component' for path '${at}' but got '${kustomization.kind ?? 'Kustomization'}'`,
      );
    withErrorPrefix(`recursed accumulation of path '${at}': `, () => accumulate(base, kustomization, resources));
  });
}

/** Runs `run` and rethrows any error with a prefix and the message in quotes, as kustomize does for components. */
function withQuotedError<T>(prefix: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw new CommandError(`${prefix} ${goQuote(errorMessage(error))}`);
  }
}

/** Adds a generated resource, or merges it into or replaces an existing one, depending on its behavior. */
function absorb(resources: KustomizeResource[], { resource, behavior }: GeneratedResource): void {
  const id = idOf(resource);
  const index = resources.findIndex((known) => [idOf(known), ...known.previous].some((other) => sameId(other, id)));
  const refuse = (loaded: string): CommandError =>
    new CommandError(`merging from generator &{0xc000000000 <nil>}: id ${formatGoResourceId(id)} ${loaded}`);
  const old = resources[index];
  if (!old) {
    if (behavior === 'merge' || behavior === 'replace') throw refuse('does not exist; cannot merge or replace');
    resources.push(resource);
    return;
  }

  if (behavior !== 'merge' && behavior !== 'replace')
    throw refuse(
      `exists; can not use behavior: '${behavior === 'create' ? behavior : 'unspecified'}', behavior must be merge or replace`,
    );

  const { object } = resource;
  const metadata = { ...old.object.metadata };
  for (const field of ['labels', 'annotations'])
    if (object.metadata[field] || metadata[field]) metadata[field] = { ...metadata[field], ...object.metadata[field] };

  const merged: Json = { ...(behavior === 'merge' ? old.object : {}), ...object, metadata };
  if (behavior === 'merge')
    for (const field of ['data', 'binaryData'])
      if (old.object[field] || object[field]) merged[field] = { ...old.object[field], ...object[field] };

  resources[index] = { ...old, object: merged, needsHash: Boolean(old.needsHash && resource.needsHash) };
}

/**
 * Loads the configurations, CRDs and OpenAPI file. The OpenAPI file only has to exist, because type information is
 * built in.
 */
function readFiles(
  { environment, path, configurations: known }: KustomizeTarget,
  { crds = [], openapi, configurations = [] }: Kustomization,
): void {
  for (const file of configurations) addConfiguration(known, loadFile(environment, path, file));
  for (const file of crds)
    withErrorPrefix(`loading CRDs [${crds.join(' ')}]: `, () =>
      addCrdDefinitions(known, loadFile(environment, path, file), file),
    );
  if (openapi?.path) loadFile(environment, path, openapi.path);
  if (openapi?.version) throw new CommandError('the specified OpenAPI version is not built in');
}

/** Returns the origin of a built-in kustomize plugin that is configured by a field of this kustomization. */
function builtinPluginOrigin({ environment, path, origin = '' }: KustomizeTarget, kind: string): ResourceOrigin {
  return {
    configuredIn: originPath(origin, findKustomizationFile(environment, path)),
    configuredBy: { apiVersion: 'builtin', kind },
  };
}

function runGenerators(target: KustomizeTarget, kustomization: Kustomization, resources: KustomizeResource[]): void {
  const { environment, path } = target;
  const [chart] = kustomization.helmCharts ?? convertLegacyHelmCharts(kustomization);
  if (chart)
    throw new CommandError(
      `trouble configuring builtin HelmChartInflationGenerator with config: \`\n${toYaml(chart)}\`: must specify --enable-helm`,
    );
  for (const [field, kind] of [
    ['configMapGenerator', 'ConfigMap'],
    ['secretGenerator', 'Secret'],
  ] as const) {
    for (const args of kustomization[field] ?? []) {
      const generatorOutput = generateResource(environment, path, kind, args, kustomization.generatorOptions);
      if (target.origin !== undefined)
        generatorOutput.resource.origin = builtinPluginOrigin(target, `${kind}Generator`);
      absorb(resources, generatorOutput);
    }
  }
  for (const generated of runGeneratorPlugins(target, kustomization.generators ?? [])) absorb(resources, generated);
}

const convertLegacyHelmCharts = ({ helmChartInflationGenerator = [] }: Kustomization): object[] =>
  helmChartInflationGenerator.map(({ chartName, ...chart }) => ({ name: chartName, ...chart }));

interface TransformerStep {
  plugin: string;
  run(): void;
}

const stepsFor = <Entry>(
  plugin: string,
  entries: readonly Entry[],
  change: (entry: Entry) => void,
): TransformerStep[] => entries.map((entry) => ({ plugin, run: () => change(entry) }));

/**
 * Lists the transformations configured by a kustomization's fields. They run in this order, regardless of their order
 * in the file.
 */
function listTransformerSteps(
  { environment, path, configurations: known }: KustomizeTarget,
  k: Kustomization,
  resources: KustomizeResource[],
): TransformerStep[] {
  const one = <T>(value: T | undefined): T[] => (value ? [value] : []);
  const hasLabels = (k.labels ?? []).length > 0 || Object.keys(k.commonLabels ?? {}).length > 0;
  return [
    ...stepsFor('PatchStrategicMerge', k.patchesStrategicMerge?.length ? [k.patchesStrategicMerge] : [], (all) =>
      all.forEach((entry) => applyMergePatch(environment, path, resources, entry)),
    ),
    ...stepsFor('Patch', k.patches ?? [], (entry) => applyPatch(environment, path, resources, entry)),
    ...stepsFor('Namespace', one(k.namespace), (namespace) => setNamespace(resources, namespace)),
    ...stepsFor('Prefix', one(k.namePrefix), (prefix) => addAffix(resources, prefix, 'prefix', known.namePrefix)),
    ...stepsFor('Suffix', one(k.nameSuffix), (suffix) => addAffix(resources, suffix, 'suffix', known.nameSuffix)),
    ...stepsFor('Label', k.labels ?? [], (entry) => addLabels(resources, entry, known.commonLabels)),
    ...stepsFor('Label', hasLabels ? [k.commonLabels ?? {}] : [], (pairs) =>
      addCommonLabels(resources, pairs, known.commonLabels),
    ),
    ...stepsFor('Annotations', one(k.commonAnnotations), (pairs) =>
      addAnnotations(resources, pairs, known.commonAnnotations),
    ),
    ...stepsFor('PatchJson6902', k.patchesJson6902 ?? [], (entry) =>
      applyPatch(environment, path, resources, entry, 'PatchJson6902Transformer'),
    ),
    ...stepsFor('ReplicaCount', k.replicas ?? [], (entry) => setReplicas(resources, entry, known.replicas)),
    ...stepsFor('ImageTag', k.images ?? [], (entry) => setImage(resources, entry, known.images)),
    ...stepsFor('Replacement', k.replacements?.length ? [k.replacements] : [], (all) =>
      all.forEach((entry) => applyReplacement(environment, path, resources, entry)),
    ),
  ];
}

function runTransformers(target: KustomizeTarget, k: Kustomization, resources: KustomizeResource[]): void {
  for (const { plugin, run } of listTransformerSteps(target, k, resources)) {
    run();
    // A patch or a replacement can remove what the next step needs.
    for (const { object } of resources) assertMetadata(object);
    if (target.origin !== undefined) recordTransformer(resources, builtinPluginOrigin(target, `${plugin}Transformer`));
  }
  runTransformerPlugins(target, k.transformers ?? [], resources);
  // Validators are transformers that may fail but must not change anything, so they run on a copy.
  runTransformerPlugins(target, k.validators ?? [], deepCopy(resources));
}

/** Reads the kustomization of a directory and prints its deprecation warnings. */
export function loadKustomization({ environment, path }: KustomizeTarget): Kustomization {
  const { kustomization, warnings } = readKustomization(
    readYamlText(environment, resolveKustomizePath(path, findKustomizationFile(environment, path))),
    path,
  );
  for (const warning of warnings) environment.stderr(`${warning}\n`);
  return kustomization;
}

/** Adds the resources of a kustomization to `resources`, then applies its transformers to all of them. */
export function accumulate(
  target: KustomizeTarget,
  kustomization: Kustomization,
  resources: KustomizeResource[],
): void {
  withPrefixOnAllErrors('accumulating resources: ', () => {
    for (const entry of kustomization.resources ?? []) addEntry(target, entry, resources);
  });
  readFiles(target, kustomization);
  runGenerators(target, kustomization, resources);
  withPrefixOnAllErrors('accumulating components: ', () => {
    for (const entry of kustomization.components ?? []) addComponent(target, entry, resources);
  });
  runTransformers(target, kustomization, resources);
  addVars(target.vars, kustomization.vars ?? [], resources);
}

function withPrefixOnAllErrors(prefix: string, run: () => void): void {
  try {
    run();
  } catch (error) {
    throw new CommandError(`${prefix}${errorMessage(error)}`);
  }
}
