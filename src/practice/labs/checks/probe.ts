// The `probe` check: tests network connectivity from client Pods on a copy of the cluster, and compares everything that
// the NetworkPolicies allow with what the task allows.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { type Client, ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import type { LabCluster } from '../labCluster.ts';
import { unpackBaseline } from './baseline.ts';
import {
  type CheckClientSpec,
  CheckClients,
  defaultWithinSeconds,
  describeClient,
  fromField,
  keptField,
  resolveClientHost,
  retryUntilPassing,
  withinField,
} from './client.ts';
import { getInputLog } from './inputs.ts';
import type { CheckKind, CheckSpec, Finding, JsonSchema } from './kind.ts';
import {
  buildCountingCommand,
  buildProbeCommand,
  type ProbeCheckOutcome,
  type ProbeRequestSpec,
  parseProbeOutcome,
  requestFields,
} from './request.ts';
import { compareTraffic, readTrafficBaseline, readTrafficEnvironment } from './traffic/compare.ts';
import { type TrafficSpec, trafficField, validateTrafficSpec } from './traffic/spec.ts';

interface ProbeDestination extends ProbeRequestSpec {
  /** A DNS name as the client resolves it, or an IP address. */
  host?: string;
  /** With `selector`: connect to the IP address of every matching Pod in this namespace. */
  namespace?: string;
  selector?: string;
  /** Connect to the IP address of every node. */
  nodes?: boolean;
  /**
   * Connect to the address of this Gateway or, with `service`, of that Service's load balancer. Both are looked up in
   * `namespace`.
   */
  gateway?: string;
  service?: string;
  /** The server must present the certificate in this Secret. */
  secret?: string;
}

/** Out of `of` requests, between `least` and `most` percent of the responses must contain the expected body. */
interface ResponseShare {
  of: number;
  least: number;
  most: number;
}

interface ConnectionTest {
  from: CheckClientSpec;
  to: ProbeDestination;
  reachable?: boolean;
  share?: ResponseShare;
}

export interface ProbeSpec extends CheckSpec {
  tries?: ConnectionTest[];
  traffic?: TrafficSpec;
  within?: number;
  kept?: boolean;
}

const toField: JsonSchema = {
  type: 'object',
  description: 'The destination: a host, all Pods that match a selector, or all nodes',
  properties: {
    host: { type: 'string', minLength: 1, description: 'A DNS name or an IP address' },
    namespace: {
      type: 'string',
      minLength: 1,
      description: 'The namespace of the Pods, the Gateway, the Service or the Secret',
    },
    selector: {
      type: 'string',
      minLength: 1,
      description: 'Connect to the IP address of every Pod that matches this label selector',
    },
    nodes: { type: 'boolean', description: 'Connect to the IP address of every node' },
    gateway: { type: 'string', minLength: 1, description: 'Connect to the address of this Gateway' },
    service: { type: 'string', minLength: 1, description: 'Connect to the external address of this Service' },
    secret: { type: 'string', minLength: 1, description: 'The server must present the certificate in this Secret' },
    ...requestFields,
  },
  required: ['port'],
  additionalProperties: false,
};

const percent: JsonSchema = { type: 'integer', minimum: 0, maximum: 100, description: 'A percentage' };
const shareField: JsonSchema = {
  type: 'object',
  description: 'The share of responses that must contain `body`',
  properties: {
    of: { type: 'integer', minimum: 2, maximum: 1000, description: 'The number of requests' },
    least: percent,
    most: percent,
  },
  required: ['of', 'least', 'most'],
  additionalProperties: false,
};

/** A destination resolved to one address. */
interface ResolvedDestination extends ProbeDestination {
  host: string;
  words: string;
}

const known = (host: string | undefined, words: string): { host: string; words: string }[] =>
  host === undefined ? [] : [{ host, words }];

const listSelectedPods = (client: Client, { namespace, selector }: ProbeDestination) =>
  client.list('pods', { ...(namespace ? { namespace } : {}), ...(selector ? { labelSelector: selector } : {}) });

/**
 * Omits the Pods that the user has started for a test: they have no owner, and are not among the `original` Pods, which
 * matched at the start. If there are no others, creating them is the task.
 */
function listServerPods(client: Client, destination: ProbeDestination, original?: readonly string[]) {
  const pods = listSelectedPods(client, destination).filter(
    ({ metadata, status }) =>
      !metadata.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
  );
  const servers = pods.filter(
    ({ metadata }) => metadata.ownerReferences || (original?.includes(metadata.name) ?? true),
  );

  return servers.length > 0 ? servers : pods;
}

