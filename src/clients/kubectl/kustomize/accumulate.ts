// Builds the kustomization of one directory: collects its resources, bases and components, then runs its generators and
// transformers.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { readYamlText } from '../textFiles.ts';
import { assertMetadata, MalformedYamlError, parseResources } from './documents.ts';
import type { Kustomization } from './fields.ts';
import { assertDirectory, findKustomizationFile, loadFile, resolveKustomizePath } from './files.ts';
import { type GeneratedResource, generateResource } from './generators.ts';
import { readKustomization } from './kustomization.ts';
import { refuse } from './limits.ts';
import { applyMergePatch, applyPatch } from './patches.ts';
import { cloneRepository, isRepository } from './remote.ts';
import { applyReplacement } from './replacements.ts';
import { formatGoResourceId, formatResourceId, idOf, type KustomizeResource, sameId } from './resource.ts';
import { addAffix, addAnnotations, addLabels, setImage, setNamespace, setReplicas } from './transformers.ts';

export interface KustomizeTarget {
  environment: KubectlEnvironment;
  path: string;
  /** The directories that included this one, for cycle detection. */
  from: readonly string[];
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
function accumulateFile({ environment, path }: KustomizeTarget, entry: string, resources: KustomizeResource[]): void {
  const text = (): string => (isFileUrl(entry) ? download(environment, entry) : loadFile(environment, path, entry));
  const found = withErrorPrefix(`accumulating resources from '${entry}': `, () => parseResources(text(), entry));
  withErrorPrefix(`merging resources from '${entry}': `, () => append(resources, found));
}

function createChildTarget(target: KustomizeTarget, entry: string, at: string): KustomizeTarget {
  if (isRepository(entry)) return { ...target, ...cloneRepository(target.environment, entry), from: [] };
  assertDirectory(target.environment, at);
  const seen = [...target.from, target.path].find((known) => known === at || known.startsWith(`${at}/`));
  if (seen) throw new CommandError(`cycle detected: candidate root '${at}' contains visited root '${seen}'`);
  return { ...target, path: at, from: [...target.from, target.path] };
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

/** The OpenAPI file only has to exist, because type information is built in. */
function checkOpenApi({ environment, path }: KustomizeTarget, { openapi }: Kustomization): void {
  if (openapi?.path) loadFile(environment, path, openapi.path);
  if (openapi?.version && openapi.version !== 'v1.21.2')
    throw new CommandError('the specified OpenAPI version is not built in');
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
    for (const args of kustomization[field] ?? [])
      absorb(resources, generateResource(environment, path, kind, args, kustomization.generatorOptions));
  }
}

const convertLegacyHelmCharts = ({ helmChartInflationGenerator = [] }: Kustomization): object[] =>
  helmChartInflationGenerator.map(({ chartName, ...chart }) => ({ name: chartName, ...chart }));

/** Runs the transformations that a kustomization's fields configure. Their order in the file does not matter. */
function runTransformers(
  { environment, path }: KustomizeTarget,
  k: Kustomization,
  resources: KustomizeResource[],
): void {
  const run = <Entry>(entries: readonly Entry[] | undefined, change: (entry: Entry) => void): void => {
    for (const entry of entries ?? []) {
      change(entry);
      // A patch or a replacement can remove what the next step needs.
      for (const { object } of resources) assertMetadata(object);
    }
  };

  run(k.patchesStrategicMerge, (entry) => applyMergePatch(environment, path, resources, entry));
  run(k.patches, (entry) => applyPatch(environment, path, resources, entry));
  if (k.namespace) setNamespace(resources, k.namespace);
  if (k.namePrefix) addAffix(resources, k.namePrefix, 'prefix');
  if (k.nameSuffix) addAffix(resources, k.nameSuffix, 'suffix');
  run(k.labels, (entry) => addLabels(resources, entry));
  addLabels(resources, { pairs: k.commonLabels ?? {}, includeSelectors: true });
  if (k.commonAnnotations) addAnnotations(resources, k.commonAnnotations);
  run(k.patchesJson6902, (entry) => applyPatch(environment, path, resources, entry, 'PatchJson6902Transformer'));
  run(k.replicas, (entry) => setReplicas(resources, entry));
  run(k.images, (entry) => setImage(resources, entry));
  run(k.replacements, (entry) => applyReplacement(environment, path, resources, entry));
}

/** The fields that are not simulated, with what to use instead. */
const unsimulatedFields = [
  ['vars', 'Use replacements.'],
  ['transformers', 'Use fields such as patches, labels and namePrefix.'],
  ['generators', 'Use configMapGenerator or secretGenerator.'],
  ['validators', ''],
  ['configurations', 'Use patches or replacements.'],
  ['crds', 'Use patches or replacements.'],
  ['buildMetadata', ''],
] as const;

/** Reads the kustomization of a directory and prints its deprecation warnings. */
export function loadKustomization({ environment, path }: KustomizeTarget): Kustomization {
  const { kustomization, warnings } = readKustomization(
    readYamlText(environment, resolveKustomizePath(path, findKustomizationFile(environment, path))),
    path,
  );
  for (const warning of warnings) environment.stderr(`${warning}\n`);
  for (const [field, alternative] of unsimulatedFields)
    if (kustomization[field]?.length) refuse(environment, `the kustomization field ${field}`, alternative);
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
  checkOpenApi(target, kustomization);
  runGenerators(target, kustomization, resources);
  withPrefixOnAllErrors('accumulating components: ', () => {
    for (const entry of kustomization.components ?? []) addComponent(target, entry, resources);
  });
  runTransformers(target, kustomization, resources);
}

function withPrefixOnAllErrors(prefix: string, run: () => void): void {
  try {
    run();
  } catch (error) {
    throw new CommandError(`${prefix}${errorMessage(error)}`);
  }
}
