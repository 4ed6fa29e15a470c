// Validates updates through a Pod's ephemeralcontainers and resize subresources.

import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import { goDiff } from '../../support/goStructs.ts';
import { validateEach } from '../../validation/each.ts';
import { isSidecar } from './context.ts';
import { isMirror } from './drain.ts';
import { toGoEphemeralContainer } from './goShapes.ts';
import { qosClass } from './qos.ts';

/**
 * Validates PUT and PATCH of pods/ephemeralcontainers: containers can only be added. The static Pod error replaces all
 * other errors.
 */
export function validateEphemeralContainersChange(pod: Json, oldPod: Json, others: FieldError[]): FieldError[] {
  if (isMirror(oldPod)) return [forbiddenField('', 'static pods do not support ephemeral containers')];
  const at = specPath.child('ephemeralContainers');
  const now: Json[] = pod.spec.ephemeralContainers ?? [];
  const changes = ((oldPod.spec.ephemeralContainers ?? []) as Json[]).flatMap((old) => {
    const same = now.find((container) => container.name === old.name);
    if (!same)
      return [forbiddenField(at, `existing ephemeral containers ${JSON.stringify(old.name)} may not be removed\n`)];
    return deepEqual(same, old)
      ? []
      : [
          forbiddenField(
            at,
            `existing ephemeral containers ${JSON.stringify(old.name)} may not be changed\n${goDiff(toGoEphemeralContainer(old), toGoEphemeralContainer(same))}`,
          ),
        ];
  });
  return [...others, ...changes];
}

const resizableResources = ['cpu', 'memory'];
const kinds = ['requests', 'limits'];

const removed = (list: Json, old: Json): boolean => Object.keys(old ?? {}).some((name) => list?.[name] === undefined);

function validateOrder(field: string, spec: Json, old: Json): FieldError[] {
  const at = specPath.child(field);
  const before: Json[] = old[field] ?? [];
  const now: Json[] = spec[field] ?? [];
  if (now.length !== before.length) return [forbiddenField(at, `${field} may not be added or removed on resize`)];
  return validateEach(at, now, (item, container, i) =>
    container.name === before[i].name
      ? []
      : [forbiddenField(item.child('name'), `${field} may not be renamed or reordered on resize`)],
  );
}

const validateRemoved = (at: FieldPath, now: Json, old: Json, subject: string): FieldError[] =>
  kinds
    .filter((kind) => removed(now?.[kind], old?.[kind]))
    .map((kind) => forbiddenField(at.child(kind), `${subject} ${kind} cannot be removed`));

/** Returns the resource requirements with CPU and memory reset to their old values. */
function withOldCpuAndMemory(resources: Json, old: Json): Json {
  const lists = kinds.map((kind) => {
    const list = { ...resources?.[kind] };
    for (const name of resizableResources) {
      if (old?.[kind]?.[name] === undefined) delete list[name];
      else list[name] = old[kind][name];
    }
    return [kind, list] as const;
  });
  return Object.fromEntries(lists.filter(([, list]) => Object.keys(list).length > 0));
}

const isEqualExceptCpuAndMemory = (container: Json, old: Json): boolean => {
  const plain = ({ resources: _, ...rest }: Json): Json => rest;
  return (
    deepEqual(plain(container), plain(old)) &&
    deepEqual(
      withOldCpuAndMemory(container.resources, old.resources),
      withOldCpuAndMemory(old.resources, old.resources),
    )
  );
};

function validatePodLevel(spec: Json, old: Json): FieldError[] {
  const isSet = (resources: Json): boolean => kinds.some((kind) => Object.keys(resources?.[kind] ?? {}).length > 0);
  if (!isSet(spec.resources) && !isSet(old.resources)) return [];
  const at = specPath.child('resources');
  if (old.resources && !spec.resources) return [forbiddenField(at, 'pod-level resources cannot be removed')];
  const errors = old.resources
    ? kinds
        .filter((kind) => removed(spec.resources[kind], old.resources[kind]))
        .map((kind) => forbiddenField(at.child(kind), `pod-level resource ${kind} cannot be removed`))
    : [];
  const same = deepEqual(
    withOldCpuAndMemory(spec.resources, old.resources),
    withOldCpuAndMemory(old.resources, old.resources),
  );
  return same
    ? errors
    : [...errors, forbiddenField(specPath, 'only cpu and memory resources are mutable at pod-level')];
}

