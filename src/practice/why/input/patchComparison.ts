// Compares a patch with its target. `kubectl patch` and kustomizations report both in the same form.

import { findKeylessItem } from '#clients/kubectl/kustomize/merge.ts';
import { applyJsonPatch } from '#kubernetes/apimachinery/jsonPatch.ts';
import { type OpenApiSchema, patchLookupForKind } from '#kubernetes/apis/schema.ts';
import type { PatchAttempt } from '#lib/effects.ts';
import { tryOr } from '#lib/errors.ts';
import { findTypo } from '#lib/formats/editDistance.ts';
import { getOwn, isObject, type Json } from '#lib/json.ts';
import { joinSentences, nameOf } from '../objects.ts';
import { sentence } from '../steps.ts';
import type { Sentence, WhyContext } from '../types.ts';
import { checkDocument, joinField, listNodes } from './document.ts';

export interface PatchMistake {
  kind: 'target' | 'path' | 'mergeKey' | 'container' | 'field';
  text: Sentence;
  /** Its place in the patch, such as `spec.ports[0]` or `[1].path`. */
  field: string;
}

const maxListed = 5;

const formatId = ({ apiVersion, kind, metadata }: Json): string =>
  `${apiVersion} ${kind} ${metadata?.name}${metadata?.namespace ? ` (namespace: ${metadata.namespace})` : ''}`;

function describeWantedTarget(patch: Json, resources: readonly Json[]): Sentence {
  const { apiVersion, kind } = patch;
  const { name, namespace } = patch.metadata;
  const differsInNamespace = resources.some(
    (each) => each.apiVersion === apiVersion && each.kind === kind && each.metadata?.name === name,
  );
  if (!differsInNamespace) return sentence('slips.patchNoTarget', { target: formatId(patch) });
  return namespace
    ? sentence('requests.patchTarget', { kind, name, namespace })
    : sentence('requests.patchOmitsNamespace', { kind, name });
}

function describeMissingTarget({ patch, kustomization }: PatchAttempt): PatchMistake {
  const { selector, resources = [] } = kustomization ?? {};
  const { kind, name = '' } = selector ?? { kind: patch.kind, name: patch.metadata.name };
  const similar = resources.filter((each) => each.kind === kind || each.metadata?.name === name);
  const candidates = similar.length > 0 ? similar : resources;
  const listed = candidates.slice(0, maxListed).map(formatId);
  const hasAffix = candidates.some(({ metadata }) => name !== metadata?.name && String(name).includes(metadata?.name));

  const target = Object.entries(selector ?? {}).map(([key, value]) => `${key}: ${value}`);
  const wanted = selector
    ? sentence('slips.patchSelector', { target: target.join(', ') })
    : describeWantedTarget(patch, resources);
  const found = joinSentences(
    sentence('slips.patchResources', { resources: listed.join(', ') || '<none>' }),
    hasAffix ? sentence('slips.patchAffix') : undefined,
  );
  return { kind: 'target', text: joinSentences(wanted, found), field: 'metadata.name' };
}

/** Returns the shortest beginning of a JSON Pointer that the object lacks. */
function findMissingPart(object: Json, parts: readonly string[]): string | undefined {
  let value = object;
  for (const [i, part] of parts.entries()) {
    value = typeof value === 'object' ? getOwn(value, part.replaceAll('~1', '/').replaceAll('~0', '~')) : undefined;
    if (value === undefined) return `/${parts.slice(0, i + 1).join('/')}`;
  }
  return undefined;
}

function findMissingPath(operations: Json[], object: Json): PatchMistake | undefined {
  const index = operations.findIndex(
    (_, i) => !tryOr(() => applyJsonPatch(object, operations.slice(0, i + 1)), undefined),
  );
  const { op, path } = operations[index] ?? {};
  if (!['add', 'replace', 'remove'].includes(op) || typeof path !== 'string' || !path.startsWith('/')) return undefined;

  // `add` creates the last part of its path.
  const parts = path.split('/').slice(1, op === 'add' ? -1 : undefined);
  const missing = findMissingPart(applyJsonPatch(object, operations.slice(0, index)), parts);
  if (missing === undefined) return undefined;

  const text = sentence('slips.patchMissingPath', { path, missing, object: nameOf(object) });
  return { kind: 'path', text, field: `[${index}].path` };
}

