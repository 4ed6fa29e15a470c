// Applies kustomize patches: strategic merge patches to the object they name or to a target, and JSON patches to a
// target.

import { applyJsonPatch } from '#kubernetes/apimachinery/jsonPatch.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepEqual, isObject, type Json } from '#lib/json.ts';
import { parseYamlPatch, splitYamlDocuments, toYaml } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import type { Patch } from './fields.ts';
import { loadFile, resolveKustomizePath } from './files.ts';
import { findKeylessItem, mergeValue } from './merge.ts';
import {
  formatResourceId,
  idOf,
  type KustomizeResource,
  newResource,
  sameId,
  scalarText,
  storePreviousId,
} from './resource.ts';
import { matchesResourceSelector } from './selectors.ts';

type ParsedPatch = { merges: Json[] } | { operations: Json[] } | undefined;

/** Reports a patch before it is applied to `target`, or that it has none. */
type PatchReporter = (patch: Json, target: KustomizeResource | undefined) => void;

const lookupOf = ({ apiVersion, kind }: Json) => patchLookupForKind(scalarText(apiVersion), scalarText(kind));

function createReporter(
  environment: KubectlEnvironment,
  directory: string,
  resources: readonly KustomizeResource[],
  source: { path: string | undefined; text: string; selector: Patch['target'] },
): PatchReporter {
  const below = `${resolveKustomizePath(environment.cwd, '.').replace(/\/$/, '')}/`;
  const relative = `${directory}/`.startsWith(below) ? directory.slice(below.length) || '.' : directory;
  return (patch, target) => {
    const type = Array.isArray(patch) ? 'json' : 'strategic';
    environment.notePatch?.({
      type,
      patch,
      target: target?.object,
      isIgnored: !target || (type === 'strategic' && findKeylessItem(patch, lookupOf(target.object)) !== undefined),
      kustomization: { ...source, directory: relative, resources: target ? [] : resources.map(({ object }) => object) },
    });
  };
}

const isResource = (document: Json): boolean =>
  isObject(document) && scalarText(document.kind) !== '' && scalarText(document.metadata?.name) !== '';

function parse(text: string): ParsedPatch {
  try {
    // A list in brackets must be valid JSON; only a block list is parsed as YAML.
    if (text.startsWith('[')) JSON.parse(text);
    const documents = splitYamlDocuments(text)
      .map(parseYamlPatch)
      .filter((d) => d !== null);
    if (documents.length === 1 && Array.isArray(documents[0]))
      return documents[0].every(isObject) ? { operations: documents[0] } : undefined;
    return documents.every(isResource) ? { merges: documents } : undefined;
  } catch {
    return undefined;
  }
}

function mergeInto(
  resources: KustomizeResource[],
  target: KustomizeResource,
  patch: Json,
  options: Patch['options'] = {},
): void {
  const { apiVersion, kind, metadata } = target.object;
  const merged = mergeValue(target.object, patch, lookupOf(target.object));
  if (merged === undefined) {
    resources.splice(resources.indexOf(target), 1);
    return;
  }

  const before = idOf(target);
  merged.apiVersion = options.allowKindChange ? merged.apiVersion : apiVersion;
  merged.kind = options.allowKindChange ? merged.kind : kind;
  merged.metadata = { ...merged.metadata, ...(options.allowNameChange ? {} : { name: metadata.name }) };
  if (metadata.namespace) merged.metadata.namespace = metadata.namespace;
  else delete merged.metadata.namespace;
  if (!deepEqual(before, idOf({ ...target, object: merged }))) storePreviousId(target);
  target.object = merged;
}

function applyOperations(target: KustomizeResource, operations: readonly Json[]): void {
  try {
    target.object = applyJsonPatch(target.object, operations as Json[]);
  } catch (error) {
    // Matches kubectl v1.36.4; in v1.36.3 the word was still capitalized.
    throw new CommandError(errorMessage(error).replace(/: Unable /, ': unable '));
  }
}

