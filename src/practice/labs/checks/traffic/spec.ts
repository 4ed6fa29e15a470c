// The `traffic` field of a `probe` check: the connections that NetworkPolicies must allow, deny or leave alone.

import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import type { NetworkPolicyPort } from '#kubernetes/apis/types.ts';
import { parseIpPrefix } from '#lib/formats/ip.ts';
import type { JsonSchema } from '../kind.ts';

/** Present and future Pods, or addresses. All fields must match. */
export interface TrafficEnd {
  namespace?: string;
  /** A label selector for namespaces. */
  namespaces?: string;
  /** A label selector for Pods. */
  pods?: string;
  cidr?: string;
  except?: string[];
}

/** A set of connections. An omitted field matches everything. */
export interface TrafficFlow {
  from?: TrafficEnd;
  to?: TrafficEnd;
  /** For example `80` (TCP), `UDP/53`, `TCP/8000-8080` or `SCTP`. */
  ports?: (string | number)[];
}

export interface TrafficSpec {
  allow?: TrafficFlow[];
  /** Must be denied, except for `allow` and `tolerate`. */
  deny?: TrafficFlow[];
  /** Must be allowed or denied as at the start, except for the other lists. */
  keep?: TrafficFlow[];
  /** May be allowed or denied. */
  tolerate?: TrafficFlow[];
}

const text = (description: string): JsonSchema => ({ type: 'string', minLength: 1, description });

const endField: JsonSchema = {
  type: 'object',
  description: 'Present and future Pods, or addresses; defaults to all of both',
  properties: {
    namespace: text('The name of a namespace'),
    namespaces: text('A label selector for namespaces'),
    pods: text('A label selector for Pods'),
    cidr: text('A range of addresses'),
    except: { type: 'array', minItems: 1, items: text('A range that is excluded from cidr') },
  },
  additionalProperties: false,
};

export const flowList = (description: string): JsonSchema => ({
  type: 'array',
  minItems: 1,
  description,
  items: {
    type: 'object',
    properties: {
      from: endField,
      to: endField,
      ports: {
        type: 'array',
        minItems: 1,
        description: '80 (TCP), UDP/53, TCP/8000-8080 or SCTP; defaults to all ports and protocols',
        items: { anyOf: [{ type: 'string' }, { type: 'integer' }] },
      },
    },
    additionalProperties: false,
  },
});

export const trafficField: JsonSchema = {
  type: 'object',
  description: 'Compares everything that the NetworkPolicies allow with these sets of connections',
  properties: {
    allow: flowList('Connections that must be allowed'),
    deny: flowList('Connections that must be denied, except for allow and tolerate'),
    keep: flowList('Connections that must be allowed or denied as at the start, except for the other lists'),
    tolerate: flowList('Connections that may be allowed or denied'),
  },
  additionalProperties: false,
};

export const protocols = ['TCP', 'UDP', 'SCTP'] as const;
export const highestPort = 65535;

/** Returns undefined if the entry is not a valid port, range or protocol. */
export function parsePortEntry(entry: string | number): NetworkPolicyPort | undefined {
  const [, name, first, last = first] =
    /^([A-Z]+)(?:\/(\d+)(?:-(\d+))?)?$/.exec(String(entry).replace(/^(?=\d)/, 'TCP/')) ?? [];
  const protocol = protocols.find((each) => each === name);
  const port = Number(first ?? 1);
  const endPort = Number(last ?? highestPort);
  return protocol && port >= 1 && port <= endPort && endPort <= highestPort ? { protocol, port, endPort } : undefined;
}

/** Whether the text is a selector that a NetworkPolicy can express. */
export function isLabelSelector(selector: string): boolean {
  try {
    return parseSelector(selector).requirements.every(({ operator }) => operator !== 'gt' && operator !== 'lt');
  } catch {
    return false;
  }
}

const validateEnd = ({ namespaces, pods, cidr, except }: TrafficEnd = {}): string[] => [
  ...[namespaces, pods].flatMap((each) => (!each || isLabelSelector(each) ? [] : `"${each}" is not a label selector`)),
  ...[cidr, ...(except ?? [])].flatMap((each) => (!each || parseIpPrefix(each) ? [] : `"${each}" is not a CIDR`)),
  ...(except && !cidr ? ['except needs a cidr'] : []),
];

/** Returns the errors that the schema cannot express. */
export const validateTrafficSpec = ({ allow = [], deny = [], keep = [], tolerate = [] }: TrafficSpec): string[] => [
  ...(allow.length + deny.length + keep.length === 0 ? ['traffic needs allow, deny or keep'] : []),
  ...[...allow, ...deny, ...keep, ...tolerate].flatMap(({ from, to, ports = [] }) => [
    ...validateEnd(from),
    ...validateEnd(to),
    ...ports.flatMap((port) => (parsePortEntry(port) ? [] : `"${port}" is not a port, such as 80 or UDP/53`)),
  ]),
];
