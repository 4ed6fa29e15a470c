// Validates the counters in a workload's status: none may be negative or exceed the total that bounds it.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue } from '../../apimachinery/fieldErrors.ts';
import { validateNonNegative } from '../support/checks.ts';

interface Counts {
  /** The counter fields, in upstream's order. */
  counters: readonly string[];
  /** The counters that must not exceed `replicas`. */
  bounded: readonly string[];
  /** The name of readyReplicas in the error message. Set for kinds whose availableReplicas must not exceed it. */
  ready?: string;
}

const at = FieldPath.root('status');

function exceeding(status: Json, { bounded, ready }: Counts): FieldError[] {
  const more = bounded
    .filter((field) => (status[field] ?? 0) > (status.replicas ?? 0))
    .map((field) => invalidValue(at.child(field), status[field], 'cannot be greater than status.replicas'));
  const unready = ready !== undefined && (status.availableReplicas ?? 0) > (status.readyReplicas ?? 0);
  return unready
    ? [
        ...more,
        invalidValue(at.child('availableReplicas'), status.availableReplicas, `cannot be greater than ${ready}`),
      ]
    : more;
}

/** Creates the status update validator for a kind. */
export const createStatusCountsValidator =
  (counts: Counts) =>
  ({ status = {} }: Json, { status: old = {} }: Json): FieldError[] => {
    const decremented =
      counts.counters.includes('collisionCount') &&
      old.collisionCount !== undefined &&
      (status.collisionCount ?? -1) < old.collisionCount;
    return [
      ...counts.counters.flatMap((field) => validateNonNegative(at.child(field), status[field])),
      ...exceeding(status, counts),
      ...(decremented
        ? [invalidValue(at.child('collisionCount'), status.collisionCount ?? 0, 'cannot be decremented')]
        : []),
    ];
  };