function validateInitContainer(at: FieldPath, container: Json, old: Json): FieldError[] {
  if (!isSidecar(container))
    return deepEqual(container, old)
      ? []
      : [forbiddenField(specPath, 'resources for non-sidecar init containers are immutable')];
  return isEqualExceptCpuAndMemory(container, old)
    ? []
    : [forbiddenField(at, 'only cpu and memory resources for init or sidecar containers are mutable')];
}

/** A kubelet without resize support does not report resources in container statuses. */
function canResize(pod: Json): boolean {
  const running = ((pod.status?.containerStatuses ?? []) as Json[]).find((status) => status.state?.running);
  return !running || running.resources !== undefined;
}

/**
 * Validates PUT and PATCH of pods/resize: CPU and memory of containers and sidecars may change, but the QoS class may
 * not.
 */
export function validateResize(pod: Json, oldPod: Json, others: FieldError[]): FieldError[] {
  if (isMirror(oldPod)) return [forbiddenField('', 'static pods cannot be resized')];
  if (oldPod.spec.os?.name === 'windows') return [forbiddenField('', 'windows pods cannot be resized')];

  const { spec } = pod;
  const old = oldPod.spec;
  const errors = [...others];
  if ((oldPod.status?.qosClass ?? qosClass(old)) !== qosClass(spec))
    errors.push(
      invalidValue(specPath, pod.status?.qosClass ?? '', 'Pod QOS Class may not change as a result of resizing'),
    );

  if (!canResize(oldPod)) errors.push(forbiddenField(specPath, 'Pod running on node without support for resize'));
  errors.push(...validatePodLevel(spec, old));

  const order = [...validateOrder('containers', spec, old), ...validateOrder('initContainers', spec, old)];
  if (order.length > 0) return [...errors, ...order];

  for (const field of ['initContainers', 'containers']) {
    errors.push(
      ...validateEach(specPath.child(field), spec[field], (item, container, i) => {
        const before = old[field][i];
        return field === 'initContainers' && !isSidecar(before)
          ? []
          : validateRemoved(item.child('resources'), container.resources, before.resources, 'resource');
      }),
    );
  }

  const changed = ((spec.containers ?? []) as Json[]).filter(
    (container, i) => !isEqualExceptCpuAndMemory(container, old.containers[i]),
  );
  errors.push(...changed.map(() => forbiddenField(specPath, 'only cpu and memory resources are mutable')));
  return [
    ...errors,
    ...validateEach(specPath.child('initContainers'), spec.initContainers, (item, container, i) =>
      validateInitContainer(item, container, old.initContainers[i]),
    ),
  ];
}

const namesOf = (list: Json[] | undefined): string => JSON.stringify((list ?? []).map((container) => container.name));

/**
 * Applies only the resizable fields of a pods/resize request to the old spec. Mismatched container lists are kept for
 * validation to reject.
 */
export function applyResizeFields(old: Json, desired: Json): Json {
  const fields = ['containers', 'initContainers'];
  if (fields.some((field) => (desired[field] ?? []).length !== (old[field] ?? []).length)) return desired;
  const spec = deepCopy(old);
  for (const field of fields) {
    if (!old[field]?.length) continue;
    spec[field] =
      namesOf(desired[field]) === namesOf(old[field])
        ? old[field].map(({ resizePolicy: _, ...container }: Json, i: number) => {
            const { resources = {}, resizePolicy } = desired[field][i];
            return {
              ...deepCopy(container),
              resources: deepCopy(resources),
              ...(resizePolicy ? { resizePolicy: deepCopy(resizePolicy) } : {}),
            };
          })
        : desired[field];
  }
  if (desired.resources) spec.resources = deepCopy(desired.resources);
  else delete spec.resources;
  return spec;
}
