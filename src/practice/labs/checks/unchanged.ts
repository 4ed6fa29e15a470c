// The `unchanged` check: protected objects or a file must be the same as after the lab's setup.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { getAtPath, type Json, withoutNulls } from '#lib/json.ts';
import { isCelTrue, listCelWords, toCel } from '../cel.ts';
import { unpackBaseline } from './baseline.ts';
import {
  describeDifferences,
  describeTextChange,
  type FieldDifference,
  listChanges,
  listDifferences,
} from './differences.ts';
import { isInWorkingDirectory } from './file.ts';
import type { CheckContext, CheckKind, CheckSpec, Finding } from './kind.ts';
import {
  compareSelections,
  listNamedWorkloads,
  recordSelections,
  reportDeletion,
  reportRecreation,
} from './protection/compare.ts';
import { findUnreadyWorkloads, isReadyWorkload } from './protection/readiness.ts';
import { namesAnnotations, reportModification, withoutUnreadAnnotations } from './protection/slight.ts';
import { type ProtectedSelection, selectionsField, validateSelections } from './protection/spec.ts';
import { isSystemAnnotation } from './systemAnnotations.ts';
import { type CheckTarget, describeTarget, lookUpTarget, targetFields } from './target.ts';

export interface UnchangedSpec extends CheckSpec, Partial<CheckTarget> {
  /** The field paths that must not change. Defaults to the object's identity and everything except its status. */
  fields?: string[];
  /** A CEL condition on `old` and `object`, for cases where equality of fields is too strict. */
  condition?: { that: string; expect: string };
  /** Allow the object to be deleted and recreated with the same content. */
  allowRecreate?: boolean;
  path?: string;
  paths?: string[];
  host?: string;
  objects?: ProtectedSelection[];
}

/** Metadata fields that the system manages. */
const systemMetadataFields = new Set(['resourceVersion', 'managedFields', 'generation', 'uid', 'creationTimestamp']);

/** Removes system annotations from the object and its Pod template, so that a rollout restart or a no-op apply is no change. */
function withoutBookkeeping<Value extends Json>(value: Value, isInTemplate = false): Value {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value).flatMap(([key, inner]): [string, Json][] => {
    if (key === 'metadata' && inner?.annotations) {
      const { annotations, ...rest } = inner;
      const kept = Object.entries(annotations).filter(([name]) => !isSystemAnnotation(name, isInTemplate));
      return [[key, kept.length > 0 ? { ...rest, annotations: Object.fromEntries(kept) } : rest]];
    }
    return [
      [key, key === 'spec' || key === 'template' || key === 'jobTemplate' ? withoutBookkeeping(inner, true) : inner],
    ];
  });
  return Object.fromEntries(entries) as Value;
}

function comparableFields(object: KubeObject): Json {
  const { status: _, metadata, ...rest } = object;
  return {
    ...rest,
    metadata: Object.fromEntries(Object.entries(metadata).filter(([key]) => !systemMetadataFields.has(key))),
  };
}

