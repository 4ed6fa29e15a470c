// Client-side apply of one object: a three-way patch from the last applied, desired and live configurations.

import { createThreeWayJSONMergePatch, mergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { ApiError, isReason } from '#kubernetes/apimachinery/status.ts';
import { createThreeWayMergePatch } from '#kubernetes/apimachinery/strategicDiff.ts';
import { strategicMergePatch } from '#kubernetes/apimachinery/strategicMerge.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote, goValue } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { KubectlCall, Program } from '../../call.ts';
import { addSource, CommandError } from '../../errors.ts';
import { getDryRunStrategy, sortedKeys } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { type DeletedObject, waitUntilGone } from '../delete/wait.ts';
import { compactJson, lastAppliedAnnotation, lastAppliedOf, withConfiguration } from '../lastApplied.ts';
import { createInfo, patchInfo, pathOfInfo, writeQuery } from '../write.ts';
import { assertNoApplyConflicts } from './conflicts.ts';

/**
 * Retries after a conflict: the total attempts, the number of retries without a delay, and the delay in milliseconds.
 */
const tries = { all: 5, hasty: 1, pause: 1000 };

export interface ApplyPatchResult {
  object: Json;
  /** The patch was empty. */
  unchanged: boolean;
}

interface Patch {
  type: 'strategic' | 'merge';
  body: Json;
}

function computePatch({ object }: ResourceInfo, current: Json, modified: Json): Patch {
  const original = lastAppliedOf(current);
  const schema = patchLookupForKind(object.apiVersion, object.kind);
  if (schema) return { type: 'strategic', body: createThreeWayMergePatch(original, modified, current, schema) };
  const body = createThreeWayJSONMergePatch(original, modified, current);
  if (modified.kind !== current.kind) throw new CommandError(`precondition failed for: ${goValue(body)}`);
  return { type: 'merge', body };
}

/**
 * Computes the patch that makes `current` match the file. `modified` is the file's object, with or without the
 * last-applied annotation.
 */
export function createApplyPatch(
  call: KubectlCall,
  info: ResourceInfo,
  current: Json,
  modified = withConfiguration(info.object),
): Patch {
  try {
    return computePatch(info, current, modified);
  } catch (error) {
    const reason = errorMessage(error);
    // Upstream tries a strategic merge patch with each of its schemas.
    if (patchLookupForKind(info.object.apiVersion, info.object.kind))
      for (const spec of ['openapi v3', 'openapi'])
        call.environment.stderr(`warning: error calculating patch from ${spec} spec: ${reason}\n`);
    const original = current.metadata.annotations?.[lastAppliedAnnotation] ?? '';
    const [wanted, live] = [modified, current].map((object) => compactJson(sortedKeys(object)));
    throw new CommandError(
      `creating patch with:\noriginal:\n${original}\nmodified:\n${wanted}\n\ncurrent:\n${live}\n\nfor: ${reason}`,
    );
  }
}

const isEmpty = (patch: Patch): boolean => Object.keys(patch.body).length === 0;

/** Formats a resource info as Go does: `Resource: "/v1, Resource=configmaps", GroupVersionKind: ...`. */
export function describeInfo({ mapping, name, namespace }: ResourceInfo): string {
  const { group, version, resource, kind } = mapping;
  return `Resource: ${goQuote(`${group}/${version}, Resource=${resource}`)}, GroupVersionKind: ${goQuote(`${group}/${version}, Kind=${kind}`)}\nName: ${goQuote(name)}, Namespace: ${goQuote(namespace)}`;
}

function wrapPatchError(error: unknown, info: ResourceInfo, patch?: Patch): Error {
  const inner = addSource('patching', info.source, error);
  return addSource(
    `applying patch:\n${patch ? compactJson(sortedKeys(patch.body)) : ''}\nto:\n${describeInfo(info)}\nfor:`,
    info.source,
    inner,
  );
}

/** --force: deletes and recreates an object that cannot be patched. */
function* recreate(call: KubectlCall, info: ResourceInfo): Program<ApplyPatchResult> {
  const grace = call.flags.int('grace-period');
  const old = call.factory.request('GET', pathOfInfo(info));
  call.factory.request('DELETE', pathOfInfo(info), {
    body: { propagationPolicy: 'Background', ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}) },
  });
  const deleted: DeletedObject = { info, uid: old.metadata.uid };
  yield* waitUntilGone(call, [deleted], call.flags.duration('timeout'));
  return { object: createInfo(call, info, withConfiguration(info.object)), unchanged: false };
}

/** Applies the patch locally, for --dry-run=client. */
function applyPatchLocally({ object }: ResourceInfo, current: Json, { type, body }: Patch): Json {
  const schema = patchLookupForKind(object.apiVersion, object.kind);
  return type === 'strategic' && schema
    ? strategicMergePatch(deepCopy(current), body, schema)
    : mergePatch(deepCopy(current), body);
}

function send(call: KubectlCall, info: ResourceInfo, patch: Patch): Json {
  const subresource = call.flags.string('subresource');
  return patchInfo(call, info, patch.type, patch.body, {
    query: writeQuery(call),
    ...(subresource ? { subresource } : {}),
  });
}

/** Computes the patch. With --overwrite=false, throws if it conflicts with changes to the live object. */
function createCheckedPatch(call: KubectlCall, info: ResourceInfo, live: Json): Patch {
  const schema = patchLookupForKind(info.object.apiVersion, info.object.kind);
  try {
    const patch = createApplyPatch(call, info, live);
    if (schema && !call.flags.bool('overwrite'))
      assertNoApplyConflicts(call, patch.body, withConfiguration(info.object), live, schema);
    return patch;
  } catch (error) {
    throw wrapPatchError(error, info);
  }
}

/** Patches the live object to match the file. */
export function* patchToMatch(call: KubectlCall, info: ResourceInfo, current: Json): Program<ApplyPatchResult> {
  let live = current;
  for (let attempt = 1; ; attempt++) {
    const patch = createCheckedPatch(call, info, live);
    if (isEmpty(patch)) return { object: live, unchanged: true };
    if (getDryRunStrategy(call) === 'client') return { object: applyPatchLocally(info, live, patch), unchanged: false };
    try {
      return { object: send(call, info, patch), unchanged: false };
    } catch (error) {
      const again =
        isReason(error, 'Conflict') && attempt < tries.all && info.object.metadata?.resourceVersion === undefined;
      if (!again) {
        if (
          call.flags.bool('force') &&
          error instanceof ApiError &&
          (error.reason === 'Conflict' || error.reason === 'Invalid')
        )
          return yield* recreate(call, info);
        throw wrapPatchError(error, info, patch);
      }
      if (attempt > tries.hasty) yield { for: 'instant', at: call.environment.now() + tries.pause };
      live = call.factory.request('GET', pathOfInfo(info));
    }
  }
}