/** Returns the object that a strategic merge patch names. Throws unless exactly one matches. */
function findPatchTarget(
  resources: readonly KustomizeResource[],
  patch: Json,
  report: PatchReporter,
): KustomizeResource {
  const id = idOf(newResource(patch));
  const found = resources.filter((resource) =>
    [idOf(resource), ...resource.previous].some((known) => sameId(known, id)),
  );
  if (found.length === 0) report(patch, undefined);

  const reason =
    found.length === 0
      ? `no matches for Id ${formatResourceId(id)}`
      : `multiple matches for Id ${formatResourceId(id)}`;
  if (found.length !== 1)
    throw new CommandError(
      `no resource matches strategic merge patch ${goQuote(formatResourceId(id))}: ${reason}; failed to find unique target for patch ${formatResourceId(id)}`,
    );
  return found[0] as KustomizeResource;
}

const pluginConfigError = (plugin: string, config: Json, reason: string): CommandError =>
  new CommandError(`trouble configuring builtin ${plugin} with config: \`\n${toYaml(config)}\`: ${reason}`);

function loadPatchText(
  environment: KubectlEnvironment,
  directory: string,
  { path, patch = '' }: Patch,
  refuse: (reason: string) => CommandError,
): string {
  if (!path) return patch;
  try {
    return loadFile(environment, directory, path);
  } catch (error) {
    throw refuse(`failed to get the patch file from path(${path}): ${errorMessage(error)}`);
  }
}

/** Applies one entry of `patches` or of the deprecated `patchesJson6902`. */
export function applyPatch(
  environment: KubectlEnvironment,
  directory: string,
  resources: KustomizeResource[],
  entry: Patch,
  plugin = 'PatchTransformer',
): void {
  const refuse = (reason: string): CommandError => pluginConfigError(plugin, entry, reason);
  if (!entry.path && !entry.patch) throw refuse(`must specify one of patch and path in\n${toYaml(entry).trimEnd()}`);
  if (entry.path && entry.patch)
    throw refuse(`patch and path can't be set at the same time\n${toYaml(entry).trimEnd()}`);

  const text = loadPatchText(environment, directory, entry, refuse);
  const parsed = parse(text);
  const origin = `[${entry.path ? `path: ${goQuote(entry.path)}` : `patch: ${goQuote(text)}`}]`;
  if (!parsed) throw refuse(`unable to parse SM or JSON patch from ${origin}`);

  const selector = entry.target;
  const targets = selector && resources.filter((resource) => matchesResourceSelector(selector, resource));
  const report = createReporter(environment, directory, resources, { path: entry.path || undefined, text, selector });
  if ('merges' in parsed && parsed.merges.length === 0) return;
  if (targets?.length === 0) report('operations' in parsed ? parsed.operations : parsed.merges[0], undefined);

  if ('operations' in parsed) {
    if (!targets) throw new CommandError(`must specify a target for JSON patch ${origin}`);
    for (const target of targets) {
      // Kustomize stores the ID in annotations, so a patch can add to them. `patchesJson6902` stores none.
      if (plugin === 'PatchTransformer') {
        storePreviousId(target);
        target.object.metadata.annotations ??= {};
      }
      report(parsed.operations, target);
      applyOperations(target, parsed.operations);
    }
    return;
  }

  for (const patch of parsed.merges)
    for (const target of targets ?? [findPatchTarget(resources, patch, report)]) {
      report(patch, target);
      mergeInto(resources, target, patch, entry.options);
    }
}

/** Applies one entry of the deprecated `patchesStrategicMerge`: a file path or an inline patch. */
export function applyMergePatch(
  environment: KubectlEnvironment,
  directory: string,
  resources: KustomizeResource[],
  entry: string,
): void {
  const inline = entry.includes('\n') || entry.includes('{');
  let text = entry;
  try {
    if (!inline) text = loadFile(environment, directory, entry);
  } catch (error) {
    throw pluginConfigError('PatchStrategicMergeTransformer', { paths: [entry] }, errorMessage(error));
  }
  const parsed = parse(text);
  if (!parsed || 'operations' in parsed)
    throw pluginConfigError(
      'PatchStrategicMergeTransformer',
      { paths: [entry] },
      `unable to parse SM patch from [${entry}]`,
    );
  if (parsed.merges.length === 0)
    throw pluginConfigError(
      'PatchStrategicMergeTransformer',
      { paths: [entry] },
      `patch appears to be empty; files=[${entry}], Patch=`,
    );

  const source = { path: inline ? undefined : entry, text, selector: undefined };
  const report = createReporter(environment, directory, resources, source);
  for (const patch of parsed.merges) {
    const target = findPatchTarget(resources, patch, report);
    report(patch, target);
    mergeInto(resources, target, patch);
  }
}
