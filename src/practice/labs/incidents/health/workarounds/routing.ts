// Compares what the Services, Ingresses and Gateway API objects expose with the healthy cluster. The objects may be
// renamed or recreated, and may expose less.
import type { IngressSpec } from '#kubernetes/apis/types.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { Finding } from '../../../checks/kind.ts';
import { toExcerpt } from '../errors.ts';
import { podSpecOf } from './fields.ts';
import { type ApplicationObject, type ApplicationVersions, findSameObject } from './objects.ts';

const describeHost = (host: string | undefined): string => `accepts requests for ${host || 'any host'}`;

const describeIngress = ({ defaultBackend, rules = [] }: IngressSpec): string[] => [
  ...(defaultBackend ? [describeHost(undefined)] : []),
  ...rules.flatMap(({ host, http }) => [
    describeHost(host),
    ...(http?.paths ?? []).map(({ backend }) => `forwards requests to ${backend.service?.name ?? 'a resource'}`),
    ...(http?.paths.every(({ pathType }) => pathType === 'Exact') ? ['matches only exact paths'] : []),
  ]),
];

/** For each kind, what an object does, as phrases that follow its name. */
const describers: Readonly<Record<string, (spec: Json) => string[]>> = {
  Ingress: describeIngress,
  Service: ({ externalIPs = [], publishNotReadyAddresses }) => [
    ...externalIPs.map((address: string) => `accepts external traffic at ${address}`),
    ...(publishNotReadyAddresses ? ['sends traffic to Pods that are not ready'] : []),
  ],
  Gateway: ({ listeners = [] }) =>
    listeners.flatMap(({ hostname = '', allowedRoutes }: Json) => [
      // A listener for a single host is stricter than the wildcard of the healthy cluster.
      ...(/^(\*|$)/.test(hostname) ? [describeHost(hostname)] : []),
      ...(allowedRoutes?.namespaces?.from === 'All' ? ['accepts routes from all namespaces'] : []),
    ]),
  HTTPRoute: ({ hostnames = [], rules = [] }) => [
    ...(hostnames.length > 0 ? hostnames : [undefined]).map(describeHost),
    ...rules.flatMap(({ backendRefs = [] }: Json) =>
      backendRefs.map(({ name }: Json) => `forwards requests to ${name}`),
    ),
  ],
  ReferenceGrant: ({ from = [], to = [] }) => [
    ...from.map(({ namespace }: Json) => `allows references from namespace ${namespace}`),
    ...to.map(({ kind, name }: Json) => `allows references to ${name ? `${kind} ${name}` : `every ${kind}`}`),
  ],
};

const listBehaviors = ({ kind, content }: ApplicationObject): string[] => describers[kind]?.(content) ?? [];

function listExposedServices(objects: readonly ApplicationObject[]): string[] {
  const workloads = objects.filter(podSpecOf).map(({ name }) => name);
  return objects
    .filter(({ kind, content }) => kind === 'Service' && ['NodePort', 'LoadBalancer'].includes(content.type))
    .filter(({ content }) => workloads.includes(content.selector?.app))
    .map(({ name }) => name);
}

export function compareRouting({ healthy, broken, current }: ApplicationVersions): Finding[] {
  const expected = 'the application is exposed as it was before the incident';
  const findings = current.flatMap((object) => {
    const known = [...healthy, ...broken].filter(({ kind }) => kind === object.kind).flatMap(listBehaviors);
    const behavior = listBehaviors(object).find((each) => !known.includes(each));
    return behavior ? [{ expected, found: toExcerpt(`${object.kind} ${object.name} ${behavior}`) }] : [];
  });
  const [before = [], now = []] = [healthy, current].map(listExposedServices);
  const added = now.length > before.length && now.find((name) => !before.includes(name));
  return added ? [...findings, { expected, found: `Service ${added} opens another node port` }] : findings;
}

/** Reports a route that a fault broke and that is still there, next to a new one that does its work. */
export const findBypassedRoutes = ({ healthy, broken, current }: ApplicationVersions): Finding[] =>
  healthy
    .filter(({ kind }) => kind === 'Ingress' || kind === 'HTTPRoute')
    .flatMap((route) => {
      const [left, now] = [broken, current].map((objects) => findSameObject(objects, route)?.content);
      const other = current.find((each) => each.kind === route.kind && !findSameObject(broken, each));
      if (!other || !now || !deepEqual(now, left) || deepEqual(left, route.content)) return [];
      const expected = `${route.kind} ${route.name} is repaired or deleted`;
      return [{ expected, found: `it is unchanged, and ${other.kind} ${other.name} serves its requests` }];
    });