/** A condition permits some changes, so the finding lists those that break it when each is applied alone. */
function evaluateCondition(
  { that, expect }: NonNullable<UnchangedSpec['condition']>,
  old: KubeObject,
  object: KubeObject,
): Finding[] {
  const initial = toCel(old);
  const holdsFor = (version: Json): boolean => isCelTrue(that, { old: initial, object: toCel(version) });
  if (holdsFor(object)) return [];

  const isListed = ({ path }: FieldDifference): boolean => {
    const [field, key = ''] = path.split(/[.[]/);
    return field === 'status' ? listCelWords(that).has(field) : field !== 'metadata' || !systemMetadataFields.has(key);
  };
  const changes = listChanges(old, object).filter(isListed);
  const breaking = changes.filter((change) => !holdsFor(change.apply()));

  // Some conditions break only through several changes together.
  const found = describeDifferences(breaking.length > 0 ? breaking : changes) || 'it was modified';
  return [{ expected: expect, found, slip: 'changed' }];
}

function compareContent(spec: UnchangedSpec, old: KubeObject, object: KubeObject): Finding[] {
  const what = describeTarget(spec as CheckTarget);
  const { condition, fields } = spec;
  const readsAnnotations = condition ? listCelWords(condition.that).has('annotations') : namesAnnotations(fields);
  const significantOf = (version: KubeObject): KubeObject =>
    readsAnnotations ? version : withoutUnreadAnnotations(version);

  if (condition)
    return evaluateCondition(condition, old, object).map((finding) =>
      evaluateCondition(condition, significantOf(old), significantOf(object)).length > 0
        ? finding
        : { ...finding, isSlight: true },
    );

  const compare = (expected: string, read: (version: KubeObject) => Json, path?: string): Finding[] => {
    const changes = listDifferences(read(old), read(object), path);
    if (changes.length === 0) return [];

    const significant = listDifferences(read(significantOf(old)), read(significantOf(object)), path);
    const paths = significant.map((change) => change.path);
    return [reportModification(object, paths, { expected, found: describeDifferences(changes) })];
  };
  return (
    fields?.flatMap((path) =>
      compare(`${path} of ${what} is unchanged`, (version) => getAtPath(version, path.split('.')), path),
    ) ?? compare(`${what} is unchanged`, comparableFields)
  );
}

/** The protected files, each with its key in the snapshot. */
const protectedFiles = ({ id, path, paths = [] }: UnchangedSpec): { key: string; path: string }[] => [
  ...(path === undefined ? [] : [{ key: id, path }]),
  ...paths.map((each) => ({ key: `${id}:${each}`, path: each })),
];

/** Skips the files that were not yet protected when the attempt started. */
const compareFiles = (spec: UnchangedSpec, { before, readFile }: CheckContext): Finding[] =>
  protectedFiles(spec)
    .filter(({ key }) => Object.hasOwn(before.files, key))
    .flatMap(({ key, path }): Finding[] => {
      const old = before.files[key] ?? undefined;
      const current = readFile(path, spec.host);
      if (old === current) return [];

      const expected = `${path} is unchanged`;
      if (current === undefined) return [reportDeletion(expected)];
      return [
        { expected, found: old === undefined ? 'it was created' : describeTextChange(old, current), slip: 'changed' },
      ];
    });

function compareSingleObject(spec: UnchangedSpec, { world: { client }, before }: CheckContext): Finding[] {
  const { id, path } = spec;
  // An attempt that started before this check was added has no snapshot to compare with.
  if (path !== undefined || !Object.hasOwn(before.objects, id)) return [];
  // Snapshots saved by older versions contain null fields.
  const old = withoutNulls(before.objects[id]);
  const object = lookUpTarget(client, spec as CheckTarget) as KubeObject | null;
  if (!object) return old ? [reportDeletion(describeTarget(spec as CheckTarget))] : [];
  if (!old) return [{ expected: `no ${describeTarget(spec as CheckTarget)}`, found: 'it was created' }];

  if (!spec.allowRecreate && old.metadata.uid !== object.metadata.uid)
    return [reportRecreation(`${describeTarget(spec as CheckTarget)} is unchanged`)];

  return compareContent(spec, withoutBookkeeping(old), withoutBookkeeping(object));
}

export const unchanged: CheckKind<UnchangedSpec> = {
  kind: 'unchanged',
  description: 'Objects or a file that must not be modified',
  protects: () => true,
  fields: {
    ...targetFields,
    fields: {
      type: 'array',
      minItems: 1,
      items: { type: 'string', minLength: 1 },
      description: 'The field paths that must not change (spec.replicas); defaults to everything except the status',
    },
    condition: {
      type: 'object',
      description: 'A CEL expression on `old` and `object`, instead of fields',
      properties: { that: { type: 'string', minLength: 1 }, expect: { type: 'string', minLength: 1 } },
      required: ['that', 'expect'],
      additionalProperties: false,
    },
    allowRecreate: {
      type: 'boolean',
      description: 'True if the object may be deleted and recreated with the same content',
    },
    path: { type: 'string', minLength: 1, description: 'A file, instead of an object' },
    paths: {
      type: 'array',
      minItems: 1,
      items: { type: 'string', minLength: 1 },
      description: 'Files that must not change, alone or in addition to the other targets',
    },
    host: {
      type: 'string',
      minLength: 1,
      description: 'The host that has the file; defaults to the home or working directory',
    },
    objects: selectionsField,
  },
  required: [],
  validate({ resource, name, path, paths, objects, allowRecreate }) {
    if (!(resource ?? path ?? paths ?? objects)) return ['resource, path or objects is missing'];
    const isList = resource !== undefined && name === undefined && path === undefined && !allowRecreate;
    return isList ? ['name is missing; to protect several objects, use objects'] : validateSelections(objects ?? []);
  },
  baseline: ({ objects }, world) => objects && recordSelections(objects, world),
  expressions: ({ condition }) => (condition ? [condition.that] : []),
  variables: () => ['old', 'object'],
  remember(spec, { world, readFile }) {
    const { path, host, resource, ...target } = spec;
    const files = Object.fromEntries(protectedFiles(spec).map((file) => [file.key, readFile(file.path, host) ?? null]));
    if (path !== undefined || resource === undefined) return { files };
    return { files, object: lookUpTarget(world.client, { ...target, resource }) };
  },
  anywhere: isInWorkingDirectory,
  run(spec, context) {
    const findings = [...compareSingleObject(spec, context), ...compareFiles(spec, context)];
    if (!spec.objects || findings.some(({ isSlight }) => !isSlight)) return findings;

    // The selections can include the single object, so they add only what would limit the score.
    const selected = compareSelections(spec.objects, context.world, unpackBaseline(context.before, spec.id));
    return [...findings, ...selected.filter(({ isSlight }) => !isSlight || findings.length === 0)];
  },
  findOutages(spec, { world, before }) {
    const { id, name, fields, condition, objects = [] } = spec;
    const old = before.objects[id];
    const isWhole = name !== undefined && !fields && !condition;
    const own = isWhole && old && isReadyWorkload(old) ? [spec as CheckTarget] : [];
    return findUnreadyWorkloads([...own, ...listNamedWorkloads(objects, unpackBaseline(before, id))], world);
  },
};
