// The scale subresource: exposes any resource with replicas as an autoscaling/v1 Scale.

import { deepCopy, getAtPath, type Json } from '#lib/json.ts';
import { invalidValue } from '../../apimachinery/fieldErrors.ts';
import { formatSelector, fromLabelSelector, selectorFromSet } from '../../apimachinery/labels.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { internalError, invalid, objectModifiedError } from '../../apimachinery/status.ts';
import type { ScalePaths } from '../../apis/kind.ts';
import { createAdmissionRequest, runMutatingAdmission, runValidatingAdmission } from '../admission/index.ts';
import type { ResourceContext } from '../context.ts';
import { decodeKind } from '../decodeBody.ts';
import { applyRequestPatch } from '../handlers/patch.ts';
import { getObject } from '../handlers/read.ts';
import { updateObject } from '../handlers/write.ts';
import type { SubresourceHandlers } from './types.ts';

const gvk = { group: 'autoscaling', version: 'v1', kind: 'Scale' };

const defaultScalePaths: ScalePaths = { replicas: ['spec', 'replicas'], statusReplicas: ['status', 'replicas'] };

function setAt(object: Json, [field = '', ...rest]: readonly string[], value: Json): void {
  if (rest.length === 0) {
    object[field] = value;
    return;
  }
  object[field] ??= {};
  setAt(object[field], rest, value);
}

function selectorOf(object: KubeObject, path: readonly string[] | undefined): string {
  if (path) return String(getAtPath(object, path) ?? '');
  const { selector } = object.spec ?? {};
  // ReplicationControllers use a plain label map as their selector.
  return selector && !selector.matchLabels && !selector.matchExpressions
    ? formatSelector(selectorFromSet(selector))
    : formatSelector(fromLabelSelector(selector));
}

function scaleOf(object: KubeObject, paths: ScalePaths = defaultScalePaths): Json {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const replicas = getAtPath(object, paths.replicas);
  const selector = paths === defaultScalePaths || paths.selector ? selectorOf(object, paths.selector) : '';
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: replicas ? { replicas } : {},
    status: { replicas: getAtPath(object, paths.statusReplicas) ?? 0, ...(selector ? { selector } : {}) },
  };
}

/** Fails if the resource declares a custom replicas path and the object has no value there. */
function getScale(context: ResourceContext): Json {
  const object = getObject(context);
  const paths = context.resource.logic.scale;
  if (paths && getAtPath(object, paths.replicas) === undefined)
    throw internalError(`the spec replicas field "${['', ...paths.replicas].join('.')}" does not exist`);
  return scaleOf(object, paths);
}

function updateScale(context: ResourceContext, scale: Json): Json {
  const object = getObject(context);
  const replicas = scale.spec?.replicas ?? 0;
  const version = scale.metadata?.resourceVersion;
  if (version && version !== object.metadata.resourceVersion)
    throw objectModifiedError(context.resource, object.metadata.name);
  if (replicas < 0)
    throw invalid({ group: 'autoscaling', resource: 'Scale' }, object.metadata.name, [
      invalidValue('spec.replicas', replicas, 'must be greater than or equal to 0'),
    ]);

  const draft = deepCopy(object);
  setAt(draft, context.resource.logic.scale?.replicas ?? defaultScalePaths.replicas, replicas);

  const admission = createAdmissionRequest(
    context,
    'UPDATE',
    scale,
    scaleOf(object, context.resource.logic.scale) as KubeObject,
  );
  runMutatingAdmission(admission);
  runValidatingAdmission(admission);

  const whole: ResourceContext = {
    ...context,
    isAdmitted: true,
    writtenThrough: 'scale',
    info: { ...context.info, subresource: '' },
  };
  return scaleOf(updateObject(whole, draft, object), context.resource.logic.scale);
}

export const scale: SubresourceHandlers = {
  GET: (context) => ({ code: 200, body: getScale(context) }),
  PUT: (context) => ({ code: 200, body: updateScale(context, decodeKind(context, gvk)) }),
  PATCH(context) {
    const current = scaleOf(getObject(context), context.resource.logic.scale);
    const body = applyRequestPatch(context, current as KubeObject);
    return {
      code: 200,
      body: updateScale(context, decodeKind({ ...context, request: { ...context.request, body } }, gvk)),
    };
  },
};
