// The namespaces, Pods and Services of a task: the ends of every rule, and Pods that a wider rule would also match.
import type { Labels } from '#kubernetes/apimachinery/labels.ts';
import {
  echoContainer,
  idleContainer,
  type Manifest,
  namespaceManifest,
  podManifest,
  serviceManifest,
} from '../manifests.ts';
import { type PodPeer, type Policy, type Rule, servicePort } from './policy.ts';

interface Application {
  namespace: string;
  app: string;
  /** The TCP ports on which it listens. */
  ports: readonly number[];
}

/** No task allows this port, except with all others. */
export const adminPort = 9900;
export const bystander = 'toolbox';

export const podPeersOf = ({ peers, isDns }: Rule): PodPeer[] =>
  isDns ? [] : peers.filter((peer) => peer.scope !== 'cidr');

function listApplications({ namespace, app = bystander, direction, rules }: Policy): Application[] {
  const ends = rules.flatMap((rule) => {
    const served = [...rule.ports.filter(({ protocol }) => protocol === 'TCP').map(({ port }) => port), adminPort];
    const [own, theirs] = direction === 'ingress' ? [served, []] : [[], served];
    return [
      { namespace, app, ports: own },
      ...podPeersOf(rule).flatMap((peer) => [
        { namespace: peer.namespace, app: peer.labels?.app ?? bystander, ports: theirs },
        { namespace: peer.namespace, app: bystander, ports: theirs },
        { namespace, app: peer.labels?.app ?? bystander, ports: theirs },
      ]),
    ];
  });
  return [{ namespace, app, ports: [adminPort] }, { namespace, app: bystander, ports: [] }, ...ends];
}

/** Each Pod has a shell in its first container, so that the user can test connections from it. */
export function listWorkloads(policies: readonly Policy[]): Manifest[] {
  const applications = policies.flatMap(listApplications);
  const namespaces = new Map<string, Labels | undefined>(applications.map(({ namespace }) => [namespace, undefined]));
  for (const { scope, namespace, team } of policies.flatMap(({ rules }) => rules).flatMap(podPeersOf))
    if (scope === 'team') namespaces.set(namespace, { team });
  const pods = [...namespaces.keys()].flatMap((namespace) => {
    const own = applications.filter((application) => application.namespace === namespace);
    return [...new Set(own.map(({ app }) => app))].map((app) => {
      const ports = new Set(own.flatMap((application) => (application.app === app ? application.ports : [])));
      const servers = [...ports].map((port) => echoContainer(`http-${port}`, port));
      return podManifest(app, namespace, { containers: [idleContainer('shell'), ...servers] });
    });
  });
  const services = policies.flatMap(({ namespace, direction, rules }) =>
    rules.flatMap(({ service, ports: [target] }) =>
      service && target && direction === 'ingress'
        ? [serviceManifest(service, namespace, { ports: [{ port: servicePort, targetPort: target.port }] })]
        : [],
    ),
  );
  return [...[...namespaces].map(([name, labels]) => namespaceManifest(name, labels)), ...pods, ...services];
}
