// Validates the node affinity of a PersistentVolume.

import type { Json } from '#lib/json.ts';
import { type FieldError, type FieldPath, required } from '../../../apimachinery/fieldErrors.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import { validateNodeSelector } from '../pod/affinity.ts';

export function validateVolumeNodeAffinity(at: FieldPath, affinity: Json): FieldError[] {
  if (!affinity) return [];
  return affinity.required
    ? validateNodeSelector(at.child('required'), affinity.required)
    : [required(at.child('required'), 'must specify required node constraints')];
}

const goRequirement: GoStruct = [
  ['Key', 'key', ''],
  ['Operator', 'operator', ''],
  ['Values', 'values', null],
];
const goTerm: GoStruct = [
  ['MatchExpressions', 'matchExpressions', null, { items: goRequirement }],
  ['MatchFields', 'matchFields', null, { items: goRequirement }],
];

export const goVolumeNodeAffinity = (affinity: Json): Json =>
  affinity
    ? toGoStruct(affinity, [
        ['Required', 'required', null, [['NodeSelectorTerms', 'nodeSelectorTerms', null, { items: goTerm }]]],
      ])
    : null;
