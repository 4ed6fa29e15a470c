// ServiceCIDR: an IP range from which the cluster IPs of Services are allocated.

import { formatIpPrefix, parseIpPrefix } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import { validateCidrField } from '../../support/ip.ts';
import type { ServiceCIDR } from '../../types.ts';
import { validateEach } from '../../validation/each.ts';

const cidrsAt = FieldPath.root('spec').child('cidrs');

function validateCanonicalCidr(at: FieldPath, text: string): FieldError[] {
  const errors = validateCidrField(at, text);
  const prefix = parseIpPrefix(text);
  return errors.length > 0 || !prefix || formatIpPrefix(prefix) === text
    ? errors
    : [invalidValue(at, text, `must be in canonical form (${JSON.stringify(formatIpPrefix(prefix))})`)];
}

/** Existing CIDRs are immutable, but a second CIDR of the other IP family may be added. */
function validateServiceCidrUpdate(object: Json, old: Json): FieldError[] {
  const list: string[] = object.spec?.cidrs ?? [];
  const before: string[] = old.spec?.cidrs ?? [];
  const fixed = (at: FieldPath, value: Json): FieldError => invalidValue(at, value, 'field is immutable');
  const changed = before.flatMap((text, i) => (list[i] === text ? [] : [fixed(cidrsAt.index(i), list[i] ?? null)]));
  if (before.length === list.length) return changed;
  return before.length === 1 && list.length === 2
    ? [...changed, ...validateServiceCidr(object)]
    : [fixed(cidrsAt, list)];
}

function validateServiceCidr({ spec = {} }: Json): FieldError[] {
  const list: string[] = spec.cidrs ?? [];
  if (list.length === 0) return [required(cidrsAt, 'at least one CIDR required')];
  if (list.length > 2) return [invalidValue(cidrsAt, spec, 'may only hold up to 2 values')];
  const families = list.map((text) => parseIpPrefix(text)?.family);
  const paired = list.length < 2 || families[0] === undefined || families[0] !== families[1];
  return [
    ...validateEach(cidrsAt, list, validateCanonicalCidr),
    ...(paired
      ? []
      : [
          invalidValue(
            cidrsAt,
            list,
            'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
          ),
        ]),
  ];
}

export const serviceCidr: Kind<ServiceCIDR> = {
  resource: 'servicecidrs.networking.k8s.io',
  validate: validateServiceCidr,
  validateUpdate: validateServiceCidrUpdate,
  validateUpdateOnly: true,
  row: (object, { now }) => [object.metadata.name, (object.spec?.cidrs ?? []).join(','), ageOf(object, now)],
};
