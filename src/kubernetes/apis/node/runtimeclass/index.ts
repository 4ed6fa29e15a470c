// RuntimeClass: selects the container runtime configuration that runs a Pod.

import type { Json } from '#lib/json.ts';
import { duplicate, type FieldError, FieldPath, required } from '../../../apimachinery/fieldErrors.ts';
import { validateTolerations } from '../../core/pod/placement.ts';
import { validateContainerResources } from '../../core/pod/resources.ts';
import type { Kind } from '../../kind.ts';
import { validateDns1123Label, validateImmutableField } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import type { RuntimeClass } from '../../types.ts';
import { validateLabels } from '../../validation/labels.ts';

const handlerAt = FieldPath.root('handler');

const overhead = ({ overhead: own }: Json): FieldError[] =>
  own ? validateContainerResources(FieldPath.root('overhead'), { limits: own.podFixed }, new Set()) : [];

const goToleration: GoStruct = [
  ['Key', 'key', ''],
  ['Operator', 'operator', ''],
  ['Value', 'value', ''],
  ['Effect', 'effect', ''],
  ['TolerationSeconds', 'tolerationSeconds', null],
];

/** Validates the tolerations and rejects duplicates (same key, operator, value and effect). */
function tolerations(object: Json): FieldError[] {
  const at = FieldPath.root('scheduling').child('tolerations');
  const list: Json[] = object.scheduling?.tolerations ?? [];
  const seen = new Set<string>();
  const duplicateErrors = list.flatMap((toleration, i) => {
    const key = JSON.stringify([toleration.key, toleration.operator, toleration.value, toleration.effect]);
    if (seen.has(key)) return [duplicate(at.index(i), toGoStruct(toleration, goToleration))];
    seen.add(key);
    return [];
  });
  return [...validateTolerations(at, list), ...duplicateErrors];
}

function validateRuntimeClass(object: Json): FieldError[] {
  return [
    ...(object.handler ? validateDns1123Label(handlerAt, object.handler) : [required(handlerAt)]),
    ...overhead(object),
    ...validateLabels(FieldPath.root('scheduling').child('nodeSelector'), object.scheduling?.nodeSelector),
    ...tolerations(object),
  ];
}

export const runtimeClass: Kind<RuntimeClass> = {
  resource: 'runtimeclasses.node.k8s.io',
  validate: validateRuntimeClass,
  validateUpdate: (object, old) => validateImmutableField(handlerAt, object.handler, old.handler),
  row: (object, { now }) => [object.metadata.name, object.handler ?? '', ageOf(object, now)],
};
