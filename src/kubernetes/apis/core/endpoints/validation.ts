// Validates the addresses and ports of Endpoints.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, required } from '../../../apimachinery/fieldErrors.ts';
import {
  validateDns1123Label,
  validateDns1123Subdomain,
  validateOneOf,
  validatePortNumber,
  validateQualifiedName,
} from '../../support/checks.ts';
import { validateIpField, validateNonSpecialIp } from '../../support/ip.ts';

function address(at: FieldPath, value: Json): FieldError[] {
  return [
    ...validateIpField(at.child('ip'), value.ip ?? ''),
    ...(value.hostname ? validateDns1123Label(at.child('hostname'), value.hostname) : []),
    ...(value.nodeName === undefined ? [] : validateDns1123Subdomain(at.child('nodeName'), value.nodeName)),
    ...validateNonSpecialIp(at.child('ip'), value.ip ?? ''),
  ];
}

function port(at: FieldPath, value: Json, named: boolean): FieldError[] {
  const errors: FieldError[] = [];
  if (value.name) errors.push(...validateDns1123Label(at.child('name'), value.name));
  else if (named) errors.push(required(at.child('name')));
  errors.push(
    ...validatePortNumber(at.child('port'), value.port ?? 0),
    ...validateOneOf(at.child('protocol'), value.protocol, ['SCTP', 'TCP', 'UDP']),
  );
  return value.appProtocol === undefined
    ? errors
    : [...errors, ...validateQualifiedName(at.child('appProtocol'), value.appProtocol)];
}

function subset(at: FieldPath, value: Json): FieldError[] {
  const { addresses = [], notReadyAddresses = [], ports = [] } = value;
  return [
    ...(addresses.length === 0 && notReadyAddresses.length === 0
      ? [required(at, 'must specify `addresses` or `notReadyAddresses`')]
      : []),
    ...addresses.flatMap((a: Json, i: number) => address(at.child('addresses').index(i), a)),
    ...notReadyAddresses.flatMap((a: Json, i: number) => address(at.child('notReadyAddresses').index(i), a)),
    ...ports.flatMap((p: Json, i: number) => port(at.child('ports').index(i), p, ports.length > 1)),
  ];
}

export const validateEndpoints = (object: Json): FieldError[] =>
  (object.subsets ?? []).flatMap((s: Json, i: number) => subset(FieldPath.root('subsets').index(i), s));