function findMissingMergeKey(patch: Json, target: Json, schema: OpenApiSchema | undefined): PatchMistake | undefined {
  const item = findKeylessItem(patch, patchLookupForKind(String(target.apiVersion), String(target.kind)));
  if (!item) return undefined;

  const { path, key } = item;
  const list = listNodes(target, schema).find((node) => node.path === path.replace(/\[\d+\]$/, ''))?.value;
  const values = [list ?? []].flat().flatMap((each) => each?.[key] ?? []);
  const text = sentence('slips.patchMergeKey', { item: path, key, values: values.join(', ') || '<none>' });
  return { kind: 'mergeKey', text, field: path };
}

/** Containers are merged by name, so one with another name is added. That is a mistake if it has no image. */
function findAddedContainer(patch: Json, target: Json, schema: OpenApiSchema | undefined): PatchMistake | undefined {
  const listContainers = (object: Json) =>
    listNodes(object, schema).filter(({ path, value }) => /ontainers\[\d+\]$/.test(path) && value.name);
  const names = listContainers(target).map(({ value }) => value.name);
  const added = listContainers(patch).find(({ value }) => !value.image && !value.$patch && !names.includes(value.name));
  if (!added || names.length === 0) return undefined;

  const params = { name: added.value.name, object: nameOf(target), names: names.join(', ') };
  return { kind: 'container', text: sentence('slips.patchContainer', params), field: `${added.path}.name` };
}

const listUnknownFields = (value: Json, schema: OpenApiSchema | undefined) =>
  listNodes(value, schema).flatMap((parent) => {
    const { properties } = parent.schema;
    const isOpen = !properties || !isObject(parent.value) || parent.schema['x-kubernetes-preserve-unknown-fields'];
    // The schema of a custom resource need not declare the fields that every object has.
    const isImplied = (name: string): boolean => parent.path === '' && /^(apiVersion|kind|metadata)$/.test(name);
    if (isOpen || (parent.path === 'metadata' && !properties.labels)) return [];
    return Object.keys(parent.value)
      .filter((name) => !name.startsWith('$') && parent.value[name] !== null)
      .filter((name) => !getOwn(properties, name) && !isImplied(name))
      .map((name) => ({ parent, name, field: joinField(parent.path, name) }));
  });

/** `changed` is a merge patch, or the result of a JSON patch. */
function findUnknownField(changed: Json, target: Json, schema: OpenApiSchema | undefined): PatchMistake | undefined {
  const earlier = listUnknownFields(target, schema).map(({ field }) => field);
  const unknown = listUnknownFields(changed, schema).find(({ field }) => !earlier.includes(field));
  if (!unknown) return undefined;

  const { parent, name, field } = unknown;
  const params = { kind: target.kind, field, name };
  const homes = listNodes(target, schema)
    .filter((node) => !/^(status|metadata\.)/.test(node.path) && getOwn(node.schema.properties, name))
    .map(({ path }) => joinField(path, name));
  const below = homes.filter((home) => home.startsWith(parent.path));
  const nearest = (below.length > 0 ? below : homes).slice(0, 3).join(', ');
  if (nearest) return { kind: 'field', text: sentence('slips.patchLevel', { ...params, homes: nearest }), field };

  const meant = findTypo(name, Object.keys(parent.schema.properties ?? {}));
  const path = joinField(target.kind.toLowerCase(), parent.path.replace(/\[\d+\]/g, '')).replace(/\.$/, '');
  const text = meant
    ? sentence('slips.misspelled', { ...params, meant })
    : sentence('slips.unknownField', { ...params, path });
  return { kind: 'field', text, field };
}

/** Returns the first way in which a patch does not fit its target. */
export function comparePatch(attempt: PatchAttempt, context: WhyContext): PatchMistake | undefined {
  const { type, patch, target } = attempt;
  if (!target) return describeMissingTarget(attempt);
  if (Array.isArray(patch) !== (type === 'json')) return undefined;

  const { schema } = checkDocument([JSON.stringify({ apiVersion: target.apiVersion, kind: target.kind })], context);
  if (type === 'merge') return findUnknownField(patch, target, schema);
  if (type === 'strategic')
    return (
      findMissingMergeKey(patch, target, schema) ??
      findUnknownField(patch, target, schema) ??
      findAddedContainer(patch, target, schema)
    );

  const patched = tryOr(() => applyJsonPatch(target, patch), undefined);
  if (!patched) return findMissingPath(patch, target);

  const mistake = findUnknownField(patched, target, schema);
  const pointer = `/${mistake?.field.replace(/\]/g, '').replace(/[.[]/g, '/')}`;
  const index = patch.findIndex(({ path }: Json) => path === pointer);
  return mistake && { ...mistake, field: index < 0 ? '' : `[${index}].path` };
}
