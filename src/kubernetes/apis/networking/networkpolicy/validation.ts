// Validates the peers and ports of a NetworkPolicy.

import { parseIpPrefix, prefixContains } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { validatePortName, validatePortNumber } from '../../support/checks.ts';
import { validateCidrField } from '../../support/ip.ts';
import { validateEach } from '../../validation/each.ts';
import { validateLabelSelector } from '../../validation/labels.ts';

const specAt = FieldPath.root('spec');
const protocols = ['TCP', 'UDP', 'SCTP'];
const types = ['Ingress', 'Egress'];

function validatePortRange(at: FieldPath, port: Json, endPort: Json): FieldError[] {
  const end = at.child('endPort');
  if (port === undefined)
    return endPort === undefined
      ? []
      : [invalidValue(end, endPort, 'may not be specified when `port` is not specified')];
  if (typeof port === 'string') {
    return [
      ...(endPort === undefined ? [] : [invalidValue(end, endPort, 'may not be specified when `port` is non-numeric')]),
      ...validatePortName(at.child('port'), port),
    ];
  }
  const errors = validatePortNumber(at.child('port'), port);
  if (endPort === undefined) return errors;
  // As upstream, the error shows the value of `port`, not of `endPort`.
  return [
    ...errors,
    ...(endPort < port ? [invalidValue(end, port, 'must be greater than or equal to `port`')] : []),
    ...validatePortNumber(end, endPort),
  ];
}

const portErrors = (at: FieldPath, { protocol, port, endPort }: Json): FieldError[] => [
  ...(protocol === undefined || protocols.includes(protocol)
    ? []
    : [notSupported(at.child('protocol'), protocol, protocols)]),
  ...validatePortRange(at, port, endPort),
];

function ipBlock(at: FieldPath, block: Json): FieldError[] {
  if (!block.cidr) return [required(at.child('cidr'))];
  const errors = validateCidrField(at.child('cidr'), block.cidr);
  const network = parseIpPrefix(block.cidr);
  if (!network) return errors;
  return [
    ...errors,
    ...validateEach(at.child('except'), block.except, (item, text) => {
      const wrong = validateCidrField(item, text);
      const excludedPrefix = parseIpPrefix(text);
      const inside =
        !excludedPrefix || (prefixContains(network, excludedPrefix) && network.length < excludedPrefix.length);
      return inside ? wrong : [...wrong, invalidValue(item, text, 'must be a strict subset of `cidr`')];
    }),
  ];
}

function peerErrors(at: FieldPath, { podSelector, namespaceSelector, ipBlock: block }: Json): FieldError[] {
  const errors = [
    ...(podSelector ? validateLabelSelector(at.child('podSelector'), podSelector) : []),
    ...(namespaceSelector ? validateLabelSelector(at.child('namespaceSelector'), namespaceSelector) : []),
    ...(block ? ipBlock(at.child('ipBlock'), block) : []),
  ];
  if (!podSelector && !namespaceSelector && !block) return [...errors, required(at, 'must specify a peer')];
  return block && (podSelector || namespaceSelector)
    ? [...errors, forbiddenField(at, 'may not specify both ipBlock and another peer')]
    : errors;
}

const ruleErrors =
  (peers: 'from' | 'to') =>
  (at: FieldPath, rule: Json): FieldError[] => [
    ...validateEach(at.child('ports'), rule.ports, portErrors),
    ...validateEach(at.child(peers), rule[peers], peerErrors),
  ];

function policyTypes(list: string[]): FieldError[] {
  const at = specAt.child('policyTypes');
  if (list.length > types.length) return [invalidValue(at, list, 'may not specify more than two policyTypes')];
  return list.flatMap((type, i) => (types.includes(type) ? [] : [notSupported(at.index(i), type, types)]));
}

export function validateNetworkPolicy({ spec = {} }: Json): FieldError[] {
  return [
    ...validateLabelSelector(specAt.child('podSelector'), spec.podSelector),
    ...validateEach(specAt.child('ingress'), spec.ingress, ruleErrors('from')),
    ...validateEach(specAt.child('egress'), spec.egress, ruleErrors('to')),
    ...policyTypes(spec.policyTypes ?? []),
  ];
}
