// Validates the endpoints and ports of an EndpointSlice. Mirrors pkg/apis/discovery/validation/validation.go.

import { parseIpAddress } from '#lib/formats/ip.ts';
import { getOwn, type Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  FieldPath,
  invalidValue,
  required,
  tooMany,
} from '../../../apimachinery/fieldErrors.ts';
import { isValidLabelValue } from '../../../apimachinery/names.ts';
import {
  validateDns1123Label,
  validateDns1123Subdomain,
  validateImmutableField,
  validateOneOf,
  validateQualifiedName,
  validateWithNameRule,
} from '../../support/checks.ts';
import { validateIpField, validateNonSpecialIp } from '../../support/ip.ts';
import { validateLabels } from '../../validation/labels.ts';

const maxCounts = { endpoints: 1000, addresses: 100, ports: 20000, topology: 16, zones: 8, nodes: 8 };

function validateFqdn(at: FieldPath, name: string): FieldError[] {
  if (name === '') return [required(at)];
  const errors = validateDns1123Subdomain(at, name.replace(/\.$/, ''));
  if (errors.length > 0) return errors;
  return name.split('.').length < 3
    ? [invalidValue(at, name, 'should be a domain with at least two segments separated by dots')]
    : [];
}

/** As upstream, an address of the wrong IP family is reported at the path of the list, not the item. */
function ipRule(family: 4 | 6): (at: FieldPath, value: string, listAt: FieldPath) => FieldError[] {
  return (at, value, listAt) => {
    const wrong = validateIpField(at, value);
    if (wrong.length > 0) return wrong;
    const other =
      parseIpAddress(value)?.family === family ? [] : [invalidValue(listAt, value, `must be an IPv${family} address`)];
    return [...other, ...validateNonSpecialIp(at, value)];
  };
}

const addressRules: Record<string, (at: FieldPath, value: string, listAt: FieldPath) => FieldError[]> = {
  IPv4: ipRule(4),
  IPv6: ipRule(6),
  FQDN: validateFqdn,
};

function addresses(at: FieldPath, list: string[], type: string): FieldError[] {
  const errors: FieldError[] = [];
  if (list.length === 0) errors.push(required(at, 'must contain at least 1 address'));
  else if (list.length > maxCounts.addresses) errors.push(tooMany(at, list.length, maxCounts.addresses));
  return [...errors, ...list.flatMap((value, i) => getOwn(addressRules, type)?.(at.index(i), value, at) ?? [])];
}

function validateZoneHints(at: FieldPath, zones: Json[]): FieldError[] {
  if (zones.length > maxCounts.zones) return [tooMany(at, zones.length, maxCounts.zones)];
  const seen = new Set<string>();
  return zones.flatMap((zone, i) => {
    const nameAt = at.index(i).child('name');
    const errors = seen.has(zone.name) ? [duplicate(nameAt, zone.name)] : [];
    seen.add(zone.name);
    return [...errors, ...validateWithNameRule(isValidLabelValue, nameAt, zone.name ?? '')];
  });
}

function validateNodeHints(at: FieldPath, nodes: Json[]): FieldError[] {
  if (nodes.length > maxCounts.nodes) return [tooMany(at, nodes.length, maxCounts.nodes)];
  const names = nodes.map((node) => node.name ?? '');
  return names.flatMap((name, i) => {
    const nameAt = at.index(i).child('name');
    return [...(names.indexOf(name) < i ? [duplicate(nameAt, name)] : []), ...validateDns1123Subdomain(nameAt, name)];
  });
}

/** If there are too many zone hints, node hints are not validated. */
function validateHints(at: FieldPath, { forZones = [], forNodes = [] }: Json): FieldError[] {
  const zones = validateZoneHints(at.child('forZones'), forZones);
  return forZones.length > maxCounts.zones ? zones : [...zones, ...validateNodeHints(at.child('forNodes'), forNodes)];
}

function validateEndpoint(at: FieldPath, value: Json, type: string): FieldError[] {
  return [
    ...addresses(at.child('addresses'), value.addresses ?? [], type),
    ...(value.nodeName === undefined ? [] : validateDns1123Subdomain(at.child('nodeName'), value.nodeName)),
    ...topology(at.child('deprecatedTopology'), value.deprecatedTopology),
    ...(value.hostname === undefined ? [] : validateDns1123Label(at.child('hostname'), value.hostname)),
    ...validateHints(at.child('hints'), value.hints ?? {}),
  ];
}

function topology(at: FieldPath, labels: Record<string, string> | undefined): FieldError[] {
  const count = Object.keys(labels ?? {}).length;
  return [
    ...(count > maxCounts.topology ? [tooMany(at, count, maxCounts.topology)] : []),
    ...validateLabels(at, labels),
  ];
}

function ports(list: Json[]): FieldError[] {
  const root = FieldPath.root('ports');
  if (list.length > maxCounts.ports) return [tooMany(root, list.length, maxCounts.ports)];
  const names = new Set<string>();
  return list.flatMap((port, i) => {
    const at = root.index(i);
    const errors = port.name ? validateDns1123Label(at.child('name'), port.name) : [];
    if (names.has(port.name)) errors.push(duplicate(at.child('name'), port.name));
    names.add(port.name);
    errors.push(...validateOneOf(at.child('protocol'), port.protocol, ['SCTP', 'TCP', 'UDP']));
    return port.appProtocol === undefined
      ? errors
      : [...errors, ...validateQualifiedName(at.child('appProtocol'), port.appProtocol)];
  });
}

export function validateEndpointSlice(slice: Json): FieldError[] {
  const all: Json[] = slice.endpoints ?? [];
  const root = FieldPath.root('endpoints');
  return [
    ...validateOneOf(FieldPath.root('addressType'), slice.addressType, ['FQDN', 'IPv4', 'IPv6']),
    ...ports(slice.ports ?? []),
    ...(all.length > maxCounts.endpoints
      ? [tooMany(root, all.length, maxCounts.endpoints)]
      : all.flatMap((value, i) => validateEndpoint(root.index(i), value, slice.addressType))),
  ];
}

export const validateEndpointSliceUpdate = (slice: Json, old: Json): FieldError[] => [
  ...validateEndpointSlice(slice),
  ...validateImmutableField(FieldPath.root('addressType'), slice.addressType, old.addressType),
];
