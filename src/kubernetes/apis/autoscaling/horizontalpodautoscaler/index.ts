// HorizontalPodAutoscaler: scales a workload between a minimum and a maximum based on metrics.

import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { type FieldError, FieldPath, invalidValue, required, specPath } from '../../../apimachinery/fieldErrors.ts';
import { setDefaults } from '../../core/pod/defaults.ts';
import type { Kind } from '../../kind.ts';
import { validateNonNegative } from '../../support/checks.ts';
import type { HorizontalPodAutoscaler } from '../../types.ts';
import { applyBehaviorDefaults, validateBehavior } from './behavior.ts';
import { autoscalerRow } from './columns.ts';
import { validateMetrics, validateReference } from './metrics.ts';
import { fromV2, toV2 } from './versions.ts';

function applyDefaults(autoscaler: Json): void {
  autoscaler.spec ??= {};
  setDefaults(autoscaler.spec, { minReplicas: 1 });
  if (!autoscaler.spec.metrics?.length)
    autoscaler.spec.metrics = [
      { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
    ];
  applyBehaviorDefaults(autoscaler.spec);
}

const atLeastOne = 'must be greater than or equal to 1';

function validateBounds({ minReplicas, maxReplicas = 0 }: Json, lowest: number): FieldError[] {
  const most = specPath.child('maxReplicas');
  const errors: FieldError[] = [];
  if (minReplicas < lowest)
    errors.push(invalidValue(specPath.child('minReplicas'), minReplicas, `must be greater than or equal to ${lowest}`));
  if (maxReplicas === 0) errors.push(required(most, 'must be set and greater than 0'));
  else if (maxReplicas < 1) errors.push(invalidValue(most, maxReplicas, atLeastOne));
  if (maxReplicas < minReplicas)
    errors.push(invalidValue(most, maxReplicas, 'must be greater than or equal to `minReplicas`'));
  return errors;
}

/** Scalable kinds in the core group, whose apiVersion has no group. */
const coreKinds = new Set(['ReplicationController']);

function validateGroup(at: FieldPath, { apiVersion = '', kind }: Json): FieldError[] {
  if (apiVersion.split('/').length > 2)
    return [invalidValue(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`)];
  return apiVersion.includes('/') || coreKinds.has(kind)
    ? []
    : [invalidValue(at, apiVersion, 'apiVersion must specify API group')];
}

/** Whether an update keeps the target's apiVersion and kind, which are then not validated again. */
const sameTarget = ({ scaleTargetRef: a }: Json, old: Json): boolean =>
  old !== undefined && a?.apiVersion === old.scaleTargetRef?.apiVersion && a?.kind === old.scaleTargetRef?.kind;

const statusAt = FieldPath.root('status');
const statusErrors = ({ status = {} }: Json): FieldError[] =>
  ['currentReplicas', 'desiredReplicas'].flatMap((field) => validateNonNegative(statusAt.child(field), status[field]));

function validateAutoscaler({ features }: Release, { spec }: Json, old?: Json): FieldError[] {
  const target = specPath.child('scaleTargetRef');
  return [
    ...validateBounds(spec, features.hpaScaleToZero ? 0 : 1),
    ...validateReference(target, spec.scaleTargetRef),
    ...(sameTarget(spec, old?.spec) ? [] : validateGroup(target.child('apiVersion'), spec.scaleTargetRef ?? {})),
    ...validateMetrics(specPath.child('metrics'), spec.metrics, spec.minReplicas),
    ...validateBehavior(specPath.child('behavior'), spec.behavior),
  ];
}

/** `toStored` converts the served version to autoscaling/v2. */
const createStrategy =
  (toStored: (object: Json) => Json) =>
  (release: Release): Partial<Kind<HorizontalPodAutoscaler>> => ({
    generation: release.features.hpaGeneration ? 'spec' : 'none',
    validate: (object) => validateAutoscaler(release, toStored(object)),
    validateUpdate: (object, old) => validateAutoscaler(release, toStored(object), toStored(old)),
  });

export const horizontalPodAutoscaler: Kind<HorizontalPodAutoscaler> = {
  resource: 'horizontalpodautoscalers.autoscaling',
  forRelease: createStrategy((object) => object),
  applyDefaults,
  prepareForCreate: (object) => {
    object.status = { currentMetrics: null, desiredReplicas: 0 };
  },
  validateUpdateOnly: true,
  validateStatusUpdate: statusErrors,
  row: autoscalerRow,
};

/** autoscaling/v1, which supports only a CPU utilization target. */
export const horizontalPodAutoscalerV1: Kind<HorizontalPodAutoscaler> = {
  resource: 'horizontalpodautoscalers.autoscaling/v1',
  forRelease: createStrategy(toV2),
  applyDefaults: (object) => {
    object.spec ??= {};
    setDefaults(object.spec, { minReplicas: 1 });
  },
  validateUpdateOnly: true,
  validateStatusUpdate: statusErrors,
  row: (object, context) => autoscalerRow(toV2(object), context),
  toStored: (object) => {
    const v2 = toV2(object);
    applyDefaults(v2);
    return v2;
  },
  fromStored: fromV2,
};
