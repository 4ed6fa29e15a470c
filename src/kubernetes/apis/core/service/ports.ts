// Validates Service ports and detects duplicates.

import type { Json } from '#lib/json.ts';
import { duplicate, type FieldError, type FieldPath } from '../../../apimachinery/fieldErrors.ts';
import {
  validateDns1123Label,
  validateOneOf,
  validatePortName,
  validatePortNumber,
  validateQualifiedName,
  validateRequiredString,
} from '../../support/checks.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';

const goServicePort: GoStruct = [
  ['Name', 'name', ''],
  ['Protocol', 'protocol', ''],
  ['AppProtocol', 'appProtocol', null],
  ['Port', 'port', 0],
  ['TargetPort', 'targetPort', 0],
  ['NodePort', 'nodePort', 0],
];

/** `names` accumulates the names of the preceding ports. */
export function validateServicePort(at: FieldPath, port: Json, requireName: boolean, names: Set<string>): FieldError[] {
  const errors: FieldError[] = [];
  if (port.name) {
    errors.push(...validateDns1123Label(at.child('name'), port.name));
    if (names.has(port.name)) errors.push(duplicate(at.child('name'), port.name));
    names.add(port.name);
  } else if (requireName) errors.push(...validateRequiredString(at.child('name'), ''));

  errors.push(...validatePortNumber(at.child('port'), port.port ?? 0));
  errors.push(...validateOneOf(at.child('protocol'), port.protocol, ['SCTP', 'TCP', 'UDP']));

  const target = at.child('targetPort');
  errors.push(
    ...(typeof port.targetPort === 'string'
      ? validatePortName(target, port.targetPort)
      : validatePortNumber(target, port.targetPort ?? 0)),
  );

  if (port.appProtocol !== undefined) errors.push(...validateQualifiedName(at.child('appProtocol'), port.appProtocol));
  return errors;
}

function findDuplicateIndexes(ports: readonly Json[], keyOf: (port: Json) => string | undefined): number[] {
  const seen = new Set<string>();
  return ports.flatMap((port, i) => {
    const key = keyOf(port);
    if (key === undefined) return [];
    if (seen.has(key)) return [i];
    seen.add(key);
    return [];
  });
}

/** Returns the indexes of ports that repeat an earlier nodePort with the same protocol. */
export const findDuplicateNodePorts = (ports: readonly Json[]): number[] =>
  findDuplicateIndexes(ports, (port) => (port.nodePort ? `${port.protocol} ${port.nodePort}` : undefined));

export const validateUniquePorts = (at: FieldPath, ports: readonly Json[]): FieldError[] =>
  findDuplicateIndexes(ports, (port) => `${port.protocol} ${port.port}`).map((i) =>
    duplicate(at.index(i), toGoStruct({ protocol: ports[i].protocol, port: ports[i].port }, goServicePort)),
  );
