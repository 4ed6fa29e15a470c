// Create and update validation of Nodes: taints, Pod CIDRs, status and immutable fields.

import { parseIpPrefix } from '#lib/formats/ip.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  FieldPath,
  forbiddenField,
  invalidValue,
} from '../../../apimachinery/fieldErrors.ts';
import { isValidLabelValue } from '../../../apimachinery/names.ts';
import { validateOneOf, validateQualifiedName } from '../../support/checks.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import { validateCidrField } from '../../support/ip.ts';
import { sortedEntries } from '../../validation/labels.ts';
import { validateResourceAmount } from '../pod/resources.ts';

// Upstream reports taint errors under metadata, although taints are in the spec.
const taintsAt = FieldPath.root('metadata').child('taints');
const cidrsAt = FieldPath.root('spec').child('podCIDRs');
const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const goTaint: GoStruct = [
  ['Key', 'key', ''],
  ['Value', 'value', ''],
  ['Effect', 'effect', ''],
  ['TimeAdded', 'timeAdded', null],
];

function taints(node: Json): FieldError[] {
  const seen = new Set<string>();
  return (node.spec?.taints ?? []).flatMap((taint: Json, i: number) => {
    const at = taintsAt.index(i);
    const errors = validateQualifiedName(at.child('key'), taint.key ?? '');
    const messages = isValidLabelValue(taint.value ?? '');
    if (messages.length > 0) errors.push(invalidValue(at.child('value'), taint.value, messages.join(';')));
    errors.push(...validateOneOf(at.child('effect'), taint.effect, effects));

    const key = `${taint.key}:${taint.effect}`;
    if (seen.has(key))
      errors.push({
        ...duplicate(at, toGoStruct(taint, goTaint)),
        detail: 'taints must be unique by key and effect pair',
      });

    seen.add(key);
    return errors;
  });
}

function podNetworks(node: Json): FieldError[] {
  const networks: string[] = node.spec?.podCIDRs ?? [];
  const errors = networks.flatMap((network, i) => validateCidrField(cidrsAt.index(i), network));
  const families = new Set(networks.map((network) => parseIpPrefix(network)?.family));
  if (networks.length > 1 && errors.length === 0 && (networks.length > 2 || families.size !== 2)) {
    errors.push(invalidValue(cidrsAt, networks, 'may specify no more than one CIDR for each IP family'));
  }
  return errors;
}

function amounts(node: Json): FieldError[] {
  return ['capacity', 'allocatable'].flatMap((list) =>
    sortedEntries<Json>(node.status?.[list]).flatMap(([name, amount]) =>
      validateResourceAmount(FieldPath.root('status').child(list, name), name, amount),
    ),
  );
}

const featureName = /^[A-Z][a-zA-Z0-9]*(\/[a-zA-Z][a-zA-Z0-9]*)*$/;

function featureNameError(name: string): string | undefined {
  if (name.length > 253) return `invalid feature name ${JSON.stringify(name)}: must be no more than 253 characters`;
  const rule =
    "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes";
  return featureName.test(name) ? undefined : `invalid feature name ${JSON.stringify(name)}: ${rule}`;
}

function declaredFeatures(node: Json): FieldError[] {
  const at = FieldPath.root('status').child('declaredFeatures');
  const names: string[] = node.status?.declaredFeatures ?? [];
  return names.flatMap((name, i) => {
    const fault = featureNameError(name);
    const errors = fault ? [invalidValue(at.index(i), name, fault)] : [];
    const next = names[i + 1];
    if (next === undefined || name < next) return errors;
    return [
      ...errors,
      name === next
        ? duplicate(at.index(i + 1), next)
        : invalidValue(at.index(i + 1), next, 'list must be sorted alphabetically'),
    ];
  });
}

export const validateNode = (node: Json): FieldError[] => [
  ...taints(node),
  ...amounts(node),
  ...declaredFeatures(node),
  ...podNetworks(node),
];

function validateUniqueAddresses(node: Json): FieldError[] {
  const all: Json[] = node.status?.addresses ?? [];
  const at = FieldPath.root('status').child('addresses');
  return all.flatMap((address, i) =>
    all.slice(0, i).some((other) => deepEqual(other, address))
      ? [duplicate(at.index(i), { Type: address.type, Address: address.address })]
      : [],
  );
}

export function validateNodeUpdate(node: Json, old: Json): FieldError[] {
  const errors = [...validateNode(node), ...validateUniqueAddresses(node)];
  const before: string[] = old.spec?.podCIDRs ?? [];
  const after: string[] = node.spec?.podCIDRs ?? [];
  const kept = 'node updates may not change podCIDR except from "" to valid';
  if (before.length > 0) {
    const changes = before.length === after.length ? before.filter((network, i) => network !== after[i]).length : 1;
    for (let i = 0; i < changes; i++) errors.push(forbiddenField(cidrsAt, kept));
  }

  const { providerID } = old.spec ?? {};
  if (providerID && providerID !== node.spec?.providerID) {
    errors.push(forbiddenField('spec.providerID', 'node updates may not change providerID except from "" to valid'));
  }

  errors.push(...taints(node));
  if ((node.spec?.externalID ?? '') !== (old.spec?.externalID ?? ''))
    errors.push(forbiddenField('spec.externalID', 'may not be updated'));
  return errors;
}