const addressesOf = (
  client: Client,
  destination: ProbeDestination,
  originalPods?: readonly string[],
): { host: string; words: string }[] => {
  const { host, namespace, nodes, gateway, service } = destination;
  if (gateway !== undefined)
    return known(
      client.find('gateways.gateway.networking.k8s.io', gateway, namespace)?.status?.addresses?.[0]?.value,
      `Gateway ${gateway}`,
    );
  if (service !== undefined)
    return known(
      client.find('services', service, namespace)?.status?.loadBalancer?.ingress?.[0]?.ip,
      `Service ${service}`,
    );
  if (host !== undefined) return [{ host, words: host }];
  if (nodes)
    return client.list('nodes').flatMap(({ metadata, status }) => {
      const ip = status?.addresses?.find((address: { type: string }) => address.type === 'InternalIP')?.address;
      return ip ? [{ host: ip, words: `node ${metadata.name}` }] : [];
    });
  return listServerPods(client, destination, originalPods).flatMap(({ metadata, status }) =>
    known(status?.podIP, `Pod ${metadata.name}`),
  );
};

/** Describes a destination, such as `Gateway gate port 80 at corn.lab/flour`. */
const describeDestination = ({ words, port, path = '', name }: ResolvedDestination): string =>
  `${words} port ${port}${name || path ? ` at ${name ?? ''}${path}` : ''}`;

const identifyConnection = (from: ConnectionTest['from'], target: ResolvedDestination): string =>
  JSON.stringify([describeClient(from), describeDestination(target)]);

/** Compares the outcome of one connection with the expected result. */
function evaluateOutcome(
  { from, reachable = true }: ConnectionTest,
  target: ResolvedDestination,
  outcome: ProbeCheckOutcome,
  certificate: string | undefined,
): Finding[] {
  const { status, body, secret } = target;
  const what = describeDestination(target);
  if (!reachable)
    return outcome.reached
      ? [
          {
            expected: `${describeClient(from)} cannot connect to ${what}`,
            found: 'the connection succeeds',
          },
        ]
      : [];

  const expected = `${describeClient(from)} can connect to ${what}`;
  const awaited = { kind: 'connection', id: identifyConnection(from, target) } as const;
  if (!outcome.reached) return [{ expected, found: outcome.why, awaited }];
  if (status !== undefined && outcome.status !== status)
    return [{ expected: `${expected} and gets status ${status}`, found: `status ${outcome.status}`, awaited }];
  if (body !== undefined && !outcome.body?.includes(body))
    return [
      {
        expected: `${expected} and the response contains "${body}"`,
        found: outcome.body?.trim().split('\n')[0]?.slice(0, 60) || 'an empty response',
        awaited,
      },
    ];

  if (secret !== undefined && outcome.certificate?.trim() !== certificate?.trim())
    return [
      {
        expected: `${expected} and gets the certificate in Secret ${secret}`,
        found: 'a different certificate',
        awaited,
      },
    ];

  return [];
}

function checkResponseShare(
  { from, to, share }: ConnectionTest & { share: ResponseShare },
  target: ResolvedDestination,
  clients: CheckClients,
): Finding[] {
  const result = clients.run(from, buildCountingCommand(target, target.host, share.of));
  if ('cannot' in result) return [result.cannot];
  const percent = Math.round((Number(result.stdout) / share.of) * 100);
  const range = share.least === share.most ? `${share.least}%` : `${share.least}% to ${share.most}%`;
  const expected = `${range} of the requests from ${describeClient(from)} to ${describeDestination(target)} return "${to.body}"`;
  return percent >= share.least && percent <= share.most ? [] : [{ expected, found: `${percent}%` }];
}

/** The first certificate in a Secret, which is the one that a server presents. */
function certificateIn(client: Client, { secret, namespace }: ProbeDestination): string | undefined {
  const text = secret === undefined ? undefined : client.find('secrets', secret, namespace)?.data?.['tls.crt'];
  return text === undefined ? undefined : splitPemCertificates(Buffer.from(text, 'base64').toString())[0];
}

