// Validates clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy together, for a cluster with IPv4-only Services.

import { parseIpAddress } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  FieldPath,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { validateOptionalOneOf } from '../../support/checks.ts';
import { validateIpField } from '../../support/ip.ts';
import { isHeadless } from './transitions.ts';

const spec = FieldPath.root('spec');
const ipsAt = spec.child('clusterIPs');
const familiesAt = spec.child('ipFamilies');
const policyAt = spec.child('ipFamilyPolicy');

function validateClusterIpsInSync(clusterIP: string, ips: string[]): FieldError[] {
  if (!clusterIP)
    return ips.length > 0 ? [invalidValue(ipsAt, ips, 'must be empty when `clusterIP` is not specified')] : [];
  if (ips.length === 0) return [required(ipsAt)];
  return ips[0] === clusterIP ? [] : [invalidValue(ipsAt, ips, 'first value must match `clusterIP`')];
}

function families(list: string[]): FieldError[] {
  return list.flatMap((family, i) => [
    ...(family === 'IPv4' || family === 'IPv6' ? [] : [notSupported(familiesAt.index(i), family, ['IPv4', 'IPv6'])]),
    ...(list.indexOf(family) < i ? [duplicate(familiesAt.index(i), family)] : []),
  ]);
}

function addresses(ips: string[]): FieldError[] {
  return ips.flatMap((ip, i) => {
    if (i > 0 || ip !== 'None') return validateIpField(ipsAt.index(i), ip);
    return ips.length > 1 ? [invalidValue(ipsAt, ips, "'None' must be the first and only value")] : [];
  });
}

const familyOf = (ip: string): string => `IPv${parseIpAddress(ip)?.family}`;

function matching(ips: string[], list: string[]): FieldError[] {
  return ips.flatMap((ip, i) => {
    const family = list[i];
    return family && familyOf(ip) !== family
      ? [invalidValue(ipsAt.index(i), ip, `expected an ${family} value as indicated by \`ipFamilies[${i}]\``)]
      : [];
  });
}

/** Rejects settings that require a dual-stack cluster. */
function singleStack(service: Json): FieldError[] {
  const isHeadlessWithoutSelector = isHeadless(service) && Object.keys(service.spec.selector ?? {}).length === 0;
  if (isHeadlessWithoutSelector) return [];
  const policy = service.spec.ipFamilyPolicy;
  const errors =
    policy === 'RequireDualStack'
      ? [invalidValue(policyAt, policy, 'this cluster is not configured for dual-stack services')]
      : [];
  const list: string[] = service.spec.ipFamilies ?? [];
  return [
    ...errors,
    ...list.flatMap((family, i) =>
      family === 'IPv6' ? [invalidValue(familiesAt.index(i), family, 'not configured on this cluster')] : [],
    ),
  ];
}

export function validateClusterIps(service: Json): FieldError[] {
  if (service.spec.type === 'ExternalName') return [];
  const ips: string[] = service.spec.clusterIPs ?? [];
  const list: string[] = service.spec.ipFamilies ?? [];
  const wrong = addresses(ips);
  const errors = [
    ...validateClusterIpsInSync(service.spec.clusterIP ?? '', ips),
    ...families(list),
    ...validateOptionalOneOf(policyAt, service.spec.ipFamilyPolicy, [
      'PreferDualStack',
      'RequireDualStack',
      'SingleStack',
    ]),
    ...wrong,
    ...(ips.length > 2 ? [invalidValue(ipsAt, ips, 'may only hold up to 2 values')] : []),
  ];
  if (wrong.length > 0) return errors;

  if (ips.length > 1 && new Set(ips.map(familyOf)).size !== ips.length)
    errors.push(invalidValue(ipsAt, ips, 'may specify no more than one IP for each IP family'));
  if (errors.length > 0) return errors;

  const mismatched = isHeadless(service) ? [] : matching(ips, list);
  return mismatched.length > 0 ? mismatched : singleStack(service);
}

/** Cluster IPs are immutable once assigned. Only the secondary one can be added or removed. */
export function validateClusterIpChange(service: Json, old: Json): FieldError[] {
  const isExternalName = (s: Json): boolean => s.spec.type === 'ExternalName';
  if (isExternalName(service) || isExternalName(old) || (isHeadless(service) && isHeadless(old))) return [];

  const before: string[] = old.spec.clusterIPs ?? [];
  const after: string[] = service.spec.clusterIPs ?? [];
  const changed = (i: number): FieldError => invalidValue(ipsAt.index(i), after, 'may not change once set');
  if (before.length === after.length) return before.flatMap((ip, i) => (ip === after[i] ? [] : [changed(i)]));
  if (before.length < after.length) return before.length > 0 && before[0] !== after[0] ? [changed(0)] : [];

  const errors =
    after.length === 0
      ? [invalidValue(ipsAt.index(0), after, 'primary clusterIP can not be unset')]
      : before[0] === after[0]
        ? []
        : [changed(0)];
  if (after.length === 1 && service.spec.ipFamilyPolicy !== 'SingleStack') {
    errors.push(
      invalidValue(
        policyAt,
        service.spec.ipFamilyPolicy ?? null,
        "must be set to 'SingleStack' when releasing the secondary clusterIP",
      ),
    );
  }

  return errors;
}

/** IP families are immutable in the same way as cluster IPs. Upstream prints the IPs in some of these errors. */
export function validateFamilyChange(service: Json, old: Json): FieldError[] {
  const isExternalName = (s: Json): boolean => s.spec.type === 'ExternalName';
  if (isExternalName(service) || isExternalName(old) || isHeadless(service) || isHeadless(old)) return [];

  const before: string[] = old.spec.ipFamilies ?? [];
  const after: string[] = service.spec.ipFamilies ?? [];
  const at = familiesAt.index(0);
  if (before.length === after.length)
    return before.flatMap((family, i) =>
      family === after[i] ? [] : [invalidValue(at, after, 'may not change once set')],
    );

  const changed =
    before.length > 0 && after.length > 0 && before[0] !== after[0]
      ? [invalidValue(at, service.spec.clusterIPs ?? null, 'may not change once set')]
      : [];
  if (before.length < after.length) return changed;

  const errors = service.spec.clusterIPs?.length
    ? changed
    : [invalidValue(at, after, 'primary ipFamily can not be unset'), ...changed];
  if (after.length !== 1 || service.spec.ipFamilyPolicy === 'SingleStack') return errors;

  return [
    ...errors,
    invalidValue(
      policyAt,
      service.spec.ipFamilyPolicy ?? null,
      "must be set to 'SingleStack' when releasing the secondary ipFamily",
    ),
  ];
}
