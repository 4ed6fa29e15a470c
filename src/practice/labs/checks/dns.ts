// The `dns` check: resolves names from client Pods on a copy of the cluster.
import { isIPv4Address } from '#lib/formats/ip.ts';
import { evaluateCel, toCel } from '../cel.ts';
import type { LabCluster } from '../labCluster.ts';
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
import { type ConvergeSpec, firstField, runTestSteps } from './converge.ts';
import type { CheckKind, CheckSpec, Finding } from './kind.ts';
import { type CheckTarget, resolveWithVariables, withField } from './target.ts';

interface Lookup {
  from: CheckClientSpec;
  name: string;
  /** A CEL expression for the list of expected addresses. Without it, any address passes. */
  addresses?: string;
  resolves?: boolean;
  /** The required response code, such as NXDOMAIN. It replaces `addresses` and `resolves`. */
  status?: string;
}

export interface DnsSpec extends CheckSpec, Pick<ConvergeSpec, 'first'> {
  lookups: Lookup[];
  with?: Record<string, CheckTarget>;
  within?: number;
  kept?: boolean;
}

function checkStatus({ from, name, status }: Lookup, clients: CheckClients): Finding[] {
  const result = clients.run(from, ['dig', '+search', '+time=2', '+tries=1', name]);
  if ('cannot' in result) return [result.cannot];
  const found = /status: (\w+)/.exec(result.stdout)?.[1] ?? 'no DNS server responds';
  return found === status ? [] : [{ expected: `${status} for ${name} from ${describeClient(from)}`, found }];
}

function checkLookup(
  { from, name, addresses, resolves = true }: Lookup,
  spec: DnsSpec,
  world: LabCluster,
  clients: CheckClients,
): Finding[] {
  const result = clients.run(from, ['dig', '+short', '+search', '+time=2', '+tries=1', name]);
  if ('cannot' in result) return [result.cannot];

  const found = result.stdout.split('\n').filter(isIPv4Address).sort();
  const fromClient = `from ${describeClient(from)}`;
  const failureText = result.status === 0 ? 'the name does not resolve' : 'no DNS server responds';
  if (!resolves)
    return found.length === 0 ? [] : [{ expected: `${name} does not resolve ${fromClient}`, found: found.join(', ') }];
  if (found.length === 0)
    return [{ expected: `${name} resolves ${fromClient}`, found: failureText, awaited: { kind: 'lookup', name } }];
  if (addresses === undefined) return [];

  const wanted = evaluateCel(addresses, toCel(resolveWithVariables(world, spec.with)) as Record<string, unknown>);
  const list = Array.isArray(wanted) ? wanted.map(String).sort() : [];
  return list.join() === found.join()
    ? []
    : [{ expected: `${name} resolves to ${list.join(', ') || 'an address'} ${fromClient}`, found: found.join(', ') }];
}

export const dns: CheckKind<DnsSpec> = {
  kind: 'dns',
  description: 'DNS lookups from Pods, on a copy of the cluster',
  protects: ({ kept }) => kept === true,
  isSymptom: () => true,
  fields: {
    lookups: {
      type: 'array',
      minItems: 1,
      description: 'The lookups',
      items: {
        type: 'object',
        properties: {
          from: fromField,
          name: {
            type: 'string',
            minLength: 1,
            description: 'The name to resolve; the search domains of the Pod apply',
          },
          addresses: {
            type: 'string',
            minLength: 1,
            description:
              'A CEL expression for the list of expected addresses, in any order; by default any address passes',
          },
          resolves: { type: 'boolean', description: 'False if the name must not resolve' },
          status: {
            type: 'string',
            enum: ['NOERROR', 'NXDOMAIN', 'SERVFAIL', 'REFUSED'],
            description: 'The required response code, instead of addresses or resolves',
          },
        },
        required: ['from', 'name'],
        additionalProperties: false,
      },
    },
    with: withField,
    first: firstField,
    within: withinField,
    kept: keptField,
  },
  required: ['lookups'],
  expressions: ({ lookups }) => lookups.flatMap(({ addresses }) => (addresses === undefined ? [] : [addresses])),
  run(spec, { world, files }) {
    const copy = world.fork();
    const failure = runTestSteps(spec, copy, files);
    if (failure) return [failure];
    const clients = new CheckClients(copy);
    return retryUntilPassing(copy, spec.within ?? defaultWithinSeconds, () =>
      spec.lookups.flatMap((each) => {
        const lookup = { ...each, from: resolveClientHost(each.from, copy) };
        return lookup.status ? checkStatus(lookup, clients) : checkLookup(lookup, spec, copy, clients);
      }),
    );
  },
};