function runConnectionTest(
  spec: ConnectionTest,
  world: LabCluster,
  clients: CheckClients,
  originalPods?: readonly string[],
): readonly Finding[] {
  const addresses = addressesOf(world.client, spec.to, originalPods);
  const { gateway, service, selector, namespace } = spec.to;
  if (addresses.length === 0) {
    const expected = gateway
      ? `an address for Gateway ${gateway}`
      : service
        ? `an external IP address for Service ${service}`
        : `Pods with the labels ${selector}`;
    return [
      {
        expected: `${expected} in namespace ${namespace}`,
        found: gateway || service ? 'no address is assigned' : 'no such Pod has an IP address',
      },
    ];
  }
  const { share } = spec;
  return addresses.flatMap((address) => {
    const target = { ...spec.to, ...address };
    if (share) return checkResponseShare({ ...spec, share }, target, clients);
    const result = clients.run(spec.from, buildProbeCommand(target, address.host));
    return 'cannot' in result
      ? [result.cannot]
      : evaluateOutcome(spec, target, parseProbeOutcome(result, target), certificateIn(world.client, spec.to));
  });
}

/** Returns the commands of the connections that should have succeeded. `failed` has the IDs from the findings. */
export const listRequiredConnections = ({ tries = [] }: ProbeSpec, world: LabCluster, failed: readonly string[]) =>
  tries.flatMap((test) => {
    const from = resolveClientHost(test.from, world);
    if (test.reachable === false || (test.to.status ?? 0) >= 400) return [];
    return addressesOf(world.client, test.to).flatMap((address) => {
      const target = { ...test.to, ...address };
      const hasFailed = failed.includes(identifyConnection(from, target));
      return hasFailed ? [{ from, command: buildProbeCommand(target, address.host) }] : [];
    });
  });

function runConnectionTests(
  { tries, within = defaultWithinSeconds }: ProbeSpec,
  world: LabCluster,
  originalPods?: readonly string[],
): readonly Finding[] {
  if (!tries) return [];
  const copy = world.fork();
  const clients = new CheckClients(copy);
  return retryUntilPassing(copy, within, () =>
    tries.flatMap((each) =>
      runConnectionTest({ ...each, from: resolveClientHost(each.from, copy) }, copy, clients, originalPods),
    ),
  );
}

/** Has the fields of the traffic baseline only if the check has `traffic.keep`. */
type ProbeBaseline = ReturnType<typeof readTrafficBaseline> & { originalPods?: string[] };

function readBaseline({ traffic, tries = [] }: ProbeSpec, world: LabCluster): Partial<ProbeBaseline> | undefined {
  const selections = tries.filter(({ to }) => to.selector);
  if (!traffic?.keep && selections.length === 0) return undefined;

  let originalPods: string[] | undefined;
  try {
    originalPods = selections.flatMap(({ to }) => listSelectedPods(world.client, to).map((pod) => pod.metadata.name));
  } catch (error) {
    // A lab can start without its API server.
    if (!(error instanceof ConnectionRefusedError || error instanceof ApiError)) throw error;
  }

  return { ...(traffic?.keep && readTrafficBaseline(world)), ...(originalPods && { originalPods }) };
}

export const probe: CheckKind<ProbeSpec> = {
  kind: 'probe',
  description:
    'Connections between Pods, Services, nodes and external hosts that must succeed or fail, tested on a copy of the cluster',
  protects: ({ kept }) => kept === true,
  isSymptom: () => true,
  fields: {
    tries: {
      type: 'array',
      minItems: 1,
      description: 'Connections',
      items: {
        type: 'object',
        properties: {
          from: fromField,
          to: toField,
          reachable: { type: 'boolean', description: 'False if the connection must fail' },
          share: shareField,
        },
        required: ['from', 'to'],
        additionalProperties: false,
      },
    },
    traffic: trafficField,
    within: withinField,
    kept: keptField,
  },
  required: [],
  validate: ({ tries, traffic }) => (traffic ? validateTrafficSpec(traffic) : tries ? [] : ['tries is missing']),
  anywhere: ({ tries, traffic }) => traffic !== undefined && tries === undefined,
  baseline: readBaseline,
  run(spec, { world, before }) {
    const start = unpackBaseline<ProbeBaseline>(before, spec.id);
    const findings = runConnectionTests(spec, world, start?.originalPods);
    if (!spec.traffic) return findings;
    // A connection that was tried is more specific, but only the comparison can name the responsible policy.
    const compared = compareTraffic(spec.traffic, readTrafficEnvironment(world), spec.traffic.keep && start);
    for (const { from, to, ports } of spec.traffic.allow ?? [])
      for (const value of [from, to, ports].flatMap((part) => Object.values(part ?? {})))
        getInputLog()?.add('values', String(value));
    return [...findings.slice(0, 1), ...compared, ...findings.slice(1)];
  },
};
