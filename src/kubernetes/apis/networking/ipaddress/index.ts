// IPAddress: an allocated address of the Service CIDR, with a reference to the object that uses it.

import { formatIpAddress, parseIpAddress } from '#lib/formats/ip.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateDns1123Subdomain, validatePathSegment } from '../../support/checks.ts';
import { validateIpField } from '../../support/ip.ts';
import type { IPAddress, ParentReference } from '../../types.ts';

const parentAt = FieldPath.root('spec').child('parentRef');

/** The name must be an IP address in canonical form. */
function nameErrors(name: string): FieldError[] {
  const errors = validateIpField(FieldPath.root('metadata').child('name'), name);
  const address = parseIpAddress(name);
  if (errors.length > 0 || !address || formatIpAddress(address) === name) return errors;
  return [
    invalidValue('metadata.name', name, `must be in canonical form (${JSON.stringify(formatIpAddress(address))})`),
  ];
}

function validateIpAddress({ metadata, spec = {} }: Json): FieldError[] {
  const errors = nameErrors(metadata.name ?? '');
  const parent = spec.parentRef;
  if (!parent) return [...errors, required(parentAt)];
  return [
    ...errors,
    ...(parent.group ? validateDns1123Subdomain(parentAt.child('group'), parent.group) : []),
    ...['resource', 'name'].flatMap((field) =>
      parent[field] ? validatePathSegment(parentAt.child(field), parent[field]) : [required(parentAt.child(field))],
    ),
    ...(parent.namespace ? validatePathSegment(parentAt.child('namespace'), parent.namespace) : []),
  ];
}

function formatParentRef(parent: ParentReference | undefined): string {
  if (!parent) return '<none>';
  const resource = (parent.group ? `${parent.resource}.${parent.group}` : parent.resource).toLowerCase();
  return [resource, parent.namespace, parent.name].filter(Boolean).join('/');
}

export const ipAddressKind: Kind<IPAddress> = {
  resource: 'ipaddresses.networking.k8s.io',
  nameRule: 'pathSegment',
  validate: validateIpAddress,
  validateUpdateOnly: true,
  validateUpdate: (object, old) =>
    deepEqual(object.spec?.parentRef, old.spec?.parentRef)
      ? []
      : [invalidValue(parentAt, object.spec?.parentRef ?? null, 'field is immutable')],
  row: (object) => [object.metadata.name, formatParentRef(object.spec?.parentRef)],
};
