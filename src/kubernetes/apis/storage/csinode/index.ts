// CSINode: the CSI drivers installed on a node.

import { deepEqual, type Json } from '#lib/json.ts';
import { duplicate, type FieldError, FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateNonNegative, validateQualifiedName } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import type { CSINode } from '../../types.ts';
import { validateCsiDriverName } from '../../validation/volumeSources.ts';

const maxNodeIdLength = 256;
const goDriver: GoStruct = [
  ['Name', 'name', ''],
  ['NodeID', 'nodeID', ''],
  ['TopologyKeys', 'topologyKeys', null],
  ['Allocatable', 'allocatable', null],
];
const driversAt = FieldPath.root('spec').child('drivers');

function topologyKeys(at: FieldPath, keys: readonly string[]): FieldError[] {
  return keys.flatMap((key, i) => [
    ...(key ? [] : [required(at)]),
    ...(keys.indexOf(key) < i ? [duplicate(at, key)] : []),
    ...validateQualifiedName(at, key),
  ]);
}

function validateCsiNode(object: Json): FieldError[] {
  const seen = new Set<string>();
  return (object.spec?.drivers ?? []).flatMap((driver: Json, i: number) => {
    const at = driversAt.index(i);
    const errors = validateCsiDriverName(at.child('name'), driver.name);
    if (!driver.nodeID) errors.push(required(at.child('nodeID')));
    if (driver.nodeID?.length > maxNodeIdLength)
      errors.push(invalidValue(at.child('nodeID'), driver.nodeID, `must be ${maxNodeIdLength} characters or less`));
    if (driver.allocatable?.count !== undefined)
      errors.push(...validateNonNegative(at.child('allocatable', 'count'), driver.allocatable.count));
    if (seen.has(driver.name)) errors.push(duplicate(at.child('name'), driver.name));
    seen.add(driver.name);

    // As upstream, topology key errors use the path of the driver, not of the list.
    return [...errors, ...topologyKeys(at, driver.topologyKeys ?? [])];
  });
}

/** An existing driver entry is immutable except for `allocatable`. */
function validateCsiNodeUpdate(object: Json, old: Json): FieldError[] {
  const rest = ({ allocatable: _, ...driver }: Json): Json => driver;
  const changed = (object.spec?.drivers ?? []).filter((driver: Json) =>
    (old.spec?.drivers ?? []).some((o: Json) => o.name === driver.name && !deepEqual(rest(o), rest(driver))),
  );
  return [
    ...validateCsiNode(object),
    ...changed.map((driver: Json) => invalidValue(driversAt, toGoStruct(rest(driver), goDriver), 'field is immutable')),
  ];
}

export const csiNode: Kind<CSINode> = {
  resource: 'csinodes.storage.k8s.io',
  validate: validateCsiNode,
  validateUpdate: validateCsiNodeUpdate,
  validateUpdateOnly: true,
  row: (object, { now }) => [object.metadata.name, object.spec?.drivers?.length ?? 0, ageOf(object, now)],
};
